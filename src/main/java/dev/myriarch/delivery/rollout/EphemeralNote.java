package dev.myriarch.delivery.rollout;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The annotation of a rollout whose fleet deletes offline agents within minutes. */
public final class EphemeralNote {
    private static final String RETENTION = "offlineRetention";

    /** A fleet that keeps offline agents for longer expects them back. */
    private static final Duration MAX_RETENTION = Duration.ofMinutes(15);

    private EphemeralNote() {}

    /** The annotations of a new rollout; unchanged for other fleets. */
    public static Value.Mapping annotate(Value.Mapping annotations, Fleet fleet) {
        Map<String, Value> entries = new LinkedHashMap<>(annotations.entries());
        fleet.offlineRetention()
                .filter(retention -> retention.compareTo(MAX_RETENTION) <= 0)
                .ifPresent(retention -> entries.put(RETENTION, Value.of(retention.toString())));
        return new Value.Mapping(entries);
    }

    /** The fleet's retention when the rollout was created. */
    public static Optional<Duration> retention(Rollout rollout) {
        return rollout.annotations().entries().get(RETENTION) instanceof Value.Text(String text)
                ? Optional.of(Duration.parse(text))
                : Optional.empty();
    }

    /** Whether an offline agent of the fleet is replaced rather than expected back. */
    public static boolean isEphemeral(Fleet fleet) {
        return fleet.offlineRetention()
                .filter(retention -> retention.compareTo(MAX_RETENTION) <= 0)
                .isPresent();
    }
}
