package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.gitops.model.CommitChange.Diff;
import dev.myriarch.fleet.gitops.model.CommitLog.Item;
import dev.myriarch.fleet.gitops.model.FleetEffects.Part;
import dev.myriarch.fleet.gitops.model.LineEdit.Lines;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Builds every {@code git revert} that the product prints. All lists have the newest commit first.
 * Pure.
 */
final class GitRevertPlanner {
    private static final int MAX_COMMITS = 50;

    private GitRevertPlanner() {}

    /**
     * @param all the commits to undo, those between them and all later ones
     * @param parts what the caller wants to undo
     */
    static GitRevert plan(List<Item> all, boolean isComplete, Set<Part> parts, Snapshot active) {
        List<Item> standing = withoutUndone(all);
        List<Item> own = standing.stream().filter(Item::isOwn).toList();
        List<FleetCommit> commits = own.stream().map(Item::commit).toList();
        List<FleetCommit> conflicts = conflicts(standing);
        if (!isComplete
                || all.stream().anyMatch(each -> each.change().mayBeForcePush())
                || all.stream().noneMatch(Item::isOwn)
                || own.stream().anyMatch(each -> each.change().diff().isEmpty())) {
            return GitRevert.withoutCommand(
                    "the server does not know exactly which commits made the change; undo it by editing the files",
                    commits);
        }
        if (own.isEmpty()) {
            return GitRevert.withoutCommand(
                    "the commits of the change are already reverted in Git", commits);
        }
        if (own.stream().anyMatch(each -> changes(each, Set.of(Part.CREATION)))) {
            return GitRevert.withoutCommand(
                    "reverting the commits would delete the fleet; undo the change by editing the files",
                    commits);
        }
        if (own.size() > MAX_COMMITS) {
            return GitRevert.withoutCommand(
                    "the change has %d commits; undo it by editing the files".formatted(own.size()),
                    commits);
        }
        return new GitRevert(
                Optional.of(command(own)),
                "reverts " + Plural.of(own.size(), "commit"),
                commits,
                fleets(standing, active),
                conflicts,
                sideEffects(own, parts));
    }

    /** Like {@link #plan}, for commits that hosts may run. */
    static GitRevert planApplied(
            List<Item> all, boolean isComplete, Set<Part> parts, Snapshot active) {
        GitRevert revert = plan(all, isComplete, parts, active);
        if (revert.command().isEmpty()) {
            return revert;
        }
        List<CommitChange> own =
                withoutUndone(all).stream().filter(Item::isOwn).map(Item::change).toList();
        if (own.stream().anyMatch(each -> mayRequireMasking(each, active))) {
            return GitRevert.withoutCommand(
                    "reverting the commits could remove masking that a boundary requires; correct the change by editing the files",
                    revert.commits());
        }
        return revert;
    }

    private static boolean mayRequireMasking(CommitChange commit, Snapshot active) {
        return active.boundaries().stream()
                .filter(each -> !each.requiredProcessors().isEmpty())
                .anyMatch(each -> commit.objects().contains(each.meta().key()));
    }

    /** Leaves out each pair of a commit and its exact revert. */
    private static List<Item> withoutUndone(List<Item> all) {
        List<Item> standing = new ArrayList<>();
        for (Item item : all) {
            int next = standing.size() - 1;
            while (next >= 0 && !overlap(item, standing.get(next))) {
                next--;
            }
            if (next >= 0 && undoes(standing.get(next), item)) {
                standing.remove(next);
            } else {
                standing.add(item);
            }
        }
        return standing;
    }

    private static boolean undoes(Item later, Item earlier) {
        return later.change()
                .diff()
                .flatMap(diff -> earlier.change().diff().map(diff::undoes))
                .orElse(false);
    }

    /** Compares objects where the files are not known. */
    private static boolean overlap(Item one, Item other) {
        return (one.change().diff().isPresent() && other.change().diff().isPresent())
                ? !Collections.disjoint(diff(one).files(), diff(other).files())
                : !Collections.disjoint(one.change().objects(), other.change().objects());
    }

