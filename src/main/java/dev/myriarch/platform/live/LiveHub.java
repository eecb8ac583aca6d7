package dev.myriarch.platform.live;

import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Turns events of the bus into events for browsers: at most one a second per agent, and one a
 * second for fleets and counts. Thread-safe; {@link #tick} lets held events go.
 */
public final class LiveHub implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(1);
    static final int MAX_AGENTS = 20_000;

    /** How often {@link #tick} is to be called. */
    public static final Duration TICK = Duration.ofMillis(200);

    private final InstantSource clock;
    private final Limits limits;
    private final ReentrantLock lock = new ReentrantLock();
    private final Coalescer<AgentId> agents = new Coalescer<>(INTERVAL, MAX_AGENTS);
    private final Coalescer<LiveEvent> summaries = new Coalescer<>(INTERVAL, 16);
    private final Set<LiveClient> clients = new HashSet<>();
    private final RecentEvents recent =
            new RecentEvents(UUID.randomUUID().toString().substring(0, 8), LiveClient.BUFFER);
    private final EventBus.Subscription subscription;
    private boolean closed;

    /** How many clients may listen, in all and per caller. */
    public record Limits(int clients, int clientsPerCaller) {
        public static Limits defaults() {
            return new Limits(1000, 50);
        }
    }

    public LiveHub(EventBus bus, InstantSource clock, Limits limits) {
        this.clock = clock;
        this.limits = limits;
        subscription = bus.subscribe("live-hub", this::onEvent);
    }

    /**
     * A new client, unless there are too many or the hub is closed.
     *
     * @param caller whom the limit per caller counts
     * @param lastEvent id of the last event that the client got, when it comes again: it gets what
     *     it missed, or is told to read everything again
     */
    public Optional<LiveClient> connect(String caller, Optional<String> lastEvent) {
        lock.lock();
        try {
            if (closed || !hasRoom(caller)) {
                return Optional.empty();
            }
            LiveClient client = new LiveClient(this, caller);
            lastEvent.ifPresent(id -> recent.after(id).forEach(client::offer));
            clients.add(client);
            return Optional.of(client);
        } finally {
            lock.unlock();
        }
    }

    private boolean hasRoom(String caller) {
        return clients.size() < limits.clients()
                && clients.stream().filter(client -> client.owner().equals(caller)).count()
                        < limits.clientsPerCaller();
    }

    /** Whether {@link #connect} would give a client now. */
    public boolean accepts(String caller) {
        lock.lock();
        try {
            return !closed && hasRoom(caller);
        } finally {
            lock.unlock();
        }
    }

    /** The number of open streams. */
    public int clients() {
        lock.lock();
        try {
            return clients.size();
        } finally {
            lock.unlock();
        }
    }

    void disconnect(LiveClient client) {
        lock.lock();
        try {
            clients.remove(client);
        } finally {
            lock.unlock();
        }
    }

    private void onEvent(BusEvent event) {
        Instant now = clock.instant();
        lock.lock();
        try {
            switch (event) {
                case BusEvent.AgentStateChanged(List<AgentId> ids) -> updated(ids, now);
                case BusEvent.AssignmentChanged(List<AgentId> ids) -> updated(ids, now);
                case BusEvent.DesiredStateChanged(List<AgentId> ids) -> updated(ids, now);
                case BusEvent.AgentCommanded(List<AgentId> ids) -> updated(ids, now);
                case BusEvent.AgentRemoved(List<AgentId> ids) -> {
                    ids.forEach(agents::forget);
                    ids.forEach(id -> send(LiveEvent.agentRemoved(id)));
                    summarize(now);
                }
                case BusEvent.GitopsSynced(String revision, boolean applied) -> {
                    send(LiveEvent.gitopsSynced(revision, applied));
                    summarize(now);
                }
                case BusEvent.RolloutChanged(UUID id) -> send(LiveEvent.rolloutUpdated(id));
                case BusEvent.FleetHistoryChanged(String fleet) ->
                        send(LiveEvent.fleetUpdated(fleet));
                case BusEvent.FleetVersionChanged(String fleet) ->
                        send(LiveEvent.fleetUpdated(fleet));
                case BusEvent.ReleaseChanged(String distribution, String version) ->
                        send(LiveEvent.release(distribution, version));
                case BusEvent.ReadOnlyChanged _ -> send(LiveEvent.SYSTEM);
                case BusEvent.AuditLogGrew _ -> send(LiveEvent.AUDIT);
                case BusEvent.CredentialsChanged _ -> clients.forEach(LiveClient::recheck);
                case BusEvent.BusReconnected _ -> {
                    send(LiveEvent.RESYNC);
                    // That credentials changed is among what may have been missed.
                    clients.forEach(LiveClient::recheck);
                }
                case BusEvent.AgentMoved _,
                        BusEvent.ReleasesRequested _,
                        BusEvent.GitopsSyncRequested _,
                        BusEvent.GitopsPushed _,
                        BusEvent.EnrollmentTokensChanged _ -> {
                    // Nothing that is shown changed.
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void updated(List<AgentId> ids, Instant now) {
        for (AgentId id : ids) {
            switch (agents.offer(id, now)) {
                case SEND -> send(LiveEvent.agentUpdated(id));
                case OVERFLOW -> send(LiveEvent.RESYNC);
                case HOLD -> {
                    // Comes with a tick.
                }
            }
        }
        summarize(now);
    }

    private void summarize(Instant now) {
        for (LiveEvent event : List.of(LiveEvent.FLEETS, LiveEvent.STATS)) {
            if (summaries.offer(event, now) == Coalescer.Verdict.SEND) {
                send(event);
            }
        }
    }

    private void send(LiveEvent event) {
        RecentEvents.Sent sent = recent.add(event);
        clients.forEach(client -> client.offer(sent));
    }

    /** Sends the held events whose second is over. */
    public void tick() {
        Instant now = clock.instant();
        lock.lock();
        try {
            agents.due(now).forEach(id -> send(LiveEvent.agentUpdated(id)));
            summaries.due(now).forEach(this::send);
        } finally {
            lock.unlock();
        }
    }

    /** Disconnects every client and refuses new clients. */
    @Override
    public void close() {
        subscription.close();
        List<LiveClient> ending;
        lock.lock();
        try {
            closed = true;
            ending = new ArrayList<>(clients);
            clients.clear();
        } finally {
            lock.unlock();
        }
        ending.forEach(LiveClient::end);
    }
}
