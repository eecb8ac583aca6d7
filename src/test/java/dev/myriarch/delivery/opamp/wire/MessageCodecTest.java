package dev.myriarch.delivery.opamp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.wire.MessageCodec.Decoded;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MessageCodecTest {
    private static final AgentToServer MESSAGE =
            AgentToServer.newBuilder()
                    .setInstanceUid(ByteString.copyFrom(new byte[16]))
                    .setSequenceNum(7)
                    .build();

    private static byte[] framed(byte[] header) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(header);
        out.writeBytes(MESSAGE.toByteArray());
        return out.toByteArray();
    }

    @Test
    void theUidOfAPollIsItsLastOneAsForTheParser() {
        ByteString last = ByteString.copyFromUtf8("last");
        ByteString first =
                AgentToServer.newBuilder()
                        .setInstanceUid(ByteString.copyFromUtf8("first"))
                        .setSequenceNum(1)
                        .build()
                        .toByteString();
        byte[] both =
                first.concat(AgentToServer.newBuilder().setInstanceUid(last).build().toByteString())
                        .toByteArray();

        assertThat(MessageCodec.instanceUid(both)).isEqualTo(last);
        assertThat(MessageCodec.instanceUid(Arrays.copyOf(both, both.length - 1))).isEmpty();
    }

    @Test
    void groupsThatNestWithoutEndHaveNoUid() {
        byte[] groups = new byte[1 << 20];
        Arrays.fill(groups, (byte) 0x7B);

        assertThat(MessageCodec.instanceUid(groups)).isEmpty();
    }

    @Test
    void aHeaderOfZeroIsStripped() {
        assertThat(MessageCodec.readFramed(framed(new byte[] {0})))
                .isEqualTo(new Decoded.Message(MESSAGE));
        assertThat(MessageCodec.readFramed(new byte[] {0}))
                .isEqualTo(new Decoded.Message(AgentToServer.getDefaultInstance()));
    }

    @Test
    void anOverlongZeroIsAHeaderToo() {
        assertThat(MessageCodec.readFramed(framed(new byte[] {(byte) 0x80, (byte) 0x80, 0})))
                .isEqualTo(new Decoded.Message(MESSAGE));
    }

    @Test
    void aMessageWithoutHeaderIsTolerated() {
        assertThat(MessageCodec.readFramed(MESSAGE.toByteArray()))
                .isEqualTo(new Decoded.Message(MESSAGE));
    }

    @Test
    void whatIsNoMessageIsMalformed() {
        for (byte[] bytes :
                List.of(
                        new byte[0],
                        framed(new byte[] {1}),
                        framed(new byte[] {(byte) 0x80, 1}),
                        new byte[] {(byte) 0x80},
                        new byte[] {
                            (byte) 0x80,
                            (byte) 0x80,
                            (byte) 0x80,
                            (byte) 0x80,
                            (byte) 0x80,
                            (byte) 0x80,
                            (byte) 0x80,
                            (byte) 0x80,
                            (byte) 0x80,
                            (byte) 0x80,
                            0
                        },
                        new byte[] {0, 0x0A, 0x7F},
                        new byte[] {0, 0x0C})) {
            assertThat(MessageCodec.readFramed(bytes)).isInstanceOf(Decoded.Malformed.class);
        }
    }

    @Test
    void nestingIsBounded() {
        ComponentHealth health = ComponentHealth.getDefaultInstance();
        for (int i = 0; i < 100; i++) {
            health = ComponentHealth.newBuilder().putComponentHealthMap("x", health).build();
        }
        byte[] bytes = AgentToServer.newBuilder().setHealth(health).build().toByteArray();
        assertThat(MessageCodec.readPlain(bytes)).isInstanceOf(Decoded.Malformed.class);
    }

    @Test
    void randomBytesNeverEscapeAsAnException() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = new byte[random.nextInt(60)];
            random.nextBytes(bytes);
            assertThat(MessageCodec.readFramed(bytes)).as("seed %d", seed).isNotNull();
        }
    }

    @Test
    void everyAnswerHasTheHeader() throws IOException {
        ServerToAgent answer = ServerToAgent.newBuilder().setFlags(1).build();
        byte[] bytes = MessageCodec.writeFramed(answer);
        assertThat(bytes[0]).isZero();
        assertThat(ServerToAgent.parser().parseFrom(bytes, 1, bytes.length - 1)).isEqualTo(answer);
    }

    @Test
    void everyRecordedMessageDecodes() {
        for (String folder : List.of("websocket", "http", "restart")) {
            List<Recording> recordings = Recording.read(folder);
            assertThat(recordings).isNotEmpty();
            for (Recording recording : recordings) {
                if (recording.fromAgent()) {
                    assertThat(recording.agentMessage().getInstanceUid().size()).isEqualTo(16);
                } else {
                    assertThat(recording.serverMessage()).isPresent();
                }
            }
        }
    }
}