    /** Git accepts {@code -m 1} for a commit that is no merge, but no other parent number. */
    private static String command(List<Item> own) {
        boolean hasMerge = own.stream().anyMatch(each -> diff(each).mainline() > 0);
        StringBuilder command = new StringBuilder();
        int current = 0;
        for (Item item : own) {
            int mainline = Math.max(1, diff(item).mainline());
            if (mainline != current) {
                command.append(current == 0 ? "" : " && ")
                        .append("git revert --no-edit")
                        .append(hasMerge ? " -m " + mainline : "");
                current = mainline;
            }
            command.append(' ').append(ShortRevision.of(item.change().sha()));
        }
        return command.toString();
    }

    /** A fleet may have been renamed since, or have begun to use a blueprint of these commits. */
    private static List<String> fleets(List<Item> standing, Snapshot active) {
        Set<String> touched = new TreeSet<>();
        Set<String> objects = new HashSet<>();
        for (Item item : standing.reversed()) {
            item.change()
                    .effects()
                    .formerNames()
                    .forEach((name, former) -> {
                        if (touched.remove(former)) {
                            touched.add(name);
                        }
                    });
            if (item.isOwn()) {
                touched.addAll(item.change().effects().parts().keySet());
                objects.addAll(item.change().objects());
            }
        }
        active.fleetsByBlueprint()
                .forEach((blueprint, users) -> {
                    if (objects.contains(ObjectMeta.key(ObjectKind.BLUEPRINT, blueprint))) {
                        touched.addAll(users);
                    }
                });
        return List.copyOf(touched);
    }

    /** Follows the lines of the own commits through the later commits. */
    private static List<FleetCommit> conflicts(List<Item> standing) {
        List<Item> earlier = new ArrayList<>();
        Map<String, List<Lines>> own = new HashMap<>();
        List<FleetCommit> conflicts = new ArrayList<>();
        for (Item item : standing.reversed()) {
            boolean isConflict =
                    item.change().diff().isEmpty()
                            && earlier.stream().anyMatch(each -> overlap(each, item));
            for (String file : item.change().diff().map(Diff::files).orElse(Set.of())) {
                List<LineEdit> edits = diff(item).editsOf(file);
                List<Lines> lines = own.computeIfAbsent(file, _ -> new ArrayList<>());
                isConflict |=
                        lines.stream()
                                .anyMatch(each -> edits.stream().anyMatch(each::conflictWith));
                lines.replaceAll(each -> each.after(edits));
                if (item.isOwn()) {
                    edits.forEach(each -> lines.add(each.after()));
                }
            }
            if (item.isOwn()) {
                earlier.add(item);
            } else if (isConflict) {
                conflicts.add(item.commit());
            }
        }
        return conflicts.reversed();
    }

    private static List<String> sideEffects(List<Item> own, Set<Part> parts) {
        List<String> effects = new ArrayList<>();
        for (Item item : own) {
            String reverting = "reverting " + ShortRevision.compact(item.change().sha()) + " also ";
            FleetEffects fleets = item.change().effects();
            for (Part part : Part.values()) {
                if (!parts.contains(part) && changes(item, Set.of(part))) {
                    effects.add(
                            reverting
                                    + "changes the "
                                    + (part == Part.CONFIG
                                            ? "configuration"
                                            : part.name().toLowerCase(Locale.ROOT) + " version"));
                }
            }
            if (!fleets.formerNames().isEmpty()) {
                effects.add(reverting + "gives a fleet its former name");
            }
            if (fleets.parts().values().stream().anyMatch(each -> each.contains(Part.CREATION))) {
                effects.add(reverting + "deletes a fleet that it added");
            }
            if (diff(item).leavesPath()) {
                effects.add(reverting + "changes files outside gitops.path");
            }
        }
        return effects;
    }

    private static boolean changes(Item item, Set<Part> parts) {
        return item.change().effects().changes(item.fleet(), parts);
    }

    private static Diff diff(Item item) {
        return item.change().diff().orElseThrow();
    }
}
