package dev.myriarch.bench.scale;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The figures of fleets of several sizes, by phase. */
final class ScaleReport {
    /** Ends of the names of the figures that size a server; the last one is that of every page. */
    private static final List<String> PEAKS =
            List.of(
                    "cores of the replicas",
                    "MB of the replicas",
                    "cores of PostgreSQL",
                    "MB of PostgreSQL",
                    "MB of the database on disk",
                    "p99 in ms");

    private final Map<Integer, Map<String, Map<String, Double>>> fleets = new LinkedHashMap<>();

    void add(int agents, Map<String, Map<String, Double>> figures) {
        fleets.put(agents, figures);
    }

    /** In Markdown: a row for each figure, a column for each size. */
    String table() {
        StringBuilder text = new StringBuilder("| Agents |");
        fleets.keySet()
                .forEach(agents -> text.append(String.format(Locale.ROOT, " %,d |", agents)));
        text.append("\n| --- |").append(" ---: |".repeat(fleets.size())).append('\n');
        Map<String, Set<String>> rows = new LinkedHashMap<>();
        fleets.values()
                .forEach(phases ->
                        phases.forEach((phase, figures) ->
                                rows.computeIfAbsent(phase, _ -> new LinkedHashSet<>())
                                        .addAll(figures.keySet())));
        rows.forEach((phase, names) -> {
            text.append("| **").append(phase).append("** |");
            text.append(" |".repeat(fleets.size())).append('\n');
            names.forEach(name -> {
                text.append("| ").append(name).append(" |");
                fleets.values()
                        .forEach(phases ->
                                text.append(' ')
                                        .append(cell(phases.getOrDefault(phase, Map.of()), name))
                                        .append(" |"));
                text.append('\n');
            });
        });
        return text.toString();
    }

    /** The highest figures of any phase, a row for each size. */
    String summary() {
        StringBuilder text = new StringBuilder("\n| Agents | ");
        text.append(String.join(" | ", PEAKS)).append(" |\n|");
        text.append(" ---: |".repeat(1 + PEAKS.size())).append('\n');
        fleets.forEach((agents, phases) -> {
            text.append(String.format(Locale.ROOT, "| %,d |", agents));
            PEAKS.forEach(
                    name -> text.append(' ').append(number(highest(phases, name))).append(" |"));
            text.append('\n');
        });
        return text.toString();
    }

    /** The phases in which a page was not answered although everything ran. */
    List<String> failures() {
        List<String> excused =
                Stream.of(ScaleEvent.values())
                        .filter(ScaleEvent::losesRequests)
                        .map(ScaleEvent::text)
                        .toList();
        List<String> failures = new ArrayList<>();
        fleets.forEach((agents, phases) ->
                phases.forEach((phase, figures) -> {
                    long failed = figures.getOrDefault(ScaleProbe.FAILED, 0.0).longValue();
                    if (failed > 0 && !excused.contains(phase)) {
                        failures.add(
                                "%d agents, %s: %s: %d"
                                        .formatted(agents, phase, ScaleProbe.FAILED, failed));
                    }
                }));
        return failures;
    }

    private static double highest(Map<String, Map<String, Double>> phases, String ending) {
        return phases.values().stream()
                .flatMap(figures -> figures.entrySet().stream())
                .filter(figure -> figure.getKey().endsWith(ending))
                .mapToDouble(Map.Entry::getValue)
                .max()
                .orElse(0);
    }

    private static String cell(Map<String, Double> figures, String name) {
        return Optional.ofNullable(figures.get(name)).map(ScaleReport::number).orElse("");
    }

    static String number(double value) {
        return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%,.0f", value);
    }

    /** By size, phase and name. */
    Value json() {
        Map<String, Value> sizes = new LinkedHashMap<>();
        fleets.forEach((agents, phases) -> {
            Map<String, Value> all = new LinkedHashMap<>();
            phases.forEach((phase, figures) -> {
                Map<String, Value> values = new LinkedHashMap<>();
                figures.forEach((name, value) -> values.put(name, Value.of(value)));
                all.put(phase, new Value.Mapping(values));
            });
            sizes.put(Integer.toString(agents), new Value.Mapping(all));
        });
        return new Value.Mapping(sizes);
    }
}
