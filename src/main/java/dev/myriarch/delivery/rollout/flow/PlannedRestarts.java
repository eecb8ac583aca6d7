package dev.myriarch.delivery.rollout.flow;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the server's own restarts out of verdicts. Two of them would be a crash loop in a target,
 * and would excuse one in a baseline or the control group. Pure.
 */
public final class PlannedRestarts {
    private PlannedRestarts() {}

    /**
     * A time in which the server starts the collector.
     *
     * @param isTemporary the process runs the configuration of a tap or a debug log
     */
    public record Period(Instant from, Instant to, boolean isTemporary) {
        boolean contains(Instant start) {
            return !start.isBefore(from) && start.isBefore(to);
        }
    }

    /**
     * The same flow, in which each process that started in a period continues the one before it. A
     * temporary process also keeps that one's memory and CPU, because its own include the probe.
     */
    public static AgentFlow hide(AgentFlow flow, List<Period> periods) {
        List<FlowSample> samples = new ArrayList<>();
        for (FlowSample sample : flow.samples()) {
            List<Period> planned =
                    periods.stream().filter(each -> each.contains(sample.processStart())).toList();
            if (planned.isEmpty() || samples.isEmpty()) {
                samples.add(sample);
                continue;
            }
            FlowSample earlier = samples.getLast();
            FlowFigures figures =
                    planned.stream().allMatch(Period::isTemporary)
                            ? sample.figures().withResourcesOf(earlier.figures())
                            : sample.figures();
            samples.add(
                    new FlowSample(
                            earlier.processStart(),
                            sample.from(),
                            sample.to(),
                            figures,
                            earlier.isStartPlanned()));
        }
        return new AgentFlow(samples, flow.errors(), flow.dropping());
    }

    /**
     * The same flow, in which the first process of each period is marked as planned. A further one
     * in the period has followed a crash.
     */
    public static AgentFlow mark(AgentFlow flow, List<Period> periods) {
        Set<Instant> planned =
                periods.stream()
                        .flatMap(period ->
                                flow.samples().stream()
                                        .map(FlowSample::processStart)
                                        .filter(period::contains)
                                        .limit(1))
                        .collect(Collectors.toSet());
        return new AgentFlow(
                flow.samples().stream()
                        .map(each ->
                                new FlowSample(
                                        each.processStart(),
                                        each.from(),
                                        each.to(),
                                        each.figures(),
                                        planned.contains(each.processStart())))
                        .toList(),
                flow.errors(),
                flow.dropping());
    }
}
