import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads the paths and schemas of an OpenAPI document. */
final class DocumentReader {
    private static final Set<String> METHODS = Set.of("get", "post", "put", "patch", "delete");

    ApiModel read(String yaml) {
        Node document = new Node("document", load(yaml));
        Node components = document.child("components");
        Node schemas = components.child("schemas");
        Set<String> names = schemas.map().keySet();
        TypeReader types = new TypeReader(Set.copyOf(names));
        List<ApiModel.Schema> records = new ArrayList<>();
        for (String name : names) {
            records.add(types.schema(name, schemas.child(name).named("schema " + name)));
        }
        return new ApiModel(operations(document.child("paths"), components, types), records);
    }

    private static Object load(String yaml) {
        try {
            return new Load(LoadSettings.builder().build()).loadFromString(yaml);
        } catch (YamlEngineException e) {
            throw new DocumentException("document", "is not YAML: " + e.getMessage());
        }
    }

    private static List<ApiModel.Operation> operations(
            Node paths, Node components, TypeReader types) {
        List<ApiModel.Operation> operations = new ArrayList<>();
        Set<String> identifiers = new HashSet<>();
        for (String pattern : paths.map().keySet()) {
            Node path = paths.child(pattern);
            for (String method : path.map().keySet()) {
                String where = method.toUpperCase(Locale.ROOT) + " " + pattern;
                if (!METHODS.contains(method)) {
                    throw new DocumentException(
                            where, "is not a method; parameters belong into the operations");
                }
                ApiModel.Operation operation =
                        operation(
                                method,
                                pattern,
                                path.child(method).named(where),
                                components,
                                types);
                if (!identifiers.add(operation.operationId())) {
                    throw new DocumentException(
                            where,
                            "operationId " + operation.operationId() + " is taken; choose another");
                }
                operations.add(operation);
            }
        }
        return operations;
    }

    private static ApiModel.Operation operation(
            String method, String pattern, Node node, Node components, TypeReader types) {
        String permission = node.text("x-permission");
        if (!permission.matches("[a-z_]+(:[a-z_]+)?")) {
            throw new DocumentException(
                    node.where(),
                    "x-permission "
                            + permission
                            + " is not public, custom, read or <object>:<action> in lower case");
        }
        String operationId = node.text("operationId");
        if (!operationId.matches("[a-z][A-Za-z0-9]*")) {
            throw new DocumentException(node.where(), "operationId must be in camelCase");
        }
        return new ApiModel.Operation(
                method.toUpperCase(Locale.ROOT),
                pattern,
                operationId,
                permission,
                node.flag("x-fleet-scoped"),
                isForHosts(node, permission),
                maxBodyBytes(node),
                query(node, components, types),
                result(node, components, types));
    }

    /** An operation that needs a role is for users. Any other one has to declare its callers. */
    private static boolean isForHosts(Node operation, String permission) {
        boolean isOpen = permission.equals("public") || permission.equals("custom");
        if (isOpen != operation.map().containsKey("x-for-hosts")) {
            throw new DocumentException(
                    operation.where(),
                    isOpen
                            ? "has no x-for-hosts; true puts it on the agents' listener, false on the main one"
                            : "x-for-hosts needs x-permission public or custom, because hosts have no role");
        }
        return operation.flag("x-for-hosts");
    }

    /** A little for an operation without a body: some clients send an empty object. */
    private static int maxBodyBytes(Node operation) {
        boolean hasBody = operation.optional("requestBody").isPresent();
        long bytes = operation.integer("x-max-body").orElse(hasBody ? 64L << 10 : 1L << 10);
        if (bytes < 1 || bytes > 64 << 20) {
            throw new DocumentException(
                    operation.where(), "x-max-body must be a number of bytes up to 64 MiB");
        }
        return (int) bytes;
    }

