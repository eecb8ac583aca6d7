package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.fleet.agent.UpdateAttempt;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * What the engine has to know of the updater beside a collector. Only rollouts of versions look at
 * it.
 *
 * @param attempt its latest attempt, from its health
 * @param collector what it says of the package of the collector
 */
public record UpdaterView(
        AgentId id,
        boolean online,
        Optional<UpdateAttempt> attempt,
        Optional<Installation> collector) {
    public UpdaterView {
        Objects.requireNonNull(id, "id");
    }

    /**
     * @param at when the server stored the report
     */
    public record Installation(PackageReport.State state, Instant at) {
        public Installation {
            Objects.requireNonNull(state, "state");
            Objects.requireNonNull(at, "at");
        }
    }
}
