package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.EverydayKind.Group;
import dev.myriarch.delivery.rollout.analysis.generated.EverydayRollout.Verdict;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The command behind {@code scripts/bench/analysis everyday}. */
final class EverydayBenchmark {
    private EverydayBenchmark() {}

    /**
     * @param arguments the number of rollouts, and the first seed
     */
    public static void main(String[] arguments) {
        int rollouts = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 1_100;
        long first = arguments.length > 1 ? Long.parseLong(arguments[1]) : 1_000_000;
        List<EverydayRollout> all =
                LongStream.range(first, first + rollouts)
                        .parallel()
                        .mapToObj(EverydayRollout::run)
                        .toList();
        for (EverydayRollout each : where(all, rollout -> !rollout.isRight())) {
            System.out.printf(
                    "seed %d: %s, %s, %d agents: %s%n",
                    each.scenario().seed(),
                    name(each.kind()),
                    traffic(each),
                    each.scenario().agents(),
                    name(each.verdict()));
            System.out.println("    " + truth(each.scenario()));
            each.log().forEach(line -> System.out.println("    " + line));
        }
        List<EverydayRollout> effects = where(all, each -> each.kind().group == Group.EFFECT);
        List<EverydayRollout> plain = where(all, each -> each.kind().group == Group.PLAIN);
        List<EverydayRollout> bad = where(all, each -> each.kind().group == Group.BAD);
        printTable("Harmless, with an effect", effects, each -> name(each.kind()));
        printTable("The same, by traffic", effects, EverydayBenchmark::traffic);
        printTable(
                "The same, by agents",
                effects,
                each -> each.scenario().agents() < 10 ? "3 to 9" : "10 to 30");
        printTable("Harmless, without an effect", plain, each -> name(each.kind()));
        printTable("Bad", bad, each -> name(each.kind()));
        printTable("The same, by traffic", bad, EverydayBenchmark::traffic);

        System.out.printf(
                "%nSeeds %d to %d, under the policy of myrctl init%n", first, first + rollouts - 1);
        System.out.println(
                "Harmless changes with an effect that complete unaided: "
                        + share(effects, EverydayRollout::isRight));
        System.out.println(
                "Harmless changes with an effect that get a question before the merge: "
                        + share(effects, EverydayRollout::isAsked));
        System.out.println(
                "Harmless changes without an effect that complete unaided: "
                        + share(plain, EverydayRollout::isRight));
        List<EverydayRollout> advised =
                where(
                        all,
                        each ->
                                each.verdict() == Verdict.CORRECTED_ONCE
                                        || each.verdict() == Verdict.ADVICE_NOT_ENOUGH);
        System.out.println(
                "Following the advice once is enough: "
                        + share(advised, each -> each.verdict() == Verdict.CORRECTED_ONCE));
        System.out.println(
                "Known bad changes that stay stopped: " + share(bad, EverydayRollout::isRight));
        List<EverydayRollout> visible = where(bad, each -> !each.kind().lacksSample());
        System.out.println(
                "The same, without those that a missing sample hides: "
                        + share(visible, EverydayRollout::isRight));
        System.out.println(
                "The same, and before the last wave: "
                        + share(
                                visible,
                                each ->
                                        each.isRight()
                                                && each.verdict() != Verdict.STOPPED_IN_LAST_WAVE));
        System.out.println(
                "The same, that complete as passed: "
                        + share(visible, each -> each.verdict() == Verdict.PASSED));
        System.out.println(
                "Hidden ones that stay stopped, or name a harmed host: "
                        + share(
                                where(bad, each -> each.kind().lacksSample()),
                                each -> each.isRight() || each.namesHarmedHost()));
        List<EverydayRollout> harmless = where(all, each -> each.kind().group != Group.BAD);
        System.out.println(
                "Harmless changes that complete as inconclusive: "
                        + share(harmless, each -> each.verdict() == Verdict.INCONCLUSIVE));
        System.out.println(
                "Harmless changes that name a host: "
                        + share(harmless, each -> !each.namedHosts().isEmpty()));
    }

    private static String truth(Scenario scenario) {
        Selection selection = scenario.change().selection().orElseThrow();
        Pipelines.Source source = scenario.change().source();
        DoubleSummaryStatistics factors =
                IntStream.range(0, scenario.agents())
                        .mapToDouble(host ->
                                selection.factor(true, host, source, 0, 1)
                                        / selection.factor(false, host, source, 0, 1))
                        .summaryStatistics();
        return String.format(
                Locale.ROOT,
                "true factors of %s at the commit: %.2f to %.2f",
                source.id(),
                factors.getMin(),
                factors.getMax());
    }

    /** With a column for each verdict that occurs. */
    private static void printTable(
            String title, List<EverydayRollout> all, Function<EverydayRollout, String> row) {
        List<Verdict> columns =
                all.stream().map(EverydayRollout::verdict).distinct().sorted().toList();
        System.out.println();
        printRow(title, "Right", columns.stream().map(EverydayBenchmark::name));
        printRow("---", "---", columns.stream().map(_ -> "---:"));
        new TreeMap<>(all.stream().collect(Collectors.groupingBy(row)))
                .forEach((name, own) ->
                        printRow(
                                name,
                                share(own, EverydayRollout::isRight),
                                columns.stream()
                                        .map(verdict ->
                                                Integer.toString(
                                                        where(
                                                                        own,
                                                                        each ->
                                                                                each.verdict()
                                                                                        == verdict)
                                                                .size()))));
    }

    private static void printRow(String name, String right, Stream<String> cells) {
        System.out.println(
                Stream.concat(Stream.of(name, right), cells)
                        .collect(Collectors.joining(" | ", "| ", " |")));
    }

    private static String share(List<EverydayRollout> all, Predicate<EverydayRollout> test) {
        int count = where(all, test).size();
        return all.isEmpty()
                ? "no such rollout"
                : String.format(
                        Locale.ROOT,
                        "%.1f%%, %d of %d",
                        100.0 * count / all.size(),
                        count,
                        all.size());
    }

    private static List<EverydayRollout> where(
            List<EverydayRollout> all, Predicate<EverydayRollout> test) {
        return all.stream().filter(test).toList();
    }

    private static String traffic(EverydayRollout rollout) {
        return name(rollout.scenario().change().source().traffic().shape());
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
