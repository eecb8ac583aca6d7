package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.Queued;
import dev.myriarch.fleet.dataflow.VolumeHistory;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Parameters;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Writes the rows of a batch of agents to {@code agent_flows} in one statement. */
final class FlowWrites {
    /**
     * As in {@link dev.myriarch.lib.db.BatchRow#table}, {@code num_nulls} makes the planner expect
     * one row, so it takes the rows by key and in the given order.
     */
    private static final String UPDATE =
            """
            UPDATE agent_flows f SET version = f.version + 1, rates = given.rates, errors = given.errors,
              history = given.history, volume = given.volume, balance = given.balance,
              expires_at = timestamptz 'epoch' + given.expiry * interval '1 microsecond',
              is_queued = given.is_queued,
              queue_full_at = timestamptz 'epoch' + given.full_at * interval '1 microsecond'
            FROM unnest(?::uuid[], ?::bigint[], ?::bytea[], ?::bytea[], ?::bytea[], ?::bytea[], ?::bytea[],
                ?::bigint[], ?::boolean[], ?::bigint[])
              AS given (id, version, rates, errors, history, volume, balance, expiry, is_queued, full_at)
            WHERE f.agent_id = given.id AND f.version = given.version AND num_nulls(given.id) = 0
            RETURNING f.agent_id
            """;

    /** An agent's row, as loaded or as it is to be written. */
    record State(
            AgentId agent,
            long version,
            FlowHistory history,
            VolumeHistory volume,
            Map<ComponentRef, ComponentError> errors,
            Optional<Dropping> dropping) {}

    private FlowWrites() {}

    /** Returns the agents whose rows still had the loaded version, and were written. */
    static Set<AgentId> write(Jdbc jdbc, List<State> rows) {
        return rows.isEmpty()
                ? Set.of()
                : Set.copyOf(
                        jdbc.list(
                                UPDATE, parameters -> bind(parameters, rows), FlowStorePg::agent));
    }

    private static void bind(Parameters parameters, List<State> rows) {
        List<Optional<Queued>> queued =
                column(
                        rows,
                        row ->
                                row.dropping.flatMap(
                                        each -> Queued.of(each, row.history.samples())));
        parameters
                .uuids(column(rows, row -> row.agent.uuid()))
                .optionalBigints(column(rows, row -> Optional.of(row.version)))
                .byteArrays(
                        column(
                                rows,
                                row ->
                                        FlowCodec.encode(
                                                FlowHistory.current(row.history.samples()))))
                .byteArrays(column(rows, row -> FlowCodec.encode(row.errors)))
                .byteArrays(column(rows, row -> FlowCodec.encode(row.history)))
                .byteArrays(column(rows, row -> FlowCodec.encode(row.volume)))
                .byteArrays(column(rows, row -> FlowCodec.encodeBalance(row.history)))
                .optionalBigints(
                        column(rows, row -> micros(FlowHistory.expiry(row.history.samples()))))
                .bools(column(queued, Optional::isPresent))
                .optionalBigints(column(queued, each -> micros(each.flatMap(Queued::fullAt))));
    }

    private static Optional<Long> micros(Optional<Instant> time) {
        return time.map(at -> ChronoUnit.MICROS.between(Instant.EPOCH, at));
    }

    private static <R, T> List<T> column(List<R> rows, Function<R, T> value) {
        return rows.stream().map(value).toList();
    }
}
