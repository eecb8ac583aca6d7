package dev.myriarch.week;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the commits of both teams. An edit that changes no file makes no commit. */
final class Developers {
    private final GitBranch git;

    Developers(GitBranch git) {
        this.git = git;
    }

    /**
     * The first commit. The edit {@code init} gives each fleet the policy of {@code myrctl init}.
     */
    void addFleets(List<String> edits) {
        Tree tree = Tree.initial();
        if (edits.contains("init")) {
            for (FleetId fleet : FleetId.values()) {
                tree = withInitPolicy(tree, fleet);
            }
        }
        git.commit(
                edited(tree, edits.stream().filter(each -> !each.equals("init")).toList()),
                "all",
                "Add the fleets");
    }

    static Tree withInitPolicy(Tree tree, FleetId fleet) {
        return edited(
                tree,
                Stream.of("canary", "strict", "restore", "joining")
                        .map(key -> fleet + "-policy." + key + "=on")
                        .toList());
    }

    /** Each edit is FILE.KEY=VALUE; an empty value removes the key. */
    boolean edit(List<String> edits) {
        return commit(
                edited(git.head().tree(), edits),
                edits.getFirst().substring(0, 3),
                String.join(" ", edits));
    }

    /** Like {@link #edit}, but without the {@link Declarations} that all other commits have. */
    void editUndeclared(List<String> edits) {
        Tree tree = edited(git.head().tree(), edits);
        if (!tree.equals(git.head().tree())) {
            git.commit(tree, edits.getFirst().substring(0, 3), String.join(" ", edits));
        }
    }

    private static Tree edited(Tree before, List<String> edits) {
        Tree tree = before;
        for (String edit : edits) {
            String[] parts = edit.split("[.=]", 3);
            boolean isAfter = parts[1].equals("after") && !parts[2].isEmpty();
            tree =
                    tree.with(
                            parts[0],
                            parts[1],
                            isAfter ? tree.name(FleetId.of(parts[0]).staging()) : parts[2]);
        }
        return tree;
    }

    /** Gives the fleet another name, or its first one again. */
    void rename(FleetId fleet) {
        Tree tree = git.head().tree();
        String name = tree.name(fleet).equals(fleet.toString()) ? fleet + "-eu" : fleet.toString();
        if (!fleet.isProduction() && tree.hasUpstream(fleet.production())) {
            tree = tree.with(fleet.production().toString(), "after", name);
        }
        commit(tree.with(fleet.toString(), "name", name), fleet.team, "Rename to " + name);
    }

    /** Replaces the fleet's faulty values in the files that set them; false if it has none. */
    boolean fix(FleetId fleet) {
        Tree tree = git.head().tree();
        List<String> faulty = tree.settings(fleet).faulty();
        for (String file : List.of("all", fleet.team, fleet.toString())) {
            for (Map.Entry<String, String> each : tree.values(file).entrySet()) {
                if (faulty.contains(each.getValue())) {
                    tree = tree.with(file, each.getKey(), fixed(each.getValue()));
                }
            }
        }
        commit(tree, fleet.team, "Fix " + fleet);
        return !faulty.isEmpty();
    }

    /**
     * Gives the fleet the settings that it had in an earlier tree, without their faults; false if
     * it has them.
     */
    boolean restore(FleetId fleet, Tree earlier) {
        Tree tree = git.head().tree();
        List<String> keys = tree.settings(fleet).keysThatDifferFrom(earlier.settings(fleet));
        for (String file : List.of("all", fleet.team, fleet.toString())) {
            for (String key : keys) {
                String value = fixed(earlier.values(file).getOrDefault(key, ""));
                if (!value.equals(tree.values(file).getOrDefault(key, ""))) {
                    tree = tree.with(file, key, value);
                }
            }
        }
        return commit(tree, fleet.team, "Undo the changes of " + fleet);
    }

    /** Any harmless change of the fleet. */
    boolean touch(FleetId fleet) {
        return edit(List.of(fleet + ".retry=v-again" + git.head().index()));
    }

    /** Adds the freeze or moves its end, which is rounded down to a whole minute. */
    void freeze(FleetId fleet, Instant now, int minutes) {
        LocalDateTime end =
                LocalDateTime.ofInstant(now, ZoneOffset.UTC)
                        .plusMinutes(minutes)
                        .truncatedTo(ChronoUnit.MINUTES);
        edit(List.of(fleet + "-policy.freeze=" + end));
    }

    /** False if the files are valid already. */
    boolean makeValid() {
        Tree tree = git.head().tree();
        for (FleetId fleet : FleetId.values()) {
            tree =
                    tree.with(fleet.team, "typo", "")
                            .with(
                                    fleet.toString(),
                                    "after",
                                    tree.hasUpstream(fleet) ? tree.name(fleet.staging()) : "");
        }
        return commit(tree, "all", "Correct typos");
    }

    private static String fixed(String value) {
        return Fault.isFaulty(value) ? value.replaceFirst("-.*", "-fixed") : value;
    }

    private boolean commit(Tree tree, String team, String subject) {
        if (tree.equals(git.head().tree())) {
            return false;
        }
        git.commit(Declarations.addedTo(tree, git.head()), team, subject);
        return true;
    }
}
