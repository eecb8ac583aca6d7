package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.remote.RestClient.Parameter;
import dev.myriarch.platform.gen.Parameter.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns {@code --filter} and {@code --query} into the query parameters of a list. */
final class ListFilters {
    private static final String SEARCH = "q";

    private ListFilters() {}

    /**
     * For agents, a filter that is no parameter of the API, or has a value that the parameter
     * lacks, is a search term. Several filters of one name are alternatives, as in the API. A
     * filter with an unknown name is an error, so a search with such a term is strict.
     */
    static List<Parameter> parameters(
            ResourceTable kind, List<String> filters, Optional<String> search) {
        Map<String, List<Parameter>> byName =
                filters.stream()
                        .map(ListFilters::parse)
                        .collect(
                                Collectors.groupingBy(
                                        Parameter::name, LinkedHashMap::new, Collectors.toList()));
        List<Parameter> parameters = new ArrayList<>();
        List<String> terms = new ArrayList<>(search.stream().toList());
        byName.forEach((name, values) -> {
            if (name.equals(SEARCH)) {
                values.forEach(each -> terms.add(each.value()));
            } else if (kind != ResourceTable.AGENTS
                    || values.stream().allMatch(each -> isParameter(kind, each))) {
                parameters.addAll(values);
            } else {
                terms.add(
                        values.stream().map(ListFilters::term).collect(Collectors.joining(" OR ")));
                if (!byName.containsKey(ResourceClient.STRICT.name())
                        && !parameters.contains(ResourceClient.STRICT)) {
                    parameters.add(ResourceClient.STRICT);
                }
            }
        });
        if (!terms.isEmpty()) {
            if (kind.operation().query().stream().noneMatch(each -> each.name().equals(SEARCH))) {
                throw CommandException.trouble(
                        "%s can't be searched; use --filter NAME=VALUE".formatted(kind.text()));
            }
            // The parentheses keep an OR in one search from applying to the others.
            boolean isGrouped = kind == ResourceTable.AGENTS && terms.size() > 1;
            parameters.add(
                    new Parameter(
                            SEARCH,
                            isGrouped
                                    ? "(" + String.join(") (", terms) + ")"
                                    : String.join(" ", terms)));
        }
        return parameters;
    }

    private static Parameter parse(String filter) {
        int equals = filter.indexOf('=');
        if (equals < 1) {
            throw CommandException.trouble(
                    "a filter must be NAME=VALUE, not \"%s\"; --query takes a search"
                            .formatted(filter));
        }
        return new Parameter(filter.substring(0, equals), filter.substring(equals + 1));
    }

    private static String term(Parameter filter) {
        String value = filter.value();
        if (value.isEmpty()) {
            throw CommandException.trouble("the filter %s has no value".formatted(filter.name()));
        }
        return filter.name()
                + "="
                + (value.matches("[^\"]*[\\s()][^\"]*") ? '"' + value + '"' : value);
    }

    private static boolean isParameter(ResourceTable kind, Parameter filter) {
        return kind.operation().query().stream()
                .filter(each -> each.name().equals(filter.name()))
                .anyMatch(each ->
                        !(each.type() instanceof Text(int _, List<String> allowed))
                                || allowed.isEmpty()
                                || allowed.contains(filter.value()));
    }
}
