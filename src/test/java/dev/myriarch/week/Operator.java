package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs commands, and checks invariant 4: a printed command does what its text says, and lists every
 * fleet that it changes.
 */
final class Operator implements Invariant {
    private final World world;
    private final Consumer<Request> listener;
    private final Set<String> checkedReverts = new HashSet<>();

    private record Offer(Host host, Settings settings) {}

    /**
     * @param listener gets what each successful command has asked for
     */
    Operator(World world, Consumer<Request> listener) {
        this.world = world;
        this.listener = listener;
    }

    @Override
    public int id() {
        return 4;
    }

    /**
     * The commands of the fleet's reason, then that of its pin, unless it has a warning and would
     * conflict.
     */
    List<Advice> printed(Views views, FleetId fleet) {
        List<Advice> printed = new ArrayList<>(views.advice(fleet));
        Value pin = views.status(fleet).at("pin");
        Value revert = pin.at("gitRevert");
        var advice =
                new Advice(
                        fleet,
                        "git_revert",
                        text(revert, "text"),
                        text(pin, "gitCommand"),
                        revert.at("fleets").textsOrEmpty());
        if (advice.isGitRevert()
                && (list(revert, "warnings").isEmpty()
                        || !world.git.reverted(advice.commits(world.git)).isEmpty())) {
            printed.add(advice);
        }
        return printed;
    }

    /** Tries every printed {@code git revert} without committing it. */
    @Override
    public void check(Views views) {
        for (FleetId fleet : FleetId.values()) {
            List<Advice> all = new ArrayList<>(printed(views, fleet));
            views.next(fleet).answers().forEach(answer -> all.add(answer.advice()));
            for (Advice advice : all) {
                if (advice.isGitRevert()
                        && world.git.isPushed()
                        && checkedReverts.add(world.git.head().sha() + advice)) {
                    checkGitRevert(advice);
                }
            }
        }
    }

    private void checkGitRevert(Advice advice) {
        List<Tree> trees = world.git.reverted(advice.commits(world.git));
        require(
                !trees.isEmpty(),
                "git revert stops",
                advice,
                "it conflicts, or a commit is already reverted");
        Tree before = world.git.head().tree();
        require(
                trees.getLast().isValid() || !before.isValid(),
                "git revert is invalid",
                advice,
                "the repository becomes invalid");
        for (FleetId fleet : FleetId.values()) {
            require(
                    advice.announces(fleet) || !differ(before, trees.getLast(), fleet),
                    "git revert changes an unlisted fleet",
                    advice,
                    "it changes " + fleet);
        }
        for (GitBranch.Entry commit : advice.commits(world.git)) {
            Tree parent = world.git.parent(commit).tree();
            require(
                    !parent.isValid()
                            || !commit.tree().isValid()
                            || differ(parent, commit.tree(), advice.fleet())
                            || differ(parent, commit.tree(), advice.fleet().staging()),
                    "git revert has an unrelated commit",
                    advice,
                    commit.shortSha() + " does not change the fleet");
        }
    }

    private static boolean differ(Tree one, Tree other, FleetId fleet) {
        return !one.settings(fleet).equals(other.settings(fleet))
                || !one.name(fleet).equals(other.name(fleet));
    }

    /**
     * Runs a command that the product has printed, which must succeed.
     *
     * @param isAdvised whether it is the next step, or the true answer to its question
     */
    void follow(Advice advice, boolean isAdvised) {
        world.log("  $ %s # %s".formatted(advice.command(), advice.text()));
        if (advice.isGitRevert()) {
            checkGitRevert(advice);
            world.git.revert(advice.commits(world.git));
            world.push();
            world.settle();
            return;
        }
        int known = world.deliveries(0).size();
        Set<Offer> due = dueCatchUps();
        for (Advice part : advice.parts()) {
            CommandRun run = myrctl(part, isAdvised);
            require(run.exitCode() == 0, "command fails", part, run.transcript());
        }
        for (World.Delivery each : world.deliveries(known)) {
            require(
                    advice.announces(each.host().fleet)
                            || due.contains(new Offer(each.host(), each.offered())),
                    "command changes an unlisted fleet",
                    advice,
                    "it changes " + each.host().name());
        }
    }

