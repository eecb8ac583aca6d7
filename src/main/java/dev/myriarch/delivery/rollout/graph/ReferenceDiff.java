package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.delivery.rollout.graph.StepChange.Kind;
import dev.myriarch.delivery.rollout.graph.StepDiff.Side;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.fleet.blueprint.entry.ReferenceEntries;
import dev.myriarch.fleet.blueprint.render.RenderedReference;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.Secrecy;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sources and destinations that differ between two configurations. Pure.
 *
 * @param folded the components whose change the arguments explain, as SECTION::ID
 */
record ReferenceDiff(List<StepChange> changes, Set<String> folded) {
    /** An argument need not reach a setting, where the redaction of the text would find it. */
    private static final SecretRedactor REDACTOR = SettingSecrets.detector().from(Secrecy.POSSIBLE);

    static ReferenceDiff of(Side before, Side after, UnaryOperator<String> removeKnown) {
        List<StepChange> changes = new ArrayList<>();
        Set<String> ownBefore = new HashSet<>();
        Set<String> ownAfter = new HashSet<>();
        List<RenderedReference> all =
                Stream.concat(
                                before.steps().references().stream()
                                        .filter(each -> find(after, each).isEmpty()),
                                after.steps().references().stream())
                        .toList();
        for (RenderedReference reference : all) {
            Optional<RenderedReference> old = find(before, reference);
            Optional<RenderedReference> next = find(after, reference);
            List<String> names = changedArguments(old, next);
            if (names.isEmpty()
                    || (old.isEmpty() && isWrittenOut(reference, before))
                    || (next.isEmpty() && isWrittenOut(reference, after))) {
                continue;
            }
            changes.add(
                    new StepChange(
                            old.isEmpty()
                                    ? Kind.ADDED
                                    : next.isEmpty() ? Kind.REMOVED : Kind.CHANGED,
                            String.join(", ", reference.pipelines()),
                            reference.name(),
                            reference.entry(),
                            Optional.empty(),
                            ShownArguments.compare(
                                    names,
                                    old.map(each -> arguments(each, before, removeKnown)),
                                    next.map(each -> arguments(each, after, removeKnown))),
                            Optional.of(reference.role())));
            old.ifPresent(each -> ownBefore.addAll(own(each)));
            next.ifPresent(each -> ownAfter.addAll(own(each)));
        }
        // A component that is overridden on either side stays in the diff, which shows the
        // override.
        return new ReferenceDiff(
                changes,
                Stream.concat(ownBefore.stream(), ownAfter.stream())
                        .filter(each -> ownBefore.contains(each) || !has(before, List.of(each)))
                        .filter(each -> ownAfter.contains(each) || !has(after, List.of(each)))
                        .collect(Collectors.toSet()));
    }

    List<StepChange> changes(Reference.Role role) {
        return changes.stream().filter(each -> each.role().equals(Optional.of(role))).toList();
    }

    boolean folds(String section, String id) {
        return folded.contains(section + "::" + id);
    }

    private static Optional<RenderedReference> find(Side side, RenderedReference other) {
        return side.steps().references().stream()
                .filter(each ->
                        each.name().equals(other.name()) && each.entry().equals(other.entry()))
                .findFirst();
    }

    /**
     * Whether a side has the reference's receiver or exporter as a copy or in config. The reference
     * is then neither new nor gone for the agent, and the diff shows what differs.
     */
    private static boolean isWrittenOut(RenderedReference reference, Side side) {
        return has(
                side,
                reference.components().stream()
                        .filter(each ->
                                each.matches(
                                        "(receivers|exporters)::(?!nop/).*|connectors::count/.*"))
                        .filter(each ->
                                side.steps().references().stream()
                                        .noneMatch(other -> other.components().contains(each)))
                        .toList());
    }

    private static boolean has(Side side, List<String> components) {
        return !ComponentLines.of(side.text(), among(components)).isEmpty();
    }

    private static BiPredicate<String, String> among(List<String> components) {
        return (section, id) -> components.contains(section + "::" + id);
    }

    private static List<String> own(RenderedReference reference) {
        return reference.components().stream()
                .filter(each -> !reference.overridden().contains(each))
                .toList();
    }

    private static List<String> changedArguments(
            Optional<RenderedReference> old, Optional<RenderedReference> next) {
        return Stream.concat(next.stream(), old.stream())
                .flatMap(each -> each.written().stream())
                .distinct()
                .filter(name ->
                        !old.map(each -> each.values().get(name))
                                .equals(next.map(each -> each.values().get(name))))
                .toList();
    }

    private static ShownArguments arguments(
            RenderedReference reference, Side side, UnaryOperator<String> removeKnown) {
        Map<String, Value> values = new HashMap<>(reference.values());
        values.replaceAll(REDACTOR::redactNamed);
        // These need not appear in the settings as written, and would count as hidden.
        Set<String> neverSecret = new HashSet<>(Set.of("pipelines", "id"));
        ReferenceEntries.find(reference.role(), reference.entry()).stream()
                .flatMap(entry -> entry.parameters().stream())
                .filter(each ->
                        Stream.of("enum", "min")
                                .anyMatch(each.constraints().entries()::containsKey))
                .forEach(each -> neverSecret.add(each.name()));
        return ShownArguments.of(
                values, neverSecret, side, among(reference.components()), removeKnown);
    }
}