    private static List<ApiModel.Parameter> query(
            Node operation, Node components, TypeReader types) {
        List<ApiModel.Parameter> parameters = new ArrayList<>();
        for (Node entry : operation.list("parameters")) {
            Node parameter = resolve(entry, components, "parameter");
            if (parameter.text("in").equals("query")) {
                parameters.add(types.parameter(parameter));
            }
        }
        return parameters;
    }

    private static Optional<String> result(Node operation, Node components, TypeReader types) {
        return operation.optional("responses").stream()
                .flatMap(all ->
                        all.map().keySet().stream()
                                .filter(status -> status.startsWith("2"))
                                .map(all::child))
                .flatMap(each -> resolve(each, components, "response").optional("content").stream())
                .flatMap(content -> content.optional("application/json").stream())
                .flatMap(json -> types.referenced(json.child("schema")).stream())
                .findFirst();
    }

    /**
     * @param kind parameter or response
     */
    private static Node resolve(Node entry, Node components, String kind) {
        Optional<String> reference = entry.optionalText("$ref");
        if (reference.isEmpty()) {
            return entry;
        }
        String name = reference.get().replace("#/components/" + kind + "s/", "");
        return components
                .optional(kind + "s")
                .flatMap(node -> node.optional(name))
                .orElseThrow(() ->
                        new DocumentException(
                                entry.where(),
                                reference.get()
                                        + " is not there; add it to components."
                                        + kind
                                        + "s"))
                .named(kind + " " + name);
    }

    /** A part of the document that knows where it is. */
    record Node(String where, Object value) {
        Node named(String name) {
            return new Node(name, value);
        }

        Map<String, Object> map() {
            if (value instanceof Map<?, ?> map) {
                @SuppressWarnings("unchecked")
                Map<String, Object> checked = (Map<String, Object>) map;
                for (Object key : map.keySet()) {
                    if (!(key instanceof String)) {
                        throw new DocumentException(where, "the key " + key + " needs quotes");
                    }
                }
                return checked;
            }
            throw new DocumentException(where, "must be a mapping");
        }

        Optional<Node> optional(String key) {
            Object child = map().get(key);
            return child == null
                    ? Optional.empty()
                    : Optional.of(new Node(where + "." + key, child));
        }

        Node child(String key) {
            return optional(key)
                    .orElseThrow(() -> new DocumentException(where, "has no " + key + "; add it"));
        }

        Optional<String> optionalText(String key) {
            return optional(key)
                    .map(node -> {
                        if (node.value instanceof String text) {
                            return text;
                        }
                        throw new DocumentException(node.where, "must be a string");
                    });
        }

        String text(String key) {
            return optionalText(key)
                    .orElseThrow(() -> new DocumentException(where, "has no " + key + "; add it"));
        }

        /** The elements of a list; absent is empty. */
        List<Node> list(String key) {
            Optional<Node> node = optional(key);
            if (node.isEmpty()) {
                return List.of();
            }
            if (!(node.get().value instanceof List<?> elements)) {
                throw new DocumentException(node.get().where, "must be a list");
            }
            List<Node> nodes = new ArrayList<>();
            for (Object element : elements) {
                nodes.add(new Node(node.get().where + "[" + nodes.size() + "]", element));
            }
            return nodes;
        }

        List<String> texts(String key) {
            List<String> texts = new ArrayList<>();
            for (Node element : list(key)) {
                if (!(element.value instanceof String text)) {
                    throw new DocumentException(element.where, "must be a string; quote it");
                }
                texts.add(text);
            }
            return texts;
        }

        /** Absent is false. */
        boolean flag(String key) {
            return optional(key)
                    .map(node -> {
                        if (node.value instanceof Boolean truth) {
                            return truth;
                        }
                        throw new DocumentException(node.where, "must be true or false");
                    })
                    .orElse(false);
        }

        Optional<Long> integer(String key) {
            return optional(key)
                    .map(node -> {
                        if (node.value instanceof Integer || node.value instanceof Long) {
                            return ((Number) node.value).longValue();
                        }
                        throw new DocumentException(node.where, "must be an integer");
                    });
        }
    }
}
