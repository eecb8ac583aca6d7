package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.domain.Role;
import dev.myriarch.testing.CompatibilityPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Holds the API against the list of documented operations: method, path, id, permission with the
 * lowest role, query parameters, fields of the request and of the answer. More of each is allowed.
 */
class ApiCompatibilityTest {
    private static final Pattern OBJECT = Pattern.compile("\\w+\\{(.*)}");

    private final Map<String, Object> document = document();

    /** One documented operation; {@code -} stands for nothing. */
    private record Documented(
            String method,
            String path,
            String id,
            String permission,
            String role,
            String query,
            String request,
            String status,
            String answer) {
        static Documented of(List<String> cells) {
            return new Documented(
                    cells.get(0),
                    cells.get(1),
                    cells.get(2),
                    cells.get(3),
                    cells.get(4),
                    cells.get(5),
                    cells.get(6),
                    cells.get(7),
                    cells.get(8));
        }
    }

    @Test
    void operationsAgreeButForThoseThatThePageNames() throws IOException {
        Map<String, List<String>> different = new TreeMap<>();
        Set<String> missing = new TreeSet<>();
        int agree = 0;
        for (List<String> cells : CompatibilityPage.list("operations.tsv")) {
            Documented documented = Documented.of(cells);
            Map<String, Object> operation = operation(documented);
            if (operation.isEmpty()) {
                missing.add(documented.id());
                continue;
            }
            List<String> differences = differences(documented, operation);
            if (differences.isEmpty()) {
                agree++;
            } else {
                different.put(documented.id(), differences);
            }
        }
        System.out.printf(
                "%d documented operations agree, %d differ: %s%n%d are not there yet: %s%n",
                agree, different.size(), different, missing.size(), String.join(", ", missing));
        // What others build later agrees or is named; what is there now does not go.
        assertThat(agree).isGreaterThanOrEqualTo(54);
        assertThat(different.keySet())
                .as("differences: %s", different)
                .isEqualTo(CompatibilityPage.named("Different operations"));
        assertThat(missing).isEmpty();
    }

    private Map<String, Object> operation(Documented documented) {
        return map(
                map(map(document.get("paths")).get(documented.path()))
                        .get(documented.method().toLowerCase(java.util.Locale.ROOT)));
    }

    private List<String> differences(Documented documented, Map<String, Object> operation) {
        List<String> differences = new ArrayList<>();
        if (!documented.id().equals(operation.get("operationId"))) {
            differences.add("operationId " + operation.get("operationId"));
        }
        String permission = String.valueOf(operation.get("x-permission"));
        if (!documented.permission().equals(permission)) {
            differences.add("permission " + permission);
        }
        if (!documented.role().equals("-") && !lowestRole(permission).equals(documented.role())) {
            differences.add("role " + lowestRole(permission));
        }
        Set<String> parameters = parameters(operation);
        names(documented.query()).stream()
                .filter(name -> !parameters.contains(name))
                .forEach(name -> differences.add("parameter " + name));
        Set<String> request = fields(map(operation.get("requestBody")));
        names(documented.request()).stream()
                .filter(name -> !request.contains(name))
                .forEach(name -> differences.add("request " + name));
        differences.addAll(answer(documented, map(operation.get("responses"))));
        return differences;
    }

    private List<String> answer(Documented documented, Map<String, Object> responses) {
        String status = documented.status().split(",")[0];
        if (!responses.containsKey(status)) {
            return List.of("status " + responses.keySet());
        }
        Matcher object = OBJECT.matcher(documented.answer());
        if (!object.matches()) {
            return List.of();
        }
        Set<String> fields = fields(resolved(responses.get(status)));
        // No client can rely on what may be absent.
        String required = object.group(1).replaceAll("\\w+\\?,?", "").replaceAll(",$", "");
        return names(required).stream()
                .filter(name -> !fields.contains(name))
                .map(name -> "answer " + name)
                .toList();
    }

    /** {@code a:string,b?} as {@code a} and {@code b}. */
    private static List<String> names(String cell) {
        if (cell.equals("-") || cell.equals("*")) {
            return List.of();
        }
        return Arrays.stream(cell.split(",")).map(name -> name.replaceAll("[:?].*", "")).toList();
    }

    private static String lowestRole(String permission) {
        return Arrays.stream(Role.values())
                .filter(role -> role.permits(permission))
                .findFirst()
                .orElseThrow()
                .text();
    }

    private Set<String> parameters(Map<String, Object> operation) {
        Set<String> names = new TreeSet<>();
        if (operation.get("parameters") instanceof List<?> parameters) {
            parameters.forEach(each -> names.add(String.valueOf(resolved(each).get("name"))));
        }
        return names;
    }

    /** The fields of the JSON object in a body. */
    private Set<String> fields(Map<String, Object> body) {
        Map<String, Object> json = map(map(body.get("content")).get("application/json"));
        return map(resolved(json.get("schema")).get("properties")).keySet();
    }

    private Map<String, Object> resolved(@Nullable Object node) {
        Map<String, Object> map = map(node);
        if (!(map.get("$ref") instanceof String reference)) {
            return map;
        }
        Map<String, Object> found = document;
        for (String part : reference.substring(2).split("/")) {
            found = map(found.get(part));
        }
        return found;
    }

    private static Map<String, Object> document() {
        try {
            return map(
                    new Load(LoadSettings.builder().build())
                            .loadFromString(Files.readString(Path.of("api/openapi.yaml"))));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(@Nullable Object value) {
        return value == null ? Map.of() : (Map<String, Object>) Objects.requireNonNull(value);
    }
}
