package dev.myriarch.lib.sigstore.tuf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.FuzzCorpus;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Roots of TUF: one that its own keys did not sign is refused, in a few words of ours. */
public class TufRootFuzzTest {
    @TestFactory
    Stream<DynamicTest> corpus() {
        return FuzzCorpus.replay(TufRootFuzzTest.class, TufRootFuzzTest::accepts);
    }

    @Test
    void theRealRootOfSigstoreIsAccepted() throws IOException {
        try (InputStream root =
                getClass().getResourceAsStream("/dev/sigstore/tuf/sigstore-tuf-root/root.json")) {
            assertThat(accepts(Objects.requireNonNull(root).readAllBytes())).isTrue();
        }
    }

    public static void fuzzerTestOneInput(byte[] input) {
        accepts(input);
    }

    private static boolean accepts(byte[] input) {
        try {
            Metadata root = Metadata.read(Metadata.Role.ROOT, input);
            root.requireSignedFor(root);
            return true;
        } catch (IOException refused) {
            assertThat(refused.getMessage()).matches("root[a-z0-9 .,]{1,150}");
            return false;
        }
    }
}