    /** The next planning makes these offers, with or without the command. */
    private Set<Offer> dueCatchUps() {
        Views views = Views.read(world.leader());
        Set<Offer> due = new HashSet<>();
        for (Host host : world.hosts()) {
            if (views.agent(host)
                    .map(agent -> text(agent, "revisionStatus.reason.code"))
                    .orElse("")
                    .equals("catch_up")) {
                Stream.of(
                                world.followed(host.fleet),
                                text(views.revisionStatus(host.fleet), "running.revision"))
                        .filter(each -> !each.isEmpty())
                        .map(revision -> world.git.tree(revision).settings(host.fleet).on(host))
                        .forEach(settings -> due.add(new Offer(host, settings)));
            }
        }
        return due;
    }

    /** Runs a command of the operator's own, which the server may reject. */
    void attempt(FleetId fleet, String arguments) {
        var own = new Advice(fleet, "", "", "myrctl " + arguments + " --reason test", List.of());
        CommandRun run = myrctl(own, false);
        world.log(
                "  $ %s: exit code %d %s"
                        .formatted(
                                own.command(),
                                run.exitCode(),
                                run.exitCode() == 0 ? "" : run.err().strip()));
        require(run.exitCode() <= 1, "command fails", own, run.transcript());
    }

    private CommandRun myrctl(Advice advice, boolean isAdvised) {
        FleetId fleet = advice.target();
        String promoted = world.promoted(fleet);
        List<Request> requests = new Plans(world, advice, isAdvised).requests();
        var command = new RunningCommand(world, advice, requests);
        if (!command.awaitAccepted()) {
            return command.result();
        }
        for (Request request : requests) {
            world.log(
                    "  %s in %s %s"
                            .formatted(
                                    request.kind(),
                                    request.fleet(),
                                    text(request.plan(), "summary")));
            listener.accept(request);
        }
        switch (advice.verb()) {
            case "fleet promote" ->
                    checkPromotion(
                            advice,
                            fleet,
                            promoted,
                            command.result().out() + command.result().err());
            case "fleet revert" -> checkPin(advice, fleet);
            case "fleet unpin" ->
                    require(
                            world.pinned(fleet).isEmpty(),
                            "unpin",
                            advice,
                            "the fleet is still pinned");
            default -> {}
        }
        world.settle();
        return command.result();
    }

    /** The fleet gets what was asked for, and the output names each commit whose values arrive. */
    private void checkPromotion(Advice advice, FleetId fleet, String from, String output) {
        Tree before = world.git.tree(from);
        String only = advice.option("--only");
        String revision = advice.option("--revision");
        Tree wanted =
                only.isEmpty()
                        ? world.git.tree(revision.isEmpty() ? world.git.active().sha() : revision)
                        : world.git.withHotfix(before, world.git.find(only));
        Settings promoted = wanted.settings(fleet);
        world.settle();
        String to = world.promoted(fleet);
        // Later revisions that waited only for this one follow at once.
        boolean hasGoneOn =
                !revision.isEmpty()
                        && world.git.sources(to).getFirst().index()
                                > world.git.find(revision).index();
        require(
                hasGoneOn || world.git.tree(to).settings(fleet).equals(promoted),
                "promotion",
                advice,
                "it promoted " + to);
        for (String key : promoted.keysThatDifferFrom(before.settings(fleet))) {
            require(
                    world.git.commits().stream()
                            .skip(1)
                            .anyMatch(commit ->
                                    output.contains(commit.shortSha())
                                            && (!only.isEmpty()
                                                    || (commit.tree()
                                                                    .settings(fleet)
                                                                    .get(key)
                                                                    .equals(promoted.get(key))
                                                            && !world.git
                                                                    .parent(commit)
                                                                    .tree()
                                                                    .settings(fleet)
                                                                    .get(key)
                                                                    .equals(promoted.get(key))))),
                    "promotion hides a commit",
                    advice,
                    "it does not name the commit of %s=%s: %s"
                            .formatted(key, promoted.get(key), output));
        }
    }

    private void checkPin(Advice advice, FleetId fleet) {
        String pinned = world.pinned(fleet);
        require(
                !pinned.isEmpty() && pinned.startsWith(advice.option("--to")),
                "revert",
                advice,
                "the fleet is pinned to \"" + pinned + "\"");
    }

    private static void require(boolean holds, String check, Advice advice, String detail) {
        if (!holds) {
            throw new Violation(
                    4,
                    check,
                    "\"%s\" for %s says \"%s\" and lists %s, but %s"
                            .formatted(
                                    advice.command(),
                                    advice.fleet(),
                                    advice.text(),
                                    advice.fleets(),
                                    detail));
        }
    }
}
