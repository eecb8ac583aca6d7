package dev.myriarch.delivery.recovery;

import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.PinObstacle;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Tells a fleet's status why the pin of an undo stays, and remembers the answer. Thread-safe. */
public final class PinObstacles {
    /** The inputs lack what is costly to compare, such as the attributes of agents. */
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private final FleetContext context;

    /** By fleet; it only saves work. */
    private final Map<String, Found> found = new ConcurrentHashMap<>();

    private record Found(List<?> inputs, Instant expiry, Optional<PinObstacle> obstacle) {}

    public PinObstacles(FleetContext context) {
        this.context = context;
    }

    /** Empty for the pin of a revert. */
    public Optional<PinObstacle> of(Pin pin, Snapshot active) {
        found.keySet().removeIf(name -> active.fleet(name).isEmpty());
        if (pin.request().undoneCommit().isEmpty() || active.fleet(pin.fleet()).isEmpty()) {
            return Optional.empty();
        }
        Found last = found.get(pin.fleet());
        List<?> inputs = inputs(pin, active);
        Instant now = context.clock().instant();
        if (last == null || !last.inputs().equals(inputs) || now.isAfter(last.expiry())) {
            last = new Found(inputs, now.plus(MAX_AGE), context.judge().explain(pin, active));
            found.put(pin.fleet(), last);
        }
        return last.obstacle();
    }

    /** What the obstacle depends on. Agents that render alike have the same assigned hash. */
    private List<?> inputs(Pin pin, Snapshot active) {
        return List.of(
                pin,
                active.revision(),
                active.revisionOf(pin.fleet()),
                context.revisions().store().read().of(pin.fleet()),
                context.renderer()
                        .members(pin.fleet())
                        .map(each -> each.assignment().assigned())
                        .collect(Collectors.toSet()));
    }
}
