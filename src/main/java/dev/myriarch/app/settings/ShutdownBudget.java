package dev.myriarch.app.settings;

import dev.myriarch.delivery.opamp.DrainSchedule;
import java.time.Duration;
import java.util.Optional;

/** Divides {@code server.shutdownTimeout} between the drain and the requests that end after it. */
public record ShutdownBudget(Duration timeout) {
    /** After the timeout, for jobs, subscriptions and the database; then the process exits. */
    public static final Duration FOR_CLEANUP = Duration.ofSeconds(20);

    private static final Duration FOR_REQUESTS = Duration.ofSeconds(15);
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    public Duration drainLimit() {
        return timeout.minus(min(FOR_REQUESTS, timeout.dividedBy(2)));
    }

    /** The remaining time, up to half of the timeout, and a moment even if none remains. */
    public Duration requestLimit(Duration elapsed) {
        Duration remaining = timeout.minus(min(elapsed, timeout.minusSeconds(1)));
        return min(remaining, timeout.dividedBy(2));
    }

    /** Present if a drain of so many connections has to exceed {@code opamp.drainRate}. */
    public Optional<String> warning(int connections, int drainRate) {
        long rate = Math.ceilDiv(connections * 1000L, drainLimit().toMillis());
        if (rate <= drainRate) {
            return Optional.empty();
        }
        Duration needed = DrainSchedule.unhurried(connections, drainRate).plus(FOR_REQUESTS);
        String advice =
                connections > drainRate * MAX_TIMEOUT.minus(FOR_REQUESTS).toSeconds()
                        ? "add replicas, or raise opamp.drainRate"
                        : "set it to %ds (chart: shutdownSeconds), and let systemd or the container runtime wait %d seconds longer"
                                .formatted(
                                        min(needed, MAX_TIMEOUT).toSeconds(),
                                        FOR_CLEANUP.toSeconds() + 5);
        return Optional.of(
                "server.shutdownTimeout is too short for %d connections: a drain closes %d a second, above opamp.drainRate; %s"
                        .formatted(connections, rate, advice));
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
