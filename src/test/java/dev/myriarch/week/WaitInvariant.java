package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Invariant 5: whatever waits has a reason, and following that reason ends the wait. */
final class WaitInvariant implements Invariant {
    /**
     * Longer than any timeout of the policies, and than the server waits for a host that is gone.
     */
    private static final int MAX_IDLE_TICKS = 26;

    /** Ends advice that goes in circles. */
    private static final int MAX_TICKS = 90;

    /** An operator does not act on a reason that has just appeared. */
    private static final int REACTION_TICKS = 2;

    /**
     * For this long after the last progress, the operator chooses to wait where a question allows
     * it.
     */
    private static final int PATIENT_TICKS = 16;

    private final World world;
    private final Responder responder;
    private final Predicate<FleetId> isUnattended;
    private final Map<FleetId, NextStep> previous = new EnumMap<>(FleetId.class);

    /**
     * @param isUnattended whether the fleet must come up to date without an operator, by invariant
     *     9
     */
    WaitInvariant(World world, Responder responder, Predicate<FleetId> isUnattended) {
        this.world = world;
        this.responder = responder;
        this.isUnattended = isUnattended;
    }

    @Override
    public int id() {
        return 5;
    }

    @Override
    public void check(Views views) {
        for (FleetId fleet : FleetId.values()) {
            for (Host host : behind(fleet)) {
                for (Value status :
                        List.of(
                                views.revisionStatus(fleet),
                                views.agent(host).orElseThrow().at("revisionStatus"))) {
                    if (text(status, "reason.text").isEmpty()
                            || text(status, "reason.next.kind").isEmpty()) {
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
     * Restarts dead hosts, and otherwise does only what the next steps say, until every fleet runs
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
                        isUnattended.test(waiting.getFirst()) ? 9 : 5,
                        "wait does not end: " + text(status, "reason.code"),
                        waiting.getFirst() + " " + text(status, "text"));
            }
            int deliveries = world.deliveries(0).size();
            boolean hasActed =
                    followOneReason(waiting, views, world.ticks() < progressAt + PATIENT_TICKS);
            for (int i = 0; i < REACTION_TICKS; i++) {
                tick.run();
            }
            if (hasActed || awaitsUptime(views) || !world.deliveries(deliveries).isEmpty()) {
                progressAt = world.ticks();
            }
        }
    }

    /** A fix of a late fault has to run for as long as the fault took to show. */
    private static boolean awaitsUptime(Views views) {
        return Stream.of(FleetId.values())
                .anyMatch(fleet ->
                        text(views.revisionStatus(fleet), "reason.code").equals("regression")
                                && views.next(fleet).answers().isEmpty());
    }

    /** Only one, because it outdates the others. */
    private boolean followOneReason(List<FleetId> waiting, Views views, boolean mayWait) {
        boolean hasActed = false;
        for (FleetId fleet : waiting) {
            NextStep next = views.next(fleet);
            if (next.equals(previous.put(fleet, next)) && !hasActed && !isUnattended.test(fleet)) {
                hasActed = responder.respond(views, fleet, mayWait);
            }
        }
        return hasActed;
    }
}
