package dev.myriarch.bench.scale;

import java.util.List;
import java.util.Locale;

/** What {@link Production} can measure on its own. */
enum ProductionPart {
    STORM,
    COMPARE,
    ROLLOUT,
    CAPACITY;

    /**
     * @param agents 5,000 for the goals, whose other sizes keep their ratio to it
     * @return its runs, in the order in which {@link ProductionTable} reads them
     */
    List<Figures> measure(SingleReplica.Setup setup, int agents) {
        return switch (this) {
            case STORM -> List.of(StormRun.measure(setup, agents));
            case COMPARE ->
                    new OpampComparison(setup, agents, new ScaleFleet.Agents(false, false))
                            .measure((_, _) -> {});
            case ROLLOUT ->
                    List.of(
                            RolloutRun.measure(setup, agents),
                            RolloutRun.measure(setup, agents / 10));
            case CAPACITY -> List.of(ReportsRun.measure(setup, agents * 9 / 5));
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
