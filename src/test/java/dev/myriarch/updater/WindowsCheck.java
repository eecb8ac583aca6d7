package dev.myriarch.updater;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.ReleaseMirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs in scripts/checks/windows. Arguments: the folder with Wine's disk and the stand-ins, then
 * the words that start the updater.
 */
final class WindowsCheck {
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final String SERVICE = "myriarch-updater";
    private static final String PROGRAM = "otelcol-contrib.exe";
    private static final String ACTIVE = "C:\\Program Files\\Myriarch\\collector\\bin\\" + PROGRAM;

    private final Path work;
    private final Path disk;
    private final Path settings;
    private final List<String> updater;
    private final OfferingServer server;

    private WindowsCheck(Path work, List<String> updater, OfferingServer server) {
        this.work = work;
        this.updater = updater;
        this.server = server;
        disk = work.resolve("wine/drive_c");
        settings = disk.resolve("ProgramData/Myriarch/settings");
    }

    public static void main(String[] arguments) throws IOException {
        Path work = Path.of(arguments[0]);
        try (OfferingServer server = new OfferingServer(work)) {
            WindowsCheck check =
                    new WindowsCheck(work, Stream.of(arguments).skip(1).toList(), server);
            try {
                check.install();
                check.run();
            } catch (AssertionError problem) {
                System.out.println(check.log());
                throw problem;
            }
        }
    }

    /** In the places that the installer uses. */
    private void install() throws IOException {
        for (String place : List.of("bin", "versions/0.149.0")) {
            Path folder = disk.resolve("Program Files/Myriarch/collector").resolve(place);
            Files.copy(
                    work.resolve("0.149.0.exe"), Files.createDirectories(folder).resolve(PROGRAM));
        }
        Files.createDirectories(settings);
        Path state = Files.createDirectories(settings.resolveSibling("data/supervisor"));
        Files.writeString(state.resolve("effective.yaml"), "receivers: {nop: {}}\n");
        Files.copy(work.resolve("supervisor.exe"), disk.resolve("supervisor.exe"));
        wine(
                "sc",
                "create",
                "otelcol-supervisor",
                "binPath=",
                "C:\\supervisor.exe \"" + ACTIVE + '"');
        wine(
                "sc",
                "create",
                SERVICE,
                "binPath=",
                String.join(" ", updater)
                        + " run --config C:\\ProgramData\\Myriarch\\settings\\updater.yaml");
        wine("sc", "start", "otelcol-supervisor");
        awaitState("otelcol-supervisor", "RUNNING");
    }

    private void writeSettings() throws IOException {
        Files.writeString(settings.resolve("enrollment-token"), "none\r\n");
        Files.writeString(
                settings.resolve("updater.yaml"),
                """
                server:
                  endpoint: '%s'
                  caFile: 'Z:%s'
                  tokenFile: 'C:\\ProgramData\\Myriarch\\settings\\enrollment-token'
                stateDir: 'C:\\ProgramData\\Myriarch\\data\\updater'
                update:
                  installDir: 'C:\\Program Files\\Myriarch\\collector'
                  supervisorStateDir: 'C:\\ProgramData\\Myriarch\\data\\supervisor'
                  activation: copy
                  trustedRootFile: 'Z:%s'
                  healthInterval: 3s
                  healthTimeout: 30s
                """
                        .formatted(server.endpoint(), server.caFile, server.trustedRoot));
    }

    private void run() throws IOException {
        Files.writeString(settings.resolve("updater.yaml"), "nonsense: true\n");
        wine("sc", "start", SERVICE);
        Await.patiently(() -> "the log names the setting", LONG, () -> log().contains("nonsense"));
        awaitState(SERVICE, "STOPPED");
        System.out.println("passed: with wrong settings the service ends, and its log says why");

        writeSettings();
        wine("sc", "start", SERVICE);
        awaitState(SERVICE, "RUNNING");
        assertThat(server.await("the first message", AgentToServer::hasAgentDescription).toString())
                .contains("windows");
        System.out.println("passed: the service starts and connects");

        assertThat(disk.resolve("started.txt")).hasContent("0.149.0");
        wine("cmd", "/c", "del", ACTIVE);
        assertThat(disk.resolve("Program Files/Myriarch/collector/bin/" + PROGRAM))
                .as("Wine guards a program that runs, as Windows does")
                .exists();
        update("0.149.1", "succeeded", "0.149.1");
        System.out.println("passed: a signed update replaces a program that still runs");

        update("0.149.2", "rolled_back", "0.149.1");
        System.out.println("passed: a collector that dies is replaced by the one before");

        assertThat(
                        wine(
                                Stream.concat(updater.stream(), Stream.of("status"))
                                        .toArray(String[]::new)))
                .contains("collector:  v0.149.1", "connection: to", "rolled_back");
        System.out.println("passed: status finds the settings, and tells all that");

        wine("sc", "stop", SERVICE);
        server.await("the good-bye", AgentToServer::hasAgentDisconnect);
        awaitState(SERVICE, "STOPPED");
        System.out.println("passed: the service says good-bye and stops");
    }

    private void update(String version, String end, String runs) throws IOException {
        byte[] program = Files.readAllBytes(work.resolve(version + ".exe"));
        ComponentHealth attempt = server.offer(version, ReleaseMirror.archive(PROGRAM, program));
        assertThat(attempt.getStatus()).as(attempt.getLastError()).isEqualTo(end);
        assertThat(disk.resolve("started.txt")).hasContent(runs);
        assertThat(wine("sc", "query", "otelcol-supervisor")).contains("RUNNING");
    }

    private void awaitState(String service, String state) {
        Await.patiently(
                () -> state + ", now: " + wine("sc", "query", service),
                LONG,
                () -> wine("sc", "query", service).contains(state));
    }

    private String log() {
        return Await.attempt(() -> Files.readString(settings.resolve("updater.log")))
                .get()
                .orElse("the service has written no log");
    }

    /** What a program of Windows prints. */
    private String wine(String... words) {
        List<String> command = Stream.concat(Stream.of("wine"), Stream.of(words)).toList();
        try (ProcessUnderTest program = ProcessUnderTest.start(command, work, Map.of())) {
            program.awaitEnd(LONG);
            return String.join("\n", program.output()) + String.join("\n", program.errors());
        }
    }
}
