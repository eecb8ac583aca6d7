package dev.myriarch.fleet.dataflow;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;

/** Sums the agents of one fleet in limited memory. Confined to one thread. */
public final class FleetSum {
    private static final int TOP_AGENTS = 50;
    private static final int MAX_ERRORS = 50;
    private static final int MAX_UNSUMMED = 100;

    private record Rank(AgentId agent, boolean isDropping, double received) {}

    private static final Comparator<Rank> LOWEST_FIRST =
            Comparator.comparing(Rank::isDropping)
                    .thenComparingDouble(Rank::received)
                    .thenComparing(Rank::agent);

    private final List<FlowFigures> figures = new ArrayList<>();
    private final TreeMap<ComponentRef, ComponentError> errors = new TreeMap<>();
    private final PriorityQueue<Rank> top = new PriorityQueue<>(LOWEST_FIRST);
    private final ByteTotals bytes = new ByteTotals();
    private int reporting;
    private int dropping;
    private int queued;

    public void add(CurrentFlow agent) {
        reporting++;
        if (agent.dropping().isPresent()) {
            dropping++;
            queued += agent.queued().isPresent() ? 1 : 0;
        }
        bytes.add(agent.figures());
        figures.add(agent.figures());
        if (figures.size() > MAX_UNSUMMED) {
            FlowFigures sum = FlowFigures.sum(figures);
            figures.clear();
            figures.add(sum);
        }
        agent.errors()
                .forEach((component, error) ->
                        errors.merge(component, error, ComponentError::later));
        while (errors.size() > MAX_ERRORS) {
            errors.pollLastEntry();
        }
        top.add(new Rank(agent.agent(), agent.dropping().isPresent(), agent.figures().received()));
        if (top.size() > TOP_AGENTS) {
            top.remove();
        }
    }

    public FleetFlow result(String fleet, Instant at) {
        return new FleetFlow(
                fleet,
                at,
                reporting,
                dropping,
                queued,
                FlowFigures.sum(figures).withBytes(bytes.sums()),
                errors,
                top.stream().sorted(LOWEST_FIRST.reversed()).map(Rank::agent).toList());
    }
}
