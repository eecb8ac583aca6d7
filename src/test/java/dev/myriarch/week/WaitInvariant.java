package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Invariant 5: whatever waits has a reason, and following that reason ends the wait. */
final class WaitInvariant {
    /**
     * Longer than any timeout of the policies, and than the server waits for a host that is gone.
     */
    private static final int MAX_IDLE_TICKS = 26;

    /** Ends advice that goes in circles. */
    private static final int MAX_TICKS = 90;

    /** An operator does not act on a reason that has just appeared. */
    private static final int REACTION_TICKS = 2;

    /** The codes of reasons that promise to end without an action. */
    private static final Set<String> TRANSIENT = Set.of("rollout", "rolling_out", "soaking");

    private static final Pattern UNDO = Pattern.compile("undoes .*\\b([0-9a-f]{7,})\\b(?!\\))");

    private static final Pattern ACCEPT = Pattern.compile("myrctl rollout accept-finding [^#\\n]+");

    private final World world;
    private final Operator operator;
    private final Developers developers;
    private final Map<FleetId, List<Advice>> previous = new EnumMap<>(FleetId.class);

    WaitInvariant(World world, Operator operator, Developers developers) {
        this.world = world;
        this.operator = operator;
        this.developers = developers;
    }

    void check(Views views) {
        for (FleetId fleet : FleetId.values()) {
            for (Host host : behind(fleet)) {
                for (Value status :
                        List.of(
                                views.revisionStatus(fleet),
                                views.agent(host).orElseThrow().at("revisionStatus"))) {
                    if (text(status, "reason.text").isEmpty()) {
                        throw new Violation(
                                5,
                                "no reason",
                                "%s runs %s instead of %s"
                                        .formatted(
                                                host.name(), host.runs(), world.declared(fleet)));
                    }
                }
            }
        }
    }

    private List<Host> behind(FleetId fleet) {
        Settings declared = world.declared(fleet);
        return world.online(fleet).stream()
                .filter(host -> !host.runs().equals(declared.on(host)))
                .toList();
    }

    /**
     * Restarts dead hosts, and otherwise does only what the reasons say, until every fleet runs
     * what Git declares.
     */
    void followReasons(Runnable tick, Supplier<Views> check) {
        int end = world.ticks() + MAX_TICKS;
        int progressAt = world.ticks();
        while (true) {
            world.hosts().forEach(Host::boot);
            world.settle();
            Views views = check.get();
            List<FleetId> waiting =
                    Stream.of(FleetId.values())
                            .filter(fleet ->
                                    !behind(fleet).isEmpty()
                                            || !Views.is(views.revisionStatus(fleet), "upToDate"))
                            .toList();
            if (waiting.isEmpty()) {
                return;
            }
            if (world.ticks() >= Math.min(end, progressAt + MAX_IDLE_TICKS)) {
                Value status = views.revisionStatus(waiting.getFirst());
                throw new Violation(
                        5,
                        "wait does not end: " + text(status, "reason.code"),
                        waiting.getFirst() + " " + text(status, "text"));
            }
            int deliveries = world.deliveries(0).size();
            boolean hasActed = followOneReason(waiting, views);
            for (int i = 0; i < REACTION_TICKS; i++) {
                tick.run();
            }
            if (hasActed || !world.deliveries(deliveries).isEmpty()) {
                progressAt = world.ticks();
            }
        }
    }

    /** Only one, because it outdates the others. */
    private boolean followOneReason(List<FleetId> waiting, Views views) {
        boolean hasActed = false;
        for (FleetId fleet : waiting) {
            Value cause = views.revisionStatus(fleet);
            if (text(cause, "reason.text").contains("a later commit awaits its promotion")) {
                cause =
                        list(world.history(fleet), "items").stream()
                                .filter(entry -> text(entry, "reason.code").equals("promotion"))
                                .findFirst()
                                .orElse(cause);
            }
            boolean isTransient =
                    TRANSIENT.contains(text(cause, "reason.code"))
                            || TRANSIENT.contains(text(cause, "reason.detailCode"));
            List<Advice> actions = isTransient ? List.of() : Advice.of(fleet, cause);
            if (actions.equals(previous.put(fleet, actions)) && !hasActed) {
                hasActed = follow(actions, views.status(fleet), text(cause, "reason.code"));
                previous.remove(fleet);
            }
        }
        return hasActed;
    }

    /** Takes the first action that is possible: a wait, a command, or a commit. */
    private boolean follow(List<Advice> actions, Value status, String code) {
        for (Advice advice : actions) {
            if (advice.text().startsWith("wait for the collectors")) {
                return true;
            }
            if (advice.kind().equals("rollback") && acceptFindingOfFix(advice.fleet(), status)) {
                return true;
            }
            if (!advice.command().isEmpty()) {
                operator.follow(advice);
                return true;
            }
            if (advice.kind().equals("commit")
                    && (fixOrUndo(advice, status, code)
                            || (advice.equals(actions.getLast())
                                    && developers.touch(advice.fleet())))) {
                world.log("  " + advice.fleet() + ": " + advice.text());
                world.push();
                world.settle();
                return true;
            }
        }
        return false;
    }

    /**
     * Removing a faulty filter raises the volume, which pauses the rollout. The operator knows that
     * it is intended.
     */
    private boolean acceptFindingOfFix(FleetId fleet, Value status) {
        if (!world.declared(fleet).faulty().isEmpty()) {
            return false;
        }
        String shown =
                world.leader()
                        .myrctl(
                                List.of(
                                        "rollout",
                                        "show",
                                        text(status, "revisionStatus.reason.rolloutId")))
                        .out();
        Matcher command = ACCEPT.matcher(shown);
        if (!command.find()) {
            return false;
        }
        operator.follow(
                new Advice(
                        fleet, "accept", "accept the finding", command.group().strip(), List.of()));
        return true;
    }

    private boolean fixOrUndo(Advice advice, Value status, String code) {
        FleetId fleet = advice.fleet();
        // A fix cannot pass staging while that has a fault of its own.
        boolean hasFixedStaging = developers.fix(fleet.staging());
        if (developers.fix(fleet) || hasFixedStaging) {
            return true;
        }
        Matcher named = UNDO.matcher(advice.text());
        if (code.equals("promotion") && named.find()) {
            return developers.restore(
                    fleet, world.git.appliedBefore(world.git.find(named.group(1))).tree());
        }
        String pinned = text(status, "pin.revision");
        return developers.restore(
                fleet,
                world.git.tree(
                        pinned.isEmpty()
                                ? text(status, "revisionStatus.running.revision")
                                : pinned));
    }
}
