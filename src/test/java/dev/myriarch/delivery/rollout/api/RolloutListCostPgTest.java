package dev.myriarch.delivery.rollout.api;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.flow.FlowJson;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.FakeRequest;
import dev.myriarch.testing.TestRedactor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The overview and the lists of fleets and rollouts do not read the data flow of waves. */
final class RolloutListCostPgTest {
    /** Enough for PostgreSQL to store the data flow in the TOAST table, which has its own count. */
    private static final int EXPORTERS = 1000;

    private static final String BUFFERS =
            "SELECT pg_stat_get_xact_blocks_fetched(reltoastrelid) AS buffers FROM pg_class WHERE oid = 'rollout_waves'::regclass";

    private final FleetInDatabase fleet = new FleetInDatabase("waves: [{name: all, percent: 100}]");

    @BeforeEach
    void startRolloutWithDataFlow() {
        fleet.activate("r1", "extensions: {}\n");
        fleet.connect(1, Map.of());
        fleet.activate("r2", "extensions: {pprof: {}}\n");
        fleet.run();
        List<FlowSummary.Volume> volumes =
                IntStream.range(0, EXPORTERS)
                        .mapToObj(number ->
                                new FlowSummary.Volume("logs", "otlp/" + number, number, 0))
                        .toList();
        var summary = new FlowSummary(List.of(), List.of(), volumes, FlowSummary.EMPTY.bytes());
        store(
                "UPDATE rollout_waves SET data_flow = ?",
                FlowJson.write(new WaveFlow(Optional.of("fewer logs"), summary, 0)));
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void listsShowTheSameWithoutReadingTheDataFlow() {
        store(
                "UPDATE rollouts SET analysis = ?",
                AnalysisJson.write(Analysis.begin(FleetInDatabase.NOW, List.of())));
        RolloutSummaryDto expected =
                handlers(fleet.database())
                        .summaries(fleet.rollouts().live(), FleetScope.EVERYTHING)
                        .getFirst();
        Consumer<Database> whole =
                database -> assertThat(new RolloutStorePg(database).live()).hasSize(1);
        Consumer<Database> live =
                database ->
                        assertThat(handlers(database).live(FleetScope.EVERYTHING))
                                .containsExactly(expected);
        Consumer<Database> page =
                database -> assertThat(page(database)).containsExactly(expected.toValue());

        assertThat(buffers(whole)).isPositive();
        assertThat(buffers(live)).isZero();
        assertThat(buffers(page)).isZero();
    }

    @Test
    void rolloutWithoutAnalysisKeepsTheFindingOfItsWave() {
        assertThat(DataFlowNotes.pausing(fleet.rollouts().liveBriefly().getFirst()))
                .extracting(CheckFinding::text)
                .containsExactly("fewer logs");
    }

    private void store(String sql, Value json) {
        assertThat(fleet.database().update(sql, parameters -> parameters.json(Json.write(json))))
                .isOne();
    }

    private long buffers(Consumer<Database> work) {
        return fleet.database()
                .inTransaction(transaction -> {
                    long before = buffersSoFar(transaction);
                    work.accept(transaction);
                    return buffersSoFar(transaction) - before;
                });
    }

    private static long buffersSoFar(Jdbc transaction) {
        return transaction
                .one(BUFFERS, Jdbc.Binder.NONE, row -> row.bigint("buffers"))
                .orElseThrow();
    }

    private List<Value> page(Database database) {
        Operation list = Operation.LIST_ROLLOUTS;
        var request =
                new FakeRequest(
                        new Route(
                                list.method(),
                                list.pattern(),
                                list.operationId(),
                                list.permission()));
        request.attribute(
                Principal.class, new Principal("user:1", "eve", Rights.everywhere(Role.VIEWER)));
        try {
            ApiResponse response =
                    new QueryCheck()
                            .filter(
                                    request,
                                    requireNonNull(handlers(database).handlers().get(list)));
            return ((ApiResponse.Document) response).body().at("items").elementsOrEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RolloutHandlers handlers(Database database) {
        return new RolloutHandlers(
                new RolloutStorePg(database),
                new RolloutViewsPg(database),
                () -> RolloutView.Surroundings.calm(Duration.ofMinutes(2)),
                fleet.clock(),
                new RolloutChanges(_ -> Optional.empty(), TestRedactor.create()),
                StoredCommits.of(fleet, database),
                (_, _, _) -> {
                    throw new AssertionError("nobody acts here");
                },
                (_, _, _) -> RolloutHandlers.Advice.NONE,
                _ -> Map.of());
    }
}
