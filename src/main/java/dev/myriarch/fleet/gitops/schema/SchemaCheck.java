package dev.myriarch.fleet.gitops.schema;

import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.fleet.gitops.schema.FieldType.Field;
import dev.myriarch.fleet.gitops.schema.FieldType.KeyForm;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.AmbiguousScalars;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import dev.myriarch.platform.domain.IssueCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Holds a document against the description of its kind: unknown, missing and wrong fields, each
 * with its place. A null counts as a field that is not there. Confined to one document.
 */
public final class SchemaCheck {
    static final Pattern WORD = Pattern.compile("[^ \\t\\r\\n]+");

    /** What a selector lacks makes it another one, which is worse than a missing field. */
    private static final IssueCode SELECTOR = IssueCode.SELECTOR_INVALID;

    private final Origin document;
    private final Issues issues;
    private final Map<String, Origin> positions = new HashMap<>();
    private int errors;

    /** Issue of a value of the wrong form in the part that is being looked at. */
    private IssueCode wrong = IssueCode.INVALID_FIELD;

    private SchemaCheck(Origin document, Issues issues) {
        this.document = document;
        this.issues = issues;
    }

    /**
     * @param positions place of every described value, by path
     */
    public record Result(boolean sound, Map<String, Origin> positions) {}

    public static Result check(MappingNode node, ObjectType type, Origin document, Issues issues) {
        SchemaCheck check = new SchemaCheck(document, issues);
        check.checkObject(node, type, "");
        return new Result(check.errors == 0, check.positions);
    }

    /** The place of {@code node} under {@code path}. */
    private Origin at(YamlNode node, String path) {
        return document.at(node.position().line(), node.position().column(), path);
    }

    private void error(IssueCode code, YamlNode node, String path, String message) {
        errors++;
        issues.error(code, at(node, path), message);
    }

    private void invalid(YamlNode node, String path, String expected) {
        error(wrong, node, path, "must be " + expected + ", not " + typeName(node));
    }

    /** For a number, a flag or a duration. Any other field's value may be a secret. */
    private void invalidScalar(YamlNode node, String path, String expected) {
        String found = typeName(node);
        if (node instanceof ScalarNode scalar && !scalar.isNull()) {
            String quoted = shown(scalar.text());
            found =
                    scalar.value() instanceof Value.Text
                            ? "the text " + quoted
                            : quoted.substring(1, quoted.length() - 1);
        }
        error(wrong, node, path, "must be " + expected + ", not " + found);
    }

    private static String typeName(YamlNode node) {
        return switch (node) {
            case MappingNode _ -> "a map";
            case SequenceNode _ -> "a list";
            case ScalarNode scalar ->
                    switch (scalar.value()) {
                        case Value.Text _ -> "this text";
                        case Value.Int _ -> "an integer";
                        case Value.Decimal _ -> "a number";
                        case Value.Bool _ -> "a boolean";
                        case Value.Null _ -> "null";
                        case Value.Sequence _, Value.Mapping _ -> "this";
                    };
        };
    }

    private void check(YamlNode node, FieldType type, String path) {
        positions.put(path, at(node, path));
        if (holdsOwnNumbers(type, path)) {
            AmbiguousScalars.forEachScalar(
                    node,
                    path,
                    (where, scalar) ->
                            AmbiguousScalars.number(scalar)
                                    .ifPresent(message ->
                                            issues.warning(
                                                    IssueCode.AMBIGUOUS_VALUE,
                                                    at(scalar, where),
                                                    message)));
        }
        switch (type) {
            case FieldType.TextType(TextForm form) -> checkText(node, path, form);
            case FieldType.NameType _ -> checkName(node, path);
            case FieldType.WrittenType _ -> {
                if (!(node instanceof ScalarNode scalar) || scalar.isNull()) {
                    invalid(node, path, "a string");
                }
            }
            case FieldType.IntType(long min, long max) -> checkInt(node, path, min, max);
            case FieldType.NumberType _ -> {
                if (!isNumber(node)) {
                    invalidScalar(node, path, "a number");
                }
            }
            case FieldType.BoolType _ -> {
                if (!(node instanceof ScalarNode scalar && scalar.value() instanceof Value.Bool)) {
                    invalidScalar(node, path, "true or false");
                }
            }
            case FieldType.DurationType(boolean positive) -> checkDuration(node, path, positive);
            case FieldType.ChoiceType(var values) -> checkChoice(node, path, values);
            case FieldType.ListType(FieldType element) -> checkList(node, path, element);
            case FieldType.MapType(KeyForm keys, FieldType value) ->
                    checkMap(node, path, keys, value);
            case ObjectType object -> {
                if (node instanceof MappingNode map) {
                    checkObject(map, object, path);
                } else {
                    invalid(node, path, "a map");
                }
            }
            case FieldType.FreeMapType _ -> {
                if (!(node instanceof MappingNode)) {
                    invalid(node, path, "a map");
                }
            }
            case FieldType.AnyType _ -> {}
        }
    }

    /** Not a collector's configuration, where a file mode such as 0755 is meant to be octal. */
    private static boolean holdsOwnNumbers(FieldType type, String path) {
        return type instanceof FieldType.IntType
                || type instanceof FieldType.NumberType
                || type instanceof FieldType.AnyType
                || (type instanceof FieldType.FreeMapType && !path.endsWith(".config"));
    }

