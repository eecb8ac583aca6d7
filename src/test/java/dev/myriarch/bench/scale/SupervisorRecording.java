package dev.myriarch.bench.scale;

import dev.myriarch.bench.scale.ProductionRepository.Fleets;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Records what a real supervisor and collector send under {@link ProductionRepository}, for {@link
 * GoAgents}.
 */
final class SupervisorRecording {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private SupervisorRecording() {}

    /** Takes over a minute, unless this configuration has been recorded with these versions. */
    static Path file() {
        Path folder = BenchProgram.newFolder();
        String config = render(folder);
        String key = Sha256.hex(Supervisor.Versions.CURRENT + config).substring(0, 12);
        Path file = Path.of("target/production/recording-%s.json".formatted(key)).toAbsolutePath();
        if (!Files.exists(file)) {
            System.err.println("recording a real supervisor and collector");
            try {
                record(folder, Files.writeString(folder.resolve("collector.yaml"), config), file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return file;
    }

    private static String render(Path folder) {
        ProductionRepository repository =
                ProductionRepository.write(
                        folder.resolve("gitops"), Fleets.plain(1, 1, Duration.ofSeconds(5)), true);
        List<String> arguments =
                List.of(
                        "render",
                        "--dir=" + repository.folder(),
                        "--attr=site.id=bench-site-0000",
                        "--public-url=http://RECORDER",
                        "--param=gatewayEndpoint=RECORDER");
        try (ProcessUnderTest myrctl =
                ProcessUnderTest.start(
                        JavaCommand.of(JavaCommand.MYRCTL, arguments), folder, Map.of())) {
            requireSuccess("myrctl render", myrctl);
            return String.join("\n", myrctl.output()) + "\n";
        }
    }

    private static void record(Path folder, Path config, Path file) {
        Path peers =
                Supervisor.folder()
                        .orElseThrow(() ->
                                new AssertionError(
                                        "MYRIARCH_TEST_PEERS has no supervisor; run scripts/tools/peers"));
        String port = Integer.toString(ListenPorts.next());
        List<String> command =
                List.of(
                        GoAgents.PROGRAM,
                        "-record=" + config,
                        "-recording=" + file,
                        "-url=http://127.0.0.1:" + port);
        try (ProcessUnderTest recorder =
                        ProcessUnderTest.start(command, Path.of("").toAbsolutePath(), Map.of());
                Supervisor _ =
                        Supervisor.start(
                                Supervisor.Setup.of(
                                                peers,
                                                URI.create(recorder.awaitLine("url: ", LIMIT)),
                                                "none",
                                                folder)
                                        .withHostName("bench-host-000000")
                                        .withAttribute("site.id", "bench-site-0000")
                                        .withEnvironment("OTLP_HTTP_PORT", port)
                                        .withApplyTimeout(Duration.ofSeconds(10)))) {
            requireSuccess("the recording", recorder);
        }
    }

    private static void requireSuccess(String what, ProcessUnderTest process) {
        if (process.awaitEnd(LIMIT) != 0) {
            throw new AssertionError(what + " failed: " + process.errors());
        }
    }
}
