package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.entry.RecordField.Location;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces the placeholders of a {@link ProcessingStep}, which the header of {@code steps.yaml}
 * lists. It runs after all other replacements, and {@link RecordField#quote} leaves no angle
 * bracket, so a user's text is never taken for a placeholder. Immutable.
 */
public final class StepTemplate {
    private final Map<String, Value> values;
    private final String limit;

    /**
     * @param fromSource the condition for data of the chosen source
     */
    public StepTemplate(
            CatalogueEntry entry, Map<String, Value> values, Optional<String> fromSource) {
        this.values = Map.copyOf(values);
        Optional<String> where =
                Optional.of(ParameterValues.text(values, ProcessingStep.WHERE.name()))
                        .filter(each -> !each.isEmpty())
                        .map(each -> where(entry, each));
        this.limit =
                Stream.concat(fromSource.stream(), where.stream())
                        .collect(Collectors.joining(" and "));
    }

    public String expand(String config) {
        return config.lines()
                .filter(line -> !limit.isEmpty() || !line.contains("<limit>"))
                .flatMap(this::atEachLocation)
                .map(line ->
                        line.replace("<limit>", limit)
                                        .replace(
                                                "<limit and>",
                                                limit.isEmpty() ? "" : limit + " and ")
                                        .replace(
                                                "<to>",
                                                RecordField.quote(
                                                        ParameterValues.text(values, "to")))
                                + "\n")
                .collect(Collectors.joining());
    }

    private Stream<String> atEachLocation(String line) {
        if (!line.contains("<field>")) {
            return Stream.of(line);
        }
        var field = new RecordField(ParameterValues.text(values, "field"));
        List<Location> locations = new ArrayList<>();
        if (!line.contains("<in resource>")) {
            locations.addAll(field.inRecord());
        }
        if (!line.contains("<in record>")) {
            locations.addAll(field.inResource());
        }
        return locations.stream().map(each -> at(each, line.replaceFirst("<in \\w+>", "")));
    }

    private static String at(Location location, String line) {
        String replaced =
                line.replace("<field>", location.path())
                        .replace("<guard and>", location.guard())
                        .replace("<root>", location.root());
        return location.keys().isEmpty()
                ? replaced
                : replaced.replace("<parent>", location.parent()).replace("<key>", location.key());
    }

    private static String where(CatalogueEntry entry, String fieldAndValue) {
        String[] parts = fieldAndValue.split("=", 2);
        String value = RecordField.quote(parts[1]);
        if (entry.step().flatMap(ProcessingStep::operator).isPresent()) {
            return "resource[%1$s] == %2$s or attributes[%1$s] == %2$s"
                    .formatted(RecordField.quote(parts[0]), value);
        }
        var field = new RecordField(parts[0]);
        List<Location> locations = new ArrayList<>(field.inResource());
        locations.addAll(
                entry.signals().contains("logs")
                        ? field.inRecord()
                        : List.of(new Location("datapoint.attributes", List.of(field.name()))));
        return locations.stream()
                .map(each -> "%sString(%s) == %s".formatted(each.guard(), each.path(), value))
                .collect(Collectors.joining(" or ", "(", ")"));
    }
}
