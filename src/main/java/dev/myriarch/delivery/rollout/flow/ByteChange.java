package dev.myriarch.delivery.rollout.flow;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.output.ByteRates;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a change has done to the bytes per second that exporters queue, summed over agents.
 *
 * @param agents that reported bytes before and after it
 * @param before scaled to the input after the change
 * @param variance of the difference, from the variation between reports
 * @param mixError by how much {@code before} may be off because the mix of sources has changed. It
 *     has a sign, so that chance cancels out over many agents
 * @param unmeasured exporters with items that are in neither figure
 * @param inputs by signal
 */
public record ByteChange(
        int agents,
        double before,
        double after,
        double variance,
        double mixError,
        Set<String> unmeasured,
        Map<String, InputChange> inputs) {
    public static final ByteChange NONE = new ByteChange(0, 0, 0, 0, 0, Set.of(), Map.of());

    /** Each side of the comparison is a mean over about this time, next to the change. */
    public static final Duration WINDOW = Duration.ofMinutes(15);

    /** Three and not two, because the variance may come from a handful of reports. */
    static final double STANDARD_ERRORS = 3;

    static final double MIN_MARGIN_SHARE = 0.01;
    private static final int MAX_UNMEASURED = 10;

    public ByteChange {
        inputs = Map.copyOf(inputs);
        unmeasured =
                unmeasured.stream()
                        .sorted()
                        .limit(MAX_UNMEASURED)
                        .collect(Collectors.toUnmodifiableSet());
    }

    public ByteChange plus(ByteChange other) {
        if (agents == 0 || other.agents == 0) {
            return agents == 0 ? other : this;
        }
        Set<String> names = new HashSet<>(unmeasured);
        names.addAll(other.unmeasured);
        Map<String, InputChange> sums = new HashMap<>(inputs);
        other.inputs.forEach((signal, each) -> sums.merge(signal, each, InputChange::plus));
        return new ByteChange(
                agents + other.agents,
                before + other.before,
                after + other.after,
                variance + other.variance,
                mixError + other.mixError,
                names,
                sums);
    }

    /** The difference that uneven traffic could explain. */
    public double margin() {
        return Math.max(
                STANDARD_ERRORS * Math.sqrt(variance) + Math.abs(mixError),
                MIN_MARGIN_SHARE * before);
    }

    public boolean hasInputFallen() {
        return inputs.values().stream().anyMatch(InputChange::hasFallen);
    }

    /** Negative for a saving; empty if it is within the margin, or a fall while input was lost. */
    public Optional<Double> difference() {
        return Optional.of(after - before)
                .filter(each -> Math.abs(each) > margin() && (each > 0 || !hasInputFallen()));
    }

    /**
     * @param targets the agents of the rollout
     */
    public String describe(long targets) {
        if (hasInputFallen()) {
            return describeLostInput(targets);
        }
        String result =
                difference()
                        .map(each ->
                                (each < 0 ? "Saves " : "Adds ")
                                        + ByteRates.perDay(Math.abs(each))
                                        + " a day")
                        .orElse("No measurable change in volume");
        return "%s (± %s): from %s to %s a day at the same input, uncompressed, on %d of %s%s"
                .formatted(
                        result,
                        ByteRates.perDay(margin()),
                        ByteRates.perDay(before),
                        ByteRates.perDay(after),
                        agents,
                        Plural.of(Math.max(agents, targets), "agent"),
                        unmeasured.isEmpty()
                                ? ""
                                : "; not measured: "
                                        + String.join(", ", new TreeSet<>(unmeasured)));
    }

    /** For a rollout with a finding, whose fall may be lost data. */
    public String describeUnconfirmed(long targets) {
        return "No saving is counted while a finding is unresolved. Exports are %s a day, uncompressed, on %d of %s"
                .formatted(
                        ByteRates.perDay(after),
                        agents,
                        Plural.of(Math.max(agents, targets), "agent"));
    }

    private String describeLostInput(long targets) {
        String falls =
                new TreeMap<>(inputs)
                        .entrySet().stream()
                                .filter(each -> each.getValue().hasFallen())
                                .map(each ->
                                        "%d %% fewer %s"
                                                .formatted(
                                                        Math.round(
                                                                100
                                                                        * (1
                                                                                - each.getValue()
                                                                                                .after()
                                                                                        / each.getValue()
                                                                                                .before())),
                                                        each.getKey()))
                                .collect(Collectors.joining(" and "));
        return "Input fell, which does not count as a saving: the changed receivers accept %s. Exports are %s a day, uncompressed, on %d of %s"
                .formatted(
                        falls,
                        ByteRates.perDay(after),
                        agents,
                        Plural.of(Math.max(agents, targets), "agent"));
    }
}
