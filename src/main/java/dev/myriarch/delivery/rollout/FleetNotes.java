package dev.myriarch.delivery.rollout;

import dev.myriarch.fleet.gitops.model.Fleet;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings that the fleet had when the rollout was created.
 *
 * @param reportInterval empty without self-telemetry
 * @param hasContentCounters whether it had {@code selfTelemetry.contents}
 * @param offlineRetention empty unless the fleet {@linkplain #isEphemeral is ephemeral}
 */
public record FleetNotes(
        Optional<Duration> reportInterval,
        boolean hasContentCounters,
        Optional<Duration> offlineRetention) {
    public static final FleetNotes NONE = new FleetNotes(Optional.empty(), false, Optional.empty());

    /** A fleet that keeps offline agents for longer expects them back. */
    private static final Duration MAX_RETENTION = Duration.ofMinutes(15);

    /**
     * @param fleet in the active revision
     * @param running in the revision that its collectors follow, which decides whether they report
     */
    public static FleetNotes of(Fleet fleet, Fleet running) {
        return new FleetNotes(
                running.selfTelemetry().map(own -> own.interval()),
                running.selfTelemetry().filter(own -> own.contentsOneIn().isPresent()).isPresent(),
                shortRetention(fleet));
    }

    /** For a rollout that leaves the collectors running, so that no data flow changes. */
    public static FleetNotes withoutReports(Fleet fleet) {
        return new FleetNotes(Optional.empty(), false, shortRetention(fleet));
    }

    /** Whether an offline agent of the fleet is replaced rather than expected back. */
    public static boolean isEphemeral(Fleet fleet) {
        return shortRetention(fleet).isPresent();
    }

    private static Optional<Duration> shortRetention(Fleet fleet) {
        return fleet.offlineRetention()
                .filter(retention -> retention.compareTo(MAX_RETENTION) <= 0);
    }
}
