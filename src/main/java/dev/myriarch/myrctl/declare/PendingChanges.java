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

    /** The sources and services whose total loss they confirm. */
    public Stream<String> named() {
        return changes.stream()
                .flatMap(each -> each.drops().stream())
                .filter(Drop::losesEverything)
                .map(ChangeDraft::nameOf);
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
                                    named)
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
            if (effects.stream().anyMatch(each -> each.type() == DeclaredEffect.Type.FACTOR)
                    && fleets.stream().anyMatch(evidence.drops()::containsKey)
                    && !next.equals(old)
                    && files.apply(path).equals(old)) {
                updates.add(new ChangeDraft(path, fleets, next));
            }
        }
        return updates;
    }

    /** A sentence for each entry that the updates leave, and that the samples would correct. */
    public List<String> advice(SampleEvidence evidence, List<ChangeDraft> updates) {
        List<String> lines = new ArrayList<>();
        for (ChangeObject change : changes) {
            for (Declaration entry : change.declarations()) {
                Bounds bounds = entry.effect().bounds();
                boolean isOutdated =
                        bounds.direction().isPresent()
                                ? updates.stream()
                                        .noneMatch(each -> each.path().equals(entry.file()))
                                : evidence
                                        .measured(change.fleets(), entry.effect())
                                        .filter(each ->
                                                !DiffFactors.isSampler(
                                                        entry.effect().component().id(),
                                                        each.after()))
                                        .stream()
                                        .flatMap(each -> each.samples().stream())
                                        .anyMatch(each ->
                                                each.after() < 0.9 * bounds.low() * each.before()
                                                        || each.after()
                                                                > 1.1
                                                                        * bounds.high()
                                                                        * each.before());
                if (isOutdated) {
                    measured(change, entry.effect(), evidence)
                            .ifPresent(each ->
                                    lines.add(
                                            OutputText.plain(
                                                    "the samples give another range than %s; if what they show is intended, change it to %s"
                                                            .formatted(
                                                                    entry.location(),
                                                                    each.yaml()))));
                }
            }
        }
        return lines;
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
