package dev.myriarch.sim.torture;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.AgentCapabilities;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.AnyValue;
import dev.myriarch.lib.proto.KeyValue;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.sim.connection.Target;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * The server that the cases run against, with the helpers that they share.
 *
 * @param maxMessageBytes the largest message that the server claims to accept
 * @param burstSize the number of agents that connect at once
 */
record ServerUnderTest(Target target, int maxMessageBytes, int burstSize) {
    private static final long CAPABILITIES =
            AgentCapabilities.AgentCapabilities_ReportsStatus_VALUE
                    | AgentCapabilities.AgentCapabilities_AcceptsRemoteConfig_VALUE
                    | AgentCapabilities.AgentCapabilities_ReportsEffectiveConfig_VALUE
                    | AgentCapabilities.AgentCapabilities_AcceptsOpAMPConnectionSettings_VALUE
                    | AgentCapabilities.AgentCapabilities_ReportsHealth_VALUE
                    | AgentCapabilities.AgentCapabilities_ReportsRemoteConfig_VALUE;

    /** A case before may have used up the connections of this second. */
    private static final int ATTEMPTS = 60;

    /** A connection; waits while the server lets agents wait. */
    RawPeer connect() throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return RawPeer.connect(target);
            } catch (RawPeer.RefusedException refused) {
                boolean busy = refused.status() == 429 || refused.status() == 503;
                if (!busy || attempt == ATTEMPTS) {
                    throw refused;
                }
                LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
            }
        }
    }

    /** An instance UID that nobody had before. */
    static ByteString newUid() {
        UUID random = UUID.randomUUID();
        long high = (random.getMostSignificantBits() & ~0xF000L) | 0x7000L;
        return ByteString.copyFrom(
                ByteBuffer.allocate(16)
                        .putLong(high)
                        .putLong(random.getLeastSignificantBits())
                        .flip());
    }

    /** A name for a host of which nothing else is known. */
    static String newHost() {
        return "torture-" + ThreadLocalRandom.current().nextInt(1_000_000);
    }

    /** What an agent says first. */
    static AgentToServer.Builder first(ByteString uid, String host) {
        return heartbeat(uid, 0)
                .setAgentDescription(
                        AgentDescription.newBuilder()
                                .addIdentifyingAttributes(attribute("service.name", "otelcol"))
                                .addIdentifyingAttributes(attribute("service.version", "0.149.0"))
                                .addNonIdentifyingAttributes(attribute("host.name", host))
                                .addNonIdentifyingAttributes(attribute("os.type", "linux")));
    }

    private static KeyValue attribute(String key, String value) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }

    /** A message that says nothing else. */
    static AgentToServer.Builder heartbeat(ByteString uid, long sequence) {
        return AgentToServer.newBuilder()
                .setInstanceUid(uid)
                .setSequenceNum(sequence)
                .setCapabilities(CAPABILITIES);
    }

    /**
     * Sends the first message of a new agent, and returns the answer that offers a configuration.
     */
    static Optional<ServerToAgent> offer(RawPeer peer, ByteString uid) throws IOException {
        peer.send(first(uid, newHost()).build());
        for (int sequence = 1; sequence <= 3; sequence++) {
            Optional<ServerToAgent> answer = peer.answer();
            if (answer.isEmpty() || answer.get().hasRemoteConfig()) {
                return answer;
            }
            peer.send(heartbeat(uid, sequence).build());
        }
        return Optional.empty();
    }

    /** Whether the server still takes and answers a new agent, and soon. */
    boolean isAlive() throws IOException {
        try (RawPeer peer = connect()) {
            peer.send(first(newUid(), newHost()).build());
            return peer.answer().isPresent();
        }
    }
}
