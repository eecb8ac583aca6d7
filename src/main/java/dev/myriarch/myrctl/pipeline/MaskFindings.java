package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.pipeline.MaskedValues.MaskStep;
import dev.myriarch.myrctl.pipeline.ReplayFinding.Kind;
import dev.myriarch.myrctl.pipeline.masking.GarbledPatterns;
import dev.myriarch.myrctl.pipeline.masking.MaskAdvice;
import dev.myriarch.myrctl.pipeline.masking.MaskSettings;
import dev.myriarch.myrctl.pipeline.masking.RecordTexts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What one replay shows to be wrong with its masks. It keeps neither records nor values. Immutable.
 */
public final class MaskFindings {
    public static final MaskFindings NONE = new MaskFindings(List.of(), List.of(), Map.of());

    private static final int MAX_FIELDS_SHOWN = 20;
    private static final int MAX_NAME_LENGTH = 100;

    private final List<ReplayFinding> ofTest;
    private final List<ReplayFinding> garbled;

    /** Whether each mask that records reached has matched; if it has, the same for each field. */
    private final Map<Subject, Boolean> matched;

    /**
     * @param settings tell the masks of two fleets apart
     * @param field empty for the mask as a whole
     */
    private record Subject(String id, Value settings, String field) {
        Subject with(String other) {
            return new Subject(id, settings, other);
        }

        ReplayFinding unmatched() {
            return new ReplayFinding(
                    Kind.UNMATCHED,
                    "",
                    0,
                    field.isEmpty()
                            ? id
                                    + " masked nothing; check its fields and patterns, or add a record that it should mask"
                            : "%s masked no field %s; check the name, or add a record that has it"
                                    .formatted(id, field));
        }
    }

    private MaskFindings(
            List<ReplayFinding> ofTest,
            List<ReplayFinding> garbled,
            Map<Subject, Boolean> matched) {
        this.ofTest = ofTest;
        this.garbled = garbled;
        this.matched = matched;
    }

    /** For one of several tests; see {@link #ofTest} and {@link #ofProcessors}. */
    public static MaskFindings check(Replay replay, SecretRedactor redactor) {
        MaskedValues values = MaskedValues.of(replay);
        return check(replay, values, name -> values.redact(name, redactor));
    }

    /**
     * @param hide removes values and secrets from the name of a field
     */
    static MaskFindings check(Replay replay, MaskedValues values, UnaryOperator<String> hide) {
        List<ReplayFinding> ofTest = new ArrayList<>();
        if (values.steps().stream().anyMatch(MaskStep::hasMatched)) {
            new TreeMap<>(replay.exporters())
                    .forEach((id, records) -> {
                        if (!IsolationRules.type(id).equals("nop")) {
                            survivorsAt(id, records, values, hide).ifPresent(ofTest::add);
                        }
                    });
        }
        values.steps().stream()
                .filter(each -> each.withheldRecords() > 0)
                .map(MaskFindings::withheld)
                .forEach(ofTest::add);
        values.steps().stream()
                .flatMap(each -> unchecked(each.step(), replay).stream())
                .distinct()
                .forEach(ofTest::add);
        return new MaskFindings(
                List.copyOf(ofTest), garbled(replay.config()), matched(replay, values));
    }

    /** What the configuration shows without a replay. */
    public static MaskFindings ofConfig(Value config) {
        return new MaskFindings(List.of(), garbled(config), Map.of());
    }

    /** Whether a replay can show more than {@link #ofConfig}. */
    public static boolean hasMask(Value config) {
        return Pipelines.forReplay(config).used("processors").stream()
                .anyMatch(id -> MaskSettings.of(id, config.at("processors").at(id)).isPresent());
    }

    /** Exporters that get a masked value, and masks that withheld records or were not checked. */
    public List<ReplayFinding> ofTest() {
        return ofTest;
    }

    /** Garbled patterns, and the masks that matched in none of the tests; each once. */
    public static List<ReplayFinding> ofProcessors(Collection<MaskFindings> tests) {
        Map<Subject, Boolean> all = new LinkedHashMap<>();
        tests.forEach(test ->
                test.matched.forEach((subject, hasMatched) ->
                        all.merge(subject, hasMatched, Boolean::logicalOr)));
        Stream<ReplayFinding> unmatched =
                all.keySet().stream()
                        .filter(each -> !all.getOrDefault(each, false))
                        .map(Subject::unmatched);
        return Stream.concat(tests.stream().flatMap(each -> each.garbled.stream()), unmatched)
                .distinct()
                .toList();
    }

