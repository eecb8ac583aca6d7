package dev.myriarch.week;

import dev.myriarch.testing.LogCapture;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs weeks one after the other on one database. An exception or an error in the server's log
 * fails a week too.
 */
final class WeekRunner implements AutoCloseable {
    private static final Pattern INVALID_COMMIT =
            Pattern.compile("has errors and is not applied|\\.yaml:\\d+:");

    private final WeekDatabase database = WeekDatabase.create();
    private final LogCapture log = LogCapture.of("dev.myriarch");
    private final Path directory;
    private final String invariants =
            System.getProperty("week.invariants", "1,2,3,4,5,6,7,8,9,10,11,12,13");

    /**
     * @param steps up to the one that failed
     * @param pausedCommits none for a week that failed
     */
    record Result(
            List<String> steps,
            List<String> trace,
            Optional<Violation> violation,
            PausedCommits.Count pausedCommits) {
        Result(List<String> steps, List<String> trace, Violation violation) {
            this(steps, trace, Optional.of(violation), PausedCommits.Count.NONE);
        }

        Optional<String> rule() {
            return violation.map(each -> each.rule);
        }

        /** One line. */
        String summary() {
            return violation
                    .map(each ->
                            "%s; repeat with -Dweek.steps='%s'"
                                    .formatted(
                                            String.valueOf(each.getMessage()).replace('\n', ' '),
                                            String.join("; ", steps)))
                    .orElse("passed");
        }
    }

    WeekRunner(Path directory) {
        this.directory = directory;

        Logger.getLogger("dev.myriarch").setLevel(Level.SEVERE);
    }

    Result run(List<String> steps) {
        return run(steps, invariants, Tampering.NONE);
    }

    /**
     * @param numbers of the invariants to check
     */
    Result run(List<String> steps, String numbers, Tampering tampering) {
        List<String> trace = new ArrayList<>();
        List<String> started = new ArrayList<>();
        int errors = log.lines().size();
        try (World world = new World(directory, database.emptied(), trace::add, tampering)) {
            var week = new Week(world, numbers);
            for (String step : steps) {
                started.add(step);
                week.run(step);
                checkLog(errors);
            }
            trace.add(week.pausedCommits().toString());
            return new Result(started, trace, Optional.empty(), week.pausedCommits());
        } catch (Violation e) {
            return new Result(started, trace, e);
        } catch (RuntimeException e) {
            Stream.of(e.getStackTrace()).limit(15).forEach(frame -> trace.add("at " + frame));
            return new Result(
                    started,
                    trace,
                    new Violation(e.getClass().getSimpleName(), String.valueOf(e.getMessage())));
        }
    }

    private void checkLog(int known) {
        for (String line : log.lines().stream().skip(known).toList()) {
            if (!INVALID_COMMIT.matcher(line).find()) {
                throw new Violation("error in the log", line);
            }
        }
    }

    /** The result of the shortest sequence that was found to break the same rule. */
    Result shrink(Result failed, int maxRuns) {
        List<Result> failures = new ArrayList<>(List.of(failed));
        Shrinker.shrink(
                failed.steps(),
                maxRuns,
                steps -> {
                    Result result = run(steps);
                    return result.rule().equals(failed.rule()) && failures.add(result);
                });
        return failures.getLast();
    }

    @Override
    public void close() {
        log.close();
        database.close();
    }
}
