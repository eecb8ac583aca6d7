package dev.myriarch.updater;

import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs in scripts/bench/updater. Arguments: a folder with the unpacked archive, the minutes of
 * rest, and the seconds between two heartbeats.
 */
final class RestBench {
    private RestBench() {}

    public static void main(String[] arguments) throws Exception {
        Path work = Path.of(arguments[0]);
        int minutes = Integer.parseInt(arguments[1]);
        try (OfferingServer server = new OfferingServer(work)) {
            Path settings = settings(work, server);
            List<String> command =
                    List.of(
                            work + "/myriarch-updater/bin/myriarch-updater",
                            "run",
                            "--config",
                            settings.toString());
            long start = System.nanoTime();
            // The environment is that of the unit.
            try (ProcessUnderTest updater =
                    ProcessUnderTest.start(command, work, Map.of("MALLOC_ARENA_MAX", "1"))) {
                Process process = updater.process();
                server.await("the first message", AgentToServer::hasAgentDescription);
                System.out.printf(
                        "first contact after %d ms, with %d ms of CPU%n",
                        (System.nanoTime() - start) / 1_000_000, cpuMillis(process));
                server.askForHeartbeats(Integer.parseInt(arguments[2]));
                // What the start has needed is given back after a minute.
                Thread.sleep(Duration.ofSeconds(65));
                long before = cpuMillis(process);
                for (int minute = 1; minute <= minutes; minute++) {
                    Thread.sleep(Duration.ofMinutes(1));
                    System.out.printf(
                            "%d min: %.1f MB resident, %.1f of them not shared with files; %d ms of CPU an hour%n",
                            minute,
                            megabytes(process, "VmRSS"),
                            megabytes(process, "RssAnon"),
                            (cpuMillis(process) - before) * 60 / minute);
                }
            }
        }
    }

    private static Path settings(Path work, OfferingServer server) throws IOException {
        Files.writeString(
                work.resolve("persistent_state.yaml"),
                "instance_id: 019b0000-0000-7000-8000-000000000001\n");
        return Files.writeString(
                work.resolve("updater.yaml"),
                """
                server: {endpoint: '%s', caFile: '%s', token: none}
                stateDir: '%3$s/state'
                update: {installDir: '%3$s/collector', supervisorStateDir: '%3$s'}
                """
                        .formatted(server.endpoint(), server.caFile, work));
    }

    private static long cpuMillis(Process process) {
        return process.info().totalCpuDuration().orElseThrow().toMillis();
    }

    private static double megabytes(Process process, String field) throws IOException {
        String status = Files.readString(Path.of("/proc/" + process.pid() + "/status"));
        return Long.parseLong(status.replaceFirst("(?s).*" + field + ":\\s*([0-9]+) kB.*", "$1"))
                * 1024
                / 1e6;
    }
}
