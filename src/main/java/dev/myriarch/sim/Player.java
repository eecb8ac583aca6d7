package dev.myriarch.sim;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.myriarch.base.ReconnectDelay;
import dev.myriarch.opamp.proto.ServerToAgent;
import dev.myriarch.sim.agent.Effect;
import dev.myriarch.sim.agent.SimulatedAgent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives one simulated agent over its connection: passes events to it under a lock, then runs its
 * effects without the lock. Thread-safe.
 */
final class Player {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.sim");

    private final SimulatedAgent agent;
    private final Stage stage;
    private final Consumer<String> upgrade;
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by the lock.
    private Queue<Effect> effects = new ArrayDeque<>(1);
    private boolean busy;
    private @Nullable Line line;
    private Instant alarm = Instant.MAX;
    private ReconnectDelay backoff = ReconnectDelay.NONE;

    private volatile boolean retired;

    /**
     * @param upgrade what an updater does with its collector
     */
    Player(SimulatedAgent agent, Stage stage, Consumer<String> upgrade) {
        this.upgrade = upgrade;
        this.agent = agent;
        this.stage = stage;
    }

    /** Reads from the agent under its lock. */
    <T> T read(Supplier<T> query) {
        lock.lock();
        try {
            return query.get();
        } finally {
            lock.unlock();
        }
    }

    /** Something happens to the agent. */
    void dispatch(Function<Instant, List<Effect>> event) {
        lock.lock();
        try {
            effects.addAll(event.apply(stage.clock().instant()));
            setAlarm();
            if (busy || effects.isEmpty()) {
                return;
            }
            busy = true;
        } finally {
            lock.unlock();
        }
        doAll();
    }

    private void setAlarm() {
        Instant next = agent.wakeAt();
        if (next.isBefore(alarm)) {
            alarm = next;
            stage.scheduler().setBrief(next, this::wake);
        }
    }

    /** The time of an alarm has come; it may be one that does not count any more. */
    void wake() {
        dispatch(now -> {
            if (alarm.isAfter(now)) {
                return List.of();
            }
            alarm = Instant.MAX;
            return agent.due(now);
        });
    }

    private void doAll() {
        for (Effect next = take(); next != null; next = take()) {
            try {
                perform(next);
            } catch (IOException lost) {
                LOG.log(System.Logger.Level.DEBUG, "a message was lost: {0}", lost.getMessage());
            }
        }
    }

    /** Null when there is nothing more, and whoever comes next begins again. */
    private @Nullable Effect take() {
        lock.lock();
        try {
            Effect next = effects.poll();
            busy = next != null;
            return next;
        } finally {
            lock.unlock();
        }
    }

    private void perform(Effect effect) throws IOException {
        switch (effect) {
            case Effect.Send(var message) -> {
                Line open = current();
                if (open != null) {
                    open.send(message.toByteArray());
                }
            }
            case Effect.Leave _ -> leave(Optional.empty());
            case Effect.Reconnect _ -> leave(Optional.of(Duration.ZERO));
            case Effect.Download(var file) ->
                    // Heartbeats go on meanwhile.
                    Thread.startVirtualThread(() -> {
                        Optional<String> error = stage.downloads().fetch(file);
                        dispatch(now -> agent.downloaded(error, now));
                    });
            case Effect.Upgrade(String version) -> upgrade.accept(version);
            case Effect.Count(Effect.Event event) -> stage.metrics().count(event);
        }
    }

    /**
     * Ends the connection after everything that was said on it.
     *
     * @param pause before the next one, where that is known
     */
    private void leave(Optional<Duration> pause) {
        Line open = current();
        if (open != null) {
            open.pause = pause;
            open.leaving = true;
            open.wire().close();
        }
    }

    boolean isConnected() {
        return current() != null;
    }

    private @Nullable Line current() {
        lock.lock();
        try {
            return line;
        } finally {
            lock.unlock();
        }
    }

