package dev.myriarch.delivery.catalogue.loss;

import dev.myriarch.delivery.temporary.Probe;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A drawn repository, and what happens to the collectors that run it.
 *
 * @param entries lines of {@link Entries}, in the order of adding; the first is the source of logs
 * @param logPercent of sample-logs, or 100 without this entry
 * @param tracePercent of sample-traces, or 100 without this entry
 */
record Plan(
        Style style,
        List<String> entries,
        int logPercent,
        int tracePercent,
        List<Route> routes,
        boolean counts,
        List<Trial> trials) {

    private static final int PLANS_WITH_STEPS = 4;

    enum Style {
        STEPS,
        PASTED,
        /** Has no processor that a retry could harm, and no protection against one. */
        RELEASED
    }

    /** A gateway has the agent's steps. Its samplers have the same names or others. */
    enum Gateway {
        NONE,
        SAME_NAMES,
        OTHER_NAMES
    }

    /**
     * One start of the collectors.
     *
     * @param down the destination whose backend is down until its queue is full
     * @param hasGate whether the feature gate for file receivers is on, as on Linux hosts
     * @param countsContents whether the agent keeps the content counters that init turns on
     */
    record Trial(
            Gateway gateway,
            Optional<String> down,
            Optional<Temporary> temporary,
            boolean hasGate,
            boolean countsContents) {}

    /**
     * A tap or a debug log.
     *
     * @param expires during the outage
     */
    record Temporary(Probe probe, int oneIn, boolean expires) {}

    String source() {
        return Entries.name(entries.getFirst());
    }

    boolean has(String entry) {
        return entries.stream().map(Entries::name).anyMatch(entry::equals);
    }

    /** Without the entries that a smaller collector cannot run. A file replaces such a source. */
    Plan limitedTo(Predicate<String> canRun) {
        String source = canRun.test(source()) ? entries.getFirst() : Entries.LOG_SOURCES.getFirst();
        Stream<String> others =
                entries.stream().skip(1).filter(line -> canRun.test(Entries.name(line)));
        return new Plan(
                style,
                Stream.concat(Stream.of(source), others).toList(),
                logPercent,
                tracePercent,
                routes,
                counts && canRun.test(Entries.COUNT),
                trials);
    }

    /** The samplers. They come after {@link #entries}, and the gateway has them too. */
    List<String> samplers() {
        return Stream.of(
                        Entries.SAMPLE_LOGS + " percent=" + logPercent,
                        Entries.SAMPLE_TRACES + " percent=" + tracePercent)
                .filter(line -> !line.endsWith("=100"))
                .toList();
    }

    /** The routes and the counter, which only the agent has. */
    List<String> branches() {
        String counter =
                "%s metric=%s minSeverity=ERROR interval=200ms"
                        .formatted(Entries.COUNT, Exported.COUNTER);
        return Stream.concat(
                        routes.stream().map(Route::line), Stream.of(counter).filter(_ -> counts))
                .toList();
    }

    /**
     * Each round has every entry and every kind of temporary change. Every step is in a plan with
     * two tiers.
     */
    static List<Plan> drawRound(Random random) {
        List<String> sources = new ArrayList<>(shuffled(Entries.LOG_SOURCES, random));
        // join-multiline needs a file, and the first two plans share all steps.
        sources.addFirst(Entries.LOG_SOURCES.getFirst());
        List<String> others =
                shuffled(
                        Stream.concat(Entries.STEPS.stream(), Entries.SCRAPERS.stream()).toList(),
                        random);
        List<String> destinations = shuffled(Entries.DESTINATIONS, random);
        List<Optional<Temporary>> temporaries = temporaries(random);
        List<Plan> plans = new ArrayList<>();
        for (int number = 0; number < PLANS_WITH_STEPS; number++) {
            List<Route> routes = routes(number, destinations, random);
            Optional<String> down =
                    Optional.of(number < 2 ? Backend.MAIN : routes.getFirst().name());
            List<Trial> trials = new ArrayList<>();
            trials.add(
                    new Trial(
                            Gateway.NONE,
                            down,
                            temporaries.get(number),
                            random.nextBoolean(),
                            true));
            if (number < 2) {
                Gateway gateway = number == 0 ? Gateway.SAME_NAMES : Gateway.OTHER_NAMES;
                trials.add(
                        new Trial(
                                gateway,
                                number == 0 ? Optional.empty() : down,
                                Optional.empty(),
                                true,
                                true));
            }
            boolean samples = number < 2 || random.nextBoolean();
            plans.add(
                    new Plan(
                            random.nextBoolean() ? Style.STEPS : Style.PASTED,
                            entries(number, sources.get(number), others, random),
                            samples
                                    ? pick(number == 0 ? List.of(50) : List.of(5, 20, 80), random)
                                    : 100,
                            samples ? pick(List.of(25, 50), random) : 100,
                            routes,
                            number == 0 || random.nextBoolean(),
                            trials));
        }
        plans.add(released(random));
        return plans;
    }

    private static List<String> entries(
            int number, String source, List<String> others, Random random) {
        List<String> entries = new ArrayList<>(List.of(source));
        for (int index = 0; index < others.size(); index++) {
            String line = others.get(index);
            if (line.startsWith(Entries.JOIN)
                    ? number == 0
                    : index % 2 == number || random.nextInt(5) == 0) {
                entries.add(line);
            }
        }
        return entries;
    }

    /** In the last two plans, the first route is down: once it blocks, and once it drops. */
    private static List<Route> routes(int number, List<String> destinations, Random random) {
        List<Route> routes = new ArrayList<>();
        for (int index = PLANS_WITH_STEPS - 1 - number;
                index < destinations.size();
                index += PLANS_WITH_STEPS) {
            boolean isDown = number >= 2 && routes.isEmpty();
            // Without a parser, too few lines are errors to fill a queue.
            List<Route.Condition> conditions =
                    Stream.of(Route.Condition.values())
                            .filter(each -> !isDown || each != Route.Condition.ERRORS)
                            .toList();
            routes.add(
                    new Route(
                            "route" + index,
                            destinations.get(index),
                            pick(conditions, random),
                            isDown ? number == 3 : random.nextBoolean()));
        }
        return routes;
    }

    private static List<Optional<Temporary>> temporaries(Random random) {
        String other = pick(List.of("logs/otlp", "traces", "metrics"), random);
        return shuffled(
                List.of(
                        Optional.empty(),
                        Optional.of(new Temporary(new Probe.DebugLog(), 1, false)),
                        tap("logs", random.nextBoolean(), random.nextBoolean(), random),
                        tap(other, random.nextBoolean(), false, random)),
                random);
    }

    /** A tap, and the content counters, must each be safe without any help from the repository. */
    private static Plan released(Random random) {
        List<Trial> trials =
                IntStream.range(0, 3)
                        .mapToObj(number ->
                                new Trial(
                                        Gateway.NONE,
                                        Optional.of(Backend.MAIN),
                                        tap(
                                                "logs",
                                                number == 2 ? random.nextBoolean() : number == 0,
                                                number == 2,
                                                random),
                                        random.nextBoolean(),
                                        false))
                        .toList();
        // Each start decides anew which exporter of a pipeline gets the original batch.
        Trial counting =
                new Trial(Gateway.NONE, Optional.of(Backend.MAIN), Optional.empty(), true, true);
        return new Plan(
                Style.RELEASED,
                Entries.LOG_SOURCES.subList(0, 1),
                100,
                100,
                List.of(),
                false,
                Stream.concat(trials.stream(), Stream.of(counting, counting, counting)).toList());
    }

    private static Optional<Temporary> tap(
            String pipeline, boolean isBefore, boolean expires, Random random) {
        // Only the deadline makes the filter of a tap drop records if it takes them all.
        int oneIn = expires ? 1 : pick(List.of(2, 4), random);
        return Optional.of(new Temporary(new Probe.Tap(pipeline, isBefore), oneIn, expires));
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static <T> List<T> shuffled(List<T> values, Random random) {
        List<T> copy = new ArrayList<>(values);
        Collections.shuffle(copy, random);
        return copy;
    }
}
