package dev.myriarch.distribution.artifact.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ReleasedFile;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.testing.ReleaseMirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server reads what the real packaging script wrote. */
final class InstallerDirectoryTest {
    private static final String NAME = "myriarch-updater_1.2.0_linux_amd64.tar.gz";

    @TempDir private Path folder;
    private final byte[] archive =
            ReleaseMirror.archive(
                    "myriarch-updater/bin/myriarch-updater", ReleaseMirror.program("linux/amd64"));

    private InstallerDirectory build(String algorithm) throws IOException {
        return InstallerDirectory.open(
                PackagedInstallers.build(Files.write(folder.resolve(NAME), archive), algorithm));
    }

    private CacheDirectory cache() throws IOException {
        return CacheDirectory.open(Optional.of(folder.resolve("cache")));
    }

    private Path fetch(InstallerDirectory directory, String version) throws Exception {
        Artifact.Key key =
                new Artifact.Key(
                        ReleasedFile.UPDATER_NAME,
                        SemanticVersion.parseStrict(version).orElseThrow(),
                        "linux",
                        "amd64");
        return directory
                .updaters(cache())
                .orElseThrow()
                .fetchFile(ReleasedFile.of(key).orElseThrow(), key);
    }

    @ParameterizedTest
    @ValueSource(strings = {PackagedInstallers.EC, "RSA"})
    void signedArchiveInstallsAndUpgradesHostsUntilItIsChanged(String algorithm) throws Exception {
        InstallerDirectory directory = build(algorithm);

        assertThat(directory.path().toFile().list())
                .containsExactlyInAnyOrder(NAME, NAME + ".sig", "updater.pub");
        assertThat(directory.path().resolve("updater.pub"))
                .hasContent(directory.publicKeys().orElseThrow());
        directory.requireTrusted(NAME, Sha256.hex(archive));
        assertThat(fetch(directory, "1.2.0")).hasBinaryContent(archive);
        assertThatThrownBy(() -> fetch(directory, "1.3.0")).hasMessageContaining("its own version");

        Files.writeString(directory.path().resolve(NAME), "other");
        assertThatThrownBy(() -> directory.requireTrusted(NAME, Sha256.hex("other")))
                .hasMessageContaining("was rejected");
        assertThatThrownBy(() -> fetch(directory, "1.2.0")).hasMessageContaining("was rejected");
    }

    @Test
    void unsignedArchiveOnlyInstallsAndOnlyIfNoOtherUserCanReplaceIt() throws Exception {
        InstallerDirectory directory = build("");

        directory.requireTrusted(NAME, Sha256.hex(archive));
        assertThat(directory.updaters(cache())).isEmpty();
        for (Path path : List.of(directory.path().resolve(NAME), directory.path())) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxrwxr-x"));
            assertThatThrownBy(() -> directory.requireTrusted(NAME, Sha256.hex(archive)))
                    .hasMessageContaining("can change " + path + ",");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "EC -pkeyopt ec_paramgen_curve:P-384 -pkeyopt ec_param_enc:named_curve",
                "RSA -pkeyopt rsa_keygen_bits:1024"
            })
    void buildRefusesAKeyThatHostsWouldRefuse(String algorithm) {
        assertThatThrownBy(() -> build(algorithm)).hasMessageContaining("hosts accept only");
    }

    /** LibreSSL 3.3 writes such a key by default. */
    @Test
    void buildSaysHowToReplaceAKeyWithExplicitCurveParameters() {
        String algorithm = "EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:explicit";

        assertThatThrownBy(() -> build(algorithm))
                .hasMessageContaining("-pkeyopt ec_param_enc:named_curve");
    }
}
