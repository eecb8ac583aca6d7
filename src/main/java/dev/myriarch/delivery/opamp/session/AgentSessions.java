package dev.myriarch.delivery.opamp.session;

import dev.myriarch.platform.domain.AgentId;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** The sessions of this replica by agent; one for each agent. Thread-safe and bounded. */
public final class AgentSessions {
    private static final int CHANGE_COUNTERS = 4096;

    /** Agents share counters, which at worst costs a needless read. */
    private final AtomicIntegerArray changes = new AtomicIntegerArray(CHANGE_COUNTERS);

    private final int shared;
    private final int reserved;
    private final Map<AgentId, AgentSession> current = new ConcurrentHashMap<>();

    // Jobs look at these every few seconds, and shall not go through all sessions for that.
    private final ReentrantLock lock = new ReentrantLock();
    private final Set<AgentSession> polling = new HashSet<>();
    private final SequencedSet<AgentSession> connectedByLastRead = new LinkedHashSet<>();

    /**
     * @param shared places that any agent may take
     * @param reserved more of them for connections, because anybody with a token can fill the
     *     others by polls under ever new UIDs
     */
    public AgentSessions(int shared, int reserved) {
        this.shared = shared;
        this.reserved = reserved;
    }

    /** The outcome of a registration. */
    sealed interface Registration {
        /**
         * @param replaced the older session of the same agent
         */
        record Registered(Optional<AgentSession> replaced) implements Registration {}

        record Full() implements Registration {}
    }

    Registration register(AgentSession session) {
        int places = session.channel().isPresent() ? shared + reserved : shared;
        lock.lock();
        try {
            if (current.size() >= places && !current.containsKey(session.id())) {
                return new Registration.Full();
            }
            Optional<AgentSession> older =
                    Optional.ofNullable(current.put(session.id(), session))
                            .filter(each -> each != session);
            older.ifPresent(each -> alike(each).remove(each));
            alike(session).add(session);
            return new Registration.Registered(older);
        } finally {
            lock.unlock();
        }
    }

    private Set<AgentSession> alike(AgentSession session) {
        return session.channel().isPresent() ? connectedByLastRead : polling;
    }

    public Optional<AgentSession> find(AgentId id) {
        return Optional.ofNullable(current.get(id));
    }

    /**
     * Counts an event about the agent; call it before {@link #find}. A session that has read its
     * agent but is not registered yet would otherwise miss the event.
     */
    public void countChange(AgentId id) {
        changes.incrementAndGet(Math.floorMod(id.hashCode(), CHANGE_COUNTERS));
    }

    /** As {@link #countChange}, for every agent. */
    public void countChangeOfAll() {
        for (int i = 0; i < CHANGE_COUNTERS; i++) {
            changes.incrementAndGet(i);
        }
    }

    int changeCount(AgentId id) {
        return changes.get(Math.floorMod(id.hashCode(), CHANGE_COUNTERS));
    }

    boolean isCurrent(AgentSession session) {
        return current.get(session.id()) == session;
    }

    /** True when {@code session} was the current one. */
    public boolean remove(AgentSession session) {
        lock.lock();
        try {
            alike(session).remove(session);
            return current.remove(session.id(), session);
        } finally {
            lock.unlock();
        }
    }

    /** Its stored agent was read just now. */
    void wasRead(AgentSession session) {
        lock.lock();
        try {
            if (connectedByLastRead.contains(session)) {
                connectedByLastRead.addLast(session);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Sessions with a connection, from the one that was read longest ago, while they are due. */
    public List<AgentSession> longestUnread(Predicate<AgentSession> isDue) {
        lock.lock();
        try {
            return connectedByLastRead.stream().takeWhile(isDue).toList();
        } finally {
            lock.unlock();
        }
    }

    /** Sessions without a connection. */
    public List<AgentSession> polling() {
        lock.lock();
        try {
            return List.copyOf(polling);
        } finally {
            lock.unlock();
        }
    }

    public Collection<AgentSession> all() {
        return List.copyOf(current.values());
    }

    public int size() {
        return current.size();
    }
}
