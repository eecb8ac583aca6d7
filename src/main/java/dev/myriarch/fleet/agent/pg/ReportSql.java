package dev.myriarch.fleet.agent.pg;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.BatchRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one statement that stores whatever a group of agents reported, with one update of each row.
 */
final class ReportSql {
    /**
     * A column of {@code agents}. It takes the given value of its name, and stays as it is without
     * one.
     */
    record Column(String name, String type, String value) {
        Column(String name, String type) {
            this(name, type, "given." + name);
        }

        /** A text that can be set to null, see {@link ReportSql#nullable}. */
        static Column nullable(String name) {
            return new Column(name, "text[]", "given." + name + "[1]");
        }

        private String assignment() {
            return "%1$s = CASE WHEN given.%1$s IS NULL THEN agents.%1$s ELSE %2$s END"
                    .formatted(name, value);
        }
    }

    private static final List<Column> COLUMNS =
            Stream.concat(
                            Stream.of(
                                    new Column("updated_at", "timestamptz"),
                                    new Column("healthy", "boolean"),
                                    new Column("health", "jsonb"),
                                    new Column("health_at", "timestamptz"),
                                    new Column("fault_at", "timestamptz"),
                                    new Column("fault_cause", "text"),
                                    new Column("update_state", "text"),
                                    new Column("effective_config_hash", "text"),
                                    new Column("effective_config_at", "timestamptz"),
                                    Column.nullable("remote_config_hash"),
                                    new Column("remote_config_status", "text"),
                                    new Column("remote_config_error", "text"),
                                    new Column("remote_config_at", "timestamptz"),
                                    new Column("components_reported", "text"),
                                    new Column("components_hash", "text"),
                                    new Column("config_proof", "text"),
                                    new Column("config_proof_offer", "text"),
                                    new Column("config_proof_report", "text"),
                                    new Column("config_proof_paths", "jsonb")),
                            ReportedColumns.stored())
                    .toList();

    /**
     * Whether a new health report is that of another collector process. The collector's {@code
     * startTime} moves with every healthy status of a component, so the time at which its
     * extensions started identifies the process too. An unhealthy report has no start time; after
     * one, any other report counts.
     */
    private static final String NEW_PROCESS =
            """
            given.health IS NOT NULL
              AND (NOT agents.healthy OR given.health -> 'startTime' IS DISTINCT FROM agents.health -> 'startTime')
              AND (given.health #> '{components,extensions,statusTime}'
                = agents.health #> '{components,extensions,statusTime}') IS NOT TRUE\
            """;

    /** Whether a Bridge's workload has more ready pods than in the report before. */
    private static final String NEW_POD =
            """
            given.ready_pods_rose
              OR given.first_ready_pods > substring(agents.health ->> 'status' FROM '^([0-9]{1,6})/')::integer\
            """;

    /**
     * A report counts as heard at once, because the flush of those times passes over rows that are
     * being written. A bridge keeps no effective configuration, and a proof that comes alone is
     * stored only for the report that it was made from.
     */
    static final String STORE =
            """
            UPDATE agents SET %1$s, last_seen_at = GREATEST(last_seen_at, given.updated_at),
              health_cause = CASE WHEN given.only_starts AND agents.health_cause <> ''
                THEN agents.health_cause ELSE COALESCE(given.health_cause, agents.health_cause) END,
              process_changed_at = CASE WHEN %5$s
                OR (given.first_ready_pods IS NULL AND agents.health_at < agents.connected_at AND %4$s)
                THEN given.health_at ELSE agents.process_changed_at END,
              restarted_at = CASE WHEN agents.restarted_at = 'infinity' AND agents.restart_requested_at IS NULL AND %4$s
                THEN given.health_at ELSE agents.restarted_at END
            FROM %2$s
            WHERE agents.id = given.id AND %3$s
              AND (given.effective_config_hash IS NULL OR agents.kind <> 'bridge')
              AND (given.updated_at IS NOT NULL OR given.config_proof_report = agents.effective_config_hash)
            RETURNING agents.id
            """
                    .formatted(
                            COLUMNS.stream()
                                    .map(Column::assignment)
                                    .collect(Collectors.joining(", ")),
                            BatchRow.table(
                                    COLUMNS.stream()
                                            .map(column -> column.name() + " " + column.type())
                                            .collect(
                                                    Collectors.joining(
                                                            ", ",
                                                            "holder uuid, health_cause text, only_starts boolean, first_ready_pods integer, ready_pods_rose boolean, ",
                                                            ""))),
                            AgentSql.HELD,
                            NEW_PROCESS,
                            NEW_POD);

    private ReportSql() {}

    /** A list of one text or none, because null itself means that nothing was reported. */
    static Value nullable(Optional<String> text) {
        return Value.ofTexts(text.stream().toList());
    }
}
