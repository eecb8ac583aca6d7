package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.spi.OpampMetrics;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.lib.base.FailureLog;
import dev.myriarch.lib.base.Span;
import dev.myriarch.lib.proto.ServerToAgent;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

/**
 * Sends pending offers and commands to agents on a WebSocket without waiting for their next
 * message. Thread-safe.
 */
public final class PushSender {
    private static final Logger LOG = System.getLogger("dev.myriarch.opamp");

    /** They are read and written in groups, which take few connections however many they are. */
    static final int AT_ONCE = 64;

    private final ExecutorService threads;
    private final AgentStore store;
    private final AgentSessions sessions;
    private final MessageProcessor processor;
    private final OpampMetrics metrics;
    private final FailureLog failures;
    private final PushQueue pushQueue;

    /** Sessions that are owed a push; at most as many as there are. */
    private final Set<AgentSession> owed = ConcurrentHashMap.newKeySet();

    private volatile boolean stopping;

    PushSender(
            OpampPorts ports,
            AgentSessions sessions,
            MessageProcessor processor,
            MessageConcurrencyLimiter messageLimiter,
            OpampMetrics metrics,
            FailureLog failures) {
        this.failures = failures;
        this.threads = ports.pushes();
        this.store = ports.inventory().store();
        this.sessions = sessions;
        this.processor = processor;
        this.metrics = metrics;
        this.pushQueue = new PushQueue(AT_ONCE, messageLimiter);
    }

    /** On a thread of its own, because a peer that takes nothing holds whoever sends to it. */
    public void later(Runnable task) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException stopped) {
            LOG.log(Level.DEBUG, "the server stops; nothing is sent any more");
        }
    }

    /** Pushes as soon as the queue allows it; an agent that polls gets it with its next poll. */
    public void queue(AgentSession session) {
        if (session.channel().isEmpty()) {
            session.wantRefresh();
        } else if (session.queuePush()) {
            later(() -> push(session));
        }
    }

    /** Sends what the agent is owed; for agents that poll, the next poll brings it. */
    void push(AgentSession session) {
        boolean _ =
                Span.<Boolean, RuntimeException>call(
                        "agent.push",
                        span -> {
                            span.put("myriarch.agent.id", session.id().toString());
                            if (!send(session, span)) {
                                span.drop();
                            }
                            return true;
                        });
    }

    /** False when there was nothing to send. */
    private boolean send(AgentSession session, Span span) {
        pushQueue.enter(session);
        try {
            Optional<ServerToAgent> message = prepare(session);
            if (stopping || !isReachable(session)) {
                return false;
            }
            PushChannel channel = session.channel().orElseThrow();
            if (message.isPresent()) {
                channel.send(message.get());
                metrics.pushed();
            }
            return command(session, channel) || message.isPresent();
        } catch (BindingLostException _) {
            return false;
        } catch (IOException gone) {
            span.put(Span.ERROR, "gone");
            metrics.pushFailed();
            LOG.log(Level.DEBUG, "agent {0}: a push did not arrive", session.id());
            return true;
        } catch (RuntimeException e) {
            metrics.pushFailed();
            session.wantRefresh();
            owe(session);
            failures.warn("agent " + session.id(), "a push failed", e);
            span.put(Span.ERROR, e.getClass().getName());
            return true;
        } finally {
            session.turn.unlock();
        }
    }

    /** The part of a push that asks the database; releases the queue's permit. */
    private Optional<ServerToAgent> prepare(AgentSession session) {
        try {
            session.pushBegins();
            owed.remove(session);
            return stopping || !isReachable(session) ? Optional.empty() : processor.push(session);
        } finally {
            pushQueue.leave();
        }
    }

    private boolean isReachable(AgentSession session) {
        return !session.ended() && sessions.isCurrent(session) && session.channel().isPresent();
    }

    private boolean command(AgentSession session, PushChannel channel) throws IOException {
        Optional<ServerToAgent> command = processor.command(session);
        if (command.isEmpty()) {
            return false;
        }
        boolean sent = false;
        try {
            channel.send(command.get());
            sent = true;
        } finally {
            if (!sent) {
                processor.commandFailed(session);
            }
        }
        metrics.pushed();
        return true;
    }

    /** A push that failed is made up for with the next message of the session, or before. */
    void owe(AgentSession session) {
        if (session.channel().isPresent()) {
            owed.add(session);
        }
    }

    /** The session is over. */
    void forget(AgentSession session) {
        owed.remove(session);
    }

    /**
     * Sessions that are owed a push because the last try, or a message, failed: those that {@link
     * #owe} found since the last call.
     *
     * @throws dev.myriarch.lib.db.DatabaseException while the database does not answer; they stay
     *     owed
     */
    public List<AgentSession> takeOwed() {
        List<AgentSession> taken = List.copyOf(owed);
        if (!taken.isEmpty()) {
            // One question instead of thousands of pushes that fail.
            Optional<Agent> _ = store.find(taken.getFirst().id());
            taken.forEach(owed::remove);
        }
        return taken;
    }

    /** Pushes that wait for the database. */
    public int waiting() {
        return pushQueue.waiting();
    }

    /** From now on nothing is pushed. */
    void stop() {
        stopping = true;
    }
}
