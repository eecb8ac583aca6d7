package dev.myriarch.app.alias.api;

import static dev.myriarch.app.alias.api.Contract.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.alias.metrics.MetricAliases;
import dev.myriarch.app.alias.settings.SettingAlias;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the tables of aliases with the contract, and generates the tables of the manual. */
class AliasTablesTest {
    private static final Contract CONTRACT = Contract.read("api/openapi.yaml");
    private static final Path PAGE = Path.of("docs/reference/deprecations.md");

    /** An operation of the contract. */
    private record Described(String method, String pattern, Value node) {
        String id() {
            return text(node.at("operationId"));
        }

        String route() {
            return method + " " + pattern;
        }
    }

    @Test
    void routesEqualThoseOfTheContract() {
        List<Described> described = operations().filter(each -> isAlias(each.node())).toList();

        assertThat(described)
                .extracting(each ->
                        new Route(
                                each.method(),
                                each.pattern(),
                                each.id(),
                                text(each.node().at("x-permission"))))
                .containsExactlyInAnyOrderElementsOf(new ApiAliases().routes());
        for (RouteAlias alias : RouteAlias.ALL) {
            Value node =
                    described.stream()
                            .filter(each -> each.id().equals(alias.operationId()))
                            .findFirst()
                            .orElseThrow()
                            .node();
            Operation replacement = alias.replacement();
            assertThat(text(node.at("x-alias-of")))
                    .contains(replacement.method() + " " + replacement.pattern());
            assertThat(node.at("x-fleet-scoped").equals(Value.of(true)))
                    .isEqualTo(replacement.isFleetScoped());
            assertThat(text(node.at("x-deprecated-since")) + "T00:00:00Z")
                    .isEqualTo(ApiAliases.SINCE.toString());
        }
    }

    @Test
    void parametersEqualThoseOfTheContract() {
        Map<String, Map<String, String>> described = new HashMap<>();
        operations()
                .forEach(operation ->
                        operation.node().at("parameters").elementsOrEmpty().stream()
                                .map(CONTRACT::resolve)
                                .filter(AliasTablesTest::isAlias)
                                .forEach(parameter ->
                                        described
                                                .computeIfAbsent(
                                                        operation.id(), _ -> new HashMap<>())
                                                .put(
                                                        text(parameter.at("name")),
                                                        text(parameter.at("x-alias-of")))));

        assertThat(described).isEqualTo(QueryAliases.PARAMETERS);
    }

    @Test
    void fieldsEqualThoseOfTheContract() {
        Map<String, Map<String, String>> described = fields();

        assertThat(described.keySet()).isEqualTo(FieldAliases.FIELDS.keySet());
        FieldAliases.FIELDS.forEach((schema, fields) ->
                assertThat(fields)
                        .extracting(FieldAliases.Field::name)
                        .containsExactlyElementsOf(
                                described.getOrDefault(schema, Map.of()).keySet()));
    }

    @Test
    void fieldsAreAddedWhereverAResponseHasTheirSchema() {
        operations()
                .filter(operation -> !isAlias(operation.node()))
                .forEach(operation -> {
                    List<FieldAliases.Location> found = new ArrayList<>();
                    locate(Contract.responseSchema(operation.node()), List.of(), found);
                    assertThat(FieldAliases.LOCATIONS.getOrDefault(operation.id(), List.of()))
                            .as(operation.id())
                            .containsExactlyInAnyOrderElementsOf(found);
                });
    }

    private static void locate(Value node, List<String> path, List<FieldAliases.Location> found) {
        if (!Bodies.isPresent(node) || path.size() > 8) {
            return;
        }
        if (FieldAliases.FIELDS.containsKey(Contract.referenced(node))) {
            found.add(new FieldAliases.Location(Contract.referenced(node), path));
        }
        Value schema = CONTRACT.resolve(node);
        locate(schema.at("items"), path, found);
        schema.at("properties")
                .entriesOrEmpty()
                .forEach((name, property) ->
                        locate(
                                property,
                                Stream.concat(path.stream(), Stream.of(name)).toList(),
                                found));
    }

