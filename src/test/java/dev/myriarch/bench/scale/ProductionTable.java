package dev.myriarch.bench.scale;

import static dev.myriarch.bench.scale.Figure.AGENTS;
import static dev.myriarch.bench.scale.Figure.FAILURES;
import static dev.myriarch.bench.scale.Figure.REGISTRATION_DATABASE;
import static dev.myriarch.bench.scale.Figure.REGISTRATION_SERVER;
import static dev.myriarch.bench.scale.Figure.REST_DATABASE;
import static dev.myriarch.bench.scale.Figure.REST_SERVER;
import static dev.myriarch.bench.scale.Figure.ROLLOUT_DATABASE;
import static dev.myriarch.bench.scale.Figure.ROLLOUT_SERVER;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges measured figures against the goals, and prints them with the costs for sizing. */
final class ProductionTable {
    private static final double MAX_TIME_FACTOR = 1.5;
    private static final int MAX_LISTED = 10;
    private static final double MAX_REST_FACTOR = 2;
    private static final double MAX_HANDSHAKES = 1.2;
    private static final double MAX_PAGE_MILLIS = 500;
    private static final double MAX_KILOBYTES = 1 << 20;

    private static final String GOALS =
            """
            | With TLS and PostgreSQL counted | Goal | Measured | Goal met |
            | --- | --- | --- | --- |
            """;
    private static final String CPU =
            """
            | CPU for each agent | Agents | Server | PostgreSQL |
            | --- | ---: | ---: | ---: |
            """;
    private static final String MEMORY =
            """
            | Growth for each agent | Agents | Live heap, kB | Resident, kB | Database, kB | Peak of the replica, MB |
            | --- | ---: | ---: | ---: | ---: | ---: |
            """;

    private record Result(String measured, boolean isMet) {}

    /** By the first two cells, so that the direct and the proxied run share a row. */
    private final Map<String, Result> goals = new LinkedHashMap<>();

    private final List<String> cpu = new ArrayList<>();
    private final List<String> memory = new ArrayList<>();
    private final List<String> details = new ArrayList<>();
    private final List<String> verdicts = new ArrayList<>();
    private boolean hasWrongVerdicts;

    /** Fails if a figure is missing. */
    void add(ProductionPart part, List<Figures> runs) {
        RestartRows rows = new RestartRows(this);
        List<Figures> firstHalf = runs.subList(0, runs.size() / 2);
        List<Figures> secondHalf = runs.subList(runs.size() / 2, runs.size());
        switch (part) {
            case RESTART -> rows.restart("direct", runs.get(0), runs.get(1), runs.get(2));
            case NGINX, REENCRYPT ->
                    rows.restart(part.toString(), runs.get(0), runs.get(1), runs.get(2));
            case RESTART_CPU -> rows.restartCpu(firstHalf, secondHalf);
            case REPORT -> rows.report(firstHalf, secondHalf);
            case FLEETS -> rows.commit(runs.getFirst(), runs.getLast());
            case STORM -> storm(runs.getFirst());
            case COMPARE -> compare(firstHalf, secondHalf);
            case ROLLOUT -> rollout(runs.getFirst(), runs.getLast());
            case CAPACITY -> capacity(runs.getFirst());
        }
        runs.forEach(run -> run.notes().forEach(note -> detail(part + ", " + note)));
    }

    private void storm(Figures run) {
        double agents = run.get(AGENTS);
        double limit = MAX_TIME_FACTOR * agents / SingleReplica.ADMISSION_RATE;
        double seconds = run.get(Figure.SECONDS);
        double handshakes = run.get(Figure.HANDSHAKES) / agents;
        goal(
                text("%,.0f agents connect at once to a cold replica", agents),
                text(
                        "all configured within %.1f s, 1.5 times what the admission rate allows; at most 1.2 handshakes an agent",
                        limit),
                text("%.1f s; %.2f handshakes an agent", seconds, handshakes),
                seconds <= limit && handshakes <= MAX_HANDSHAKES);
        pages("Pages meanwhile, each on a new connection", "enrollment", run);
        details.add(
                text(
                        "Attempts to connect: %,.0f refused with a status, %,.0f without a response.",
                        run.get(Figure.REFUSALS), run.get(Figure.UNANSWERED)));
    }

