package dev.myriarch.fleet.assignment;

import dev.myriarch.platform.domain.AgentKind;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Compares revisions for hosts that are stored nowhere. */
public final class TestComparison {
    private TestComparison() {}

    /** The hosts of a fleet are named FLEET-0 and so on, and have its name as {@code env}. */
    public static FleetComparison of(Map<String, Integer> hosts) {
        return new FleetComparison(
                fleet ->
                        IntStream.range(0, hosts.getOrDefault(fleet, 0))
                                .mapToObj(number ->
                                        TestAgents.agent(
                                                number,
                                                AgentKind.COLLECTOR,
                                                Map.of(
                                                        "env",
                                                        fleet,
                                                        "rack",
                                                        fleet + number,
                                                        "host.name",
                                                        fleet + "-" + number),
                                                TestAgents.NONE)),
                (source, agent) -> source.render(agent, Optional.empty()),
                Set.of());
    }
}
