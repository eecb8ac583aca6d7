package dev.myriarch.delivery.opamp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.testing.FuzzCorpus;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Messages of agents: framed or not, what is read and written again is read as the same. */
public class MessageCodecFuzzTest {
    @TestFactory
    Stream<DynamicTest> corpus() {
        return FuzzCorpus.replay(MessageCodecFuzzTest.class, MessageCodecFuzzTest::accepts);
    }

    public static void fuzzerTestOneInput(byte[] input) {
        accepts(input);
    }

    private static boolean accepts(byte[] input) {
        MessageCodec.Decoded plain = MessageCodec.readPlain(input);
        byte[] framed = new byte[input.length + 1];
        System.arraycopy(input, 0, framed, 1, input.length);
        assertThat(MessageCodec.readFramed(framed)).isEqualTo(plain);
        ByteString uid = MessageCodec.instanceUid(input);
        if (plain instanceof MessageCodec.Decoded.Message(var message)) {
            assertThat(uid).isEqualTo(message.getInstanceUid());
        }
        check(plain);
        return check(MessageCodec.readFramed(input));
    }

    private static boolean check(MessageCodec.Decoded decoded) {
        return switch (decoded) {
            case MessageCodec.Decoded.Message(var message) -> {
                assertThat(MessageCodec.readPlain(message.toByteArray())).isEqualTo(decoded);
                yield true;
            }
            case MessageCodec.Decoded.Malformed(String reason) -> {
                assertThat(reason).matches("[ -~]+");
                yield false;
            }
        };
    }
}
