package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.wire.MessageOrigin;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes the changes of a decision, and what there is to tell about an agent. Thread-safe. */
final class ChangeWriter {
    private final AgentStore store;
    private final Transactions<OpampPorts.Audited> audited;
    private final String replica;
    private volatile boolean onlyReplica;

    ChangeWriter(AgentStore store, Transactions<OpampPorts.Audited> audited, String replica) {
        this.store = store;
        this.audited = audited;
        this.replica = replica;
    }

    /**
     * All or none of them; false when the agent was deleted meanwhile, or belongs to another
     * connection.
     */
    boolean write(AgentSession session, List<AgentWrite> changes, Instant now) {
        return changes.isEmpty() || store.write(session.id(), session.connection(), changes, now);
    }

    /** Of a message that comes over this session. */
    MessageOrigin origin(AgentSession session) {
        return new MessageOrigin(session.peer(), replica, session.connection(), onlyReplica);
    }

    void onlyReplica(boolean isOnly) {
        onlyReplica = isOnly;
    }

    /** The agent belongs to this connection now; false when it has no row yet. */
    boolean markOnline(AgentSession session, Instant now) {
        return connected(session, List.of(), now);
    }

    /** The same, together with its events. */
    boolean connected(AgentSession session, List<AgentEvent> events, Instant now) {
        List<AgentWrite> writes = new ArrayList<>();
        writes.add(origin(session).online());
        events.forEach(event -> writes.add(new AgentWrite.Event(event)));
        return store.write(session.id(), writes, now);
    }

    /** The connection is over; false when the agent does not belong to it. */
    boolean disconnected(AgentSession session, AgentStore.Disconnection end, Instant now) {
        return store.disconnect(
                session.id(), new AgentStore.Holder(replica, session.connection()), end, now);
    }

    void event(
            AgentId id,
            Instant now,
            AgentEventType type,
            String text,
            Map<String, String> details) {
        store.addEvent(type.event(id, now, text, details));
    }

    /** Writes a change with its event; neither when the agent was deleted meanwhile. */
    void tell(AgentWrite change, AgentEvent event) {
        boolean _ =
                store.write(
                        event.agent(), List.of(change, new AgentWrite.Event(event)), event.at());
    }

    /**
     * Records a refused attempt in the audit log.
     *
     * @param actor who tried
     */
    void refused(
            AgentId id,
            Instant now,
            String actor,
            AuditAction action,
            Map<String, String> details) {
        AuditEvent event = action.event(now, actor, id.toString(), false, Value.ofTexts(details));
        boolean _ =
                audited.run(stores -> {
                    stores.audit().record(event);
                    return true;
                });
    }
}
