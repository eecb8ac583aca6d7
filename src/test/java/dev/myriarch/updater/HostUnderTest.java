package dev.myriarch.updater;

import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A real updater with a real supervisor as its child, and what they need in one folder. */
final class HostUnderTest {
    private HostUnderTest() {}

    /**
     * @param folder of this host alone
     * @param peers folder with supervisor and collectors
     * @param endpoint ws address of the server
     * @param trustedRoot of whoever signed the packages
     * @param attributes of the collector, as YAML entries
     */
    record Setup(
            Path folder,
            Path peers,
            String endpoint,
            String token,
            Path trustedRoot,
            String attributes) {}

    /**
     * @param prefix a command that starts the updater, such as in another network; may be empty
     */
    static ProcessUnderTest start(Setup setup, List<String> prefix) throws IOException {
        Path folder = Files.createDirectories(setup.folder());
        Path token = Files.writeString(folder.resolve("token"), setup.token());
        Path supervisor =
                Files.writeString(
                        folder.resolve("supervisor.yaml"),
                        """
                        server:
                          endpoint: %1$s
                          headers: {Authorization: Bearer %2$s}
                        capabilities:
                          accepts_remote_config: true
                          reports_effective_config: true
                          reports_own_metrics: false
                          reports_remote_config: true
                          reports_health: true
                          reports_heartbeat: true
                        agent:
                          executable: %3$s/collector/current/otelcol-contrib
                          args: ["--set=service.telemetry.metrics.level=none"]
                          config_apply_timeout: 2s
                          bootstrap_timeout: 60s
                          description: {non_identifying_attributes: {%4$s}}
                        storage: {directory: %3$s/storage}
                        """
                                .formatted(
                                        setup.endpoint(),
                                        setup.token(),
                                        folder,
                                        setup.attributes()));
        Path settings =
                Files.writeString(
                        folder.resolve("updater.yaml"),
                        """
                        server: {endpoint: "%1$s", tokenFile: %2$s}
                        stateDir: %3$s/updater
                        update:
                          installDir: %3$s/collector
                          supervisorStateDir: %3$s/storage
                          trustedRootFile: %4$s
                          healthInterval: 1s
                        container:
                          supervisorCommand: [%5$s/opampsupervisor, "--config=%6$s"]
                          seedBinary: %5$s/otelcol-0.149.0
                          healthListen: "127.0.0.1:0"
                        """
                                .formatted(
                                        setup.endpoint(),
                                        token,
                                        folder,
                                        setup.trustedRoot(),
                                        setup.peers(),
                                        supervisor));
        List<String> command = new ArrayList<>(prefix);
        command.addAll(Platform.ownCommand(List.of("container", "--config", settings.toString())));
        return ProcessUnderTest.start(
                command,
                folder,
                // As in an image, which has no locale.
                Map.of("LC_ALL", "C", "OTLP_GRPC_PORT", freePort(), "OTLP_HTTP_PORT", freePort()));
    }

    private static String freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return Integer.toString(socket.getLocalPort());
        }
    }
}
