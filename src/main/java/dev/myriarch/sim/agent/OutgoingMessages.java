package dev.myriarch.sim.agent;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.AgentToServer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Numbers the messages of an agent, and remembers when the next heartbeat is due. Confined to its
 * agent.
 */
final class OutgoingMessages {
    /** Heartbeats are due at so many moments of their interval: 50 ms apart for 30 s. */
    private static final int STEPS = 600;

    private final long capabilities;
    private ByteString uid;
    private long sequence;
    private Duration heartbeat;
    private Instant heartbeatAt = Instant.MAX;
    private List<SimEffect> effects = new ArrayList<>(1);

    OutgoingMessages(UUID uid, long capabilities, Duration heartbeat) {
        this.heartbeat = heartbeat;
        this.uid = bytes(uid);
        this.capabilities = capabilities;
    }

    static ByteString bytes(UUID uid) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(16)
                        .putLong(uid.getMostSignificantBits())
                        .putLong(uid.getLeastSignificantBits())
                        .flip());
    }

    void uid(ByteString other) {
        uid = other;
    }

    /**
     * @param interval zero for no heartbeats
     */
    void heartbeat(Duration interval) {
        heartbeat = interval;
    }

    Instant heartbeatAt() {
        return heartbeatAt;
    }

    /** Nothing can be said for a while. */
    void silent() {
        heartbeatAt = Instant.MAX;
    }

    /** Numbers begin again, as those of a client that was just made. */
    void restart() {
        sequence = 0;
    }

    void send(AgentToServer.Builder message, Instant now) {
        effects.add(
                new SimEffect.Send(
                        message.setInstanceUid(uid)
                                .setSequenceNum(sequence++)
                                .setCapabilities(capabilities)
                                .build()));
        heartbeatAt = heartbeat.isZero() ? Instant.MAX : nextHeartbeat(now);
    }

    /** A little early, with those of others: each alone would wake three threads of a simulator. */
    private Instant nextHeartbeat(Instant now) {
        Instant due = now.plus(heartbeat);
        long step = heartbeat.toMillis() / STEPS;
        return step == 0 ? due : Instant.ofEpochMilli(due.toEpochMilli() / step * step);
    }

    void add(SimEffect effect) {
        effects.add(effect);
    }

    /** The effects since the last call. */
    List<SimEffect> take() {
        if (effects.isEmpty()) {
            return List.of();
        }
        List<SimEffect> taken = effects;
        effects = new ArrayList<>(1);
        return taken;
    }
}
