package dev.myriarch.delivery.rollout.check;

import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import java.util.List;
import java.util.Map;

/**
 * What a round of the analysis found.
 *
 * @param waves the summary of each wave that has changed agents, by its index. After completion,
 *     only its change in bytes counts
 * @param targets those whose result is new
 * @param shown only after a completion with unproven parts: by the name of each part that an agent
 *     has shown to work, whether that holds for every distinct change
 * @param hasSuspicion an agent shows what may become a finding. After completion, the progress of
 *     the analysis does not say so
 */
public record RoundResult(
        Analysis analysis,
        Map<Integer, WaveFlow> waves,
        List<TargetFlow> targets,
        Map<String, Boolean> shown,
        boolean hasSuspicion) {
    public RoundResult {
        shown = Map.copyOf(shown);
        waves = Map.copyOf(waves);
        targets = List.copyOf(targets);
    }
}
