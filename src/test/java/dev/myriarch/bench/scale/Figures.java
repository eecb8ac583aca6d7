package dev.myriarch.bench.scale;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of one server in one run, and its failures by reason. Confined to one thread. */
final class Figures {
    private final Map<Figure, Double> values = new EnumMap<>(Figure.class);
    private final Map<String, Long> failures = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    Figures put(Figure figure, double value) {
        if (!Double.isFinite(value)) {
            throw new AssertionError(figure + " could not be measured; use more agents or seconds");
        }
        values.put(figure, value);
        return this;
    }

    Figures put(Figure figure, long count) {
        return put(figure, (double) count);
    }

    Figures put(Figure server, Figure database, Cpu cpu) {
        return put(server, cpu.server()).put(database, cpu.database());
    }

    Figures failed(Map<String, Long> byReason) {
        failures.putAll(byReason);
        return put(Figure.FAILURES, failures.values().stream().mapToLong(each -> each).sum());
    }

    /** Adds a measurement that has no goal, for the table's details. */
    Figures note(String line) {
        notes.add(line);
        return this;
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    static Map<String, Long> count(Stream<String> texts) {
        return texts.collect(
                Collectors.groupingBy(text -> text, TreeMap::new, Collectors.counting()));
    }

    /** Fails for a figure that was not measured. */
    double get(Figure figure) {
        Double value = values.get(figure);
        if (value == null) {
            throw new AssertionError("the results have no figure " + figure);
        }
        return value;
    }

    Cpu cpu(Figure server, Figure database) {
        return new Cpu(get(server), get(database));
    }

    Map<String, Long> failures() {
        return new TreeMap<>(failures);
    }

    /** The run in the middle, by the sum of these two figures. */
    static Cpu median(List<Figures> runs, Figure server, Figure database) {
        List<Cpu> sorted =
                runs.stream()
                        .map(run -> run.cpu(server, database))
                        .sorted(Comparator.comparingDouble(Cpu::total))
                        .toList();
        return sorted.get(sorted.size() / 2);
    }

    Value json() {
        Map<String, Value> figures = new LinkedHashMap<>();
        values.forEach((figure, value) -> figures.put(figure.name(), Value.of(value)));
        Map<String, Value> reasons = new LinkedHashMap<>();
        failures.forEach((reason, count) -> reasons.put(reason, Value.of(count)));
        return new Value.Mapping(
                Map.of(
                        "figures",
                        new Value.Mapping(figures),
                        "failures",
                        new Value.Mapping(reasons),
                        "notes",
                        new Value.Sequence(notes.stream().<Value>map(Value::of).toList())));
    }

    static Figures of(Value json) {
        Figures read = new Figures();
        numbers(json.at("figures")).forEach((name, value) -> read.put(Figure.valueOf(name), value));
        numbers(json.at("failures"))
                .forEach((reason, count) -> read.failures.put(reason, count.longValue()));
        read.notes.addAll(json.at("notes").textsOrEmpty());
        return read;
    }

    private static Map<String, Double> numbers(Value json) {
        Map<String, Double> all = new LinkedHashMap<>();
        if (json instanceof Value.Mapping(Map<String, Value> fields)) {
            fields.forEach((name, value) -> {
                switch (value) {
                    case Value.Decimal(double number) -> all.put(name, number);
                    case Value.Int number -> all.put(name, number.value().doubleValue());
                    default -> throw new AssertionError("the results have no number for " + name);
                }
            });
        }
        return all;
    }
}
