package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.End;
import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.Result;
import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.WaveTime;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** What a number of generated rollouts say about the analysis. */
record Scores(List<Result> results) {
    static Scores of(long firstSeed, int rollouts, Duration watch) {
        return of(firstSeed, rollouts, watch, seed -> new GeneratedRollout(Scenario.of(seed)));
    }

    static Scores of(
            long firstSeed,
            int rollouts,
            Duration watch,
            LongFunction<GeneratedRollout> generator) {
        return new Scores(
                LongStream.range(firstSeed, firstSeed + rollouts)
                        .parallel()
                        .mapToObj(seed -> generator.apply(seed).run(watch))
                        .toList());
    }

    Scores where(Predicate<Result> test) {
        return new Scores(results.stream().filter(test).toList());
    }

    Scores faults() {
        return where(each -> each.scenario().change().kind().isFault());
    }

    Scores harmless() {
        return where(each -> !each.scenario().change().kind().isFault());
    }

    /** With a finding about the planted fault, before the rollout completed. */
    Scores stopped() {
        return where(each -> each.end() == End.STOPPED && each.isFound());
    }

    Scores reported() {
        return where(each -> each.end() == End.REPORTED && each.isFound());
    }

    /** For whatever reason. */
    Scores paused() {
        return where(each -> each.end() == End.STOPPED || each.end() == End.STUCK);
    }

    int count() {
        return results.size();
    }

    /** The extra intervals of some waves of the rollouts, in ascending order. */
    double[] extraIntervals(Predicate<WaveTime> test) {
        return results.stream()
                .flatMap(each -> each.waves().stream())
                .filter(test)
                .mapToDouble(WaveTime::extraIntervals)
                .sorted()
                .toArray();
    }
}
