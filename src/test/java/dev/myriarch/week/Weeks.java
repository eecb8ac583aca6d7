package dev.myriarch.week;

import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Selects weeks by the system properties that docs/develop/testing.md lists, and runs them. */
public final class Weeks {
    private static final Path SEQUENCES = Path.of("src/test/resources/week/sequences.txt");
    private static final Path TRACES = Path.of("target/week");
    private static final int SEEDS = 2;
    private static final int SHRINK_RUNS = 60;

    record Case(String name, List<String> steps, int shrinkRuns) {}

    private Weeks() {}

    /** For scripts/checks/week: goes on after a failure, and then exits with 1. */
    public static void main(String[] args) throws IOException {
        List<Case> weeks = selected();
        int failed = 0;
        PausedCommits.Count paused = PausedCommits.Count.NONE;
        Path directory = Files.createTempDirectory("myriarch-week-");
        try (var runner = new WeekRunner(directory)) {
            for (Case week : weeks) {
                WeekRunner.Result result = run(runner, week);
                failed += result.violation().isPresent() ? 1 : 0;
                paused = paused.plus(result.pausedCommits());
            }
        } finally {
            FileTrees.delete(directory);
        }
        System.out.printf(
                "%d passed, %d failed; the traces are in %s%nIn the weeks that passed, %s%n",
                weeks.size() - failed, failed, TRACES, paused);
        System.exit(failed > 0 || weeks.isEmpty() ? 1 : 0);
    }

    /** Prints one line, and writes the trace. */
    static WeekRunner.Result run(WeekRunner runner, Case week) throws IOException {
        Duration before = cpuTime();
        WeekRunner.Result result = runner.run(week.steps());
        long millis = cpuTime().minus(before).toMillis();
        if (result.violation().isPresent()) {
            result = runner.shrink(result, Integer.getInteger("week.shrink", week.shrinkRuns()));
        }

        Files.write(Files.createDirectories(TRACES).resolve(week.name() + ".txt"), result.trace());
        System.out.printf("WEEK %s (%d CPU ms): %s%n", week.name(), millis, result.summary());
        return result;
    }

    /** Of this process and its embedded PostgreSQL. */
    private static Duration cpuTime() {
        return Stream.concat(
                        Stream.of(ProcessHandle.current()), ProcessHandle.current().descendants())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    static List<Case> selected() throws IOException {
        String steps = System.getProperty("week.steps", "");
        String seeds = System.getProperty("week.seeds", "");
        String names = System.getProperty("week.sequences", "");
        if (!steps.isEmpty()) {
            return List.of(new Case("steps", parse(steps), 0));
        }
        if (!seeds.isEmpty() || !names.isEmpty()) {
            return Stream.concat(
                            sequences().filter(each -> each.name().matches(names)),
                            Stream.of(seeds.split(",", -1))
                                    .filter(range -> !range.isEmpty())
                                    .flatMap(Weeks::range))
                    .toList();
        }
        long first = Seeds.get();
        if (!System.getProperty("test.seed", "").isEmpty()) {
            return List.of(seeded(first, SHRINK_RUNS));
        }
        return Stream.concat(
                        sequences(),
                        LongStream.range(first, first + SEEDS)
                                .mapToObj(seed -> seeded(seed, SHRINK_RUNS)))
                .toList();
    }

    private static Stream<Case> range(String range) {
        List<Long> ends = Stream.of(range.split("-", 2)).map(Long::valueOf).toList();
        return LongStream.rangeClosed(ends.getFirst(), ends.getLast())
                .mapToObj(seed -> seeded(seed, 0));
    }

    private static Case seeded(long seed, int shrinkRuns) {
        return new Case("seed-" + seed, WeekGenerator.steps(seed), shrinkRuns);
    }

    private static Stream<Case> sequences() throws IOException {
        return Stream.of(
                        Files.readString(SEQUENCES)
                                .replaceAll("(?m)^#.*\n", "")
                                .strip()
                                .split("\n\n+", -1))
                .map(paragraph -> paragraph.split(":", 2))
                .map(parts -> new Case(parts[0], parse(parts[1]), 0));
    }

    private static List<String> parse(String steps) {
        return Stream.of(steps.split("[;\n]", -1))
                .map(String::strip)
                .filter(step -> !step.isEmpty())
                .toList();
    }
}
