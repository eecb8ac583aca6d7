package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.week.NextStep.Answer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An operator who follows the next step literally. This operator knows which values are faulty and
 * whether the backend is down, and so answers each question truthfully.
 */
final class Responder {
    /** Where several answers are true, the first of these. */
    private static final List<String> PREFERENCE =
            List.of(
                    "undo",
                    "git_revert",
                    "wait",
                    "unpin",
                    "retry",
                    "accept",
                    "accept_finding",
                    "accept_failures",
                    "approve",
                    "revert",
                    "resume");

    /**
     * Where none is true, as after the revert of a harmless commit, the operator gives the change
     * up or vouches for it.
     */
    private static final List<String> LAST_RESORTS =
            List.of("git_revert", "promote", "fix", "undo");

    private final World world;
    private final Operator operator;
    private final Developers developers;

    Responder(World world, Operator operator, Developers developers) {
        this.world = world;
        this.operator = operator;
        this.developers = developers;
    }

    /**
     * @param mayWait false once waiting has not helped
     * @return whether the operator has done anything
     */
    boolean respond(Views views, FleetId fleet, boolean mayWait) {
        NextStep next = views.next(fleet);
        if (next.answers().isEmpty()) {
            return false;
        }
        if (next.isCommand()) {
            return take(next.answers().getFirst(), views);
        }
        Optional<Answer> answer =
                inOrder(next, PREFERENCE).filter(each -> isTrue(each, mayWait)).findFirst();
        if (answer.isPresent()) {
            return take(answer.get(), views);
        }
        return pushIf(fixFaults(fleet))
                || inOrder(next, LAST_RESORTS)
                        .filter(each -> !isBesideUndo(each, next))
                        .anyMatch(each -> take(each, views));
    }

    /** An operator who knows of no fault has nothing to correct, and takes the undo instead. */
    private static boolean isBesideUndo(Answer answer, NextStep next) {
        return answer.advice().text().equals("commit a fix, and push") && next.offers("undo");
    }

    private Stream<Answer> inOrder(NextStep next, List<String> kinds) {
        return kinds.stream()
                .flatMap(kind ->
                        next.answers().stream()
                                .filter(each -> each.kind().equals(kind))
                                .sorted(Comparator.comparingInt(this::rank)));
    }

    /** Of several undos, that of the newest commit takes back the least. */
    private int rank(Answer answer) {
        return answer.kind().equals("undo") ? -world.newestCommit(answer.commit()) : 0;
    }

    private boolean isTrue(Answer answer, boolean mayWait) {
        FleetId fleet = answer.fleet();
        boolean isDown = world.online(fleet).stream().anyMatch(world::hasOutage);
        return switch (answer.kind()) {
            case "undo" -> isStillBad(world.git.find(answer.commit()), fleet);
            case "git_revert" ->
                    answer.advice().commits(world.git).stream()
                            .allMatch(each -> isBad(each, fleet));
            case "wait" ->
                    isDown
                            || (mayWait
                                    && Stream.of(fleet, fleet.staging())
                                            .allMatch(each ->
                                                    world.declared(each).faulty().isEmpty()));
            case "unpin" -> isFine(answer.commit(), fleet);
            case "revert" -> isFine(answer.advice().option("--to"), fleet);
            default -> !isDown && isFine(world.followed(fleet), fleet);
        };
    }

    private boolean isBad(GitBranch.Entry commit, FleetId fleet) {
        return Stream.of(fleet, fleet.staging())
                .flatMap(each -> world.git.added(commit, each).stream())
                .anyMatch(Fault::isFaulty);
    }

    /** False once neither Git nor a host has a fault of the commit. */
    private boolean isStillBad(GitBranch.Entry commit, FleetId fleet) {
        return Stream.of(fleet, fleet.staging())
                .anyMatch(each ->
                        Stream.concat(
                                        Stream.of(
                                                world.declared(each), world.followedSettings(each)),
                                        world.online(each).stream().map(Host::runs))
                                .flatMap(settings -> settings.faulty().stream())
                                .anyMatch(world.git.added(commit, each)::contains));
    }

    private boolean isFine(String revision, FleetId fleet) {
        return world.git.tree(revision).settings(fleet).faulty().isEmpty();
    }

    private boolean take(Answer answer, Views views) {
        if (!answer.advice().command().isEmpty()) {
            operator.follow(answer.advice(), true);
            return true;
        }
        if (!answer.kind().equals("fix")) {
            return false;
        }
        FleetId fleet = answer.fleet();
        world.log("  " + fleet + ": " + answer.advice().text());
        return pushIf(
                developers.makeValid()
                        || fixFaults(fleet)
                        || developers.restore(fleet, lastGood(fleet, views))
                        || developers.touch(fleet));
    }

    /** A fix cannot pass staging while that has a fault of its own. */
    private boolean fixFaults(FleetId fleet) {
        boolean hasFixedStaging = developers.fix(fleet.staging());
        return developers.fix(fleet) || hasFixedStaging;
    }

    private Tree lastGood(FleetId fleet, Views views) {
        String pinned = world.pinned(fleet);
        return world.git.tree(
                pinned.isEmpty() ? text(views.revisionStatus(fleet), "running.revision") : pinned);
    }

    private boolean pushIf(boolean hasCommitted) {
        if (hasCommitted) {
            world.push();
            world.settle();
        }
        return hasCommitted;
    }
}
