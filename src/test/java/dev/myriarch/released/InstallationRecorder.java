package dev.myriarch.released;

import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Records the settings that {@code myriarchd init} of a release writes, which an upgrade of the
 * package keeps, and how the release reads them. Keys and certificates are left out.
 */
record InstallationRecorder(Release release, Build build, Path work) {
    static Path settings(Release release) {
        return release.directory().resolve("installation/myriarch.yaml");
    }

    /** The output of {@code myriarchd config print}. */
    static Path printedSettings(Release release) {
        return release.directory().resolve("installation/printed.txt");
    }

    void record() throws IOException {
        Path etc = work.resolve("etc");
        ServerRecording.write(work.resolve(ServerFiles.SETTINGS), "");
        try (TestDatabase database = TestDatabase.createEmpty();
                GitSource git = GitSource.start(work)) {
            Files.writeString(work.resolve("dsn"), Build.dsn(database));
            Files.writeString(work.resolve("gateway-token"), "test-gateway-token");
            String arguments =
                    """
                    init --url https://localhost:%1$d --listen 127.0.0.1:%1$d --metrics-port %2$d --private-ca
                    --dsn-file dsn --gateway-token-file gateway-token --repo %3$s --allow-cidr 127.0.0.1/32
                    --git-username myriarch --git-token-file git-token --git-ca-file git-ca.pem --dir etc
                    --skip-release-check
                    """
                            .formatted(ListenPorts.next(), ListenPorts.next(), git.url());
            List<String> _ =
                    build.run(work, ServerProcess.MAIN, arguments.strip().split("\\s", -1));
        }
        Path settings = etc.resolve("myriarch.yaml");
        ServerRecording.write(
                settings(release),
                Files.readString(settings).replace(etc.toString(), "/etc/myriarch"));
        Files.write(printedSettings(release), print());
    }

    List<String> print() {
        return build.run(
                work,
                ServerProcess.MAIN,
                "config",
                "print",
                "--config",
                settings(release).toAbsolutePath().toString());
    }
}
