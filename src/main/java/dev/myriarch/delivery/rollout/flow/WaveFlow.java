package dev.myriarch.delivery.rollout.flow;

import java.util.Optional;

/**
 * What the data flow check has found in one wave.
 *
 * @param volumeDrop describes an open finding about a lower volume
 */
public record WaveFlow(Optional<String> volumeDrop, FlowSummary summary) {}
