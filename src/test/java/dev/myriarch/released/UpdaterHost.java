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
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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

    private static final String SETTINGS = "updater.yaml";
    private static final String BINARY = "otelcol-contrib";

    /** A recording has a symbolic link as a text file with this suffix. */
    private static final String LINK = ".link";

    /** The directories that the updater writes: {@code stateDir} and {@code update.installDir}. */
    private static final List<String> STORED = List.of("state", "collector");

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

    /** What {@code status --json} says is installed. */
    Value installed() {
        try (ProcessUnderTest status =
                build.start(directory, MAIN, "status", "--json", "--config", SETTINGS)) {
            status.awaitEnd(Build.TIMEOUT);
            assertThat(status.output()).as("%s", status.errors()).hasSize(1);
            return Json.read(status.output().getFirst()).at("installed");
        }
    }

    /** A release archive whose collector reports this version. */
    byte[] archive(String version) throws IOException {
        Path content = writeCollector(version).resolveSibling(".");
        List<String> command = List.of("tar", "-czf", "archive.tar.gz", BINARY);
        try (ProcessUnderTest tar = ProcessUnderTest.start(command, content, Map.of())) {
            assertThat(tar.awaitEnd(Build.TIMEOUT)).isZero();
        }
        return Files.readAllBytes(content.resolve("archive.tar.gz"));
    }

    private Path writeCollector(String version) throws IOException {
        Path binary =
                Files.createDirectories(directory.resolve("content-" + version)).resolve(BINARY);
        Files.writeString(binary, "#!/bin/sh\necho '%s version %s'\n".formatted(BINARY, version));
        return makeExecutable(binary);
    }

    void saveTo(Path recording) throws IOException {
        for (Path file : storedFiles(directory)) {
            Path copy = recording.resolve(file);
            Files.createDirectories(copy.getParent());
            Path original = directory.resolve(file);
            if (Files.isSymbolicLink(original)) {
                Files.writeString(
                        Path.of(copy + LINK), Files.readSymbolicLink(original).toString());
            } else {
                Files.write(copy, Files.readAllBytes(original));
            }
        }
    }

    void restoreFrom(Path recording) throws IOException {
        for (Path file : storedFiles(recording)) {
            Path copy = directory.resolve(file.toString().replace(LINK, ""));
            Files.createDirectories(copy.getParent());
            if (file.toString().endsWith(LINK)) {
                Files.createSymbolicLink(copy, Path.of(Files.readString(recording.resolve(file))));
            } else {
                Files.copy(recording.resolve(file), copy);
            }
            if (file.endsWith(BINARY)) {
                makeExecutable(copy);
            }
        }
    }

    private static List<Path> storedFiles(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> Files.isSymbolicLink(file) || Files.isRegularFile(file))
                    .map(root::relativize)
                    .filter(file -> STORED.stream().anyMatch(file::startsWith))
                    .toList();
        }
    }

    private static Path makeExecutable(Path file) throws IOException {
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
