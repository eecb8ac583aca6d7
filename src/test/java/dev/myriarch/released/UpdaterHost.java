package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.updater.OfferingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The updater of one build in a directory of its own. Shell scripts stand in for the supervisor and
 * the collectors, so that the installed versions are small enough to commit.
 */
record UpdaterHost(Build build, Path directory) {
    static final String MAIN = "dev.myriarch.updater.MyriarchUpdater";
    static final String INSTALLED_VERSION = "1.1.0";

    /** The output of {@code status --json} in a recording. */
    static final String STATUS = "status.json";

    /** {@link #storedParts} in a recording, as the release reported them after a restart. */
    static final String FIRST_MESSAGE = "first-message.txtpb";

    static final String SETTINGS = "updater.yaml";
    private static final String BINARY = "otelcol-contrib";

    /** The directories that the updater writes: {@code stateDir} and {@code update.installDir}. */
    static final List<String> STORED = List.of("state", "collector");

    static Path recordingOf(Release release) {
        return release.directory().resolve("updater");
    }

    ProcessUnderTest start(OfferingServer server) throws IOException {
        Files.writeString(
                directory.resolve("persistent_state.yaml"),
                "instance_id: 019b0000-0000-7000-8000-000000000001\n");
        Files.writeString(
                directory.resolve(SETTINGS),
                """
                server: {endpoint: '%s', caFile: '%s', token: test}
                stateDir: '%3$s/state'
                update:
                  installDir: '%3$s/collector'
                  supervisorStateDir: '%3$s'
                  trustedRootFile: '%4$s'
                  preflightValidate: false
                  healthInterval: 1s
                  healthSuccesses: 1
                container:
                  supervisorCommand: [/bin/sh, -c, exec sleep 600]
                  seedBinary: '%5$s'
                  healthListen: "127.0.0.1:0"
                """
                        .formatted(
                                server.endpoint(),
                                server.caFile,
                                directory,
                                server.trustedRoot,
                                writeCollector("1.0.0")));
        return build.start(directory, MAIN, "container", "--config", SETTINGS);
    }

    /** The first message of a connection, which has the updater's whole state. */
    static AgentToServer firstMessage(OfferingServer server) {
        return server.await("the updater's first message", AgentToServer::hasAgentDescription);
    }

    /** The parts of the first message that come from the state directory. */
    static AgentToServer storedParts(OfferingServer server) {
        AgentToServer message = firstMessage(server);
        return AgentToServer.newBuilder()
                .setInstanceUid(message.getInstanceUid())
                .setPackageStatuses(message.getPackageStatuses())
                .build();
    }

    /** The output of {@code status --json}. */
    Value status() {
        try (ProcessUnderTest status =
                build.start(directory, MAIN, "status", "--json", "--config", SETTINGS)) {
            status.awaitEnd(Build.TIMEOUT);
            assertThat(status.output()).as("%s", status.errors()).hasSize(1);
            return Json.read(status.output().getFirst());
        }
    }

    /** A release archive whose collector reports this version. */
    byte[] archive(String version) throws IOException {
        return HostFiles.archive(writeCollector(version));
    }

    private Path writeCollector(String version) throws IOException {
        return HostFiles.writeScript(
                directory.resolve("content-" + version).resolve(BINARY),
                "echo '%s version %s'".formatted(BINARY, version));
    }
}
