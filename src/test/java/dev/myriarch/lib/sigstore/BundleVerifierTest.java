package dev.myriarch.lib.sigstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.lib.sigstore.BundleVerdict.Refused;
import dev.myriarch.lib.sigstore.BundleVerdict.Verified;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README of the folder says where the bundles come from. */
final class BundleVerifierTest {
    private static final Path BUNDLES = Path.of("src/test/resources/sigstore");
    private static final Path CASES = BUNDLES.resolve("cases");
    private static final String ISSUER = "https://token.actions.githubusercontent.com";

    /** SHA-256 of sigstore-java-2.0.0.jar. */
    private static final byte[] JAR =
            HexFormat.of()
                    .parseHex("f338c08740cdb2e663737abaf372fc3c442210ab7291c991e180797bd886cd61");

    private static final ExpectedSigner JAR_SIGNER =
            ExpectedSigner.of(
                    "https://github\\.com/sigstore/sigstore-java/\\.github/workflows/"
                            + "release-sigstore-java-from-tag\\.yaml@refs/tags/v[0-9.]+",
                    ISSUER);

    private static final ExpectedSigner RELEASES =
            ExpectedSigner.of(
                    "https://github\\.com/open-telemetry/opentelemetry-collector-releases/"
                            + "\\.github/workflows/base-(binary-)?release\\.yaml@refs/tags/"
                            + "v[0-9]+\\.[0-9]+\\.[0-9]+",
                    ISSUER);

    @Test
    void aRealBundleCountsForItsFileItsSignerAndItsTagOnly() throws IOException {
        BundleVerifier verifier = BundleVerifier.ofPublicSigstore();
        byte[] bundle = read("public/sigstore-java-2.0.0.jar.sigstore.json");

        assertThat(verifier.verify(JAR, bundle, JAR_SIGNER.withTag("v2.0.0")))
                .isInstanceOfSatisfying(
                        Verified.class,
                        verified -> assertThat(verified.signer()).endsWith("@refs/tags/v2.0.0"));
        assertThat(reason(verifier.verify(JAR, bundle, JAR_SIGNER.withTag("v2.0.1"))))
                .contains("signed by https://github.com/sigstore/", "not the expected signer");
        assertThat(reason(verifier.verify(JAR, bundle, RELEASES)))
                .contains("not the expected signer");
        byte[] changed = JAR.clone();
        changed[31] ^= 1;
        assertThat(reason(verifier.verify(changed, bundle, JAR_SIGNER)))
                .contains("different content");
        for (String name : List.of("no-set", "signature", "two-entries")) {
            byte[] mutated = read("public/mutated-" + name + ".sigstore.json");
            assertThat(verifier.verify(JAR, mutated, JAR_SIGNER))
                    .as(name)
                    .isInstanceOf(Refused.class);
        }
    }

    /** Three of them pass the library alone: late-set, early-set and two-entries. */
    @Test
    void everyCaseOfAnAuthorityOfOurOwnGetsItsVerdict() throws IOException {
        BundleVerifier verifier = BundleVerifier.trusting(CASES.resolve("trusted_root.json"));
        JsonObject list =
                JsonObject.readStored(Files.readString(CASES.resolve("cases.json")), "cases");
        Map<String, String> reasons = new TreeMap<>();
        Map<String, Boolean> expected = new TreeMap<>();
        Map<String, Boolean> found = new TreeMap<>();
        byte[] sha256 = HexFormat.of().parseHex(list.text("sha256"));
        for (JsonObject single : list.objects("cases")) {
            String name = single.text("name");
            expected.put(name, single.flag("accept"));
            BundleVerdict verdict =
                    verifier.verify(
                            sha256,
                            read("cases/" + name + ".sigstore.json"),
                            RELEASES.withTag("v0.159.0"));
            found.put(name, verdict instanceof Verified);
            if (verdict instanceof Refused(String reason)) {
                reasons.put(name, reason);
            }
        }
        assertThat(found).hasSize(22).isEqualTo(expected);
        assertThat(reasons)
                .containsEntry(
                        "late-set", "it was signed at a time when the certificate was not valid")
                .containsEntry(
                        "other-root", "the certificate was not issued by a trusted authority")
                .containsEntry(
                        "no-entry",
                        "it is not a bundle with a certificate, a log entry and its proof")
                .containsEntry("two-entries", "it has 2 log entries, not one")
                .containsEntry("wrong-proof", "the entry of the transparency log is not genuine");
    }

    @Test
    void whatIsNoBundleIsRefusedWithAReason() {
        BundleVerifier verifier = BundleVerifier.ofPublicSigstore();
        assertThat(reason(verifier.verify(JAR, new byte[5 << 20], JAR_SIGNER)))
                .contains("5242880 bytes");
        for (String text :
                List.of("", "{}", "null", "[]", "<html>", "{\"a\":".repeat(40_000), "\0")) {
            byte[] bundle = text.getBytes(StandardCharsets.UTF_8);
            assertThat(verifier.verify(JAR, bundle, JAR_SIGNER)).isInstanceOf(Refused.class);
        }
    }

    @Test
    void aTrustedRootThatIsNoneIsAnError(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("root.json");
        for (String text : List.of("", "{}", "<html>", "[1]")) {
            Files.writeString(file, text);
            assertThatThrownBy(() -> BundleVerifier.trusting(file))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("root.json");
        }
    }

    @Test
    void aPatternThatIsNoneIsAnError() {
        assertThatThrownBy(() -> ExpectedSigner.of("(", ISSUER))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("pattern of the signer");
    }

    private static String reason(BundleVerdict verdict) {
        return verdict instanceof Refused(String reason) ? reason : "verified";
    }

    private static byte[] read(String name) throws IOException {
        return Files.readAllBytes(BUNDLES.resolve(name));
    }
}
