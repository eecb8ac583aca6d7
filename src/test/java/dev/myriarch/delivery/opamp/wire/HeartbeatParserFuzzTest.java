package dev.myriarch.delivery.opamp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.session.FastPathHarness;
import dev.myriarch.delivery.opamp.wire.AgentMessage.Report;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.testing.FuzzCorpus;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.TestRedactor;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** What the short reader takes is what the long one reads, byte by byte. */
public class HeartbeatParserFuzzTest {
    private static final int ROUNDS = 200_000;
    private static final MessageMapper MAPPER = new MessageMapper(TestRedactor.create(), 1 << 20);

    @TestFactory
    Stream<DynamicTest> corpus() {
        return FuzzCorpus.replay(HeartbeatParserFuzzTest.class, HeartbeatParserFuzzTest::accepts);
    }

    public static void fuzzerTestOneInput(byte[] input) {
        accepts(input);
    }

    private static boolean accepts(byte[] input) {
        Optional<AgentMessage> read = HeartbeatParser.read(input);
        if (read.isPresent()) {
            assertThat(read).as(() -> HexFormat.of().formatHex(input)).isEqualTo(readLong(input));
        }
        return read.isPresent();
    }

    private static Optional<AgentMessage> readLong(byte[] bytes) {
        return MessageCodec.readFramed(bytes) instanceof MessageCodec.Decoded.Message(var message)
                ? MAPPER.map(message)
                : Optional.empty();
    }

    private static byte[] heartbeat(Random random) {
        byte[] uid = new byte[random.nextInt(20) == 0 ? random.nextInt(20) : 16];
        if (random.nextInt(20) > 0) {
            random.nextBytes(uid);
        }
        AgentToServer.Builder message =
                AgentToServer.newBuilder().setInstanceUid(ByteString.copyFrom(uid));
        if (random.nextInt(10) > 0) {
            message.setSequenceNum(random.nextLong() >>> random.nextInt(64));
        }
        if (random.nextInt(10) > 0) {
            message.setCapabilities(random.nextLong() >>> random.nextInt(64));
        }
        if (random.nextInt(10) == 0) {
            message.setFlags(random.nextInt(3));
        }
        return FastPathHarness.framed(message.build());
    }

    @Test
    void whatIsTakenForAHeartbeatIsOneAndReadAlike() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        int taken = 0;
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = heartbeat(random);
            for (int flips = random.nextInt(3); flips > 0; flips--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            if (accepts(bytes)) {
                taken++;
            }
        }
        assertThat(taken).as("seed %d", seed).isGreaterThan(ROUNDS / 4);
    }

    @Test
    void theHeartbeatsOfARealSupervisorAreTaken() {
        List<AgentToServer> heartbeats =
                Stream.of("websocket", "restart", "http")
                        .flatMap(folder -> Recording.read(folder).stream())
                        .filter(Recording::fromAgent)
                        .map(Recording::agentMessage)
                        .filter(message -> readLong(message).report().equals(Report.empty()))
                        .filter(message -> !message.hasHealth() && !message.hasAgentDisconnect())
                        .toList();
        assertThat(heartbeats).hasSize(6);
        for (AgentToServer message : heartbeats) {
            assertThat(HeartbeatParser.read(FastPathHarness.framed(message)))
                    .contains(readLong(message));
        }
    }

    private static AgentMessage readLong(AgentToServer message) {
        return MAPPER.map(message).orElseThrow();
    }
}