    private static Optional<ReplayFinding> survivorsAt(
            String exporter, RecordSet exported, MaskedValues values, UnaryOperator<String> hide) {
        Set<String> fields = new HashSet<>();
        Set<String> masks = new TreeSet<>();
        var advice = new MaskAdvice(hide);
        int records = 0;
        for (ReplayRecord record : exported.completeRecords()) {
            boolean hasSurvivor = false;
            for (RecordTexts.Text text : RecordTexts.of(record.fields())) {
                for (MaskedValues.Survivor each : values.survivingIn(text, record.id()).toList()) {
                    hasSurvivor = true;
                    masks.add(each.mask().step().id());
                    advice.add(RecordTexts.text(record.fields().at("signal")), text, each.copy());
                    fields.add((text.isKey() ? "a key of " : "") + text.field());
                }
            }
            records += hasSurvivor ? 1 : 0;
        }
        if (records == 0) {
            return Optional.empty();
        }
        List<String> names =
                fields.stream().map(hide).map(MaskFindings::shortened).distinct().sorted().toList();
        return Optional.of(
                new ReplayFinding(
                        Kind.SURVIVING,
                        exporter,
                        records,
                        "a value that %s masks is still exported in %s: %s; %s"
                                .formatted(
                                        String.join(" or ", masks),
                                        Plural.of(records, "record"),
                                        ReplayFindings.firstOf(names, MAX_FIELDS_SHOWN),
                                        advice.text())));
    }

    private static ReplayFinding withheld(MaskStep mask) {
        return new ReplayFinding(
                Kind.WITHHELD,
                "",
                mask.withheldRecords(),
                ("in %s, %s could not search %s and withheld the content; a field has NaN, an infinite number, thousands of values,"
                                + " or a masked map or list of more than four levels. Add a step that deletes the field, and move each mask below it")
                        .formatted(
                                mask.step().pipeline(),
                                mask.step().id(),
                                Plural.of(mask.withheldRecords(), "record")));
    }

    /**
     * Reports a mask that did not run although records may reach it. If a forward connector did not
     * run either, the replay cannot show whether they do.
     */
    private static Optional<ReplayFinding> unchecked(Replay.Step mask, Replay replay) {
        boolean mayHaveRecords =
                !mask.before().isEmpty()
                        || replay.steps().stream()
                                .anyMatch(each ->
                                        each.section().equals("exporters")
                                                && each.notRun().isPresent());
        return mask.notRun()
                .filter(_ -> mayHaveRecords)
                .map(reason ->
                        new ReplayFinding(
                                Kind.UNCHECKED,
                                "",
                                0,
                                "the mask %s was not checked: %s".formatted(mask.id(), reason)));
    }

    /**
     * Cuts a long field name to its first part. A cut inside a key could leave a piece of a value
     * that redaction no longer recognizes.
     */
    private static String shortened(String field) {
        return field.length() <= MAX_NAME_LENGTH
                ? field
                : field.replaceFirst("(?s)^([a-zA-Z ]++\\.)?.*", "$1…");
    }

    private static List<ReplayFinding> garbled(Value config) {
        return Pipelines.forReplay(config).used("processors").stream()
                .flatMap(id ->
                        GarbledPatterns.in(config.at("processors").at(id)).stream()
                                .map(fault ->
                                        new ReplayFinding(
                                                Kind.GARBLED,
                                                "",
                                                0,
                                                "in %s, %s".formatted(id, fault))))
                .toList();
    }

    private static Map<Subject, Boolean> matched(Replay replay, MaskedValues values) {
        Map<Subject, Boolean> matched = new LinkedHashMap<>();
        for (MaskStep mask : values.steps()) {
            Replay.Step step = mask.step();
            if (step.before().isEmpty()
                    || step.notRun().isPresent()
                    || replay.samples().anyMatch(each -> each.passed().containsKey(step.id()))) {
                continue;
            }
            String id = mainProcessor(step, replay.config());
            var subject = new Subject(id, replay.config().at("processors").at(id), "");
            matched.merge(subject, mask.hasMatched(), Boolean::logicalOr);
            if (mask.hasMatched()) {
                Set<String> unmatched =
                        mask.settings()
                                .unmatchedFields(
                                        step.after().completeRecords().stream()
                                                .map(ReplayRecord::fields)
                                                .toList());
                for (String field : mask.settings().fields()) {
                    matched.merge(
                            subject.with(field), !unmatched.contains(field), Boolean::logicalOr);
                }
            }
        }
        return matched;
    }

    /**
     * The step's own ID, except for the second processor of remove-secrets, which usually finds
     * nothing that the first has left.
     */
    static String mainProcessor(Replay.Step step, Value config) {
        String first =
                step.id().equals("redaction/remove-secrets")
                        ? "transform/remove-secrets"
                        : step.id().replaceFirst("^redaction/", "transform/remove-secrets.");
        return Pipelines.forReplay(config).get(step.pipeline()).processors().contains(first)
                ? first
                : step.id();
    }
}
