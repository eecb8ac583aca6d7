package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * One agent: its collector processes, and their reports as the server's {@link FlowHistory} keeps
 * them. Not thread-safe.
 */
final class GeneratedHost {
    /**
     * The server merges older reports into far longer samples, so most of them need not be sent.
     */
    private static final double THINNED_BEFORE = -1_200;

    private final Scenario scenario;
    private final int number;
    private final double[] weights;
    private CollectorProcess process;
    private FlowHistory history = FlowHistory.EMPTY;
    private double nextReport;
    private double nextRestart;
    private boolean isChanged;

    GeneratedHost(Scenario scenario, int number, Draws draws) {
        this.scenario = scenario;
        this.number = number;
        weights = new double[scenario.before().sources().size() + 1];
        for (int origin = 0; origin < weights.length; origin++) {
            // Three sources in ten are missing on half of the hosts; the first host has them all.
            boolean isIdle = Draws.fixed(scenario.seed(), origin) < 0.3 && draws.chance(0.5);
            weights[origin] = isIdle && number > 0 ? 0 : draws.logNormal(scenario.skew());
        }
        // In one fleet in five, the last rollout was less than an hour ago.
        double age =
                Draws.fixed(scenario.seed(), -1) < 0.2
                        ? 600 + 3_000 * Draws.fixed(scenario.seed(), -2)
                        : 7_500;
        process = new CollectorProcess(scenario, number, -age - draws.between(0, 120), false);
        nextReport = process.start() + Scenario.INTERVAL;
        nextRestart =
                number == scenario.agents() / 2
                        ? scenario.disturbances().rebootAt().orElse(Double.MAX_VALUE)
                        : Double.MAX_VALUE;
    }

    static AgentId id(int number) {
        return new AgentId(new UUID(0, number));
    }

    static int number(AgentId agent) {
        return (int) agent.uuid().getLeastSignificantBits();
    }

    static String name(int number) {
        return "host-" + number;
    }

    /** Sends the reports that are due until this time. */
    void runUntil(double time) {
        while (Math.min(nextReport, nextRestart) <= time) {
            if (nextRestart < nextReport) {
                process.runUntil(nextRestart, weights);
                start(nextRestart + 2);
            } else {
                report(nextReport);
                double gap = nextReport < THINNED_BEFORE ? -nextReport / 16 : 0;
                nextReport += Scenario.INTERVAL * Math.max(1, Math.floor(gap / Scenario.INTERVAL));
            }
        }
    }

    private void report(double time) {
        process.runUntil(time, weights);
        if (!process.has(ChangeKind.REPORTS_STOP)) {
            double latency = 0.2 * Draws.fixed(number, Math.round(time));
            history = history.add(process.report(), Scenario.at(time + latency));
        }
    }

    /** The old process reports once more when it stops. */
    void change(double stopAt, double startAt) {
        runUntil(stopAt);
        if (stopAt > process.start()) {
            report(stopAt);
        }
        isChanged = true;
        start(startAt);
    }

    private void start(double time) {
        process = new CollectorProcess(scenario, number, time, isChanged);
        nextReport = time + Scenario.INTERVAL;
        Change change = scenario.change();
        if (isChanged && change.kind() == ChangeKind.CRASH_LOOP) {
            nextRestart = time + change.delay() + change.size();
        } else if (nextRestart < time) {
            nextRestart = Double.MAX_VALUE;
        }
    }

    /** A share of the senders of each listener reconnects to the other hosts. */
    void moveSenders(double share, List<GeneratedHost> fleet, double time) {
        fleet.forEach(each -> {
            each.runUntil(time);
            each.process.runUntil(time, each.weights);
        });
        for (Pipelines.Source source : scenario.before().sources()) {
            if (source.listens() && fleet.size() > 1) {
                double moved = weights[source.origin()] * share;
                double each = moved / (fleet.size() - 1);
                fleet.forEach(
                        host -> host.weights[source.origin()] += host == this ? -moved : each);
            }
        }
    }

    /** Its multiple of a source's rate. */
    double weight(Pipelines.Source source) {
        return weights[source.origin()];
    }

    AgentFlow flow() {
        return new AgentFlow(history.samples(), process.errors(), Optional.empty());
    }

    List<CollectorLogEntry> logs() {
        return process.logs();
    }
}
