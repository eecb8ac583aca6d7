package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts between the values of an entry's parameters and the texts that users type. */
public final class ParameterValues {
    public static final int MAX_LENGTH = 4096;

    /** A password that is a reference is fine. */
    private static final Pattern PASSWORD_IN_URL = Pattern.compile("//[^/@:]*+:(?!\\$\\{)[^/@]*+@");

    private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9][0-9]{0,17})(\\.[0-9]+)?");

    private ParameterValues() {}

    /** As a user would type it. */
    public static String text(Value value) {
        if (value instanceof Value.Sequence) {
            List<String> elements = value.textsOrEmpty();
            String joined = String.join(",", elements);
            return elements.stream().anyMatch(each -> each.contains(",")) || joined.startsWith("[")
                    ? Json.write(value)
                    : joined;
        }
        return value instanceof Value.Text(String text) ? text : Json.write(value);
    }

    /** On one line, and valid between brackets and braces too. */
    public static String yaml(Value value) {
        if (value instanceof Value.Text(String text)) {
            return FlowYaml.flowElement(text);
        }
        return value.equals(Value.ofTexts(value.textsOrEmpty()))
                ? FlowYaml.yaml(value)
                : Json.write(value);
    }

    /**
     * The value that a user has typed for a blueprint's parameter. A map is written in JSON, and so
     * is a list with other elements than strings.
     */
    public static Value of(BlueprintParameter declared, String text) {
        checkText(ParameterSyntax.SETTING, declared.name(), text);
        boolean isMap = declared.type() == BlueprintParameter.Type.MAP;
        if (isMap || (declared.type() == BlueprintParameter.Type.LIST && text.startsWith("["))) {
            try {
                return Json.read(text);
            } catch (JsonException e) {
                throw new MyriarchException(
                        ErrorCode.VALIDATION_FAILED,
                        "the value of %s must be JSON: %s"
                                .formatted(declared.name(), e.getMessage()),
                        e);
            }
        }
        return typed(declared.type().text(), declared.name(), text);
    }

    /**
     * Checks the patterns, formats and zones of an entry that a blueprint has already.
     *
     * @param values by the names in the blueprint
     */
    public static void checkSyntax(
            CatalogueEntry entry, InstanceName name, Map<String, Value> values) {
        Map<String, Value> own = new HashMap<>();
        for (Parameter parameter : entry.parameters()) {
            Optional.ofNullable(values.get(name.parameter(parameter.name())))
                    .ifPresent(value -> own.put(parameter.name(), value));
        }
        checkSyntax(entry, own);
    }

    private static void checkSyntax(CatalogueEntry entry, Map<String, Value> values) {
        for (Parameter parameter : entry.parameters()) {
            Optional<String> problem =
                    Optional.ofNullable(values.get(parameter.name()))
                            .flatMap(value -> parameter.syntax().problem(value, values));
            if (problem.isPresent()) {
                throw invalid("the value of %s %s".formatted(parameter.name(), problem.get()));
            }
        }
    }

    /** Empty if the entry has no such parameter. */
    public static String text(Map<String, Value> values, String parameter) {
        return text(values.getOrDefault(parameter, Value.of("")));
    }

    /**
     * The value of every parameter, by its name without prefix.
     *
     * @param typed by name, with or without the prefix
     */
    public static Map<String, Value> resolve(
            CatalogueEntry entry, InstanceName name, Map<String, String> typed) {
        Map<String, Value> values = new HashMap<>();
        typed.forEach((key, text) -> {
            Parameter parameter = find(entry, name, key);
            if (values.put(parameter.name(), parse(parameter, key, text)) != null) {
                throw invalid("the parameter %s is given twice".formatted(parameter.name()));
            }
        });
        for (Parameter parameter : entry.parameters()) {
            if (parameter.required() && !values.containsKey(parameter.name())) {
                throw invalid(
                        "%s needs a value for %s, such as --param '%2$s=%s'. %2$s: %s"
                                .formatted(
                                        entry.name(),
                                        parameter.name(),
                                        text(parameter.value()),
                                        name.expand(parameter.description())));
            }
            values.putIfAbsent(parameter.name(), name.expand(parameter.value()));
        }
        checkSyntax(entry, values);
        return values;
    }

    public static Parameter find(CatalogueEntry entry, InstanceName name, String key) {
        List<String> names = entry.parameters().stream().map(Parameter::name).toList();
        return entry.parameters().stream()
                .filter(each -> key.equals(each.name()) || key.equals(name.parameter(each.name())))
                .findFirst()
                .orElseThrow(() ->
                        invalid(
                                "%s has no parameter %s%s"
                                        .formatted(
                                                entry.name(),
                                                Quote.of(key),
                                                Nearest.to(key, names).isPresent()
                                                        ? Nearest.hint(key, names)
                                                        : "; it has " + String.join(", ", names))));
    }

    private static void checkText(ParameterSyntax syntax, String key, String text) {
        if (text.length() > MAX_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
            throw invalid(
                    "the value of %s must be one line of at most %d characters"
                            .formatted(key, MAX_LENGTH));
        }
        if (syntax == ParameterSyntax.SETTING && PASSWORD_IN_URL.matcher(text).find()) {
            throw invalid(
                    "the value of %s contains a password, which would be stored in Git; use ${env:NAME} in its place"
                            .formatted(key));
        }
    }

    private static Value typed(String type, String key, String text) {
        return switch (type) {
            case "list" -> list(key, text.strip());
            case "bool" -> bool(key, text);
            case "int", "number" -> number(key, text);
            default -> Value.of(text);
        };
    }

    public static Value parse(Parameter parameter, String key, String text) {
        checkText(parameter.syntax(), key, text);
        if (parameter.syntax() == ParameterSyntax.LITERAL) {
            checkLiteral(parameter.constraints(), key, text);
        }
        Value value = typed(parameter.type(), key, text);
        if (parameter.required() && text(value).isBlank()) {
            throw invalid("the value of %s must not be empty".formatted(key));
        }
        return value;
    }

    /** Checks a literal parameter here, because the blueprint neither declares nor validates it. */
    private static void checkLiteral(Value constraints, String key, String text) {
        List<String> choices = constraints.at("enum").textsOrEmpty();
        if (!choices.isEmpty() && !choices.contains(text)) {
            throw invalid(
                    "the value of %s must be one of %s".formatted(key, String.join(", ", choices)));
        }
        if (constraints.at("pattern") instanceof Value.Text(String form) && !text.matches(form)) {
            throw invalid("the value of %s must match %s".formatted(key, form));
        }
    }

    private static Value bool(String key, String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw invalid("the value of %s must be true or false".formatted(key));
        }
        return Value.of(text.equals("true"));
    }

    private static Value number(String key, String text) {
        if (!DECIMAL.matcher(text).matches()) {
            throw invalid("the value of %s must be a number, such as 10 or 2.5".formatted(key));
        }
        return Json.read(text);
    }

    /** Elements separated by commas, or a YAML list for elements that contain one. */
    public static Value list(String key, String text) {
        String problem =
                "the value of %s must be a list of strings: a,b or [\"a\", \"b\"]".formatted(key);
        if (!text.startsWith("[")) {
            // A comma between braces belongs to a glob pattern or a regular expression.
            return Value.ofTexts(
                    Stream.of(text.split(",(?![^{}]*+})", -1))
                            .map(String::strip)
                            .filter(each -> !each.isEmpty())
                            .toList());
        }
        try {
            Value list = YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
            if (!list.equals(Value.ofTexts(list.textsOrEmpty()))) {
                throw invalid(problem);
            }
            return list;
        } catch (YamlException e) {
            throw new MyriarchException(ErrorCode.VALIDATION_FAILED, problem, e);
        }
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }
}
