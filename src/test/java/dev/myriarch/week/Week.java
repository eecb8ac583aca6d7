package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs steps such as {@code push pay.queue=v1-drops}, and checks the invariants after each. A step
 * that is impossible in the current state does nothing, so any part of a sequence is a sequence.
 * docs/develop/testing.md lists the steps.
 */
final class Week {
    /** Enough for staging's rollout, the soak, and production's rollout. */
    private static final int MAX_TICKS_UNTIL = 40;

    /** Enough for staging's rollout and the soak. */
    private static final int MAX_TICKS_TO_PROMOTION = 12;

    private static final int BASELINE_TICKS = 2;

    private final World world;
    private final Developers developers;
    private final Operator operator;
    private final Responder responder;
    private final ViewInvariant views;
    private final WaitInvariant waits;
    private final PausedCommits pausedCommits;
    private final List<Invariant> invariants = new ArrayList<>();
    private final Map<FleetId, String> logged = new EnumMap<>(FleetId.class);
    private int checkedDeliveries;

    /**
     * @param numbers of the invariants to check, such as {@code 1,2,10}
     */
    Week(World world, String numbers) {
        this.world = world;
        developers = new Developers(world.git);
        operator =
                new Operator(world, request -> invariants.forEach(each -> each.requested(request)));
        responder = new Responder(world, operator, developers);
        views = new ViewInvariant(world);
        pausedCommits = new PausedCommits(world);
        var unattended = new UnattendedInvariant(world);
        waits =
                new WaitInvariant(
                        world,
                        responder,
                        fleet -> invariants.contains(unattended) && unattended.appliesTo(fleet));
        Stream.of(
                        views,
                        new FaultInvariant(world),
                        new CompletedChangeInvariant(world),
                        operator,
                        waits,
                        new PlanInvariant(world),
                        new UndoneValueInvariant(world),
                        new SoakInvariant(world),
                        new BacklogInvariant(world),
                        new HoldInvariant(world),
                        new FreezeInvariant(world),
                        new MaskInvariant(world),
                        new ExporterInvariant(world),
                        unattended)
                .filter(each ->
                        List.of(numbers.split(",", -1)).contains(Integer.toString(each.id())))
                .forEach(invariants::add);
    }

    /** Every fleet has hosts that run the first commit. */
    void start() {
        start(List.of());
    }

    private void start(List<String> edits) {
        developers.addFleets(edits);
        world.push();
        world.settle();
        for (FleetId fleet : FleetId.values()) {
            for (int i = 0; i < fleet.initialHosts(); i++) {
                world.join(fleet);
            }
        }
        tick(BASELINE_TICKS);
    }

    void run(String step) {
        world.log(step);
        List<String> words = List.of(step.split(" +", -1));
        if (world.hosts().isEmpty() && !words.getFirst().equals("start")) {
            start();
        }
        act(words.getFirst(), words.subList(1, words.size()));
        world.settle();
        check();
    }

    PausedCommits.Count pausedCommits() {
        return pausedCommits.count();
    }

    private void act(String verb, List<String> arguments) {
        String first = arguments.isEmpty() ? "" : arguments.getFirst();
        switch (verb) {
            case "start" -> start(arguments);
            case "push-undeclared" -> push(() -> developers.editUndeclared(arguments));
            case "commit" -> developers.edit(arguments);
            case "push" -> push(() -> developers.edit(arguments));
            case "fix" -> push(() -> developers.fix(FleetId.of(first)));
            case "freeze" -> {
                int minutes = arguments.size() > 1 ? Integer.parseInt(arguments.getLast()) : 2;
                push(() -> developers.freeze(FleetId.of(first), world.now(), minutes));
            }
            case "unfreeze" -> push(() -> developers.edit(List.of(first + "-policy.freeze=")));
            case "rename" -> push(() -> developers.rename(FleetId.of(first)));
            case "git-revert" ->
                    commit(first)
                            .ifPresent(commit -> push(() -> world.git.revert(List.of(commit))));
            case "wait" -> tick(Integer.parseInt(first));
            case "join" -> world.join(FleetId.of(first));
            case "replace" -> world.replaceHost(FleetId.of(first));
            case "die" -> world.host(first).ifPresent(Host::die);
            case "return" ->
                    world.hosts().stream()
                            .filter(host -> host.name().startsWith(first))
                            .forEach(Host::boot);
            case "peak" -> world.peak();
            case "outage" -> world.startOutage(first);
            case "log-outages" -> world.logOutages();
            case "recover" -> world.endOutage();
            case "leader" -> {
                world.push();
                world.replaceLeader();
            }
            case "renderer" -> {
                world.push();
                world.changeRenderer();
            }
            case "expect" -> expect(first, 0);
            case "until" -> expect(first, MAX_TICKS_UNTIL);
            case "undo", "accept", "promote-commit" ->
                    commit(first)
                            .ifPresent(commit ->
                                    actOn(
                                            commit,
                                            verb.replace("-commit", ""),
                                            arguments.subList(1, arguments.size())));
            case "finish" -> finish();
            default -> operate(verb, FleetId.of(first), arguments.getLast());
        }
    }

    private void actOn(GitBranch.Entry commit, String action, List<String> fleets) {
        String options =
                fleets.stream()
                        .map(each -> " --fleet " + world.name(FleetId.of(each)))
                        .collect(Collectors.joining());
        operator.attempt(
                fleets.stream().map(FleetId::of).findFirst().orElse(FleetId.WEB_STAGING),
                "commit " + action + " " + commit.sha() + options);
    }

