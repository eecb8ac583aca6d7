package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.pg.EventWrites;
import dev.myriarch.fleet.agent.pg.RestoredOfferSql;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.AssignmentStore;
import dev.myriarch.fleet.gitops.model.AffectedAgents;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.BatchRow;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Write;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The assignment columns of {@code agents} in PostgreSQL. Thread-safe. */
public final class AssignmentStorePg implements AssignmentStore {
    private static final Logger LOG = System.getLogger("dev.myriarch.assignment");
    private static final String IDS = "SELECT id FROM agents ORDER BY id";
    private static final String ENTERING_IDS =
            "SELECT id FROM agents WHERE fleet_name IS NOT NULL AND fleet_name IS DISTINCT FROM desired_fleet";

    private static final String REPORTING_IDS =
            """
            SELECT id FROM agents
            WHERE coalesce(identifying ->> ?, non_identifying ->> ?) IN (SELECT unnest(?::text[]))
            """;

    private static final String COMPARE_AND_SET =
            """
            UPDATE agents
            SET labels = given.labels,
              fleet_name = given.fleet,
              assigned_config_hash = given.assigned,
              desired_config_hash = given.desired,
              desired_fleet = given.desired_fleet,
              failed_config_hash = CASE
                WHEN desired_config_hash IS NOT DISTINCT FROM given.desired THEN failed_config_hash
              END,
              failures_count_from = CASE
                WHEN desired_config_hash IS NOT DISTINCT FROM given.desired THEN failures_count_from
                ELSE given.at
              END,
              offer_restored_at = %s,
              target_version = given.version,
              assignment_error = given.error,
              assigned_at = given.at,
              updated_at = given.at
            FROM %s
            WHERE agents.id = given.id
              AND (fleet_name, assigned_config_hash, desired_config_hash, target_version, assignment_error)
                IS NOT DISTINCT FROM (old_fleet, old_assigned, old_desired, old_version, old_error)
            RETURNING agents.id
            """
                    .formatted(
                            RestoredOfferSql.afterAssignment(
                                    "given.desired", "given.fleet", "given.at"),
                            BatchRow.table(
                                    """
                                    labels jsonb, fleet text, assigned text, desired text, desired_fleet text,
                                    version text, error text, at timestamptz, old_fleet text, old_assigned text,
                                    old_desired text, old_version text, old_error text
                                    """));

    private final Database database;

    public AssignmentStorePg(Database database) {
        this.database = database;
    }

    @Override
    public List<AgentId> agentIds() {
        return ids(IDS, Jdbc.Binder.NONE);
    }

    @Override
    public List<AgentId> agentIds(AffectedAgents affected) {
        return switch (affected) {
            case AffectedAgents.All _ -> agentIds();
            case AffectedAgents.Reporting(Map<String, Set<String>> values) -> {
                Set<AgentId> ids = new HashSet<>(ids(ENTERING_IDS, Jdbc.Binder.NONE));
                values.forEach((key, wanted) ->
                        ids.addAll(
                                ids(
                                        REPORTING_IDS,
                                        parameters ->
                                                parameters.text(key).text(key).texts(wanted))));
                yield ids.stream().sorted(Comparator.comparing(AgentId::uuid)).toList();
            }
        };
    }

    private List<AgentId> ids(String sql, Jdbc.Binder binder) {
        return database.list(sql, binder, row -> new AgentId(row.uuid("id")));
    }

    @Override
    public boolean compareAndSet(Swap swap, Instant now) {
        List<Write> writes = new ArrayList<>();
        writes.add(write(swap, now));
        swap.events().forEach(event -> writes.add(EventWrites.ofChange(event)));
        return database.write(swap.id().uuid(), writes)[0] == 1;
    }

    @Override
    public Set<AgentId> compareAndSetAll(List<Swap> swaps, Instant now) {
        // The order in which groups of writes lock agents.
        List<Swap> sorted =
                swaps.stream().sorted(Comparator.comparing(swap -> swap.id().uuid())).toList();
        try {
            return swapAll(sorted, now);
        } catch (DatabaseException e) {
            if (e.kind() == DatabaseException.Kind.CONNECTION) {
                throw e;
            }
            return swapEach(sorted, now);
        }
    }

    private Set<AgentId> swapAll(List<Swap> swaps, Instant now) {
        List<Write.Shared> writes = swaps.stream().map(swap -> write(swap, now)).toList();
        List<AgentEvent> events = swaps.stream().flatMap(swap -> swap.events().stream()).toList();
        Set<UUID> stored =
                database.inTransaction(jdbc -> {
                    Set<UUID> swapped = Write.Shared.runAll(jdbc, writes);
                    EventWrites.addOfChanges(jdbc, events);
                    return swapped;
                });
        return stored.stream().map(AgentId::new).collect(Collectors.toSet());
    }

    private Set<AgentId> swapEach(List<Swap> swaps, Instant now) {
        Set<AgentId> stored = new HashSet<>();
        for (Swap swap : swaps) {
            try {
                if (compareAndSet(swap, now)) {
                    stored.add(swap.id());
                }
            } catch (DatabaseException e) {
                if (e.kind() == DatabaseException.Kind.CONNECTION) {
                    throw e;
                }
                LOG.log(Level.DEBUG, "agent " + swap.id() + ": the assignment is not stored", e);
            }
        }
        return stored;
    }

    private static Write.Shared write(Swap swap, Instant now) {
        AssignmentChange change = swap.change();
        Assignment expected = swap.expected();
        return new BatchRow(swap.id().uuid())
                .value("labels", Value.ofTexts(change.labels()))
                .text("fleet", change.fleet())
                .text("assigned", change.assigned().map(ConfigHash::hex))
                .text("desired", change.desired().map(ConfigHash::hex))
                .text("desired_fleet", change.desiredFleet())
                .text("version", change.targetVersion())
                .text("error", change.error())
                .instant("at", now)
                .text("old_fleet", expected.fleet())
                .text("old_assigned", expected.assigned().map(ConfigHash::hex))
                .text("old_desired", expected.desired().map(ConfigHash::hex))
                .text("old_version", expected.targetVersion())
                .text("old_error", expected.error())
                .in(COMPARE_AND_SET);
    }
}
