package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.VersionRef;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Updates to one version that are asked for together.
 *
 * @param updates in the order of their agents
 */
record Batch(Order order, List<Update> updates) {
    Batch {
        Objects.requireNonNull(order, "order");
        updates = List.copyOf(updates);
    }

    /**
     * What all of them have in common.
     *
     * @param version that the collectors are to have, without v
     * @param parameters {@code spec.update.params} of the fleet
     * @param isBack whether they go back to what they had before the rollout
     * @param isMove whether they change their distribution
     * @param replacesNewer whether the rollout's approval covers hosts with a newer version
     */
    record Order(
            UUID rollout,
            int wave,
            String fleet,
            String distribution,
            String version,
            Value.Mapping parameters,
            boolean isBack,
            boolean isMove,
            boolean replacesNewer) {
        Order {
            Objects.requireNonNull(rollout, "rollout");
            Objects.requireNonNull(fleet, "fleet");
            Objects.requireNonNull(distribution, "distribution");
            Objects.requireNonNull(version, "version");
            Objects.requireNonNull(parameters, "parameters");
        }

        /**
         * On the way back it is whatever the agent reported, and receivers put it into commands and
         * addresses.
         */
        boolean hasVersionNumber() {
            return SemanticVersion.parse(version).isPresent();
        }
    }

    /**
     * One collector.
     *
     * @param os as Go spells it
     * @param arch as Go spells it
     * @param version that it reports now
     * @param attributes its attribute view
     * @param attempt from 1
     */
    record Update(
            AgentId agent,
            String hostName,
            String os,
            String arch,
            String version,
            Map<String, String> attributes,
            int attempt) {
        Update {
            Objects.requireNonNull(agent, "agent");
            attributes = Map.copyOf(attributes);
        }
    }

    /** Only these agents. */
    Batch of(Set<AgentId> agents) {
        return new Batch(
                order, updates.stream().filter(each -> agents.contains(each.agent())).toList());
    }

    /** All but these agents. */
    Batch without(Set<AgentId> agents) {
        return new Batch(
                order, updates.stream().filter(each -> !agents.contains(each.agent())).toList());
    }

    /**
     * The identity of one update, independent of its batch: another leader may batch differently,
     * and no update may run twice.
     */
    UUID id(Update update) {
        return named(
                "%s %s %s %d"
                        .formatted(
                                order.rollout(),
                                update.agent(),
                                order.isMove()
                                        ? VersionRef.of(order.distribution(), order.version())
                                        : order.version(),
                                update.attempt()));
    }

    /**
     * Identity of a call: the same for the same updates.
     *
     * @param event what is asked of them
     */
    UUID id(String event) {
        return named(
                updates.stream()
                        .map(each -> id(each).toString())
                        .collect(Collectors.joining(" ", event + " ", "")));
    }

    private static UUID named(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }
}
