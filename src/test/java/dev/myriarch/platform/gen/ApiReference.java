package dev.myriarch.platform.gen;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonParser;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.Role;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders the OpenAPI contract as Markdown. */
record ApiReference(Value contract) {
    private static final String GENERATED =
            "<!-- Generated from api/openapi.yaml by ApiReferenceTest with -Dgolden.update=true; edit there. -->\n";

    private static final String SCHEMAS_PAGE = "api-schemas.md";
    private static final Pattern CODE_OR_TAG = Pattern.compile("`[^`]*`|<");
    private static final List<String> CONSTRAINTS =
            List.of("minimum", "maximum", "minLength", "maxLength", "maxItems", "default");

    private record Endpoint(String method, String path, Value operation) {
        String title() {
            return method.toUpperCase(Locale.ROOT) + " " + path;
        }

        String tag() {
            return operation.at("tags").textsOrEmpty().getFirst();
        }
    }

    String operationsPage() {
        Map<String, List<Endpoint>> byTag =
                endpoints().stream().collect(groupingBy(Endpoint::tag, TreeMap::new, toList()));
        StringBuilder page = new StringBuilder(introduction(byTag));
        page.append(
                "\n## Errors\n\nAn error is a [Problem](api-schemas.md#problem) with one of these codes.\n");
        page.append("\n| `code` | Status | Meaning |\n| --- | --- | --- |\n");
        for (ErrorCode code : ErrorCode.values()) {
            page.append(
                    "| `%s` | %d | %s |\n".formatted(code.text(), code.status(), meaning(code)));
        }
        byTag.forEach((tag, endpoints) -> {
            page.append(
                    "\n## %s\n\n| Operation | Purpose |\n| --- | --- |\n".formatted(heading(tag)));
            for (Endpoint endpoint : endpoints) {
                page.append(
                        "| [`%s`](#%s) | %s |\n"
                                .formatted(
                                        endpoint.title(),
                                        anchor(endpoint.title()),
                                        cell(text(endpoint.operation().at("summary")))));
            }
            endpoints.forEach(endpoint -> page.append(section(endpoint)));
        });
        return page.toString();
    }

    private static String meaning(ErrorCode code) {
        return switch (code) {
            case BAD_REQUEST ->
                    "A parameter or the body is malformed or unknown; `detail` names it";
            case UNAUTHORIZED -> "The token or session is missing, expired or revoked";
            case CSRF_FAILED ->
                    "A session's request lacks a valid `X-CSRF-Token`, or comes from another site";
            case FORBIDDEN -> "The caller's role or fleets do not allow the operation";
            case NOT_FOUND ->
                    "The path or object does not exist, or is in a fleet that the caller cannot see";
            case METHOD_NOT_ALLOWED -> "The path does not take this HTTP method";
            case CONFLICT ->
                    "Another change is in the way, such as a live rollout; read the object again before you retry";
            case PRECONDITION_FAILED ->
                    "The object's state does not allow the action, as with a restart of an offline agent";
            case PAYLOAD_TOO_LARGE -> "The body exceeds the operation's limit";
            case UNSUPPORTED_MEDIA_TYPE -> "The operation does not take this `Content-Type`";
            case VALIDATION_FAILED ->
                    "The request is well-formed, but a value is not acceptable; `detail` says which";
            case TOO_MANY_REQUESTS -> "The caller has reached a rate limit; retry later";
            case INTERNAL ->
                    "A fault in the server; search its log for the response's `X-Request-Id`";
            case UNAVAILABLE -> "The replica is overloaded or cannot use its database; retry later";
        };
    }

    private String introduction(Map<String, List<Endpoint>> byTag) {
        return """
        # REST API

        %s
        Paths are below `/api/v1`. Authenticate with a [service token](../operate/signing-in.md):

        ```sh
        curl -H "Authorization: Bearer $MYRCTL_TOKEN" 'https://myriarch.example.com/api/v1/agents?status=online'
        ```

        Request and response bodies are JSON unless noted; their fields are under [schemas](api-schemas.md).
        Generate clients from [the OpenAPI contract](../../api/openapi.yaml). The `configSync` value `drift` means "waiting for rollout".

        Operations: %s.

        ## Conventions

        %s
        """
                .formatted(
                        GENERATED,
                        byTag.keySet().stream()
                                .map(tag -> "[%s](#%s)".formatted(tag, anchor(heading(tag))))
                                .collect(joining(", ")),
                        text(contract.at("info").at("description")));
    }

