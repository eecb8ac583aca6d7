package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.End;
import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.Result;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The command behind {@code scripts/bench/analysis accuracy}. */
final class AccuracyBenchmark {
    private AccuracyBenchmark() {}

    /**
     * @param arguments the number of rollouts, the first seed, the minutes to go on after a rollout
     *     has completed, and {@code --init} for the policy of {@code myrctl init}
     */
    public static void main(String[] arguments) {
        int rollouts = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 2_000;
        long first = arguments.length > 1 ? Long.parseLong(arguments[1]) : 1_000_000;
        Duration watch =
                arguments.length > 2
                        ? Duration.ofMinutes(Long.parseLong(arguments[2]))
                        : Analysis.WATCH;
        boolean usesInit = List.of(arguments).contains("--init");
        Scores all =
                usesInit
                        ? Scores.of(first, rollouts, watch, EffectScenarios::underInitPolicy)
                        : Scores.of(first, rollouts, watch);
        printWrong(all);
        print(
                "%nSeeds %d to %d, watched for %d minutes after completion, under %s",
                first,
                first + rollouts - 1,
                watch.toMinutes(),
                usesInit ? "the policy of myrctl init" : "four policies without declarations");
        printFaults(all.faults(), "Fault", each -> each.change().kind());
        printFaults(
                all.faults(),
                "Traffic of the source",
                each -> each.change().source().traffic().shape());
        printFaults(all.faults(), "Agents", AccuracyBenchmark::size);
        printFaults(all.faults(), "Onset", each -> each.change().isLate() ? "late" : "at once");
        printHarmless(all.harmless(), "Harmless change", each -> each.change().kind());
        printHarmless(all.harmless(), "Agents", AccuracyBenchmark::size);
        printWaves(all.harmless());
        int stopped = all.stopped().count();
        print("%nRecall: %s faults stopped", share(stopped, all.faults().count()));
        print(
                "Of the faults that began before completion: %s stopped",
                share(stopped, all.faults().where(each -> !each.isAfterCompletion()).count()));
        print(
                "With regressions: %s faults stopped or reported",
                share(stopped + all.reported().count(), all.faults().count()));
        Scores later = all.faults().where(Result::isAfterCompletion);
        print(
                "Of the faults that began after completion: %s reported",
                share(later.reported().count(), later.count()));
        Scores completed =
                all.faults()
                        .where(each -> !each.isAfterCompletion())
                        .where(each -> each.end() == End.COMPLETED || each.end() == End.REPORTED);
        printCompleted("at once", completed.where(each -> !each.scenario().change().isLate()));
        printCompleted("late", completed.where(each -> each.scenario().change().isLate()));
        Scores missed = all.faults().where(each -> each.end() == End.COMPLETED);
        print(
                "Missed: %s completed with unproven parts",
                share(missed.where(each -> !each.unproven().isEmpty()).count(), missed.count()));
        print("Precision: %s stops were for a planted fault", share(stopped, all.paused().count()));
        print(
                "False alarms: %s harmless changes paused",
                share(all.harmless().paused().count(), all.harmless().count()));
    }

    private static void printCompleted(String onset, Scores faults) {
        int named = faults.where(Result::namesFaultyPart).count();
        int passed = faults.where(each -> each.unproven().isEmpty()).count();
        print(
                "Completed with a fault that began %s: %d; faulty part unproven %d, only other parts %d, passed %d",
                onset, faults.count(), named, faults.count() - named - passed, passed);
    }

    private static String size(Scenario scenario) {
        int agents = scenario.agents();
        return agents == 1
                ? "  1"
                : agents < 5 ? "  2 to 4" : agents < 20 ? "  5 to 19" : " 20 to 200";
    }

    static void printWrong(Scores all) {
        for (Result each : all.results()) {
            Change change = each.scenario().change();
            if (change.kind().isFault() ? !each.isFound() : each.end() != End.COMPLETED) {
                print(
                        "seed %d: %s %.2f%s, %s, %d agents: %s after %.0f s in wave %d %s",
                        each.scenario().seed(),
                        name(change.kind()),
                        change.size(),
                        change.isLate() ? " late" : "",
                        name(change.source().traffic().shape()),
                        each.scenario().agents(),
                        name(each.end()),
                        each.seconds(),
                        each.wave(),
                        each.finding().map(CheckFinding::text).orElse(""));
            }
        }
    }

    private static <K extends Comparable<K>> Map<K, Scores> grouped(
            Scores scores, Function<Scenario, K> key) {
        return scores.results().stream()
                .collect(
                        Collectors.groupingBy(
                                each -> key.apply(each.scenario()),
                                TreeMap::new,
                                Collectors.collectingAndThen(Collectors.toList(), Scores::new)));
    }

    private static <K extends Comparable<K>> void printFaults(
            Scores faults, String title, Function<Scenario, K> key) {
        print("%n| %s | Planted | Stopped | In the first wave | Reported later | Missed |", title);
        print("| --- | ---: | ---: | ---: | ---: | ---: |");
        grouped(faults, key)
                .forEach((name, group) ->
                        print(
                                "| %s | %d | %d | %d | %d | %d |",
                                name(name),
                                group.count(),
                                group.stopped().count(),
                                group.stopped().where(each -> each.wave() == 0).count(),
                                group.reported().count(),
                                group.where(each -> !each.isFound()).count()));
    }

    private static <K extends Comparable<K>> void printHarmless(
            Scores harmless, String title, Function<Scenario, K> key) {
        print("%n| %s | Rollouts | Paused | Regression reported |", title);
        print("| --- | ---: | ---: | ---: |");
        grouped(harmless, key)
                .forEach((name, group) ->
                        print(
                                "| %s | %d | %d | %d |",
                                name(name),
                                group.count(),
                                group.paused().count(),
                                group.where(each -> each.end() == End.REPORTED).count()));
    }

    private static void printWaves(Scores harmless) {
        print(
                "%n| Intervals beyond restart and bake time | Waves | Median | Mean | 95th percentile | At most 3 |");
        print("| --- | ---: | ---: | ---: | ---: | ---: |");
        printWaves(
                "first wave, one agent",
                harmless.extraIntervals(each -> each.wave() == 0 && each.agents() == 1));
        printWaves(
                "first wave, several",
                harmless.extraIntervals(each -> each.wave() == 0 && each.agents() > 1));
        printWaves("later waves", harmless.extraIntervals(each -> each.wave() > 0));
        printWaves("all", harmless.extraIntervals(_ -> true));
    }

    private static void printWaves(String name, double[] sorted) {
        if (sorted.length > 0) {
            print(
                    "| %s | %d | %.1f | %.1f | %.1f | %.1f %% |",
                    name,
                    sorted.length,
                    sorted[sorted.length / 2],
                    Arrays.stream(sorted).average().orElseThrow(),
                    sorted[sorted.length * 95 / 100],
                    100.0
                            * (double) Arrays.stream(sorted).filter(each -> each <= 3).count()
                            / sorted.length);
        }
    }

    private static String name(Object value) {
        return value.toString().toLowerCase(Locale.ROOT).replace('_', ' ').strip();
    }

    private static String share(int part, int whole) {
        return String.format(Locale.ROOT, "%.1f %%, %d of %d", 100.0 * part / whole, part, whole);
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