    void pages(String what, String label, Figures run) {
        double p99 = run.get(Figure.PAGE_P99_MILLIS);
        goal(
                what,
                "none fails; p99 under 500 ms",
                text(
                        "%s: %,.0f of %,.0f failed, p99 %,.0f ms",
                        label, run.get(FAILURES), run.get(Figure.PAGES), p99),
                run.get(FAILURES) == 0 && p99 < MAX_PAGE_MILLIS);
        failures(label + ": failed pages", run);
    }

    /** The failures of the run are its wrong verdicts. */
    void verdicts(String label, Figures run) {
        double wrong = run.get(FAILURES);
        hasWrongVerdicts |= wrong > 0;
        verdicts.add(
                text("- %s: %s", label, wrong > 0 ? text("%.0f WRONG", wrong) : "all as expected"));
        run.failures().keySet().stream()
                .limit(MAX_LISTED)
                .forEach(line -> verdicts.add("  - " + line));
    }

    boolean hasWrongVerdicts() {
        return hasWrongVerdicts;
    }

    void detail(String line) {
        details.add(line);
    }

    private void compare(List<Figures> ours, List<Figures> bare) {
        double agents = ours.getFirst().get(AGENTS);
        Cpu rest = Figures.median(ours, REST_SERVER, REST_DATABASE);
        Cpu bareRest = Figures.median(bare, REST_SERVER, REST_DATABASE);
        Cpu registration = Figures.median(ours, REGISTRATION_SERVER, REGISTRATION_DATABASE);
        Cpu bareRegistration = Figures.median(bare, REGISTRATION_SERVER, REGISTRATION_DATABASE);
        if (Math.min(bareRest.total(), bareRegistration.total()) <= 0) {
            throw new AssertionError(
                    "opamp-go used too little CPU to measure; use more agents or seconds");
        }
        double restFactor = rest.total() / bareRest.total();
        double registrationFactor = registration.total() / bareRegistration.total();
        goal(
                text("CPU at rest with %,.0f agents, without self-telemetry", agents),
                "2 times bare opamp-go",
                text(
                        "%.2f times (%.4f against %.4f cores)",
                        restFactor, rest.total() * agents, bareRest.total() * agents),
                restFactor <= MAX_REST_FACTOR);
        runs("Cores at rest", ours, bare, REST_SERVER, REST_DATABASE, agents);
        details.add(
                text(
                        "A warm registration takes %.2f times the CPU of bare opamp-go; the goal is 3.",
                        registrationFactor));
        runs("Warm registration, ms", ours, bare, REGISTRATION_SERVER, REGISTRATION_DATABASE, 1e3);
        cpu("at rest without self-telemetry, cores for 1,000 agents", agents, rest);
        cpu("warm registration, ms", agents, registration);
        cpu(
                "enrollment of all at once on a cold replica, ms",
                agents,
                ours.getFirst().cpu(Figure.ENROLLMENT_SERVER, Figure.ENROLLMENT_DATABASE));
        memory("without self-telemetry: one connection", ours.getLast());
    }

    private void rollout(Figures large, Figures small) {
        double ofLarge = large.cpu(ROLLOUT_SERVER, ROLLOUT_DATABASE).total();
        double ofSmall = small.cpu(ROLLOUT_SERVER, ROLLOUT_DATABASE).total();
        goal(
                text("A rollout to %,.0f agents with analysis", large.get(AGENTS)),
                text("CPU per agent no higher than at %,.0f", small.get(AGENTS)),
                text("%.1f against %.1f ms", ofLarge * 1e3, ofSmall * 1e3),
                ofLarge <= ofSmall);
        for (Figures run : List.of(large, small)) {
            cpu(
                    text(
                            "rollout with analysis, all work in its %.0f s, ms",
                            run.get(Figure.SECONDS)),
                    run.get(AGENTS),
                    run.cpu(ROLLOUT_SERVER, ROLLOUT_DATABASE));
            cpu(
                    "the same, less the CPU at rest before it, ms",
                    run.get(AGENTS),
                    run.cpu(Figure.ROLLOUT_ABOVE_REST_SERVER, Figure.ROLLOUT_ABOVE_REST_DATABASE));
        }
    }

