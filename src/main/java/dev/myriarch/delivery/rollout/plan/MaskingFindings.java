package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.MaskingNotes;
import dev.myriarch.delivery.rollout.MaskingNotes.Loss;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckFinding.Acceptance;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.lib.base.Sha256;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Makes findings of the masking that targets lose: one for each processor, signal and text. A
 * finding is accepted if every host of it has a consent to each of its lost values. Pure.
 *
 * @param declared those that the fleet's last good revision lacks; empty if the rollout takes none
 * @param consents by the ID of a loss, what people have consented to in advance
 */
public record MaskingFindings(
        Optional<List<Declaration>> declared, Map<String, Acceptance> consents, Instant now) {
    /** A template can give each host a text of its own. */
    private static final int MAX_TEXTS = 20;

    /**
     * @param inherited the consents of the rollout that was to bring the host the same loss
     */
    public record Target(
            RolloutTarget target, List<MaskingChange> losses, Map<String, Acceptance> inherited) {}

    private record Key(ComponentSignal processor, String text, Optional<Acceptance> consent) {}

    private record Group(Set<String> ids, List<RolloutTarget> targets) {}

    /** The notes after these targets have joined a rollout. */
    public MaskingNotes add(MaskingNotes known, List<Target> targets) {
        Set<String> accepted = known.consents().keySet();
        Map<Key, Group> groups = new LinkedHashMap<>();
        for (Target target : targets) {
            byProcessor(target.losses())
                    .forEach((processor, losses) -> {
                        Set<String> ids = new TreeSet<>();
                        losses.forEach(each -> ids.addAll(each.ids()));
                        if (!accepted.containsAll(ids)) {
                            Optional<Acceptance> consent =
                                    consent(
                                            processor,
                                            ids.stream()
                                                    .filter(each -> !accepted.contains(each))
                                                    .toList(),
                                            target);
                            var key = new Key(processor, text(losses), consent);
                            Group group =
                                    groups.computeIfAbsent(
                                            groups.size() < MAX_TEXTS || groups.containsKey(key)
                                                    ? key
                                                    : new Key(
                                                            processor,
                                                            furtherLosses(processor),
                                                            consent),
                                            _ -> new Group(new TreeSet<>(), new ArrayList<>()));
                            group.ids().addAll(ids);
                            group.targets().add(target.target());
                        }
                    });
        }
        // An accepted finding covers the whole rollout, so one host's consent must not become one.
        Set<String> open = new HashSet<>();
        groups.forEach((key, group) ->
                key.consent().ifPresentOrElse(_ -> {}, () -> open.addAll(group.ids())));
        List<Loss> losses = new ArrayList<>(known.losses());
        groups.forEach((key, group) -> {
            if (key.consent().isEmpty() || Collections.disjoint(group.ids(), open)) {
                addTo(losses, new Loss(finding(key, group), group.ids()));
            }
        });
        return new MaskingNotes(losses);
    }

    private static void addTo(List<Loss> losses, Loss next) {
        for (int index = 0; index < losses.size(); index++) {
            CheckFinding known = losses.get(index).finding();
            if (known.subject().equals(next.finding().subject())) {
                losses.set(index, new Loss(known.plus(next.finding()), next.ids()));
                return;
            }
        }
        losses.add(next);
    }

    private Optional<Acceptance> consent(
            ComponentSignal processor, List<String> ids, Target target) {
        List<Acceptance> given =
                ids.stream()
                        .flatMap(id ->
                                Optional.ofNullable(consents.get(id))
                                        .or(() -> Optional.ofNullable(target.inherited().get(id)))
                                        .stream())
                        .toList();
        return declaration(processor)
                .map(each -> new Acceptance("Change " + each.change(), now))
                .or(() -> given.stream().findFirst().filter(_ -> given.size() == ids.size()));
    }

    private Optional<Declaration> declaration(ComponentSignal processor) {
        return declared.stream()
                .flatMap(List::stream)
                .filter(each ->
                        Expectations.covers(
                                each.effect(),
                                processor.component(),
                                Optional.of(processor.signal()),
                                DeclaredEffect.Type.LEAVES_PATH))
                .findFirst();
    }

    private CheckFinding finding(Key key, Group group) {
        var finding =
                CheckFinding.of(
                        new Subject(
                                FindingCode.PIPELINE_CHANGED,
                                Optional.of(key.processor().component()),
                                Optional.of(key.processor().signal()),
                                "leaves_path",
                                Sha256.hex(String.join(" ", group.ids()))),
                        CheckFinding.Severity.PAUSE,
                        key.consent().isEmpty() && declared.isPresent()
                                ? key.text()
                                        + "; "
                                        + Expectations.NONE.matchingDeclaration(
                                                effect(key.processor()))
                                : key.text(),
                        new CheckFinding.Extent(
                                group.targets().stream()
                                        .mapToInt(RolloutTarget::wave)
                                        .min()
                                        .orElseThrow(),
                                now,
                                group.targets().size(),
                                group.targets().stream()
                                        .map(RolloutTarget::hostName)
                                        .filter(each -> !each.isEmpty())
                                        .toList()));
        return key.consent().map(finding::accepted).orElse(finding);
    }

    private static DeclaredEffect effect(ComponentSignal processor) {
        return DeclaredEffect.of(
                processor.component(),
                Optional.of(processor.signal()),
                DeclaredEffect.Type.LEAVES_PATH);
    }

    private static Map<ComponentSignal, List<MaskingChange>> byProcessor(
            List<MaskingChange> losses) {
        return losses.stream()
                .collect(
                        Collectors.groupingBy(
                                each -> new ComponentSignal(each.processor(), each.signal()),
                                TreeMap::new,
                                Collectors.toList()));
    }

    private static String text(List<MaskingChange> losses) {
        return losses.stream().map(MaskingChange::text).collect(Collectors.joining("; "));
    }

    private static String furtherLosses(ComponentSignal processor) {
        return "%s: the processor %s loses or alters other masking on further hosts, which the diff shows"
                .formatted(processor.signal().text(), processor.component().id());
    }
}
