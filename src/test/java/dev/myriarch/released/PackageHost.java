package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.PackageStatus;
import dev.myriarch.lib.proto.PackageStatusEnum;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.updater.OfferingServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The updater of one build on a host that allows every host package. Shell scripts replace {@code
 * systemctl} and the installed programs.
 */
record PackageHost(Build build, Path directory) {
    static final String RENEWED_CREDENTIAL = "test-renewed-credential";

    private static final List<String> PACKAGES =
            List.of("connection", "secrets", "supervisor", "updater");
    private static final String REPOSITORY = "https://github.com/example/myriarch";
    private static final String SUPERVISOR_WORKFLOW =
            "https://github.com/open-telemetry/opentelemetry-collector-releases/.github/workflows/base-binary-release.yaml";

    /** The response to both the download and the connection check. */
    private static final String CONNECTION =
            "{\"credential\": \"%s\", \"supervisorMillis\": 0, \"updaterMillis\": 0}"
                    .formatted(RENEWED_CREDENTIAL);

    static Path recordingOf(Release release) {
        return release.directory().resolve("host-packages");
    }

    /** Installs 1.1.0 and 1.2.0 of the secrets and of both programs, and renews the credential. */
    void record(Path recording) throws IOException {
        writeFirstVersions();
        upgradeTo("1.1.0");
        upgradeTo("1.2.0");
        try (OfferingServer server = new OfferingServer(directory);
                ProcessUnderTest updater = start(server)) {
            AgentToServer _ = UpdaterHost.firstMessage(server);
            awaitInstalled(
                    server, "connection", server.offerContent("connection", "1.1.0", CONNECTION));
            Await.until(
                    "the credential is confirmed",
                    Build.TIMEOUT,
                    () -> Files.notExists(directory.resolve("connection/current/unconfirmed")));
            assertThat(updater.terminate(Build.TIMEOUT)).isZero();
        }
        HostFiles.save(directory, PACKAGES, recording);
        HostFiles.save(directory, List.of("state"), recording);
        Files.writeString(recording.resolve(UpdaterHost.STATUS), Json.write(attempts()) + "\n");
        try (OfferingServer server = new OfferingServer(directory);
                ProcessUnderTest _ = start(server)) {
            Files.writeString(
                    recording.resolve(UpdaterHost.FIRST_MESSAGE),
                    TextFormat.printer().printToString(UpdaterHost.storedParts(server)));
        }
    }

    /** Dates the secrets to now, because the updater deletes the previous ones after a week. */
    void restoreFrom(Path recording) throws IOException {
        HostFiles.restore(recording, directory);
        Path marker = directory.resolve("secrets/current/install.json");
        String text = Files.readString(marker);
        Files.writeString(
                marker,
                text.replace(
                        ApiClient.text(Json.read(text), "installedAt"), Instant.now().toString()));
    }

    ProcessUnderTest start(OfferingServer server) throws IOException {
        Files.writeString(
                directory.resolve("connection/current/endpoint"), server.endpoint() + "\n");
        Files.writeString(
                directory.resolve("connection/current/ca.pem"), Files.readString(server.caFile));
        Files.writeString(
                directory.resolve("supervisor.yaml"),
                "server:\n  endpoint: ${env:MYRIARCH_OPAMP_ENDPOINT}\n");
        HostFiles.writeScript(
                directory.resolve("bin/systemctl"),
                "echo LoadState=loaded; echo ActiveState=active");
        Path settings =
                Files.writeString(
                        directory.resolve(UpdaterHost.SETTINGS),
                        """
                        server:
                          endpointFile: '%1$s/connection/current/endpoint'
                          caFile: '%1$s/connection/current/ca.pem'
                          tokenFile: '%1$s/connection/current/credential'
                        stateDir: '%1$s/state'
                        update:
                          installDir: '%1$s/collector'
                          supervisorService: test-supervisor
                          supervisorStateDir: '%1$s'
                          trustedRootFile: '%2$s'
                          preflightValidate: false
                          healthInterval: 200ms
                          healthSuccesses: 1
                        host:
                          allow: %3$s
                          connectionDir: '%1$s/connection'
                          secretsDir: '%1$s/secrets'
                          supervisorDir: '%1$s/supervisor'
                          updaterDir: '%1$s/updater'
                          updaterRepository: '%4$s'
                        """
                                .formatted(directory, server.trustedRoot, PACKAGES, REPOSITORY));
        // Only this directory, so that the machine's own systemctl is never called.
        Map<String, String> path = Map.of("PATH", directory.resolve("bin").toString());
        return build.start(
                directory, path, UpdaterHost.MAIN, "run", "--config", settings.toString());
    }

