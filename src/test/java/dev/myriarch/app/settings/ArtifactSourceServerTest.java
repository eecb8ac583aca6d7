package dev.myriarch.app.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.sigstore.TrustedRoot;
import dev.myriarch.testing.ReleaseMirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the settings let the keys of Sigstore come from. */
class ArtifactSourceServerTest {
    @TempDir private Path folder;

    @Test
    void aMirrorIsCalledByTheRulesForEverybodyAndHasToFollowFromThePublicRoot() throws IOException {
        try (ReleaseMirror mirror = ReleaseMirror.start()) {
            mirror.replace(
                    "11.root.json",
                    Optional.of(
                            Files.readAllBytes(
                                    Path.of("src/test/resources/fuzz/tuf-root/accepted/ecdsa"))));
            TrustedRoot allowed = root(mirror, "127.0.0.1");

            assertThatThrownBy(root(mirror, "10.0.0.0/8")::verifier)
                    .hasMessageContaining("outbound.allowedCidrs");
            assertThat(mirror.requests()).isEmpty();
            assertThatThrownBy(allowed::verifier)
                    .hasMessageContaining("has 0 of the 3 signatures that root 10 asks for");
        }
    }

    private TrustedRoot root(ReleaseMirror mirror, String allowed) throws IOException {
        Path settings =
                Files.writeString(
                        folder.resolve("settings.yaml"),
                        "artifacts: {verify: {tufRepositoryUrl: '%s'}}".formatted(mirror.url()));
        return ArtifactSource.trustedRoot(
                ConfigFiles.load(Mode.DEVELOPMENT, Optional.of(settings)).artifacts(),
                CacheDirectory.open(Optional.of(folder)),
                new Outbound(
                        new Outbound.Settings(
                                List.of(Cidr.parse(allowed)), Optional.empty(), Optional.empty())),
                InstantSource.system());
    }
}