    /**
     * The text of the page is kept; {@code -Dgolden.update=true} rewrites the rows of its tables.
     */
    @Test
    void theManualListsEveryAlias() throws IOException {
        Map<String, Stream<String>> tables = new LinkedHashMap<>();
        tables.put(
                "Route",
                operations()
                        .filter(each -> isAlias(each.node()))
                        .map(each -> row(each.route(), text(each.node().at("x-alias-of")))));
        tables.put("Query parameter", parameterRows());
        tables.put(
                "Response field",
                fields().entrySet().stream()
                        .flatMap(schema ->
                                schema.getValue().entrySet().stream()
                                        .map(field ->
                                                row(
                                                        schema.getKey() + "." + field.getKey(),
                                                        field.getValue()))));
        tables.put(
                "Setting",
                SettingAlias.ALL.stream().map(alias -> row(alias.name(), alias.replacement())));
        tables.put(
                "Metric",
                MetricAliases.NAMES.stream().map(alias -> row(alias.name(), alias.replacement())));
        tables.put(
                "Label",
                MetricAliases.LABELS.stream()
                        .map(label ->
                                row(
                                        label.metric() + "{" + label.name() + "}",
                                        label.replacement())));

        String page = Files.readString(PAGE);
        for (Map.Entry<String, Stream<String>> table : tables.entrySet()) {
            String header = "| " + table.getKey() + " | Use instead |\n| --- | --- |\n";
            assertThat(page).containsOnlyOnce(header);
            page =
                    page.replaceFirst(
                            Pattern.quote(header) + "(\\|.*\n)*",
                            Matcher.quoteReplacement(
                                    header + String.join("", table.getValue().toList())));
        }
        GoldenFiles.checkFile(PAGE, page);
    }

    private static Stream<String> parameterRows() {
        Stream<String> names =
                operations()
                        .flatMap(operation ->
                                new TreeMap<>(
                                                QueryAliases.PARAMETERS.getOrDefault(
                                                        operation.id(), Map.of()))
                                        .entrySet().stream()
                                                .map(each ->
                                                        row(
                                                                operation.route()
                                                                        + "?"
                                                                        + each.getKey(),
                                                                each.getValue())));
        Stream<String> sorts =
                new TreeMap<>(QueryAliases.SORTS)
                        .entrySet().stream()
                                .map(each ->
                                        row(
                                                "GET /agents?sort=" + each.getKey(),
                                                "sort=" + each.getValue()));
        return Stream.concat(names, sorts);
    }

    private static String row(String name, String replacements) {
        return "| `%s` | `%s` |\n".formatted(name, replacements.replace(", ", "`, `"));
    }

    /** By schema: each alias field and its replacement. */
    private static Map<String, Map<String, String>> fields() {
        Map<String, Map<String, String>> fields = new TreeMap<>();
        Bodies.at(CONTRACT.document(), "components.schemas")
                .entriesOrEmpty()
                .forEach((schema, node) ->
                        node.at("properties")
                                .entriesOrEmpty()
                                .forEach((name, property) -> {
                                    if (isAlias(property)) {
                                        fields.computeIfAbsent(schema, _ -> new LinkedHashMap<>())
                                                .put(name, text(property.at("x-alias-of")));
                                    }
                                }));
        return fields;
    }

    private static Stream<Described> operations() {
        return CONTRACT.document().at("paths").entriesOrEmpty().entrySet().stream()
                .flatMap(path ->
                        path.getValue().entriesOrEmpty().entrySet().stream()
                                .map(method ->
                                        new Described(
                                                method.getKey().toUpperCase(Locale.ROOT),
                                                path.getKey(),
                                                method.getValue())));
    }

    private static boolean isAlias(Value node) {
        return Bodies.isPresent(node.at("x-alias-of"));
    }
}
