import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Source text of the view of one schema. One line per method, because every build compiles it. */
final class ViewSource {
    private final ApiModel.Schema schema;
    private final StringBuilder members = new StringBuilder();
    private final Set<String> methods = new HashSet<>(Set.of("raw", "isPresent"));

    private ViewSource(ApiModel.Schema schema) {
        this.schema = schema;
    }

    /** By file name. A schema whose name ends in Request is in no response, and gets no view. */
    static Map<String, String> files(ApiModel model) {
        Map<String, String> files = new TreeMap<>();
        for (ApiModel.Schema schema : model.schemas()) {
            if (!schema.name().endsWith("Request")) {
                files.put(
                        schema.name() + "View.java",
                        new ViewSource(schema).source(model.operations()));
            }
        }
        return files;
    }

    private String source(List<ApiModel.Operation> operations) {
        String name = schema.name() + "View";
        for (ApiModel.Operation operation : operations) {
            if (operation.result().equals(Optional.of(schema.name()))) {
                members.append(
                        "    public static final Call<%1$s> %2$s = new Call<>(Operation.%2$s, %1$s::new);\n"
                                .formatted(
                                        name,
                                        OperationSource.constantName(operation.operationId())));
            }
        }
        String imports = members.isEmpty() ? "" : "import dev.myriarch.platform.gen.Operation;\n";
        schema.properties().forEach(this::accessors);
        if (schema.properties().stream()
                .anyMatch(each -> each.type() instanceof ApiModel.Type.Password)) {
            members.append("    @Override public String toString() { return \"***\"; }\n");
        }
        for (String type : List.of("List", "Map")) {
            imports += members.indexOf(type + "<") < 0 ? "" : "import java.util." + type + ";\n";
        }
        return """
        // Generated from api/openapi.yaml; changes are lost.
        package dev.myriarch.platform.gen.view;

        import dev.myriarch.lib.base.Value;
        %s
        public record %s(Value raw) implements View {
        %s}
        """
                .formatted(imports, name, members);
    }

    private void accessors(ApiModel.Property property) {
        String name = property.name();
        String field = "raw.at(" + Java.quote(name) + ")";
        ApiModel.Type type = property.type();
        method(javaType(type, false), name, read(type, field, 0));
        if (type instanceof ApiModel.Type.Number
                || type instanceof ApiModel.Type.Decimal
                || type instanceof ApiModel.Type.Truth) {
            method("String", name + "Text", "ViewValues.text(" + field + ")");
        }
        if (!property.required() && !(type instanceof ApiModel.Type.Reference)) {
            method("boolean", name + "IsPresent", "ViewValues.isPresent(" + field + ")");
        }
    }

    private void method(String type, String name, String result) {
        if (!methods.add(name)) {
            throw new DocumentException(
                    "schema " + schema.name() + ", property " + name,
                    "its view has another method of this name; choose another name");
        }
        members.append("    public %s %s() { return %s; }\n".formatted(type, name, result));
    }

    private static String javaType(ApiModel.Type type, boolean boxed) {
        return switch (type) {
            case ApiModel.Type.Text _,
                    ApiModel.Type.Password _,
                    ApiModel.Type.Uuid _,
                    ApiModel.Type.Timestamp _ ->
                    "String";
            case ApiModel.Type.Number _ -> boxed ? "Long" : "long";
            case ApiModel.Type.Decimal _ -> boxed ? "Double" : "double";
            case ApiModel.Type.Truth _ -> boxed ? "Boolean" : "boolean";
            case ApiModel.Type.ListOf(ApiModel.Type element) ->
                    "List<" + javaType(element, true) + ">";
            case ApiModel.Type.MapOf(ApiModel.Type element) ->
                    "Map<String, " + javaType(element, true) + ">";
            case ApiModel.Type.Free _ -> "Value";
            case ApiModel.Type.Reference(String name) -> name + "View";
        };
    }

    /**
     * @param depth keeps the parameters of nested lambdas apart
     */
    private static String read(ApiModel.Type type, String value, int depth) {
        String each = "e" + depth;
        return switch (type) {
            case ApiModel.Type.ListOf(ApiModel.Type.Text _) -> "ViewValues.texts(" + value + ")";
            case ApiModel.Type.Text _,
                    ApiModel.Type.Password _,
                    ApiModel.Type.Uuid _,
                    ApiModel.Type.Timestamp _ ->
                    "ViewValues.text(" + value + ")";
            case ApiModel.Type.Number _ -> "ViewValues.number(" + value + ")";
            case ApiModel.Type.Decimal _ -> "ViewValues.decimal(" + value + ")";
            case ApiModel.Type.Truth _ -> "ViewValues.isTrue(" + value + ")";
            case ApiModel.Type.ListOf(ApiModel.Type element) ->
                    "ViewValues.list(%s, %s -> %s)"
                            .formatted(value, each, read(element, each, depth + 1));
            case ApiModel.Type.MapOf(ApiModel.Type element) ->
                    "ViewValues.map(%s, %s -> %s)"
                            .formatted(value, each, read(element, each, depth + 1));
            case ApiModel.Type.Free _ -> value;
            case ApiModel.Type.Reference(String name) -> "new " + name + "View(" + value + ")";
        };
    }
}
