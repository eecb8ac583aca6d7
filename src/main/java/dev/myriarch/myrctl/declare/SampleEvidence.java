package dev.myriarch.myrctl.declare;

import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner.Subject;
import dev.myriarch.delivery.rollout.expectation.DiffFactors;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.pipeline.SampleDrops;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the saved samples show about a change.
 *
 * @param drops by fleet
 * @param notes what the samples do not show, a sentence each
 */
public record SampleEvidence(
        Map<Subject, MeasuredEffect> effects, Map<String, List<Drop>> drops, List<String> notes) {
    public static final SampleEvidence NONE = new SampleEvidence(Map.of(), Map.of(), List.of());

    /** Gives the planner the ranges and the drops, and returns the lines for the author. */
    public List<String> applyTo(DeclarationPlanner planner) {
        List<Subject> open = planner.subjects();
        Map<Subject, String> results = new LinkedHashMap<>();
        effects.forEach((subject, effect) -> {
            if (effect.hasEffect() || open.contains(subject)) {
                boolean isTaken = planner.addMeasured(subject, effect.bounds());
                results.put(
                        subject,
                        effect.basis()
                                + (isTaken && !effect.hasEffect() ? "; nothing to declare" : ""));
            }
        });
        open.stream()
                .filter(each -> drops.containsKey(each.fleet()))
                .forEach(each ->
                        results.putIfAbsent(
                                each, "not measured, because no sample has all of its input"));
        List<String> lines = new ArrayList<>(joiningFleets(results));
        drops.forEach(planner::addDrops);
        Map<List<Drop>, String> fleets = new LinkedHashMap<>();
        drops.forEach((fleet, own) -> fleets.merge(own, fleet, (one, other) -> one + ", " + other));
        fleets.remove(List.<Drop>of());
        fleets.forEach((own, names) -> {
            int shown = SampleDrops.shown(own).size();
            lines.add("dropped in %s:".formatted(names));
            own.stream().limit(shown).forEach(each -> lines.add("  " + SampleDrops.text(each)));
            if (own.size() > shown) {
                lines.add("  and %d more".formatted(own.size() - shown));
            }
        });
        if (hasRangeFromOneSample()) {
            lines.add(
                    "note: this is one host's sample, and a host with a far larger effect pauses the rollout; also sample the host with the most such records");
        }
        notes.forEach(each -> lines.add("note: " + each));
        return lines.stream().map(OutputText::plain).toList();
    }

    /** One line for the fleets in which a component has the same result. */
    private static List<String> joiningFleets(Map<Subject, String> results) {
        record Line(ComponentSignal key, String result) {}
        Map<Line, String> fleets = new LinkedHashMap<>();
        results.forEach((subject, result) ->
                fleets.merge(
                        new Line(subject.key(), result),
                        subject.fleet(),
                        (one, other) -> one + ", " + other));
        return fleets.entrySet().stream()
                .map(each ->
                        "%s in %s: %s"
                                .formatted(
                                        each.getKey().key().component().id(),
                                        each.getValue(),
                                        each.getKey().result()))
                .toList();
    }

    private boolean hasRangeFromOneSample() {
        Map<ComponentSignal, MeasuredEffect> pooled = new LinkedHashMap<>();
        effects.forEach((subject, effect) ->
                pooled.merge(
                        subject.key(),
                        effect,
                        (one, other) -> one.equals(other) ? one : one.plus(other)));
        return pooled.entrySet().stream()
                .anyMatch(each ->
                        each.getValue().samples().size() == 1
                                && each.getValue().hasEffect()
                                && !DiffFactors.isSampler(
                                        each.getKey().component().id(), each.getValue().after()));
    }

    /** What the samples of these fleets lose. */
    List<Drop> dropsOf(List<String> fleets) {
        return fleets.stream()
                .flatMap(each -> drops.getOrDefault(each, List.of()).stream())
                .distinct()
                .toList();
    }

    /** A sentence for each total loss that the author has not named. */
    public List<String> unconfirmed(Set<String> named) {
        return drops.values().stream()
                .flatMap(each -> SampleDrops.unconfirmed(each, named).stream())
                .distinct()
                .map(each ->
                        "%s; correct the change, or confirm it with --drops-all %s"
                                .formatted(
                                        SampleDrops.text(each), argument(ChangeDraft.nameOf(each))))
                .toList();
    }

    /**
     * Quotes a name for any shell, or gives a placeholder. The name comes from an untrusted record.
     */
    private static String argument(String name) {
        if (name.matches("[\\w/][\\w./:-]*")) {
            return name;
        }
        return name.matches("[\\w./:\\[\\] *?-]+") ? "'" + name + "'" : "NAME";
    }

    /** The range of the samples for an entry of a {@code Change}; empty if they give none. */
    Optional<Bounds> range(List<String> fleets, DeclaredEffect entry) {
        return measured(fleets, entry)
                .map(MeasuredEffect::bounds)
                .filter(each -> each.direction().isEmpty() && !each.isExact());
    }

    Optional<MeasuredEffect> measured(List<String> fleets, DeclaredEffect entry) {
        return effects.entrySet().stream()
                .filter(each ->
                        fleets.contains(each.getKey().fleet())
                                && entry.isAbout(each.getKey().key()))
                .map(Map.Entry::getValue)
                .distinct()
                .reduce(MeasuredEffect::plus);
    }
}
