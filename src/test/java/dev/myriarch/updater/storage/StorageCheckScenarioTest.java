package dev.myriarch.updater.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.CrashLog;
import dev.myriarch.fleet.agent.FailureAdvice;
import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The check against the real collector, on a queue file that the collector has written. */
final class StorageCheckScenarioTest {
    private static final String CONFIG =
            """
            extensions: {file_storage/own: {directory: "${env:STATE}/own", create_directory: true}}
            receivers: {filelog: {include: [input.log], start_at: beginning, storage: file_storage/own}}
            exporters:
              otlphttp: {endpoint: "http://127.0.0.1:PORT", sending_queue: {storage: file_storage/own}}
              debug: {verbosity: normal}
            service:
              telemetry: {metrics: {level: none}, logs: {sampling: {enabled: false}}}
              extensions: [file_storage/own]
              pipelines: {logs: {receivers: [filelog], exporters: [otlphttp, debug]}}
            """;
    private static final String READY = "Everything is ready";
    private static final int PAGE = 4096;

    @TempDir Path directory;

    @Test
    @Timeout(300)
    void setsAsideTheFilesThatKeepTheCollectorDownAndNoOthers() throws IOException {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "no real collector; scripts/tools/peers builds one");
        try (var silentBackend = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Files.writeString(
                    directory.resolve("effective.yaml"),
                    CONFIG.replace("PORT", String.valueOf(silentBackend.getLocalPort())));
            Files.writeString(
                    directory.resolve("input.log"),
                    "a line of the application\n".repeat(4000) + "the last line\n");
            assertThat(runUntil("the last line")).contains("the last line");
            Files.delete(directory.resolve("input.log"));
            Path queue = directory.resolve("own/exporter_otlphttp__logs");
            assertThat(StorageDirectories.of(directory, environment()))
                    .containsExactly(queue.getParent());
            byte[] intact = Files.readAllBytes(queue);

            assertThat(isSetAside(queue, intact)).isFalse();
            assertThat(isSetAside(queue, new byte[0])).isFalse();
            assertThat(isSetAside(queue, new byte[intact.length])).isTrue();
            assertThat(isSetAside(queue, Arrays.copyOf(intact, 100))).isTrue();
            assertThat(isSetAside(queue, zeroed(intact, 2, intact.length / PAGE))).isTrue();
            var _ = isSetAside(queue, zeroed(intact, 0, 1));
            Random random = new Random(Seeds.get());
            for (int round = 0; round < Integer.getInteger("storage.rounds", 8); round++) {
                int first = 2 + random.nextInt(intact.length / PAGE / 2);
                var _ = isSetAside(queue, zeroed(intact, first, first + 1 + random.nextInt(4)));
            }
        }
    }

    /** Both files are so small that their bucket is inline. */
    @Test
    @Timeout(120)
    void findsADamagedInlineBucketAndPrintsTheCommandForADamagedValue() throws Exception {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "no real collector; scripts/tools/peers builds one");
        directory = Files.createDirectory(directory.resolve("it's a `state`"));
        try (var silentBackend = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Files.writeString(
                    directory.resolve("effective.yaml"),
                    CONFIG.replace("PORT", String.valueOf(silentBackend.getLocalPort())));
            Files.writeString(directory.resolve("input.log"), "the only line\nwithout an end");
            // The receiver sends an unfinished line some polls later, so it has stored a position.
            assertThat(runUntil("without an end")).contains("the only line");
            Files.delete(directory.resolve("input.log"));
            Path queue = directory.resolve("own/exporter_otlphttp__logs");
            Path positions = directory.resolve("own/receiver_filelog_");
            byte[] intact = Files.readAllBytes(queue);
            byte[] badValue = zeroedInRoot(Files.readAllBytes(positions), 108, 4);

            assertThat(isSetAside(queue, zeroedInRoot(intact, 55, 16))).as("page header").isTrue();
            assertThat(isSetAside(queue, zeroedInRoot(intact, 16, 4))).as("bucket flag").isTrue();
            assertThat(isSetAside(queue, intact)).isFalse();

            Files.write(positions, badValue);
            assertThat(advice(runUntil("Failed to start component")))
                    .startsWith("Fault on the host")
                    .contains("mv -n");
            byte[] rejected = Files.readAllBytes(positions);
            byte[] queued = Files.readAllBytes(queue);
            assertThat(StorageCheck.run(directory.resolve("own"), Instant.EPOCH, _ -> {}).passed())
                    .containsExactly(queue, positions);
            assertThat(
                            new ProcessBuilder(
                                            "sh",
                                            "-c",
                                            StorageCheck.command(positions, Instant.EPOCH, false))
                                    .start()
                                    .waitFor())
                    .isZero();
            assertThat(
                            StorageCheck.run(directory.resolve("own"), Instant.EPOCH, _ -> {})
                                    .setAside())
                    .singleElement()
                    .satisfies(file -> assertThat(file).hasBinaryContent(rejected));
            assertThat(queue).hasBinaryContent(queued);
            assertThat(runUntil(READY)).contains("Loaded queue metadata", READY);
        }
    }

    private static byte[] zeroedInRoot(byte[] intact, int offset, int length) {
        ByteBuffer file = ByteBuffer.wrap(intact.clone()).order(ByteOrder.nativeOrder());
        int newerMeta = file.getLong(64) > file.getLong(PAGE + 64) ? 0 : PAGE;
        return file.put((int) file.getLong(newerMeta + 32) * PAGE + offset, new byte[length])
                .array();
    }

    private static String advice(String log) {
        return FailureAdvice.of(
                        ShortCause.of(
                                "Agent exited unexpectedly with exit code 2"
                                        + CrashLog.SEPARATOR
                                        + log))
                .text();
    }

    /** Fails unless the collector agrees, and starts afterwards. */
    private boolean isSetAside(Path queue, byte[] content) throws IOException {
        Files.write(queue, content);
        String output = runUntil(READY);
        Files.write(queue, content);
        List<String> log = new ArrayList<>();

        List<Path> files =
                StorageCheck.run(directory.resolve("own"), Instant.EPOCH, log::add).setAside();

        assertThat(files).as(output).hasSize(output.contains(READY) ? 0 : 1).hasSameSizeAs(log);
        for (Path file : files) {
            assertThat(advice(output)).as(output).contains("check-storage");
            // The installed supervisor sends the last 3 KiB.
            assertThat(advice(output.substring(Math.max(0, output.length() - 3072))))
                    .as(output)
                    .contains("check-storage");
            assertThat(runUntil(READY)).contains(READY);
            assertThat(file).hasBinaryContent(content);
            assertThat(DamagedFiles.describe(file + "\n" + queue))
                    .isEqualTo(
                            "%s.19700101T000000Z.damaged (%s)",
                            queue, ByteRates.size(content.length));
            Files.delete(file);
            assertThat(DamagedFiles.describe(file.toString())).isEmpty();
        }
        return !files.isEmpty();
    }

    private static byte[] zeroed(byte[] intact, int firstPage, int endPage) {
        byte[] copy = intact.clone();
        Arrays.fill(copy, firstPage * PAGE, endPage * PAGE, (byte) 0);
        return copy;
    }

    private Map<String, String> environment() {
        return Map.of("STATE", directory.toString());
    }

    /** The collector's output until it exits, or prints the text and is killed. */
    private String runUntil(String text) throws IOException {
        var command =
                new ProcessBuilder(
                        Supervisor.folder().orElseThrow().resolve(Supervisor.COLLECTOR).toString(),
                        "--config=effective.yaml");
        command.environment().putAll(environment());
        Process collector = command.directory(directory.toFile()).redirectErrorStream(true).start();
        StringBuilder output = new StringBuilder();
        try (BufferedReader lines = collector.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.append(line).append('\n');
                if (line.contains(text)) {
                    break;
                }
            }
        } finally {
            collector.destroyForcibly().onExit().join();
        }
        return output.toString();
    }
}
