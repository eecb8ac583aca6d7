package dev.myriarch.delivery.opamp;

import dev.myriarch.delivery.opamp.session.AgentSession;
import dev.myriarch.delivery.opamp.session.AgentSessions;
import dev.myriarch.delivery.opamp.session.Presence;
import dev.myriarch.delivery.opamp.session.SessionManager;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.platform.auth.token.AgentAuthenticator;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Ends what was let in with a token that is revoked or expired since, or with a certificate whose
 * time is over. A connection is authenticated once and lives for weeks; so the tokens of all of
 * them are looked up again, with one statement, when somebody says that tokens changed and every
 * few seconds. Thread-safe.
 */
final class CredentialWatch {
    static final String ENDED = "the credential was revoked or has expired";

    private final AgentAuthenticator authenticator;
    private final AgentSessions sessions;
    private final OpenConnections connections;
    private final SessionManager manager;
    private final InstantSource clock;
    private final Set<Poll> polls = ConcurrentHashMap.newKeySet();

    CredentialWatch(
            AgentAuthenticator authenticator,
            AgentSessions sessions,
            OpenConnections connections,
            SessionManager manager,
            InstantSource clock) {
        this.authenticator = authenticator;
        this.sessions = sessions;
        this.connections = connections;
        this.manager = manager;
        this.clock = clock;
    }

    /** A poll that was let in. Its body may come slowly, and it may wait in line. */
    final class Poll implements AutoCloseable {
        private final Peer peer;
        private volatile boolean ended;

        private Poll(Peer peer) {
            this.peer = peer;
        }

        Peer peer() {
            return peer;
        }

        boolean hasEnded() {
            return ended;
        }

        @Override
        public void close() {
            polls.remove(this);
        }
    }

    Poll watch(Peer peer) {
        Poll poll = new Poll(peer);
        polls.add(poll);
        return poll;
    }

    /** Looks once; when the store does not answer, those with a token stay until it does. */
    void check() {
        Instant now = clock.instant();
        Predicate<Peer> hasExpired =
                peer -> peer.certificateUntil().filter(now::isAfter).isPresent();
        Set<UUID> tokens = new HashSet<>(connections.tokens());
        boolean anyExpired = connections.hasCertificateEndedBefore(now);
        for (Peer peer : pollingPeers()) {
            anyExpired |= hasExpired.test(peer);
            token(peer).ifPresent(tokens::add);
        }
        if (anyExpired) {
            end(hasExpired, Presence.Ending.ofCertificate());
        }
        if (tokens.isEmpty()) {
            return;
        }
        Set<UUID> ended = authenticator.ended(tokens);
        if (!ended.isEmpty()) {
            end(peer -> token(peer).filter(ended::contains).isPresent(), Presence.Ending.ofToken());
        }
    }

    private List<Peer> pollingPeers() {
        return Stream.concat(
                        polls.stream().map(Poll::peer),
                        sessions.polling().stream().map(AgentSession::peer))
                .toList();
    }

    private void end(Predicate<Peer> whose, Presence.Ending ending) {
        for (OpampConnection connection : connections.all()) {
            if (whose.test(connection.peer())) {
                manager.pushes().later(() -> connection.credentialEnded(ending));
            }
        }
        for (Poll poll : polls) {
            if (whose.test(poll.peer)) {
                poll.ended = true;
            }
        }
        for (AgentSession session : sessions.polling()) {
            // The next poll is refused; the sweeper takes the agent offline.
            if (whose.test(session.peer())) {
                sessions.remove(session);
            }
        }
    }

    private static Optional<UUID> token(Peer peer) {
        return peer.credential().token();
    }
}
