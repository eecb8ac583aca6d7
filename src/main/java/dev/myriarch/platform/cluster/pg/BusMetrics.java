package dev.myriarch.platform.cluster.pg;

import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.MetricRegistry;

/**
 * What the bus counts.
 *
 * @param dropped by subscriber; {@code outbox} for what could not be sent
 * @param ignored by reason: {@code unknown_type} of a newer version, {@code malformed}
 */
record BusMetrics(Counter dropped, Counter ignored, Counter connects) {
    static BusMetrics in(MetricRegistry registry) {
        return new BusMetrics(
                registry.counter(
                        "myriarch_eventbus_dropped_total",
                        "Events dropped because a subscriber's buffer was full.",
                        "subscriber"),
                registry.counter(
                        "myriarch_bus_ignored_total",
                        "Notifications from other replicas that this one could not parse.",
                        "reason"),
                registry.counter(
                        "myriarch_bus_connects_total",
                        "Times the event bus connected to the database."));
    }
}
