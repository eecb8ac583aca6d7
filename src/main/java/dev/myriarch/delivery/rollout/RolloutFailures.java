package dev.myriarch.delivery.rollout;

import dev.myriarch.fleet.agent.ShortCause;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What went wrong in a rollout, in brief.
 *
 * @param agents how many targets failed, also those that were rolled back afterwards
 * @param mostCommonError of these and of the targets that were unhealthy before, in the words of
 *     the collector where it gave any
 */
public record RolloutFailures(int agents, Optional<String> mostCommonError) {
    public static final RolloutFailures NONE = new RolloutFailures(0, Optional.empty());

    /** The most common error is that of this many targets, so its cost is bounded. */
    public static final int MAX_MESSAGES = 200;

    /** What {@code ApplyRules} and {@code HealthRules} put before the error of an agent. */
    private static final Pattern INTRODUCTION =
            Pattern.compile(
                    "^(?:the agent was unhealthy before the change; )?"
                            + "(?:(?:the agent rejected the configuration"
                            + "|the updater could not install the version"
                            + "|the collector is unhealthy"
                            + "|the collector did not become healthy): )?");

    /** Whether {@link RolloutStore#failures} can find any. */
    public static boolean arePossible(Rollout rollout) {
        TargetCounts counts = rollout.counts();
        return rollout.state().status() == RolloutStatus.ROLLING_BACK
                || counts.of(TargetStatus.FAILED)
                                + counts.of(TargetStatus.ROLLED_BACK)
                                + counts.unhealthyBefore()
                        > 0;
    }

    /**
     * @param messages of up to {@link #MAX_MESSAGES} targets
     */
    public static RolloutFailures of(int agents, List<String> messages) {
        Map<String, Long> byError =
                messages.stream()
                        .map(message -> INTRODUCTION.matcher(message).replaceFirst(""))
                        .map(ShortCause::of)
                        .filter(error -> !error.isEmpty())
                        .collect(Collectors.groupingBy(error -> error, Collectors.counting()));
        return new RolloutFailures(
                agents,
                byError.entrySet().stream()
                        .min(
                                Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                                        .thenComparing(Map.Entry.comparingByKey()))
                        .map(Map.Entry::getKey));
    }
}