    private List<Endpoint> endpoints() {
        List<Endpoint> endpoints = new ArrayList<>();
        contract.at("paths")
                .entriesOrEmpty()
                .forEach((path, methods) ->
                        methods.entriesOrEmpty()
                                .entrySet()
                                .forEach(method ->
                                        endpoints.add(
                                                new Endpoint(
                                                        method.getKey(),
                                                        path,
                                                        method.getValue()))));
        return endpoints;
    }

    private String section(Endpoint endpoint) {
        Value operation = endpoint.operation();
        StringBuilder section = new StringBuilder("\n### " + endpoint.title() + "\n\n");
        section.append(text(operation.at("summary"))).append(".");
        String description = prose(text(operation.at("description")));
        section.append(description.isEmpty() ? "" : " " + description).append("\n\n");
        section.append("- Permission: ").append(permission(operation)).append("\n");
        Value request = operation.at("requestBody");
        if (!request.entriesOrEmpty().isEmpty()) {
            section.append("- Request body")
                    .append(isTrue(request.at("required")) ? "" : " (optional)");
            section.append(": ").append(content(request)).append("\n");
        }
        operation
                .at("responses")
                .entriesOrEmpty()
                .forEach((status, reference) -> {
                    if (!status.equals("default")) {
                        Value response = resolve(reference);
                        String body = content(response);
                        section.append(
                                "- %s: %s"
                                        .formatted(
                                                status, prose(text(response.at("description")))));
                        section.append(body.isEmpty() ? "\n" : " → " + body + "\n");
                    }
                });
        section.append(parameters(operation)).append(example("Example request", request));
        operation
                .at("responses")
                .entriesOrEmpty()
                .values()
                .forEach(response -> section.append(example("Example response", response)));
        return section.toString();
    }

    private static String example(String title, Value message) {
        Value example = message.at("content").at("application/json").at("example");
        if (example.entriesOrEmpty().isEmpty()) {
            return "";
        }
        String json =
                new GsonBuilder()
                        .setPrettyPrinting()
                        .disableHtmlEscaping()
                        .create()
                        .toJson(JsonParser.parseString(Json.write(example)));
        return "\n%s:\n\n```json\n%s\n```\n".formatted(title, json);
    }

    private String parameters(Value operation) {
        String rows =
                operation.at("parameters").elementsOrEmpty().stream()
                        .map(this::resolve)
                        .map(parameter ->
                                "| `%s`%s | %s | %s | %s |\n"
                                        .formatted(
                                                text(parameter.at("name")),
                                                isTrue(parameter.at("required"))
                                                        ? " (required)"
                                                        : "",
                                                text(parameter.at("in")),
                                                type(parameter.at("schema"), SCHEMAS_PAGE),
                                                meaning(parameter)))
                        .collect(joining());
        return rows.isEmpty()
                ? ""
                : "\n| Parameter | In | Type | Meaning |\n| --- | --- | --- | --- |\n" + rows;
    }

    private static String permission(Value operation) {
        String permission = text(operation.at("x-permission"));
        String scoped = isTrue(operation.at("x-fleet-scoped")) ? ", fleet-scoped" : "";
        return switch (permission) {
            case "public" -> "none";
            case "custom" -> "the credential described above";
            default ->
                    "`%s` (%s role)%s"
                            .formatted(
                                    permission,
                                    Arrays.stream(Role.values())
                                            .filter(role -> role.permits(permission))
                                            .findFirst()
                                            .orElseThrow()
                                            .text(),
                                    scoped);
        };
    }

