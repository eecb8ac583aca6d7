package dev.myriarch.app.observe;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.lib.metrics.Gauge;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.platform.cluster.Leadership;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How many rollouts are under way, and how far; only the leader shows them. Thread-safe. */
public final class RolloutGauges {
    private final RolloutStore rollouts;
    private final Leadership leadership;
    private final Gauge active;
    private final Gauge targets;

    public RolloutGauges(RolloutStore rollouts, Leadership leadership, MetricRegistry metrics) {
        this.rollouts = rollouts;
        this.leadership = leadership;
        active =
                metrics.gauge(
                        "myriarch_rollouts_active", "Live rollouts by kind; leader only.", "kind");
        targets =
                metrics.gauge(
                        "myriarch_rollout_targets",
                        "Agents in live rollouts, by status; leader only.",
                        "status");
        leadership.onChange(this::clearUnlessLeader);
    }

    /** Counts; runs on the leader. */
    public void refresh() {
        Map<List<String>, Double> kinds = new HashMap<>();
        Map<List<String>, Double> statuses = new HashMap<>();
        for (RolloutKind kind : RolloutKind.values()) {
            kinds.put(List.of(kind.text()), 0.0);
        }
        for (TargetStatus status : TargetStatus.values()) {
            statuses.put(List.of(status.text()), 0.0);
        }
        for (Rollout rollout : rollouts.live()) {
            kinds.merge(List.of(rollout.change().kind().text()), 1.0, Double::sum);
            rollout.counts()
                    .byStatus()
                    .forEach((status, count) ->
                            statuses.merge(
                                    List.of(status.text()), count.doubleValue(), Double::sum));
        }
        active.replaceAll(kinds);
        targets.replaceAll(statuses);
        // It may have ended while the database was asked.
        clearUnlessLeader();
    }

    private void clearUnlessLeader() {
        if (!leadership.isLeader()) {
            active.replaceAll(Map.of());
            targets.replaceAll(Map.of());
        }
    }
}
