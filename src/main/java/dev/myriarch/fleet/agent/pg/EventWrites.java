package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.lib.db.BatchRow;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Write;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Adds events of agents. The event of an agent that is gone is no hit. */
public final class EventWrites {
    private static final String IF_HELD = statement(AgentSql.HELD);
    private static final String IF_CHANGED = statement("agents.xmin = pg_current_xact_id()::xid");

    private EventWrites() {}

    private static String statement(String condition) {
        return """
        INSERT INTO agent_events (agent_id, at, type, severity, text, details)
        SELECT id, at, type, severity, text, details FROM %s
        WHERE (SELECT %s FROM agents WHERE agents.id = given.id)
        RETURNING agent_id AS id
        """
                .formatted(
                        BatchRow.table(
                                "holder uuid, at timestamptz, type text, severity text, text text, details jsonb"),
                        condition);
    }

    /** Adds the event, unless the agent belongs to another connection than {@code holder}. */
    static Write of(AgentEvent event, Optional<UUID> holder) {
        return row(event).text("holder", holder.map(UUID::toString)).in(IF_HELD);
    }

    /** Adds the event when the transaction has changed the agent before, else nothing. */
    public static Write.Shared ofChange(AgentEvent event) {
        return row(event).in(IF_CHANGED);
    }

    /** As {@link #ofChange}, for each of them. */
    public static void addOfChanges(Jdbc transaction, List<AgentEvent> events) {
        Set<UUID> _ =
                Write.Shared.runAll(
                        transaction, events.stream().map(EventWrites::ofChange).toList());
    }

    private static BatchRow row(AgentEvent event) {
        return new BatchRow(event.agent().uuid())
                .instant("at", event.at())
                .text("type", event.type())
                .text("severity", event.severity())
                .text("text", event.text())
                .value("details", event.details());
    }
}
