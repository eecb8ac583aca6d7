package dev.myriarch.delivery.opamp;

import dev.myriarch.delivery.opamp.spi.OpampSettings;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.lib.base.FailureLimiter;
import dev.myriarch.lib.base.TokenBucket;
import dev.myriarch.lib.http.net.AdmissionCapacity;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.net.RateLimiter;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.AgentCredentials;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides which connections are accepted. Refusing the handshake is the only brake that clients
 * respect: a client that is accepted and then closed reconnects at once. The replica has one rate,
 * which falls as messages queue up. With TLS, new agents wait for it in the {@code HandshakeQueue},
 * and those behind a proxy among the {@link WaitingUpgrades}. Thread-safe.
 */
final class Admission implements AdmissionCapacity {
    private static final Duration AFTER_SHUTDOWN = Duration.ofSeconds(10);
    private static final Duration AFTER_RATE = Duration.ofSeconds(5);
    private static final Duration AFTER_FULL = Duration.ofSeconds(30);

    /** A shorter wait for a handshake makes no agent late. */
    private static final Duration NOTABLE_WAIT = Duration.ofSeconds(1);

    /** Delayed agents that a storm exceeds: so many at once, and then one a second. */
    private static final int FEW_DELAYED = 10;

    private static final Logger LOG = System.getLogger("dev.myriarch.opamp");

    /** Bad credentials that a client may present per minute. */
    private static final int FAILURES_PER_MINUTE = 10;

    /** Clients whose rate is remembered at the same time. */
    private static final int MAX_CLIENTS = 10_000;

    /** What is left of the rate while the replica is behind with its work. */
    private static final double SLOWLY = 0.02;

    private final OpampSettings.Limits limits;
    private final AgentCredentials credentials;
    private final InstantSource clock;
    private final RateLimiter perClient;
    private final FailureLimiter failures;

    /** A line of the log about refused credentials, for each client once an hour. */
    private final RateLimiter told;

    private final ReentrantLock lock = new ReentrantLock();
    private final TokenBucket replica;
    private final TokenBucket fewDelayed;
    private final RetryAfterScheduler retryAfterScheduler;
    private final MessageConcurrencyLimiter messageLimiter;
    private final AtomicInteger connections = new AtomicInteger();
    private final Map<UUID, Integer> perToken = new ConcurrentHashMap<>();
    private volatile boolean stopping;
    private volatile Instant lastDelay = Instant.EPOCH;
    private final WaitingUpgrades waiting =
            new WaitingUpgrades(() -> stopping || tryTakeReplica(false));

    Admission(
            OpampSettings.Limits limits,
            AgentCredentials credentials,
            MessageConcurrencyLimiter messageLimiter,
            InstantSource clock) {
        this.messageLimiter = messageLimiter;
        this.retryAfterScheduler = new RetryAfterScheduler(AFTER_RATE, limits);
        this.fewDelayed = new TokenBucket(1, FEW_DELAYED, clock.instant());
        this.limits = limits;
        this.credentials = credentials;
        this.clock = clock;
        this.perClient =
                new RateLimiter(
                        new RateLimiter.Rate(
                                limits.connectRatePerIp(), 2.0 * limits.connectRatePerIp()),
                        MAX_CLIENTS,
                        clock);
        this.failures = new FailureLimiter(clock, FAILURES_PER_MINUTE);
        this.told = new RateLimiter(new RateLimiter.Rate(1.0 / 3600, 1), MAX_CLIENTS, clock);
        this.replica =
                new TokenBucket(limits.connectRate(), 2.0 * limits.connectRate(), clock.instant());
    }

    /** The answer to a handshake or a poll. */
    sealed interface Verdict {
        /**
         * @param ticket to release when the connection is over
         * @param certificateUntil the end of the certificate, where one was shown
         */
        record Admitted(
                AgentAuthentication.Accepted credential,
                Ticket ticket,
                Optional<Instant> certificateUntil)
                implements Verdict {}

        /**
         * @param status HTTP status
         * @param retryAfter where the client should wait
         * @param reason unauthorized, unavailable, rate_limited, busy, too_many, too_many_failures,
         *     token_limit, shutdown
         */
        record Refused(int status, Optional<Duration> retryAfter, String reason)
                implements Verdict {
            boolean isForCredential() {
                return status == 401 || reason.equals("too_many_failures");
            }
        }
    }

    /** Refuses everything from now on. */
    void stop() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    /** WebSocket connections that are admitted and not over. */
    int connections() {
        return connections.get();
    }

