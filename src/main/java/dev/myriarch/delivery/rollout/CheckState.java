package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.CheckSample.Outcome;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.NoData;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * How far a check of a wave is.
 *
 * @param passes in a row
 * @param since when it was due for the first time
 * @param nextAt when it is due; with the name this identifies a question, whoever asks it
 * @param before what the query said when the wave began; empty while unknown, and for pipelines
 * @param query as it was asked last, cut for people; empty for pipelines
 * @param samples the newest last
 */
public record CheckState(
        String name,
        Standing standing,
        int passes,
        Instant since,
        Instant nextAt,
        Optional<Double> before,
        String query,
        List<CheckSample> samples) {
    private static final int MOST_SAMPLES = 60;

    /** The longest back-off for a server that does not answer. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    public CheckState {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(standing, "standing");
        Objects.requireNonNull(since, "since");
        Objects.requireNonNull(nextAt, "nextAt");
        Objects.requireNonNull(before, "before");
        Objects.requireNonNull(query, "query");
        samples = List.copyOf(samples);
    }

    /** Whether it still stands in the way. */
    public enum Standing implements LowerCaseEnum {
        CHECKING,
        PASSED,
        FAILED,
        /** An operator went on without it. */
        OVERRIDDEN;

        public static Standing of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }
    }

    /** Of a check that is asked from now on. */
    public static CheckState begin(WaveCheck check, Instant now) {
        return new CheckState(
                check.name(), Standing.CHECKING, 0, now, now, Optional.empty(), "", List.of());
    }

    public boolean isOpen() {
        return standing == Standing.CHECKING;
    }

    public Optional<CheckSample> last() {
        return samples.isEmpty() ? Optional.empty() : Optional.of(samples.getLast());
    }

    /** From then on an answer that does not pass fails it. */
    public Instant timeoutAt(WaveCheck check) {
        return since.plus(check.timeout());
    }

    public CheckState overridden() {
        return with(Standing.OVERRIDDEN);
    }

    private CheckState with(Standing next) {
        return new CheckState(name, next, passes, since, nextAt, before, query, samples);
    }

    /**
     * The state after the reply to the query that was due.
     *
     * @param baseline the value of the query when the wave started, if it was fetched
     * @param asked the query as it was sent
     */
    public CheckState answered(
            WaveCheck check,
            CheckReply reply,
            Optional<Double> baseline,
            String asked,
            Instant now) {
        Optional<Double> start = before.or(() -> baseline);
        CheckSample sample = CheckSample.of(check.question(), reply, start, now);
        Optional<Boolean> says = says(check, sample);
        int row = says.map(passed -> passed ? passes + 1 : 0).orElse(passes);
        boolean isLate = !now.isBefore(timeoutAt(check));
        Standing next =
                row >= check.passes()
                        ? Standing.PASSED
                        : isLate && says.equals(Optional.of(false))
                                ? Standing.FAILED
                                : Standing.CHECKING;
        List<CheckSample> all = new ArrayList<>(samples);
        all.add(sample);
        List<CheckSample> kept = all.subList(Math.max(0, all.size() - MOST_SAMPLES), all.size());
        return new CheckState(name, next, row, since, next(check, kept, now), start, asked, kept);
    }

    /** Whether a sample passes; empty when it is no answer. */
    private static Optional<Boolean> says(WaveCheck check, CheckSample sample) {
        return switch (sample.outcome()) {
            case PASS -> Optional.of(true);
            case FAIL -> Optional.of(false);
            case ERROR -> Optional.empty();
            case NO_DATA ->
                    switch (noData(check)) {
                        case WAIT -> Optional.empty();
                        case PASS -> Optional.of(true);
                        case FAIL -> Optional.of(false);
                    };
        };
    }

    private static NoData noData(WaveCheck check) {
        return check.question() instanceof Question.Metrics metrics
                ? metrics.noData()
                : NoData.WAIT;
    }

    /** Whether nobody knows what it would say: then only a person can decide to go on. */
    public boolean isUnanswered(WaveCheck check) {
        return isOpen() && last().filter(sample -> says(check, sample).isEmpty()).isPresent();
    }

    /** The last question before the timeout is due with it, so that it is decided then. */
    private Instant next(WaveCheck check, List<CheckSample> asked, Instant now) {
        Instant next = now.plus(pause(check.interval(), asked));
        Instant end = timeoutAt(check);
        return now.isBefore(end) && next.isAfter(end) ? end : next;
    }

    /**
     * Whether it is to be asked now. What is further away than any pause was computed with a clock
     * that was wrong.
     */
    public boolean isDue(WaveCheck check, Instant now) {
        return !now.isBefore(nextAt) || nextAt.isAfter(now.plus(longest(check.interval())));
    }

    private static Duration longest(Duration interval) {
        return interval.compareTo(LONGEST_PAUSE) > 0 ? interval : LONGEST_PAUSE;
    }

    private static Duration pause(Duration interval, List<CheckSample> asked) {
        Duration longest = longest(interval);
        Duration pause = interval;
        for (int index = asked.size() - 2; index >= 0 && pause.compareTo(longest) < 0; index--) {
            if (asked.get(index).outcome() != Outcome.ERROR
                    || asked.getLast().outcome() != Outcome.ERROR) {
                break;
            }
            pause = pause.multipliedBy(2);
        }
        return pause.compareTo(longest) < 0 ? pause : longest;
    }

    /** Whether it has passed only because its policy has {@code noData: pass}. */
    public boolean hasPassedWithoutData() {
        return standing == Standing.PASSED
                && last().filter(sample -> sample.outcome() == Outcome.NO_DATA).isPresent();
    }

    /** When the samples after its last pass begin. */
    public Instant failingSince() {
        for (int index = samples.size() - 1; index > 0; index--) {
            if (samples.get(index - 1).outcome() == Outcome.PASS) {
                return samples.get(index).at();
            }
        }
        return since;
    }

    public CheckResult result() {
        return switch (standing) {
            case CHECKING -> CheckResult.PENDING;
            case PASSED -> hasPassedWithoutData() ? CheckResult.INCONCLUSIVE : CheckResult.PASSED;
            case FAILED -> CheckResult.FAILED;
            case OVERRIDDEN -> CheckResult.INCONCLUSIVE;
        };
    }
}
