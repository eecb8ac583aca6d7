package dev.myriarch.delivery.rollout;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the database knows for the checks of a wave. Thread-safe. */
public interface CheckFacts {
    /** The hosts that were sampled when the wave began. */
    Hosts hosts(RolloutId rollout, int wave);

    /**
     * When the first of the changes began that a check found bad, and that this one replaces. Their
     * hosts still have them, so what is seen there now is no measure for the cure. Empty for none.
     */
    Optional<Instant> harmedSince(RolloutId rollout);

    /**
     * @param wave names of hosts of the wave, at most 500
     * @param others the same of hosts that did not have the change then
     */
    record Hosts(List<String> wave, List<String> others) {
        public Hosts {
            wave = List.copyOf(wave);
            others = List.copyOf(others);
        }
    }

    /**
     * Errors that agents report and did not report when their wave began, or before another change
     * that was never completed. Of the waves from {@code firstWave} until before {@code wave}, only
     * connected agents that have succeeded count.
     */
    List<NewError> newErrors(RolloutId rollout, int firstWave, int wave);

    /** Agents of the wave that have the change and say now how their pipelines are. */
    int reporting(RolloutId rollout, int wave);

    /**
     * The same component of one pipeline with errors on one or more agents.
     *
     * @param pipeline such as {@code logs/edge}
     * @param component kind and name, such as {@code exporter:otlp_http}
     * @param agents by identity
     * @param example what one of them says, may be empty
     * @param firstWave the lowest index of their waves
     */
    record NewError(
            String pipeline, String component, List<String> agents, String example, int firstWave) {
        public NewError {
            agents = List.copyOf(agents);
        }
    }
}
