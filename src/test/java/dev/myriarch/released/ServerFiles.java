package dev.myriarch.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the settings and secrets with which a build serves the directory {@code repository}. */
final class ServerFiles {
    static final String SETTINGS = "myriarchd.yaml";

    /** Further settings, for a recording with many rollouts. */
    static final String FAST_ROLLOUTS = "rollouts: {tickInterval: 1s, planInterval: 5s}\n";

    /** Recorded settings and databases depend on these three values. */
    static final String ADMIN_TOKEN = "myra_" + "test".repeat(8);

    private static final String DSN = "dsn";
    private static final String TOKEN = "test-bootstrap-token";

    private ServerFiles() {}

    /**
     * @param prefix of the paths in the settings; empty for a server that runs in {@code directory}
     * @return the settings file
     */
    static Path write(Path directory, String prefix, String dsn) throws IOException {
        writeSecrets(directory, dsn);
        return Files.writeString(
                directory.resolve(SETTINGS),
                """
                server:
                  listenAddr: "127.0.0.1:0"
                  metricsListenAddr: "127.0.0.1:0"
                  publicUrl: https://myriarch.example
                  shutdownTimeout: 5s
                  tls: {terminatedUpstream: true}
                database: {dsnFile: "%s"}
                ha: {replicaId: replica-1}
                releases: {enabled: false}
                gitops: {repoUrl: "dir:%srepository", pollInterval: 1s}
                auth: {bootstrapAdmin: {enabled: true, apiTokenFile: "%s"}}
                """
                        .formatted(prefix + DSN, prefix, prefix + TOKEN));
    }

    static void writeSecrets(Path directory, String dsn) throws IOException {
        Files.writeString(directory.resolve(DSN), dsn);
        Files.writeString(directory.resolve(TOKEN), ADMIN_TOKEN);
    }
}
