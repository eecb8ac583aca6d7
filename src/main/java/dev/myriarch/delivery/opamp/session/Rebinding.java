package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.auth.token.AgentAuthenticator;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Moves an agent from a token that is revoked or expired to the valid one that it presents, where
 * the operator wants that. Thread-safe.
 */
final class Rebinding {
    private static final String TOKEN = "token:";

    private final AgentAuthenticator authenticator;
    private final Transactions<OpampPorts.Audited> transactions;
    private final boolean on;

    Rebinding(
            AgentAuthenticator authenticator,
            Transactions<OpampPorts.Audited> transactions,
            boolean on) {
        this.authenticator = authenticator;
        this.transactions = transactions;
        this.on = on;
    }

    /** Whether the agent, which is bound to another credential, is bound to this one now. */
    boolean rebinds(Agent agent, Peer peer, Instant now) {
        // An agent without a token has no valid one either.
        Optional<UUID> bound = token(agent.credential());
        if (!on || bound.isEmpty() || peer.credential().token().isEmpty()) {
            return false;
        }
        String credential = peer.credential().credential();
        if (!authenticator.ended(Set.of(bound.get())).contains(bound.get())) {
            return false;
        }
        Map<String, String> details = Map.of("from", agent.credential(), "to", credential);
        AgentEvent event =
                AgentEventType.CREDENTIAL_REBOUND.event(
                        agent.id(),
                        now,
                        "moved to another enrollment token, because its own was revoked or has expired",
                        details);
        AuditEvent entry =
                AuditAction.REBIND_AGENT.event(
                        now, peer.actor(), agent.id().toString(), true, Value.ofTexts(details));
        return bind(agent, peer, event, Optional.of(entry));
    }

    /** An administrator released the agent: it belongs to the credential that comes now. */
    boolean bindsReleased(Agent agent, Peer peer, Instant now) {
        return agent.credential().isEmpty()
                && bind(
                        agent,
                        peer,
                        AgentEventType.CREDENTIAL_BOUND.event(
                                agent.id(),
                                now,
                                "bound to the credential of this connection",
                                Map.of("credential", peer.credential().credential())),
                        Optional.empty());
    }

    /** False when another connection was faster; the next one is checked against it. */
    private boolean bind(Agent agent, Peer peer, AgentEvent event, Optional<AuditEvent> entry) {
        return transactions.run(stores -> {
            AgentStore agents = stores.agents();
            boolean isBound =
                    agents.rebind(
                            agent.id(),
                            agent.credential(),
                            peer.credential().credential(),
                            peer.credential().labels(),
                            event.at());
            if (isBound) {
                agents.addEvent(event);
                entry.ifPresent(stores.audit()::record);
            }
            return isBound;
        });
    }

    private static Optional<UUID> token(String credential) {
        if (!credential.startsWith(TOKEN)) {
            return Optional.empty();
        }
        try {
            return Optional.of(UUID.fromString(credential.substring(TOKEN.length())));
        } catch (IllegalArgumentException unknownForm) {
            return Optional.empty();
        }
    }
}
