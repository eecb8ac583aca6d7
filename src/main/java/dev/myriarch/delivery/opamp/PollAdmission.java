package dev.myriarch.delivery.opamp;

import dev.myriarch.delivery.opamp.session.AgentSessions;
import dev.myriarch.delivery.opamp.spi.OpampSettings;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.lib.http.net.RateLimiter;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.domain.AgentId;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Decides which authenticated polls are served. An agent that is online has a rate of its own, like
 * one that has a WebSocket: if it competed with new agents, its reports would be late, and it would
 * be shown as unhealthy or offline. Thread-safe.
 */
final class PollAdmission {
    /** A collector's restart takes about ten messages. */
    private static final RateLimiter.Rate PER_AGENT = new RateLimiter.Rate(2, 50);

    private final Admission admission;
    private final AgentSessions sessions;
    private final AgentStore store;
    private final RateLimiter perAgent;

    /** Database lookups by token, enough for a full replica of agents that poll every 10 s. */
    private final RateLimiter lookups;

    PollAdmission(
            Admission admission,
            AgentSessions sessions,
            AgentStore store,
            OpampSettings.Limits limits,
            InstantSource clock) {
        this.admission = admission;
        this.sessions = sessions;
        this.store = store;
        this.perAgent = new RateLimiter(PER_AGENT, 3 * limits.maxConnections(), clock);
        double lookupRate = Math.max(1, limits.maxConnections() / 10.0);
        this.lookups =
                new RateLimiter(
                        new RateLimiter.Rate(lookupRate, 2 * lookupRate),
                        limits.maxConnections(),
                        clock);
    }

    /**
     * @param agent empty when the message names none
     * @return empty when the poll is served
     */
    Optional<Admission.Verdict.Refused> admit(
            InetAddress client, AgentAuthentication.Accepted accepted, Optional<AgentId> agent) {
        String credential = accepted.credential();
        boolean isHere = agent.filter(id -> hasSession(id, credential)).isPresent();
        if (isHere && agent.filter(this::isWithinRate).isPresent()) {
            return Optional.empty();
        }
        Optional<Admission.Verdict.Refused> refusal = admission.admitAsNew(client);
        if (refusal.isEmpty() || isHere) {
            return refusal;
        }
        // A load balancer may send each poll to another replica.
        return agent.filter(id -> isOnline(id, credential) && isWithinRate(id)).isPresent()
                ? Optional.empty()
                : refusal;
    }

    boolean hasSession(AgentId id, String credential) {
        return sessions.find(id)
                .filter(session -> session.peer().credential().credential().equals(credential))
                .isPresent();
    }

    private boolean isWithinRate(AgentId id) {
        return perAgent.tryAcquire(id.toString());
    }

    private boolean isOnline(AgentId id, String credential) {
        try {
            return lookups.tryAcquire(credential)
                    && store.find(id)
                            .filter(agent -> agent.connection().online())
                            .filter(agent -> agent.credential().equals(credential))
                            .isPresent();
        } catch (RuntimeException _) {
            // The database is unavailable, so serving the poll would fail as well.
            return false;
        }
    }
}
