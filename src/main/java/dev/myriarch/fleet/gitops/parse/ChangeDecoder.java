package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.ChangeObject;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.platform.domain.IssueCode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads objects of the kind {@code Change}. */
final class ChangeDecoder {
    private static final int MAX_ID_LENGTH = 1100;
    private static final List<FlowComponentKind> KINDS =
            List.of(
                    FlowComponentKind.RECEIVER,
                    FlowComponentKind.PROCESSOR,
                    FlowComponentKind.EXPORTER,
                    FlowComponentKind.CONNECTOR);

    private ChangeDecoder() {}

    /** Empty after an error. */
    static Optional<ChangeObject> decode(ObjectMeta meta, ObjectView spec, Issues issues) {
        int known = issues.found();
        checkSize(spec, "fleets", ChangeObject.MAX_FLEETS, issues);
        checkSize(spec, "expect", ChangeObject.MAX_EFFECTS, issues);
        List<DeclaredEffect> effects = new ArrayList<>();
        for (ObjectView entry :
                spec.objects("expect").stream().limit(ChangeObject.MAX_EFFECTS).toList()) {
            component(entry, issues)
                    .flatMap(component -> effect(component, entry, issues))
                    .ifPresent(effect -> {
                        if (effects.stream().anyMatch(each -> conflicts(each, effect))) {
                            issues.error(
                                    IssueCode.INVALID_FIELD,
                                    entry.origin(),
                                    "repeats or contradicts an earlier entry for %s; keep one of them"
                                            .formatted(Quote.of(effect.component().id())));
                        }
                        effects.add(effect);
                    });
        }
        if (!spec.values("drops").isEmpty()) {
            checkSize(spec, "drops", ChangeObject.MAX_DROPS, issues);
        }
        List<ChangeObject.Drop> drops =
                spec.objects("drops").stream()
                        .limit(ChangeObject.MAX_DROPS)
                        .map(each -> drop(each, issues))
                        .toList();
        return issues.found() == known
                ? Optional.of(new ChangeObject(meta, spec.texts("fleets"), effects, drops))
                : Optional.empty();
    }

    private static void checkSize(ObjectView spec, String field, int max, Issues issues) {
        int size = spec.values(field).size();
        if (size < 1 || size > max) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    spec.at(field),
                    "must have from 1 to %d entries, not %d".formatted(max, size));
        }
    }

    private static boolean conflicts(DeclaredEffect one, DeclaredEffect other) {
        return one.isAbout(other.component(), other.signal())
                && (one.type() == other.type()
                        || Set.of(one.type(), other.type())
                                .equals(
                                        Set.of(
                                                DeclaredEffect.Type.NEW,
                                                DeclaredEffect.Type.REMOVED)));
    }

    private static Optional<ComponentRef> component(ObjectView entry, Issues issues) {
        List<FlowComponentKind> given =
                KINDS.stream().filter(each -> entry.has(each.text())).toList();
        if (given.size() != 1) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.origin(),
                    "needs exactly one of receiver, processor, exporter and connector");
            return Optional.empty();
        }
        String field = given.getFirst().text();
        String id = entry.text(field, "");
        if (id.isEmpty()
                || id.length() > MAX_ID_LENGTH
                || id.chars()
                        .anyMatch(each ->
                                Character.isSpaceChar(each) || Character.isISOControl(each))) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.at(field),
                    "must be one component's ID as the rendered configuration has it, such as otlp/gateway");
            return Optional.empty();
        }
        return Optional.of(new ComponentRef(given.getFirst(), id));
    }

    private static Optional<DeclaredEffect> effect(
            ComponentRef component, ObjectView entry, Issues issues) {
        if (Stream.of("factor", "between", "effect").filter(entry::has).count() != 1) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.origin(),
                    "needs exactly one of factor, between and effect; write two entries for two effects");
            return Optional.empty();
        }
        DeclaredEffect.Type type =
                entry.text("effect")
                        .flatMap(DeclaredEffect.Type::parse)
                        .orElse(DeclaredEffect.Type.FACTOR);
        FlowComponentKind needed =
                switch (type) {
                    case FACTOR,
                            NEW,
                            REMOVED,
                            CHANGES_SEVERITY,
                            CHANGES_TIME,
                            CHANGES_BODY,
                            CHANGES_SERVICE,
                            CHANGES_HOST,
                            MASKS_LESS ->
                            component.kind();
                    case SECOND_PATH, LOCAL_SINK -> FlowComponentKind.EXPORTER;
                    case CLOSED_ADDRESS, SENT_AGAIN -> FlowComponentKind.RECEIVER;
                    case LEAVES_PATH -> FlowComponentKind.PROCESSOR;
                };
        if (needed != component.kind()) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.at("effect"),
                    "%s is only for %ss".formatted(type.text(), needed.text()));
        }
        var effect =
                new DeclaredEffect(
                        component,
                        entry.text("signal").flatMap(FlowSignal::parse),
                        type,
                        bounds(entry, issues),
                        false);
        if (type.isAboutContents()
                && (component.kind() == FlowComponentKind.EXPORTER
                        || !effect.isAbout(component, Optional.of(FlowSignal.LOGS)))) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.at("effect"),
                    type.text() + " is only for the logs of a receiver, processor or connector");
        }
        if (!entry.flag("mayBeIdle", false)) {
            return Optional.of(effect);
        }
        if (type != DeclaredEffect.Type.NEW || component.kind() != FlowComponentKind.RECEIVER) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.at("mayBeIdle"),
                    "is only for a receiver with effect: new");
        }
        return Optional.of(effect.possiblyIdle());
    }

    private static Bounds bounds(ObjectView entry, Issues issues) {
        if (entry.has("between")) {
            List<Double> ends =
                    entry.numbers("between").stream().map(BigDecimal::doubleValue).toList();
            if (ends.size() == 2
                    && ends.getFirst() < ends.getLast()
                    && ends.stream().allMatch(ChangeDecoder::isFactor)) {
                return new Bounds(ends.getFirst(), ends.getLast());
            }
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.at("between"),
                    "must be a lower and a higher factor from 0.0001 to 1000, such as [0.4, 1] if at least 40 % of the items remain");
        }
        double factor = entry.number("factor").map(BigDecimal::doubleValue).orElse(1.0);
        if (!isFactor(factor)) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.at("factor"),
                    "must be from 0.0001 to 1000, such as 0.4 if 40 % of the items remain; for a deleted component write effect: removed");
        }
        return entry.text("effect").flatMap(Bounds::parseDirection).orElse(Bounds.exactly(factor));
    }

    private static boolean isFactor(double number) {
        return number >= DeclaredEffect.MIN_FACTOR && number <= DeclaredEffect.MAX_FACTOR;
    }

    private static ChangeObject.Drop drop(ObjectView entry, Issues issues) {
        var drop =
                new ChangeObject.Drop(
                        entry.text("signal").flatMap(FlowSignal::parse),
                        entry.text("source"),
                        entry.text("service"),
                        entry.integer("dropped", 0),
                        entry.integer("of", 1));
        if (drop.dropped() > drop.of()) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.at("dropped"),
                    "must be at most the %d sampled items".formatted(drop.of()));
        } else if (drop.losesEverything() && !entry.flag("all", false)) {
            issues.error(
                    IssueCode.INVALID_FIELD,
                    entry.origin(),
                    "the change drops every sampled item of %s; correct the change, or add all: true if that is intended"
                            .formatted(
                                    drop.service()
                                            .or(drop::source)
                                            .map(Quote::of)
                                            .orElse("this entry")));
        }
        return drop;
    }
}