    /** When the replica last delayed an authenticated agent: its connection, or its reports. */
    Instant lastDelay() {
        return messageLimiter.delaysReports() ? clock.instant() : lastDelay;
    }

    /**
     * An authenticated agent reports how long connections from its address wait for a handshake.
     * Those may be anonymous, so only many such agents are evidence of a storm. Otherwise anybody
     * behind the agents' load balancer could extend the timeouts of rollouts.
     */
    void waitedForHandshake(Duration wait) {
        if (wait.compareTo(NOTABLE_WAIT) > 0) {
            noteDelayAtAddress();
        }
    }

    private void noteDelayAtAddress() {
        Instant now = clock.instant();
        lock.lock();
        try {
            if (!fewDelayed.tryTake(now)) {
                lastDelay = now;
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int total() {
        Instant now = clock.instant();
        lock.lock();
        try {
            boolean _ = followLoad();
            return replica.available(now);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public int forClient(String clientKey) {
        return perClient.available(clientKey);
    }

    /**
     * For a poll this checks the credential only: {@link PollAdmission} applies the rates, once the
     * message has shown whether the agent is new.
     *
     * @param certificate asked for once the client may try at all, because verifying takes time
     * @param wasQueued the connection has waited for both rates already. It is charged but not
     *     refused for them, even if they ran out during its handshake
     * @param mayWait asked when the replica's rate is used up: whether the call may block instead
     *     of refusing
     */
    Verdict admit(
            InetAddress client,
            Optional<String> authorization,
            Supplier<AgentCredentials.Certificate> certificate,
            OpampTransport transport,
            boolean wasQueued,
            BooleanSupplier mayWait) {
        Instant now = clock.instant();
        if (stopping) {
            // A load balancer that ignores /readyz can keep an agent away for the whole drain.
            lastDelay = now;
            return refused(503, AFTER_SHUTDOWN, "shutdown");
        }
        String key = ClientKey.of(client);
        boolean isPoll = transport == OpampTransport.HTTP;
        boolean exceedsRate = !isPoll && !perClient.tryAcquire(key);
        if (exceedsRate && !wasQueued) {
            return refused(429, AFTER_RATE, "rate_limited");
        }
        Ticket ticket = new Ticket();
        if (!isPoll && !ticket.takePlace()) {
            return refused(503, AFTER_FULL, "too_many");
        }
        AgentCredentials.Certificate shown = stillValid(certificate.get(), now);
        Verdict verdict =
                switch (credentials.authenticate(authorization, shown, key)) {
                    case AgentAuthentication.Refused _ -> unauthorized(key, authorization);
                    case AgentAuthentication.TooMany(Duration wait) ->
                            refused(429, wholeSeconds(wait), "too_many_failures");
                    case AgentAuthentication.Unavailable _ ->
                            refused(503, AFTER_RATE, "unavailable");
                    case AgentAuthentication.Accepted accepted ->
                            isPoll
                                    ? new Verdict.Admitted(accepted, ticket, end(shown))
                                    : accept(accepted, end(shown), ticket, wasQueued, mayWait);
                };
        if (verdict instanceof Verdict.Refused) {
            ticket.release();
            if (isPoll && !perClient.tryAcquire(key)) {
                return refused(429, AFTER_RATE, "rate_limited");
            }
        } else if (exceedsRate) {
            // Only now, so that bad credentials leave no debt to the agents of their address.
            perClient.acquire(key);
        } else if (!isPoll && perClient.available(key) == 0) {
            // The next agents of this address are refused before they can show a credential.
            noteDelayAtAddress();
        }
        return verdict;
    }

    /** Applies the rates of new connections to an authenticated poll; empty when it may go on. */
    Optional<Verdict.Refused> admitAsNew(InetAddress client) {
        if (!perClient.tryAcquire(ClientKey.of(client))) {
            return Optional.of(refused(429, AFTER_RATE, "rate_limited"));
        }
        return tryTakeReplica(false) ? Optional.empty() : Optional.of(tooFast());
    }

    /**
     * A client that guesses is slowed down. Its good credentials still count, because many agents
     * may share its address; and having none at all is no guess.
     */
    private Verdict unauthorized(String client, Optional<String> authorization) {
        if (authorization.isPresent()) {
            log(
                    Level.WARNING,
                    client,
                    "its enrollment token is revoked, expired, or unknown to this server");
        }
        Duration delay = authorization.isEmpty() ? Duration.ZERO : failures.count(client);
        return delay.isPositive()
                ? refused(429, wholeSeconds(delay), "too_many_failures")
                : new Verdict.Refused(401, Optional.empty(), "unauthorized");
    }

    /** Not part of {@link #admit}, because health checks come without a token on purpose. */
    void logMissingToken(InetAddress client) {
        log(Level.INFO, ClientKey.of(client), "it sent no enrollment token");
    }

    private void log(Level level, String client, String reason) {
        if (told.tryAcquire(client)) {
            LOG.log(level, "an agent at {0} is refused: {1}", client, reason);
        }
    }

    /** Rounded up, because a client that comes too early is refused again. */
    private static Duration wholeSeconds(Duration duration) {
        return Duration.ofSeconds(duration.plusNanos(999_999_999).toSeconds());
    }

    private Verdict accept(
            AgentAuthentication.Accepted accepted,
            Optional<Instant> certificateUntil,
            Ticket ticket,
            boolean wasQueued,
            BooleanSupplier mayWait) {
        boolean isBehindOthers = !wasQueued && !waiting.isEmpty() && mayWait.getAsBoolean();
        boolean isAdmitted =
                isBehindOthers
                        ? waiting.await()
                        : (tryTakeReplica(wasQueued)
                                || (mayWait.getAsBoolean() && waiting.await()));
        if (!isAdmitted) {
            return tooFast();
        }
        if (stopping) {
            return refused(503, AFTER_SHUTDOWN, "shutdown");
        }
        if (!ticket.takeToken(accepted.enrollmentToken())) {
            return refused(429, AFTER_FULL, "token_limit");
        }
        return new Verdict.Admitted(accepted, ticket, certificateUntil);
    }

    /** The listener looked at it when the connection began, and polls share one for a long time. */
    private static AgentCredentials.Certificate stillValid(
            AgentCredentials.Certificate shown, Instant now) {
        return end(shown).filter(now::isAfter).isPresent()
                ? new AgentCredentials.Certificate.Rejected()
                : shown;
    }

    private static Optional<Instant> end(AgentCredentials.Certificate shown) {
        return shown instanceof AgentCredentials.Certificate.Verified verified
                ? Optional.of(verified.validUntil())
                : Optional.empty();
    }

    /** After the authentication, so that bad credentials cannot exhaust it. */
    private boolean tryTakeReplica(boolean wasQueued) {
        Instant now = clock.instant();
        lock.lock();
        try {
            boolean _ = followLoad();
            if (wasQueued || replica.available(now) > 0) {
                replica.take(now);
                return true;
            }
            lastDelay = now;
            return false;
        } finally {
            lock.unlock();
        }
    }

    private Verdict.Refused tooFast() {
        Instant now = clock.instant();
        lock.lock();
        try {
            return refused(
                    429, retryAfterScheduler.take(now), followLoad() ? "busy" : "rate_limited");
        } finally {
            lock.unlock();
        }
    }

    /** Sets the replica's rate; true when the load has lowered it. The lock is held. */
    private boolean followLoad() {
        double part = Math.max(SLOWLY, messageLimiter.headroom());
        double rate = part * limits.connectRate();
        replica.resize(rate, Math.max(1, 2 * rate));
        return part < 1;
    }

    private static Verdict.Refused refused(int status, Duration retryAfter, String reason) {
        return new Verdict.Refused(status, Optional.of(retryAfter), reason);
    }

    /** The place of one connection; released once, by whoever ends it. */
    final class Ticket {
        private final AtomicBoolean placed = new AtomicBoolean();
        private volatile Optional<UUID> token = Optional.empty();

        private boolean takePlace() {
            if (connections.incrementAndGet() > limits.maxConnections()) {
                connections.decrementAndGet();
                return false;
            }
            placed.set(true);
            return true;
        }

        private boolean takeToken(Optional<UUID> presented) {
            if (presented.isEmpty() || limits.maxConnectionsPerToken() == 0) {
                return true;
            }
            boolean[] taken = new boolean[1];
            perToken.compute(
                    presented.get(),
                    (_, count) -> {
                        int open = count == null ? 0 : count;
                        taken[0] = open < limits.maxConnectionsPerToken();
                        return taken[0] ? Integer.valueOf(open + 1) : count;
                    });
            if (taken[0]) {
                token = presented;
            }
            return taken[0];
        }

        void release() {
            if (placed.compareAndSet(true, false)) {
                connections.decrementAndGet();
                token.ifPresent(id ->
                        perToken.computeIfPresent(id, (_, count) -> count > 1 ? count - 1 : null));
            }
        }
    }
}