    private static String content(Value message) {
        return message.at("content").entriesOrEmpty().entrySet().stream()
                .map(media ->
                        media.getKey().equals("application/json")
                                ? type(media.getValue().at("schema"), SCHEMAS_PAGE)
                                : "`" + media.getKey() + "`")
                .collect(joining(" or "));
    }

    String schemasPage() {
        StringBuilder page = new StringBuilder("# REST API schemas\n\n" + GENERATED);
        page.append(
                "\nThe request and response bodies of [the REST API](api.md). A field marked `?` is optional.\n");
        new TreeMap<>(contract.at("components").at("schemas").entriesOrEmpty())
                .forEach((name, schema) -> page.append(schemaSection(name, schema)));
        return page.toString();
    }

    private static String schemaSection(String name, Value schema) {
        StringBuilder section = new StringBuilder("\n## " + name + "\n\n");
        String description = prose(text(schema.at("description")));
        section.append(description.isEmpty() ? "" : description + "\n\n");
        if (schema.at("properties").entriesOrEmpty().isEmpty()) {
            return section + "Type: " + type(schema, "") + "\n";
        }
        section.append("| Field | Type | Meaning |\n| --- | --- | --- |\n");
        List<String> required = schema.at("required").textsOrEmpty();
        for (Map.Entry<String, Value> field : schema.at("properties").entriesOrEmpty().entrySet()) {
            section.append(
                    "| `%s`%s | %s | %s |\n"
                            .formatted(
                                    field.getKey(),
                                    required.contains(field.getKey()) ? "" : "?",
                                    type(field.getValue(), ""),
                                    meaning(field.getValue())));
        }
        return section.toString();
    }

    /** A schema in a few words, with links to the named schemas on {@code page}. */
    private static String type(Value schema, String page) {
        String name = text(schema.at("$ref")).replaceFirst(".*/", "");
        if (!name.isEmpty()) {
            return "[%s](%s#%s)".formatted(name, page, anchor(name));
        }
        List<Value> choices = schema.at("enum").elementsOrEmpty();
        String format = text(schema.at("format"));
        Value values = schema.at("additionalProperties");
        String type;
        if (!choices.isEmpty()) {
            type = choices.stream().map(each -> "`" + text(each) + "`").collect(joining(", "));
        } else if (text(schema.at("type")).equals("array")) {
            type = "list of " + type(schema.at("items"), page);
        } else if (!values.entriesOrEmpty().isEmpty()) {
            type = "map of " + type(values, page);
        } else {
            type = format.isEmpty() ? text(schema.at("type")) : format;
        }
        String constraints =
                CONSTRAINTS.stream()
                        .filter(key -> !text(schema.at(key)).isEmpty())
                        .map(key -> key + " " + text(schema.at(key)))
                        .collect(joining(", "));
        return (type.isEmpty() ? "any" : type)
                + (constraints.isEmpty() ? "" : " (" + constraints + ")");
    }

    private static String meaning(Value node) {
        return cell(text(node.at("description")));
    }

    private Value resolve(Value node) {
        String reference = text(node.at("$ref"));
        if (reference.isEmpty()) {
            return node;
        }
        Value target = contract;
        for (String key : reference.substring("#/".length()).split("/", -1)) {
            target = target.at(key);
        }
        return target;
    }

    private static boolean isTrue(Value value) {
        return value.equals(Value.of(true));
    }

    private static String text(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text.strip();
            case Value.Int number -> number.value().toString();
            case Value.Bool(boolean truth) -> Boolean.toString(truth);
            default -> "";
        };
    }

    private static String heading(String tag) {
        return tag.equals("gitops")
                ? "GitOps"
                : Character.toUpperCase(tag.charAt(0)) + tag.substring(1);
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 _-]", "").replace(' ', '-');
    }

    /** One line in which Markdown sees no HTML. */
    private static String prose(String text) {
        return CODE_OR_TAG
                .matcher(text.strip().replaceAll("\\s+", " "))
                .replaceAll(match ->
                        match.group().equals("<")
                                ? "&lt;"
                                : Matcher.quoteReplacement(match.group()));
    }

    static String cell(String text) {
        return prose(text).replace("|", "\\|");
    }
}
