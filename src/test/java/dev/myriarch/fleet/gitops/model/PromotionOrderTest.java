package dev.myriarch.fleet.gitops.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PromotionOrderTest {
    @Test
    void eachFleetComesAfterAllThatItWaitsFor() {
        assertThat(order(Set.of("dev", "staging", "production"), Set.of()))
                .containsExactly("1 dev [] []", "2 staging [dev] []", "3 production [staging] []");
    }

    @Test
    void fleetDoesNotWaitForOneThatTheChangeLeavesAlone() {
        assertThat(order(Set.of("dev", "production"), Set.of()))
                .containsExactly("1 dev [] []", "1 production [] []");
    }

    @Test
    void affectedFleetWithoutAgentsHoldsTheNextOne() {
        assertThat(order(Set.of("production"), Set.of("staging")))
                .containsExactly("1 staging [] []", "2 production [staging] [staging]");
    }

    @Test
    void inventoryAffectsAFleetWithoutAgentsOnlyIfItMatchesAllOfThem() {
        assertThat(upstreamsAfterEntry("selector: {matchAttributes: {env: staging}}"))
                .containsExactly("staging");
        assertThat(upstreamsAfterEntry("match: {host.name: production-1}")).isEmpty();
    }

    private static List<String> upstreamsAfterEntry(String agents) {
        Snapshot next =
                repository("1s")
                        .object(
                                "Inventory",
                                "hosts",
                                "entries: [{%s, labels: {tier: a}}]".formatted(agents))
                        .snapshot();
        return PromotionOrder.of(snapshot("1s"), next, Set.of("production"), "staging"::equals)
                .getLast()
                .after();
    }

    @Test
    void thereIsNoOrderUnlessAChangedFleetDeclaresOne() {
        assertThat(order(Set.of("dev"), Set.of())).isEmpty();
    }

    @Test
    void cycleIsNumberedToo() {
        assertThat(PromotionOrder.stages(Map.of("a", List.of("b"), "b", List.of("a"))))
                .containsOnlyKeys("a", "b");
    }

    private static List<String> order(Set<String> changed, Set<String> empty) {
        return PromotionOrder.of(snapshot("1s"), snapshot("2s"), changed, empty::contains).stream()
                .map(step ->
                        "%d %s %s %s"
                                .formatted(
                                        step.stage(),
                                        step.fleet(),
                                        step.after(),
                                        step.withoutAgents()))
                .toList();
    }

    private static Snapshot snapshot(String timeout) {
        return repository(timeout).snapshot();
    }

    private static TestRepository repository(String timeout) {
        String fleet = "blueprint: base\nselector: {matchAttributes: {env: %s}}\n";
        String after = fleet + "rollout: {after: {fleets: [%s]}}";
        return TestRepository.empty()
                .blueprint(
                        "base",
                        """
                        receivers: {nop: {}}
                        processors: {batch: {timeout: %s}}
                        exporters: {nop: {}}
                        service: {pipelines: {logs: {receivers: [nop], processors: [batch], exporters: [nop]}}}
                        """
                                .formatted(timeout))
                .object("Fleet", "dev", fleet.formatted("dev"))
                .object("Fleet", "staging", after.formatted("staging", "dev"))
                .object("Fleet", "production", after.formatted("production", "staging"));
    }
}