    private void operate(String verb, FleetId fleet, String argument) {
        switch (verb) {
            case "revert", "unpin", "promote" ->
                    operator.attempt(fleet, "fleet " + verb + " " + world.name(fleet));
            case "rollback", "abort", "pause", "resume" ->
                    operator.attempt(fleet, "rollout " + verb + " " + world.name(fleet));
            case "hotfix" ->
                    commit(argument)
                            .ifPresent(commit ->
                                    operator.attempt(
                                            fleet,
                                            "fleet promote "
                                                    + world.name(fleet)
                                                    + " --only "
                                                    + commit.sha()));
            case "pipeline" -> commit(argument).ifPresent(commit -> views.checkWait(fleet, commit));
            case "await-rollout" -> awaitRollout(fleet);
            case "label" -> expectLabel(fleet, argument);
            case "next" -> responder.respond(synced(), fleet, true);
            case "follow" -> follow(fleet, argument);
            default -> throw new IllegalArgumentException("unknown step " + verb);
        }
    }

    /** The latest commit that has added this value to a file. */
    private Optional<GitBranch.Entry> commit(String value) {
        Predicate<GitBranch.Entry> has =
                commit ->
                        commit.tree().files().keySet().stream()
                                .anyMatch(file -> commit.tree().values(file).containsValue(value));
        return world.git.commits().reversed().stream()
                .filter(each ->
                        each.index() > 0 && has.test(each) && !has.test(world.git.parent(each)))
                .findFirst();
    }

    /** For VALUE+VALUE, the fleet's status must name the commits of these values. */
    private void expectLabel(FleetId fleet, String values) {
        String expected =
                Stream.of(values.split("\\+", -1))
                        .map(value -> commit(value).orElseThrow().shortSha())
                        .collect(Collectors.joining(" + "));
        String label = text(check().revisionStatus(fleet), "running.label");
        if (!label.equals(expected)) {
            throw new Violation(
                    "expectation", "expected the label %s, not %s".formatted(expected, label));
        }
    }

    private void awaitRollout(FleetId fleet) {
        for (int ticks = 0; ticks < MAX_TICKS_TO_PROMOTION; ticks++) {
            if (text(check().revisionStatus(fleet), "reason.code").equals("rollout")) {
                return;
            }
            tick(1);
        }
    }

    private void push(Runnable commit) {
        commit.run();
        world.push();
    }

    /** Advice is about the pushed commits, so the operator pushes the others first. */
    private Views synced() {
        if (!world.git.isPushed()) {
            world.push();
            world.settle();
        }
        return check();
    }

    /** Runs the printed command of this kind, or at this position. */
    private void follow(FleetId fleet, String choice) {
        Views shown = synced();
        Value history = world.history(fleet);
        List<Advice> printed =
                Stream.concat(
                                operator.printed(shown, fleet).stream(),
                                list(history, "items").stream()
                                        .flatMap(entry -> Advice.of(fleet, entry).stream()))
                        .filter(each -> !each.command().isEmpty())
                        .distinct()
                        .toList();
        if (choice.matches("\\d+")) {
            if (!printed.isEmpty()) {
                operator.follow(printed.get(Integer.parseInt(choice) % printed.size()), false);
            }
        } else {
            operator.follow(
                    printed.stream()
                            .filter(each -> each.kind().equals(choice))
                            .findFirst()
                            .orElseThrow(() ->
                                    new Violation(
                                            "expectation",
                                            "no %s among %s".formatted(choice, printed))),
                    false);
        }
    }

    /**
     * For PREFIX.KEY=VALUE, the online hosts whose names start with the prefix must run that value.
     * For VALUE|VALUE, some must run each.
     */
    private void expect(String setting, int maxTicks) {
        String[] parts = setting.split("[.=]", 3);
        for (int ticks = 0; ; ticks++) {
            List<String> values =
                    world.hosts().stream()
                            .filter(host -> host.isOnline() && host.name().startsWith(parts[0]))
                            .map(host -> host.runs().get(parts[1]))
                            .distinct()
                            .toList();
            if (Set.copyOf(values).equals(Set.of(parts[2].split("\\|", -1)))) {
                return;
            }
            if (ticks == maxTicks) {
                check();
                throw new Violation(
                        "expectation",
                        "expected %s, but the hosts run %s".formatted(setting, values));
            }
            tick(1);
        }
    }

    /**
     * Ends the causes of waits that are outside the server; the rest must end by following its
     * reasons. It deletes the agents of replaced hosts, as their retention would.
     */
    private void finish() {
        world.endOutage();
        world.hosts().stream()
                .filter(Host::isRetired)
                .forEach(host ->
                        world.leader()
                                .myrctl(List.of("agent", "delete", host.id.toString(), "--yes")));
        push(developers::makeValid);
        if (invariants.contains(waits)) {
            waits.followReasons(() -> tick(1), this::check);
        }
    }

    private void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            checkDeliveries();
            invariants.forEach(Invariant::beforeTick);
            world.tick();
        }
    }

    private void checkDeliveries() {
        invariants.forEach(Invariant::observe);
        List<World.Delivery> deliveries = world.deliveries(checkedDeliveries);
        checkedDeliveries += deliveries.size();
        deliveries.forEach(delivery -> invariants.forEach(each -> each.check(delivery)));
    }

    private Views check() {
        Views shown = Views.read(world.leader());
        for (FleetId fleet : FleetId.values()) {
            String line = text(shown.revisionStatus(fleet), "text") + " " + shown.next(fleet);
            if (!line.equals(logged.put(fleet, line))) {
                world.log("    " + fleet + " " + line);
            }
        }
        pausedCommits.observe(shown);
        checkDeliveries();
        invariants.forEach(each -> each.check(shown));
        return shown;
    }
}
