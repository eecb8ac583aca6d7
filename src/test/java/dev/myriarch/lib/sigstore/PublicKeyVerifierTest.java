package dev.myriarch.lib.sigstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.testing.DistributionSite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The signatures are those of the real cosign. */
class PublicKeyVerifierTest {
    private static final Path COSIGN = Path.of("src/test/resources/sigstore/cosign");
    private static final byte[] SIGNED = Sha256.digest("hello\n".getBytes(StandardCharsets.UTF_8));

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "ecdsa.pub, rsa.pub, ecdsa-3.0.4.json",
        "ecdsa.pub, rsa.pub, ecdsa-2.6.0.json",
        "ecdsa.pub, rsa.pub, ecdsa-2.6.0-legacy.json",
        "ecdsa.pub, rsa.pub, ecdsa-2.6.0.sig",
        "rsa.pub, ecdsa.pub, rsa-3.0.4.json"
    })
    void acceptsOnlyTheSignedContentWithItsKey(String key, String otherKey, String file)
            throws IOException {
        byte[] content = Files.readAllBytes(COSIGN.resolve(file));
        byte[] bundle = file.endsWith(".sig") ? PublicKeyVerifier.bundleOf(content) : content;
        PublicKeyVerifier verifier = PublicKeyVerifier.read(COSIGN.resolve(key));

        assertThat(verifier.verify(SIGNED, bundle))
                .isEqualTo(new BundleVerdict.Verified(verifier.signers()));
        assertThat(verifier.verify(Sha256.digest(new byte[1]), bundle))
                .isInstanceOf(BundleVerdict.Refused.class);
        assertThat(PublicKeyVerifier.read(COSIGN.resolve(otherKey)).verify(SIGNED, bundle))
                .isInstanceOf(BundleVerdict.Refused.class);
    }

    @Test
    void acceptsAnyKeyOfTheFile() throws IOException {
        Path both =
                Files.writeString(
                        folder.resolve("both.pub"),
                        Files.readString(COSIGN.resolve("rsa.pub"))
                                + Files.readString(COSIGN.resolve("ecdsa.pub")));

        assertThat(
                        PublicKeyVerifier.read(both)
                                .verify(
                                        SIGNED,
                                        Files.readAllBytes(COSIGN.resolve("ecdsa-3.0.4.json"))))
                .isEqualTo(
                        new BundleVerdict.Verified(
                                PublicKeyVerifier.read(COSIGN.resolve("ecdsa.pub")).signers()));
    }

    @Test
    void damagedBundleNeverVerifiesOtherContentAndNeverThrows() throws IOException {
        PublicKeyVerifier verifier = PublicKeyVerifier.read(COSIGN.resolve("ecdsa.pub"));
        byte[] bundle = Files.readAllBytes(COSIGN.resolve("ecdsa-3.0.4.json"));
        Random random = new Random(63);
        for (int round = 0; round < 300; round++) {
            byte[] damaged =
                    Arrays.copyOf(
                            bundle,
                            round % 5 == 0 ? random.nextInt(1, bundle.length) : bundle.length);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            assertThat(verifier.verify(new byte[32], damaged))
                    .isInstanceOf(BundleVerdict.Refused.class);
        }
    }

    @Test
    void rejectsFileWithoutUsableKey() throws Exception {
        Path secret =
                Files.writeString(
                        folder.resolve("cosign.key"),
                        "-----BEGIN ENCRYPTED SIGSTORE PRIVATE KEY-----\nc2VjcmV0\n");
        Path other =
                Files.writeString(
                        folder.resolve("ed.pub"),
                        DistributionSite.pem(
                                KeyPairGenerator.getInstance("Ed25519").generateKeyPair()));

        assertThatThrownBy(() -> PublicKeyVerifier.read(secret))
                .hasMessageContaining("no PEM block PUBLIC KEY")
                .hasMessageNotContaining("c2VjcmV0");
        assertThatThrownBy(() -> PublicKeyVerifier.read(other))
                .hasMessageStartingWith(other + ": ")
                .hasMessageContaining("use an EC or RSA key");
        assertThatThrownBy(() -> PublicKeyVerifier.read(folder.resolve("none")))
                .hasMessageContaining("cannot be read");
    }
}
