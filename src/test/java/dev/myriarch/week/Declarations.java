package dev.myriarch.week;

import java.util.ArrayList;
import java.util.List;

/** Writes the {@code Change} objects that a careful developer commits together with an edit. */
final class Declarations {
    private Declarations() {}

    /** The new tree, with a file for each fleet that gets an effect that needs a declaration. */
    static Tree addedTo(Tree after, GitBranch.Entry parent) {
        Tree declared = after;
        for (FleetId fleet : FleetId.values()) {
            List<String> effects = effects(parent.tree().settings(fleet), after.settings(fleet));
            if (!effects.isEmpty() && fleet.hasSelfTelemetry()) {
                String name = name(parent, fleet);
                declared =
                        declared.withFile(
                                name,
                                """
                                apiVersion: myriarch.dev/v1alpha1
                                kind: Change
                                metadata: {name: %s}
                                spec: {fleets: [%s], expect: [%s]}
                                """
                                        .formatted(
                                                name,
                                                after.name(fleet),
                                                String.join(", ", effects)));
            }
        }
        return declared;
    }

    /**
     * Whether the new tree declares all that it does to the fleet. A rename outdates the fleet's
     * declarations.
     */
    static boolean cover(Tree after, GitBranch.Entry parent, FleetId fleet) {
        if (!after.name(fleet).equals(parent.tree().name(fleet))) {
            return after.files().keySet().stream().noneMatch(file -> file.endsWith("-" + fleet));
        }
        return !fleet.hasSelfTelemetry()
                || after.files().containsKey(name(parent, fleet))
                || effects(parent.tree().settings(fleet), after.settings(fleet)).isEmpty();
    }

    /** Whether the commit declares that the fleet loses masking. */
    static boolean hasLostMask(GitBranch git, GitBranch.Entry commit, FleetId fleet) {
        return commit.tree()
                .files()
                .getOrDefault(name(git.parent(commit), fleet), "")
                .contains(Mask.PROCESSOR);
    }

    private static String name(GitBranch.Entry parent, FleetId fleet) {
        return "change-" + parent.index() + "-" + fleet;
    }

    private static List<String> effects(Settings before, Settings after) {
        List<String> effects = new ArrayList<>();
        for (String key : Settings.PROCESSORS) {
            if (!before.get(key).isEmpty() && after.get(key).isEmpty()) {
                effects.add("{processor: attributes/%s, effect: removed}".formatted(key));
            }
        }
        if (!after.masks().containsAll(before.masks())) {
            effects.add(
                    "{processor: %s, effect: %s}"
                            .formatted(
                                    Mask.PROCESSOR,
                                    after.masks().isEmpty() ? "removed" : "leavesPath"));
        }
        if (before.get("source").isEmpty() != after.get("source").isEmpty()) {
            effects.add(
                    "{receiver: file_log/app, effect: %s}"
                            .formatted(
                                    after.get("source").isEmpty()
                                            ? "removed"
                                            : "new, mayBeIdle: true"));
        }
        if (before.intendedShare() != after.intendedShare()) {
            effects.add(
                    "{exporter: otlp_grpc, signal: logs, factor: %s}"
                            .formatted(after.intendedShare() / before.intendedShare()));
        }
        return effects;
    }
}
