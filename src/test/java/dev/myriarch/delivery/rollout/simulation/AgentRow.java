package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.AgentView.Health;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * An agent in the model of the database.
 *
 * @param offer counts what it was offered; a failure counts for the offer that it answers
 */
record AgentRow(TestAgent agent, int offer) {
    AgentView view() {
        return agent.view();
    }

    AgentId id() {
        return agent.id();
    }

    Optional<ConfigHash> desired() {
        return view().wanted().desired();
    }

    String hostName() {
        return "host-" + id().uuid().getLeastSignificantBits();
    }

    Map<String, String> attributes() {
        return Map.of("site.id", view().place().site());
    }

    AgentRow with(TestAgent next) {
        return new AgentRow(next, offer);
    }

    AgentRow offered(ConfigHash hash) {
        TestAgent offered = agent.offered(hash);
        boolean isSame = desired().equals(Optional.of(hash));
        return new AgentRow(isSame ? offered : offered.unproven(), offer + 1);
    }

    /** What the agent says of a configuration. */
    AgentRow told(ConfigHash hash, RemoteConfigStatus status, int answered, Instant at) {
        boolean isRefusal =
                status == RemoteConfigStatus.FAILED
                        && answered == offer
                        && desired().equals(Optional.of(hash));
        boolean isKnown =
                view().running()
                        .config()
                        .filter(known -> known.status() == status)
                        .filter(known -> known.hash().equals(Optional.of(hash)))
                        .isPresent();
        if (isRefusal) {
            // As in ConfigDecider, a repeated report keeps the time of the first.
            Instant first = isKnown ? view().running().config().orElseThrow().at() : at;
            return with(agent.refuses("unknown exporter", first));
        }
        return isKnown ? this : with(agent.reports(hash, status, "", at));
    }

    /** The same report again is not stored. */
    AgentRow told(Health health) {
        boolean isKnown =
                view().running()
                        .health()
                        .filter(known -> known.healthy() == health.healthy())
                        .filter(known -> known.status().equals(health.status()))
                        .filter(known -> known.error().equals(health.error()))
                        .isPresent();
        if (isKnown) {
            return this;
        }
        Instant at = health.at();
        return with(
                health.healthy()
                        ? agent.healthy(at)
                        : health.error().isEmpty()
                                ? agent.starting(at)
                                : agent.unhealthy(health.error(), at));
    }

    /** For people who look into a run that failed. */
    String summary() {
        return "%s, offered %s of %s, says %s and %s"
                .formatted(
                        view().link().online() ? "online" : view().link().cause(),
                        desired().map(ConfigHash::hex).orElse("nothing"),
                        view().wanted().assigned().map(ConfigHash::hex).orElse("nothing"),
                        view().running().config(),
                        view().running().health());
    }
}
