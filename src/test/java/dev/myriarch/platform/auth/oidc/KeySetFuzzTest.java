package dev.myriarch.platform.auth.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.FuzzCorpus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Key sets of a provider: every key that comes out can be tried, and is no weak one. */
public class KeySetFuzzTest {
    @TestFactory
    Stream<DynamicTest> corpus() {
        return FuzzCorpus.replay(KeySetFuzzTest.class, KeySetFuzzTest::accepts);
    }

    public static void fuzzerTestOneInput(byte[] input) {
        accepts(input);
    }

    private static boolean accepts(byte[] input) {
        List<ProviderKey> keys;
        try {
            keys = ProviderKey.parse(input);
        } catch (OidcException refused) {
            return false;
        }
        for (ProviderKey each : keys) {
            for (SignatureAlgorithm algorithm : SignatureAlgorithm.values()) {
                if (algorithm.takes(each.key())) {
                    assertThat(algorithm.verifies(each.key(), input, new byte[64])).isFalse();
                }
            }
        }
        return true;
    }
}