    private void capacity(Figures run) {
        double agents = run.get(AGENTS);
        double kept = run.get(Figure.KEPT_CONNECTIONS);
        double lost = run.get(Figure.LOST_CONNECTIONS);
        double peak = run.get(Figure.PEAK_RESIDENT);
        goal(
                "One replica with 1 GB",
                text(
                        "%,.0f collectors with self-telemetry on connections of their own; no report fails",
                        agents),
                text(
                        "%,.0f kept their connection, %,.0f WebSockets lost; %,.0f of %,.0f reports failed; %,.0f MB at the peak",
                        kept, lost, run.get(FAILURES), run.get(Figure.REPORTS), peak / 1024),
                kept == agents && lost == 0 && run.get(FAILURES) == 0 && peak <= MAX_KILOBYTES);
        failures("Failed reports", run);
        cpu(
                "at rest with self-telemetry, cores for 1,000 agents",
                agents,
                run.cpu(REST_SERVER, REST_DATABASE));
        memory("with self-telemetry: two connections", run);
    }

    /** Reports on a replica of {@link OpampComparison}, which have no goal. */
    void addReports(Figures run) {
        details.add(
                text(
                        "Self-telemetry: %,.0f of %,.0f reports failed.",
                        run.get(FAILURES), run.get(Figure.REPORTS)));
        failures("Failed reports", run);
        cpu(
                "at rest with self-telemetry, cores for 1,000 agents",
                run.get(AGENTS),
                run.cpu(REST_SERVER, REST_DATABASE));
    }

    void goal(String what, String goal, String measured, boolean isMet) {
        goals.merge(
                what + " | " + goal,
                new Result(measured, isMet),
                (first, next) ->
                        new Result(
                                first.measured() + "; " + next.measured(),
                                first.isMet() && next.isMet()));
    }

    void cpu(String what, double agents, Cpu each) {
        cpu.add(
                text(
                        "| %s | %,.0f | %.4f | %.4f |",
                        what, agents, each.server() * 1e3, each.database() * 1e3));
    }

    void memory(String what, Figures run) {
        memory.add(
                text(
                        "| %s | %,.0f | %.1f | %.1f | %.1f | %,.0f |",
                        what,
                        run.get(AGENTS),
                        run.get(Figure.HEAP_PER_AGENT),
                        run.get(Figure.RESIDENT_PER_AGENT),
                        run.get(Figure.DATABASE_SIZE_PER_AGENT),
                        run.get(Figure.PEAK_RESIDENT) / 1024));
    }

    private void failures(String what, Figures run) {
        run.failures()
                .forEach((reason, count) -> details.add(text("%s, %s: %,d", what, reason, count)));
    }

    private void runs(
            String what,
            List<Figures> ours,
            List<Figures> bare,
            Figure server,
            Figure database,
            double unit) {
        List<String> servers =
                Stream.of(ours, bare)
                        .map(runs ->
                                runs.stream()
                                        .map(run ->
                                                text(
                                                        "%.3g",
                                                        run.cpu(server, database).total() * unit))
                                        .collect(Collectors.joining(", ")))
                        .toList();
        details.add(
                text(
                        "%s, each run: myriarchd %s; opamp-go %s.",
                        what, servers.getFirst(), servers.getLast()));
    }

    /** In Markdown. */
    String markdown() {
        List<String> rows = new ArrayList<>();
        goals.forEach((goal, result) ->
                rows.add(
                        text(
                                "| %s | %s | %s |",
                                goal, result.measured(), result.isMet() ? "yes" : "no")));
        return section(GOALS, rows)
                + section("Verdicts and collector restarts:\n", verdicts)
                + section("Details:\n", details.stream().map(line -> "- " + line).toList())
                + section(CPU, cpu)
                + section(MEMORY, memory);
    }

    private static String section(String head, List<String> rows) {
        return rows.isEmpty() ? "" : "\n" + head + String.join("\n", rows) + "\n";
    }

    @SuppressWarnings("AnnotateFormatMethod")
    static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
