package dev.myriarch.bench.scale;

import static dev.myriarch.bench.scale.Figure.AGENTS;
import static dev.myriarch.bench.scale.Figure.FLEETS;
import static dev.myriarch.bench.scale.Figure.REST_DATABASE;
import static dev.myriarch.bench.scale.Figure.REST_SERVER;
import static dev.myriarch.bench.scale.Figure.SECONDS;
import static dev.myriarch.bench.scale.Figure.USED_DATABASE;
import static dev.myriarch.bench.scale.Figure.USED_SERVER;
import static dev.myriarch.bench.scale.ProductionTable.text;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the parts that run on a {@link ProductionCluster}, and adds their rows to the table. */
record RestartRows(ProductionTable table) {
    private static final int MIN_CONNECTED_PERCENT = 99;
    private static final double MAX_REPORT_FACTOR = 0.5;
    private static final double MAX_COMMIT_FACTOR = 1.5;

    void restart(String path, Figures inTurn, Figures atOnce, Figures whole) {
        double agents = whole.get(AGENTS);
        table.pages("Pages during the restarts in turn", path, inTurn);
        double fewest = inTurn.get(Figure.FEWEST_CONNECTED);
        table.goal(
                "Fewest agents connected during the restarts in turn",
                MIN_CONNECTED_PERCENT + "%",
                text("%s: %,.0f of %,.0f", path, fewest, agents),
                100 * fewest >= MIN_CONNECTED_PERCENT * agents);
        table.verdicts(
                text("%s, %,.0f agents in %.0f fleets", path, agents, whole.get(FLEETS)), whole);
        table.cpu(
                text("%s: two replicas at rest with self-telemetry, cores for 1,000 agents", path),
                agents,
                whole.cpu(REST_SERVER, REST_DATABASE));
        event(path + ": restarts in turn", inTurn.get(SECONDS), inTurn);
        event(
                path + ": restart of both",
                atOnce.get(Figure.OUTAGE_SECONDS) + atOnce.get(SECONDS),
                atOnce);
        table.detail(
                text(
                        "%s: the first replica was ready %.1f s after SIGTERM to both. The longest backoff of an agent had %.1f s left. All agents were back %.1f s later.",
                        path,
                        atOnce.get(Figure.OUTAGE_SECONDS),
                        atOnce.get(Figure.BACKOFF_SECONDS),
                        atOnce.get(SECONDS)));
        used(path + ": the rollouts with all restarts", whole.get(SECONDS), whole);
        table.memory(path + ": two replicas after the rollouts", whole);
    }

    void restartCpu(List<Figures> ours, List<Figures> released) {
        double now = meanRestartCpu("this build", ours);
        double before = meanRestartCpu("the release", released);
        table.goal(
                "CPU of a restart of both",
                "two thirds of the release's, in alternating runs",
                text(
                        "%.2f times (%.1f against %.1f s; runs of each: %d)",
                        now / before, now, before, ours.size()),
                3 * now <= 2 * before);
    }

    private double meanRestartCpu(String build, List<Figures> runs) {
        for (Figures run : runs) {
            event(
                    text("%s: restart of both for %.1f s of CPU", build, total(run)),
                    run.get(Figure.OUTAGE_SECONDS) + run.get(SECONDS),
                    run);
        }
        return runs.stream().mapToDouble(RestartRows::total).average().orElseThrow();
    }

    private void event(String what, double seconds, Figures run) {
        used(what, seconds, run);
        table.detail(
                text(
                        "%s, with %,.0f agents changing. OpAMP: %,.0f connections closed, %,.0f handshakes, %,.0f attempts refused, %,.0f without a response, %,.0f full-state requests."
                                + " Reports: %,.0f accepted, %,.0f failed. Other CPU: agents %.1f s, nginx %.1f s.",
                        what,
                        run.get(Figure.TARGETS),
                        run.get(Figure.LOST_CONNECTIONS),
                        run.get(Figure.HANDSHAKES),
                        run.get(Figure.REFUSALS),
                        run.get(Figure.UNANSWERED),
                        run.get(Figure.FULL_STATES),
                        run.get(Figure.REPORTS),
                        run.get(Figure.FAILED_REPORTS),
                        run.get(Figure.CLIENT_SECONDS),
                        run.get(Figure.PROXY_SECONDS)));
    }

    private void used(String what, double seconds, Figures run) {
        table.cpu(
                text(
                        "%s, all work in %.0f s (%.2f cores), ms",
                        what, seconds, total(run) / seconds),
                run.get(AGENTS),
                run.cpu(USED_SERVER, USED_DATABASE));
    }

    void report(List<Figures> ours, List<Figures> earlier) {
        double now = report("this build", ours);
        double before = report("the earlier build", earlier);
        table.goal(
                "CPU of a self-telemetry report",
                "half of the earlier build's, in alternating runs",
                text("%.2f times (%.3f against %.3f ms)", now / before, now * 1e3, before * 1e3),
                now <= MAX_REPORT_FACTOR * before);
    }

    /** The mean, because periodic jobs fall into different runs. */
    private double report(String build, List<Figures> runs) {
        List<Cpu> each =
                runs.stream()
                        .map(run -> aboveRest(run).per(run.get(Figure.REPORTS) / run.get(AGENTS)))
                        .toList();
        Cpu mean =
                new Cpu(
                                each.stream().mapToDouble(Cpu::server).sum(),
                                each.stream().mapToDouble(Cpu::database).sum())
                        .per(each.size());
        if (mean.total() <= 0) {
            throw new AssertionError(
                    "reports used too little CPU to measure; use more agents or seconds");
        }
        table.cpu(text("a report in %s, ms", build), runs.getFirst().get(AGENTS), mean);
        table.detail(
                text(
                        "A report in %s, ms in each run: %s; with the CPU at rest: %s.",
                        build,
                        millis(each.stream().map(Cpu::total)),
                        millis(runs.stream().map(run -> total(run) / run.get(Figure.REPORTS)))));
        return mean.total();
    }

    private static String millis(Stream<Double> seconds) {
        return seconds.map(each -> text("%.3f", each * 1e3)).collect(Collectors.joining(", "));
    }

    void commit(Figures many, Figures few) {
        table.goal(
                text("CPU of one commit to the same %,.0f agents", many.get(AGENTS)),
                text("in %.0f fleets, 1.5 times that in %.0f", many.get(FLEETS), few.get(FLEETS)),
                text(
                        "%.2f times (%.1f against %.1f s)",
                        total(many) / total(few), total(many), total(few)),
                total(many) <= MAX_COMMIT_FACTOR * total(few));
        for (Figures run : List.of(many, few)) {
            String what = text("a commit to %.0f fleets", run.get(FLEETS));
            table.verdicts(what, run);
            used(what, run.get(SECONDS), run);
            table.cpu(
                    "the same, less the CPU at rest before it, ms",
                    run.get(AGENTS),
                    aboveRest(run));
        }
    }

    private static double total(Figures run) {
        return run.cpu(USED_SERVER, USED_DATABASE).total() * run.get(AGENTS);
    }

    private static Cpu aboveRest(Figures run) {
        return run.cpu(USED_SERVER, USED_DATABASE)
                .minus(run.cpu(REST_SERVER, REST_DATABASE).per(1 / run.get(SECONDS)));
    }
}