    /** Dials once; blocks. */
    void connect() {
        if (retired) {
            return;
        }
        Line fresh = new Line();
        switch (stage.dialer().dial(fresh)) {
            case Wire.Attempt.Opened(Wire wire) -> opened(fresh, wire);
            case Wire.Attempt.Futile futile -> again(futile);
        }
    }

    private void again(Wire.Attempt.Futile outcome) {
        switch (outcome) {
            case Wire.Attempt.Refused refused -> {
                stage.connectionLog().refused(refused.status());
                again(refused.retryAfter());
            }
            case Wire.Attempt.Failed(String reason) -> {
                stage.connectionLog().unreachable(reason);
                again(Optional.empty());
            }
        }
    }

    private void opened(Line fresh, Wire wire) {
        stage.metrics().connected(agent);
        dispatch(now -> {
            fresh.wire = wire;
            if (fresh.over) {
                return List.of();
            }
            line = fresh;
            backoff = ReconnectDelay.NONE;
            return agent.opened(now);
        });
    }

    private void again(Optional<Duration> retryAfter) {
        stage.metrics().connectFailed();
        stage.connectAfter(this, nextDelay(retryAfter));
    }

    private Duration nextDelay(Optional<Duration> retryAfter) {
        lock.lock();
        try {
            Duration delay = backoff.delay(retryAfter, stage.chance());
            backoff = backoff.next();
            return delay;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Drops the connection without a word.
     *
     * @param pause before the next one
     */
    void cut(Duration pause) {
        Line open = current();
        if (open != null) {
            open.pause = Optional.of(pause);
            open.wire().cut();
        }
    }

    /** It says good-bye for good. */
    void retire() {
        retired = true;
        stop();
    }

    /** The agent says good-bye and its connection ends. */
    void stop() {
        dispatch(agent::stopping);
    }

    /** One connection, from the first attempt to its end. */
    private final class Line implements Wire.Listener {
        private @Nullable Wire wire;
        private boolean over;
        private volatile long askedAt;

        /** Nothing follows a good-bye: the server would take it for a return. */
        private volatile boolean leaving;

        /** Before the next connection, where that is known. */
        private volatile Optional<Duration> pause = Optional.empty();

        private Wire wire() {
            return Objects.requireNonNull(wire);
        }

        private void send(byte[] message) throws IOException {
            if (leaving) {
                return;
            }
            if (askedAt == 0) {
                askedAt = System.nanoTime();
            }
            stage.metrics().sent();
            wire().send(message);
        }

        @Override
        public void received(byte[] message, int offset) {
            heard();
            Optional<ServerToAgent> parsed = parse(message, offset);
            if (parsed.isEmpty()) {
                stage.connectionLog().unreadable();
            } else {
                dispatch(now -> agent.received(parsed.get(), now));
            }
        }

        /** Most answers say only that the message came. */
        @Override
        public boolean receivedNow(byte[] message, int offset) {
            if (parse(message, offset).filter(SimulatedAgent::saysNothing).isEmpty()) {
                return false;
            }
            heard();
            return true;
        }

        private void heard() {
            long asked = askedAt;
            if (asked != 0) {
                askedAt = 0;
                stage.metrics().answers().add(System.nanoTime() - asked);
            }
            stage.metrics().received();
            stage.connectionLog().answered();
        }

        private static Optional<ServerToAgent> parse(byte[] message, int offset) {
            try {
                return Optional.of(
                        ServerToAgent.parseFrom(
                                CodedInputStream.newInstance(
                                        message, offset, message.length - offset)));
            } catch (InvalidProtocolBufferException e) {
                return Optional.empty();
            } catch (IOException impossible) {
                throw new UncheckedIOException("reading from memory failed", impossible);
            }
        }

        @Override
        public void lost(String reason) {
            end();
            stage.connectAfter(Player.this, pause.orElseGet(() -> nextDelay(Optional.empty())));
        }

        @Override
        public void futile(Wire.Attempt.Futile outcome) {
            end();
            again(outcome);
        }

        private void end() {
            stage.metrics().disconnected(agent);
            dispatch(_ -> {
                over = true;
                if (line == this) {
                    line = null;
                    agent.lost();
                }
                return List.of();
            });
        }
    }
}