    /** The last attempt for each package, as {@code status --json} has it. */
    Value attempts() {
        Value attempts = new UpdaterHost(build, directory).status().at("hostPackageAttempts");
        assertThat(attempts.entriesOrEmpty()).containsOnlyKeys(PACKAGES);
        return attempts;
    }

    static void awaitInstalled(OfferingServer server, String name, ByteString offer) {
        AgentToServer _ =
                server.await(
                        "the installation of " + name,
                        message -> {
                            PackageStatus status =
                                    message.getPackageStatuses()
                                            .getPackagesOrDefault(
                                                    name, PackageStatus.getDefaultInstance());
                            assertThat(status.getErrorMessage()).as(name).isEmpty();
                            return status.getAgentHasHash().equals(offer)
                                    && status.getStatus()
                                            == PackageStatusEnum.PackageStatusEnum_Installed;
                        });
    }

    /** In the layout of the installer. */
    private void writeFirstVersions() throws IOException {
        for (String name : PACKAGES) {
            Files.createDirectories(directory.resolve(name + "/versions/1.0.0"));
            Files.createSymbolicLink(
                    directory.resolve(name + "/current"), Path.of("versions/1.0.0"));
        }
        Files.writeString(
                directory.resolve("connection/current/credential"), "test-first-credential\n");
        writeSupervisor(directory.resolve("supervisor/versions/1.0.0"), "1.0.0");
        writeUpdater(directory.resolve("updater/versions/1.0.0"), "1.0.0");
        Files.createSymbolicLink(directory.resolve("updater/bin"), Path.of("versions/1.0.0/bin"));
    }

    /** The updater comes last, because it exits when it has installed its successor. */
    private void upgradeTo(String version) throws IOException {
        Path content = directory.resolve("content");
        String secrets =
                "{\"version\": \"%1$s\", \"secrets\": {\"key\": \"test-%1$s\"}}".formatted(version);
        byte[] supervisor = Files.readAllBytes(writeSupervisor(content, version));
        writeUpdater(content.resolve("myriarch-updater"), version);
        byte[] archive = HostFiles.archive(content.resolve("myriarch-updater"));
        try (OfferingServer server = new OfferingServer(directory);
                ProcessUnderTest updater = start(server)) {
            AgentToServer _ = UpdaterHost.firstMessage(server);
            awaitInstalled(server, "secrets", server.offerContent("secrets", version, secrets));
            awaitInstalled(
                    server,
                    "supervisor",
                    server.offerProgram("supervisor", version, supervisor, SUPERVISOR_WORKFLOW));
            server.offerProgram(
                    "updater", version, archive, REPOSITORY + "/.github/workflows/release.yml");
            assertThat(updater.awaitEnd(Build.TIMEOUT)).as("%s", updater.errors()).isZero();
        }
    }

    /** The updater recognizes a supervisor by the name of its Go package. */
    private static Path writeSupervisor(Path target, String version) throws IOException {
        return HostFiles.writeScript(
                target.resolve("opampsupervisor"),
                "echo github.com/open-telemetry/opentelemetry-collector-contrib/cmd/opampsupervisor "
                        + version);
    }

    private static void writeUpdater(Path target, String version) throws IOException {
        HostFiles.writeScript(
                target.resolve("bin/myriarch-updater"),
                "[ \"$1\" = trial ] || { echo myriarch-updater %s; exit; }\n".formatted(version)
                        + "while read -r _; do echo 'trial: connected'; done");
    }
}
