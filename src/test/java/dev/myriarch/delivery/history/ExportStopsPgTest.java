package dev.myriarch.delivery.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.fleet.dataflow.pg.FleetRates;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ExportStopsPgTest {
    private final FleetInDatabase fleet = new FleetInDatabase("");
    private final ExportStops stops =
            new ExportStops(new FlowStorePg(fleet.database()), fleet.rollouts(), fleet.clock());

    @AfterEach
    void close() {
        fleet.close();
    }

    private void commit(String revision, String more) {
        fleet.activate(
                revision,
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG + more)
                        .object("Fleet", "f", "selector: {}\nblueprint: b")
                        .object(
                                "Fleet",
                                "gateway",
                                "selector: {matchAttributes: {role: gateway}}\npriority: 1\nblueprint: b\nrollout: {senders: [f]}"));
    }

    private void export(int... rates) {
        for (int sent : rates) {
            fleet.clock().advance(Duration.ofMinutes(1));
            FleetRates.storeMinute(fleet.database(), "gateway", sent, fleet.clock().instant());
        }
    }

    private List<StatusWarning> warnings(FleetScope scope) {
        var view = new HistoryReader.View(fleet.snapshot().current(), Map.of(), List.of());
        return stops.byFleet().getOrDefault("gateway", List.of()).stream()
                .map(stop -> stops.warning(view, scope, "gateway", stop))
                .toList();
    }

    @Test
    void anEmptyGatewayNamesTheRolloutsOfVisibleSendersUntilItExportsAgain() {
        commit("r1", "");
        fleet.connect(0, Map.of());
        fleet.applied(0);
        fleet.run();
        export(100, 100, 100);
        commit("r2", "extensions: {zpages: {}}\n");
        fleet.run();
        export(0, 0);
        assertThat(warnings(FleetScope.EVERYTHING)).isEmpty();

        export(0);

        assertThat(warnings(FleetScope.EVERYTHING))
                .singleElement()
                .satisfies(warning -> {
                    assertThat(warning.text())
                            .startsWith(
                                    "the fleet receives traces and has exported none since 2026-05-01 12:04 UTC");
                    assertThat(warning.details())
                            .containsExactly(
                                    "its sender f began to roll out revision r2 at 2026-05-01 12:03 UTC");
                });
        assertThat(warnings(new FleetScope(Optional.of(Set.of("gateway")), Optional.empty())))
                .singleElement()
                .satisfies(warning -> assertThat(warning.details()).isEmpty());
        export(100);
        assertThat(warnings(FleetScope.EVERYTHING)).isEmpty();
    }
}
