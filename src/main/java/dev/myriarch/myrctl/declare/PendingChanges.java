package dev.myriarch.myrctl.declare;

import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.DiffFactors;
import dev.myriarch.fleet.gitops.model.ChangeObject;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.myrctl.cli.OutputText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code Change} objects that the author has added since the base revision. A second entry for
 * a component would multiply with theirs, so a later measurement goes into these files.
 */
public record PendingChanges(List<ChangeObject> changes) {
    public static PendingChanges between(Snapshot before, Snapshot after) {
        Set<String> known =
                before.changes().stream().map(ChangeObject::name).collect(Collectors.toSet());
        return new PendingChanges(
                after.changes().stream().filter(each -> !known.contains(each.name())).toList());
    }

    /**
     * The sources and services whose total loss they confirm in every fleet and signal that has it.
     */
    public Stream<String> named(SampleEvidence evidence) {
        Map<String, Boolean> confirmed = new HashMap<>();
        evidence.drops()
                .forEach((fleet, own) ->
                        own.stream()
                                .filter(Drop::losesEverything)
                                .forEach(loss ->
                                        confirmed.merge(
                                                ChangeDraft.nameOf(loss),
                                                confirms(fleet, loss),
                                                Boolean::logicalAnd)));
        return confirmed.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey);
    }

    private boolean confirms(String fleet, Drop loss) {
        return changes.stream()
                .filter(each -> each.fleets().contains(fleet))
                .flatMap(each -> each.drops().stream())
                .anyMatch(each ->
                        each.losesEverything()
                                && each.source().equals(loss.source())
                                && each.service().equals(loss.service())
                                && (each.signal().isEmpty()
                                        || each.signal().equals(loss.signal())));
    }

    /**
     * Replaces directions by measured ranges, and renews the drops. A declared number stays, and so
     * does a file with comments or another layout.
     *
     * @param files the text of each file, by path
     */
    public List<ChangeDraft> updates(
            SampleEvidence evidence, Set<String> named, UnaryOperator<String> files) {
        List<ChangeDraft> updates = new ArrayList<>();
        for (ChangeObject change : changes) {
            String path = change.meta().origin().file();
            List<String> fleets = change.fleets();
            String old =
                    new ChangeDraft.Spec(
                                    fleets,
                                    change.effects(),
                                    Map.of(fleets.getFirst(), change.drops()),
                                    change.drops().stream()
                                            .map(ChangeDraft::nameOf)
                                            .collect(Collectors.toSet()))
                            .yaml(change.name());
            List<DeclaredEffect> effects =
                    change.effects().stream()
                            .map(each ->
                                    each.bounds().direction().isPresent()
                                            ? measured(change, each, evidence).orElse(each)
                                            : each)
                            .toList();
            String next =
                    new ChangeDraft.Spec(fleets, effects, evidence.drops(), named)
                            .yaml(change.name());
            String text = files.apply(path);
            if (hasFactor(change)
                    && fleets.stream().anyMatch(evidence.drops()::containsKey)
                    && !next.equals(old)
                    && text.replace("\r\n", "\n").equals(old)) {
                String lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
                updates.add(new ChangeDraft(path, fleets, next.replace("\n", lineEnd)));
            }
        }
        return updates;
    }

    /**
     * A sentence for each entry or total loss that the samples give, and the updates do not write.
     */
    public List<String> advice(SampleEvidence evidence, List<ChangeDraft> updates) {
        List<String> lines = new ArrayList<>();
        for (ChangeObject change : changes) {
            String path = change.meta().origin().file();
            boolean isUpdated = updates.stream().anyMatch(each -> each.path().equals(path));
            for (Declaration entry : change.declarations()) {
                if (entry.effect().bounds().direction().isPresent()
                        ? !isUpdated
                        : isOutdated(change, entry.effect(), evidence)) {
                    measured(change, entry.effect(), evidence)
                            .filter(each -> !each.equals(entry.effect()))
                            .ifPresent(each ->
                                    lines.add(
                                            "the samples give another range than %s; if what they show is intended, change it to %s"
                                                    .formatted(entry.location(), each.yaml())));
                }
            }
            if (!isUpdated && hasFactor(change)) {
                unrecordedLosses(change, evidence)
                        .forEach(each ->
                                lines.add(
                                        "to record the total loss, add this to spec.drops in %s: %s"
                                                .formatted(path, ChangeDraft.row(each, true))));
            }
        }
        return lines.stream().map(OutputText::plain).toList();
    }

    private static boolean hasFactor(ChangeObject change) {
        return change.effects().stream()
                .anyMatch(each -> each.type() == DeclaredEffect.Type.FACTOR);
    }

    private Stream<Drop> unrecordedLosses(ChangeObject change, SampleEvidence evidence) {
        return change.fleets().stream()
                .flatMap(fleet ->
                        evidence.dropsOf(List.of(fleet)).stream()
                                .filter(each -> each.losesEverything() && !confirms(fleet, each)))
                .distinct();
    }

    /**
     * Whether a sample is outside the declared numbers, or the file's drops show that they come
     * from other samples or an earlier version of the edit.
     */
    private static boolean isOutdated(
            ChangeObject change, DeclaredEffect entry, SampleEvidence evidence) {
        List<Drop> drops = evidence.dropsOf(change.fleets());
        boolean hasOtherDrops =
                !change.drops().isEmpty()
                        && (!drops.containsAll(change.drops())
                                || change.drops().size()
                                        < Math.min(drops.size(), ChangeObject.MAX_DROPS));
        Bounds bounds = entry.bounds();
        return evidence
                .measured(change.fleets(), entry)
                .filter(each -> !DiffFactors.isSampler(entry.component().id(), each.after()))
                .stream()
                .flatMap(each -> each.samples().stream())
                .anyMatch(each ->
                        hasOtherDrops
                                || each.after() < 0.9 * bounds.low() * each.before()
                                || each.after() > 1.1 * bounds.high() * each.before());
    }

    /** Empty if several entries share the component's effect. */
    private Optional<DeclaredEffect> measured(
            ChangeObject change, DeclaredEffect entry, SampleEvidence evidence) {
        List<DeclaredEffect> factors =
                changes.stream()
                        .filter(each -> !Collections.disjoint(each.fleets(), change.fleets()))
                        .flatMap(each -> each.effects().stream())
                        .filter(each ->
                                each.type() == DeclaredEffect.Type.FACTOR
                                        && each.isAbout(entry.component(), entry.signal()))
                        .toList();
        return factors.equals(List.of(entry))
                ? evidence.range(change.fleets(), entry)
                        .map(each -> DeclaredEffect.of(entry.component(), entry.signal(), each))
                : Optional.empty();
    }
}
