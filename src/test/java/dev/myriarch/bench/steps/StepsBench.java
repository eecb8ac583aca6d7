package dev.myriarch.bench.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Gives a collector the same lines with the generated steps and with their baseline, and compares
 * the CPU time that it has used once it has exported all. The two take turns, so that a drift of
 * the machine hits both.
 */
public final class StepsBench {
    private static final Duration LIMIT = Duration.ofMinutes(20);

    private final String binary;
    private final Path folder;
    private final int lines;

    /** In CPU seconds. The total includes the start. */
    private record Run(double start, double total) {}

    private StepsBench(String binary, Path folder, int lines) {
        this.binary = binary;
        this.folder = folder;
        this.lines = lines;
    }

    /** The collector's absolute path, then the arguments of {@code scripts/bench/steps}. */
    public static void main(String[] arguments) throws IOException {
        int lines = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 200_000;
        int runs = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 3;
        List<String> names =
                arguments.length > 3 ? Stream.of(arguments).skip(3).toList() : List.of("goals");
        List<StepsCase> cases = StepsCase.all();
        assertThat(lines).as("LINES").isGreaterThanOrEqualTo(LogLines.PERIOD);
        assertThat(runs).as("RUNS").isPositive();
        assertThat(names)
                .as("CASE")
                .isSubsetOf(
                        cases.stream()
                                .flatMap(each -> Stream.of(each.group(), each.name()))
                                .distinct()
                                .toList());
        Path folder = Files.createTempDirectory("steps-bench");
        try {
            Path log = folder.resolve(StepsCase.LOG_FILE);
            LogLines.write(log, lines);
            System.out.printf(
                    Locale.ROOT,
                    "%d lines of %d bytes; CPU seconds, median (range) of %d runs%n",
                    lines,
                    Files.size(log) / lines,
                    runs);
            var bench = new StepsBench(arguments[0], folder, lines);
            for (StepsCase each : cases) {
                if (names.contains(each.name()) || names.contains(each.group())) {
                    bench.compare(each, runs);
                }
            }
        } finally {
            FileTrees.delete(folder);
        }
    }

    private void compare(StepsCase chosen, int runs) throws IOException {
        StepsCase.Configurations configs = chosen.configure(folder.resolve(chosen.name()));
        List<Run> generated = new ArrayList<>();
        List<Run> baseline = new ArrayList<>();
        for (int round = 0; round < runs; round++) {
            generated.add(run(chosen, configs.generated()));
            if (!configs.baseline().isEmpty()) {
                baseline.add(run(chosen, configs.baseline()));
            }
        }
        System.out.printf("%-22s %s", chosen.name(), summary(generated));
        if (!baseline.isEmpty()) {
            System.out.printf(
                    Locale.ROOT,
                    "; baseline %s; ratio %.2f",
                    summary(baseline),
                    median(generated, Run::total) / median(baseline, Run::total));
        }
        if (chosen.linesPerSecond().isPresent() && !baseline.isEmpty()) {
            ToDoubleFunction<Run> running = run -> run.total() - run.start();
            double seconds = (double) lines / chosen.linesPerSecond().getAsInt();
            System.out.printf(
                    Locale.ROOT,
                    "; after the start, adds %.2f%% of a core",
                    100 * (median(generated, running) - median(baseline, running)) / seconds);
        }
        System.out.println();
    }

    private Run run(StepsCase chosen, String config) throws IOException {
        Path directory = Files.createDirectory(folder.resolve("run"));
        Files.writeString(directory.resolve("config.yaml"), config);
        try (var backend = new CheckingBackend(chosen, lines);
                ProcessUnderTest collector =
                        ProcessUnderTest.start(
                                List.of(binary, "--config=config.yaml"),
                                directory,
                                Map.of(
                                        "BACKEND",
                                        backend.url(),
                                        "MYRIARCH_STATE_DIRECTORY",
                                        "state"))) {
            double start =
                    cpuOnce(
                            collector,
                            () -> collector.errors().toString().contains("Everything is ready"));
            Path log = directory.resolve(StepsCase.LOG_FILE);
            if (chosen.linesPerSecond().isPresent()) {
                writeAtRate(log, chosen.linesPerSecond().getAsInt());
            } else {
                Files.createLink(log, folder.resolve(StepsCase.LOG_FILE));
            }
            double total = cpuOnce(collector, backend::hasAll);
            collector.terminate(LIMIT);
            backend.check();
            return new Run(start, total);
        } finally {
            FileTrees.delete(directory);
        }
    }

    /** In ten parts a second. */
    private void writeAtRate(Path log, int perSecond) throws IOException {
        List<String> all = Files.readAllLines(folder.resolve(StepsCase.LOG_FILE));
        long start = System.nanoTime();
        for (int from = 0; from < lines; from += perSecond / 10) {
            LockSupport.parkNanos(
                    start + Duration.ofSeconds(from).toNanos() / perSecond - System.nanoTime());
            Files.write(
                    log,
                    all.subList(from, Math.min(lines, from + perSecond / 10)),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }

    private static double cpuOnce(ProcessUnderTest collector, BooleanSupplier condition) {
        Process process = collector.process();
        Await.patiently(
                () -> "the collector starts and exports all lines: " + collector.errors(),
                LIMIT,
                () -> condition.getAsBoolean() || !process.isAlive());
        assertThat(process.isAlive()).as("the collector runs: %s", collector.errors()).isTrue();
        return process.info().totalCpuDuration().orElseThrow().toMillis() / 1000.0;
    }

    private static String summary(List<Run> runs) {
        var totals = runs.stream().mapToDouble(Run::total).summaryStatistics();
        return String.format(
                Locale.ROOT,
                "%.2f (%.2f to %.2f), of which the start %.2f",
                median(runs, Run::total),
                totals.getMin(),
                totals.getMax(),
                median(runs, Run::start));
    }

    private static double median(List<Run> runs, ToDoubleFunction<Run> seconds) {
        double[] sorted = runs.stream().mapToDouble(seconds).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
