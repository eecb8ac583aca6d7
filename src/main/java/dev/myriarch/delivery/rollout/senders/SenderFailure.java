package dev.myriarch.delivery.rollout.senders;

import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;

/**
 * An agent that is dropping the data that it should send to a gateway.
 *
 * @param error the last that the exporter logged, redacted; empty text without one
 */
public record SenderFailure(
        String fleet,
        AgentId agent,
        String host,
        ComponentSignal exporter,
        Instant since,
        String error) {}