    private void checkObject(MappingNode map, ObjectType type, String path) {
        // A required field that is there under a misspelt name is no second mistake.
        Set<String> misspelt = new HashSet<>();
        for (YamlNode.Entry entry : map.entries()) {
            String child = path.isEmpty() ? entry.name() : path + "." + entry.name();
            Optional<Field> field = type.field(entry.name());
            if (field.isEmpty()) {
                unknown(entry, type, child).ifPresent(misspelt::add);
            } else if (isPresent(entry.value())) {
                checkField(entry.value(), field.get(), child);
            }
        }
        for (Field field : type.fields()) {
            if (field.required()
                    && !misspelt.contains(field.name())
                    && map.get(field.name()).filter(SchemaCheck::isPresent).isEmpty()) {
                error(
                        wrong == SELECTOR ? SELECTOR : IssueCode.MISSING_FIELD,
                        map,
                        path.isEmpty() ? field.name() : path + "." + field.name(),
                        "the field %s is required".formatted(field.name()));
            }
        }
    }

    private void checkField(YamlNode node, Field field, String path) {
        IssueCode around = wrong;
        wrong = field.wrong().orElse(around);
        check(node, field.type(), path);
        wrong = around;
    }

    private static boolean isPresent(YamlNode node) {
        return !(node instanceof ScalarNode scalar && scalar.isNull());
    }

    /** The field that was probably meant. */
    private Optional<String> unknown(YamlNode.Entry entry, ObjectType type, String path) {
        List<String> names = type.fields().stream().map(Field::name).toList();
        Optional<String> nearest = Nearest.to(entry.name(), names);
        String hint =
                nearest.map(name -> "; did you mean " + name + "?")
                        .orElse("; there are " + String.join(", ", names));
        error(
                IssueCode.UNKNOWN_FIELD,
                entry.key(),
                path,
                "unknown field %s%s".formatted(shown(entry.name()), hint));
        return nearest;
    }

    /** At most 40 characters of what the author wrote. */
    public static String shown(String text) {
        String clean = text.replaceAll("\\p{Cntrl}", "?");
        return '"' + Ellipsis.atEnd(clean, 40) + '"';
    }

    /** Quotes alone do not help a number that also has the wrong form, such as 0.161 or 22.00. */
    private void checkText(YamlNode node, String path, TextForm form) {
        if (node instanceof ScalarNode scalar && isNumber(node) && !form.matches(scalar.text())) {
            error(
                    wrong,
                    node,
                    path,
                    "must be a string (%s), not %s".formatted(form.words(), typeName(node)));
        } else {
            text(node, path);
        }
    }

    private Optional<String> text(YamlNode node, String path) {
        if (node instanceof ScalarNode scalar) {
            if (scalar.value() instanceof Value.Text(String text)) {
                return Optional.of(text);
            }
            error(
                    wrong,
                    node,
                    path,
                    "must be a string, not %s; put it in quotes".formatted(typeName(node)));
        } else {
            invalid(node, path, "a string");
        }
        return Optional.empty();
    }

    private void checkName(YamlNode node, String path) {
        Optional<String> text = text(node, path);
        if (text.isPresent() && !ObjectMeta.isName(text.get())) {
            error(
                    IssueCode.INVALID_NAME,
                    node,
                    path,
                    "%s is not a valid name; use 1 to 63 characters from a-z, 0-9 and -, with no - at either end"
                            .formatted(shown(text.get())));
        }
    }

    private void checkInt(YamlNode node, String path, long min, long max) {
        if (!(node instanceof ScalarNode scalar
                && scalar.value() instanceof Value.Int(var number))) {
            invalidScalar(node, path, "an integer");
        } else if (number.bitLength() > 63
                || number.longValue() < min
                || number.longValue() > max) {
            invalidScalar(node, path, "from %d to %d".formatted(min, max));
        }
    }

    private static boolean isNumber(YamlNode node) {
        return node instanceof ScalarNode scalar
                && switch (scalar.value()) {
                    case Value.Int _ -> true;
                    case Value.Decimal(double number) -> Double.isFinite(number);
                    case Value.Text _, Value.Bool _, Value.Null _ -> false;
                    case Value.Sequence _, Value.Mapping _ -> false;
                };
    }

    private void checkDuration(YamlNode node, String path, boolean positive) {
        Optional<GoDuration> duration =
                node instanceof ScalarNode scalar
                        ? GoDuration.parse(scalar.text())
                        : Optional.empty();
        if (duration.isEmpty()) {
            invalidScalar(node, path, "a duration such as 30s or 1h30m");
        } else if (duration.get().nanos() < 0 || (positive && duration.get().nanos() == 0)) {
            error(wrong, node, path, positive ? "must be longer than 0" : "must not be negative");
        }
    }

    private void checkChoice(YamlNode node, String path, List<String> values) {
        Optional<String> text = text(node, path);
        if (text.isPresent() && !values.contains(text.get())) {
            error(
                    wrong,
                    node,
                    path,
                    "must be one of %s, not %s%s"
                            .formatted(
                                    String.join(", ", values),
                                    shown(text.get()),
                                    Nearest.hint(text.get(), values)));
        }
    }

    private void checkList(YamlNode node, String path, FieldType element) {
        if (!(node instanceof SequenceNode list)) {
            invalid(node, path, "a list");
            return;
        }
        for (int index = 0; index < list.elements().size(); index++) {
            check(list.elements().get(index), element, path + "[" + index + "]");
        }
    }

    private void checkMap(YamlNode node, String path, KeyForm keys, FieldType value) {
        if (!(node instanceof MappingNode map)) {
            invalid(node, path, "a map");
            return;
        }
        for (YamlNode.Entry entry : map.entries()) {
            String child = path + "." + entry.name();
            if (entry.name().isEmpty()) {
                error(wrong, entry.key(), child, "a key must not be empty");
            } else if (keys == KeyForm.WORD && !WORD.matcher(entry.name()).matches()) {
                error(wrong, entry.key(), child, "a key must not contain spaces");
            }
            check(entry.value(), value, child);
        }
    }
}
