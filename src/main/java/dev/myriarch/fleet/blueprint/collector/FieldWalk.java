package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.collector.ComponentFields.Described;
import dev.myriarch.fleet.blueprint.collector.ComponentFields.Precision;
import dev.myriarch.fleet.blueprint.collector.FieldShape.Form;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the settings of one component with their description, as the collector decodes them:
 * keys by case, without conversions between types, a text where a list of scalars stands is split
 * at its commas. Confined to one check.
 */
final class FieldWalk {
    /** Below a millisecond: nobody means 30 nanoseconds. */
    private static final BigInteger LEAST_NANOS = BigInteger.valueOf(1_000_000);

    /**
     * Last words of keys whose type is plain text. Descriptions also call sizes and levels strings,
     * and those accept numbers.
     */
    private static final Set<String> TEXT_KEYS =
            Set.of(
                    "endpoint",
                    "url",
                    "path",
                    "file",
                    "directory",
                    "permissions",
                    "version",
                    "name",
                    "user",
                    "username",
                    "host",
                    "database",
                    "topic",
                    "region",
                    "namespace",
                    "id",
                    "key",
                    "prefix");

    private final String component;
    private final FieldShape root;
    private final Described described;

    /** Whether parts with code of their own are held to the form that their type has, too. */
    private final boolean usualForms;

    private final List<Located> findings = new ArrayList<>();

    /**
     * @param component kind and type for messages
     * @param usualForms whether parts with code of their own must have the form of their type
     */
    FieldWalk(String component, FieldShape root, Described described, boolean usualForms) {
        this.component = component;
        this.root = root;
        this.described = described;
        this.usualForms = usualForms;
    }

    /**
     * A finding and the setting that it is about, by which two releases are compared: what comes
     * from one template has one origin only.
     */
    record Located(String path, Finding finding) {
        boolean isSamePlaceAs(Located other) {
            return path.equals(other.path)
                    && finding.code() == other.finding.code()
                    && finding.origin().equals(other.finding.origin());
        }
    }

    List<Located> check(MapNode settings) {
        checkKeys(root, settings, "", root.custom());
        return List.copyOf(findings);
    }

    /**
     * @param path keys below the component, joined by {@code ::}
     * @param custom whether this or something above it is read by code of the component's own
     */
    private void checkValue(FieldShape shape, ConfigNode node, String path, boolean custom) {
        if (node.isNull() || node.isReference()) {
            return;
        }
        switch (shape.type()) {
            case ANY -> {}
            case OBJECT -> {
                if (node instanceof MapNode map) {
                    checkKeys(shape, map, path, custom);
                } else {
                    wrongShape("a map", shape, node, path, custom);
                }
            }
            case MAP -> {
                if (node instanceof MapNode map) {
                    map.entries()
                            .forEach((key, entry) -> {
                                shape.items()
                                        .ifPresent(item ->
                                                checkText(item, entry.value(), join(path, key)));
                                checkItem(shape, entry.value(), path, custom);
                            });
                } else {
                    wrongShape("a map", shape, node, path, custom);
                }
            }
            case LIST -> checkList(shape, node, path, custom);
            case STRING, INT, UINT, FLOAT, BOOL, DURATION -> checkScalar(shape, node, path, custom);
        }
    }

    private void checkKeys(FieldShape shape, MapNode map, String path, boolean custom) {
        map.entries()
                .forEach((key, entry) -> {
                    FieldShape field = shape.fields().get(key);
                    if (field != null) {
                        if (field.secret()
                                || TEXT_KEYS.contains(key.substring(key.lastIndexOf('_') + 1))) {
                            checkText(field, entry.value(), join(path, key));
                        }
                        checkValue(field, entry.value(), join(path, key), custom || field.custom());
                    } else if (!isFull()) {
                        new UnknownSetting(component, described, shape, path, key, entry)
                                .finding(root, custom)
                                .ifPresent(finding -> add(new Located(join(path, key), finding)));
                    }
                });
    }

    private void checkItem(FieldShape shape, ConfigNode element, String path, boolean custom) {
        shape.items().ifPresent(item -> checkValue(item, element, path, custom || item.custom()));
    }

    private void checkList(FieldShape shape, ConfigNode node, String path, boolean custom) {
        if (node instanceof ListNode(_, var elements)) {
            elements.forEach(element -> checkItem(shape, element, path, custom));
        } else if (node instanceof MapNode headers
                && !shape.refuses().contains(Form.MAP)
                && headerValue(shape).isPresent()) {
            headers.entries()
                    .forEach((key, entry) ->
                            checkText(
                                    headerValue(shape).orElseThrow(),
                                    entry.value(),
                                    join(path, key)));
        } else if (!(isText(node)
                && shape.items().filter(each -> !each.type().isScalar()).isEmpty())) {
            wrongShape("a list", shape, node, path, custom);
        }
    }

    /** Headers are a list of names and values that may also be written as a map. */
    private static Optional<FieldShape> headerValue(FieldShape list) {
        return list.items()
                .filter(_ -> list.custom())
                .map(item -> item.fields().get("value"))
                .filter(FieldShape::secret);
    }

    /** For a setting that is plain text; the collector converts no number or Boolean to it. */
    private void checkText(FieldShape shape, ConfigNode node, String path) {
        if (shape.type() == FieldShape.Type.STRING
                && node instanceof ScalarLeaf(Origin origin, Value value)
                && (value instanceof Value.Int
                        || value instanceof Value.Decimal
                        || value instanceof Value.Bool)) {
            wrongType(origin, path, "takes a string; put the value in quotes", true);
        }
    }

    private void checkScalar(FieldShape shape, ConfigNode node, String path, boolean custom) {
        if (!(node instanceof ScalarLeaf(Origin origin, Value value))) {
            wrongShape(scalarName(shape.type()), shape, node, path, custom);
            return;
        }
        Optional<String> problem =
                switch (shape.type()) {
                    case DURATION -> durationProblem(value, shape.secret());
                    case BOOL -> value instanceof Value.Bool ? Optional.empty() : notBool(value);
                    case INT, UINT, FLOAT ->
                            value instanceof Value.Int
                                            || value instanceof Value.Decimal
                                            || (custom && !refuses(shape, node))
                                    ? Optional.empty()
                                    : Optional.of("takes a number, not a " + value.typeName());
                    // Texts may be sizes, levels or ids, and their rules are not described.
                    case STRING, LIST, MAP, OBJECT, ANY -> Optional.empty();
                };
        // A newer release may have made a word or a size of a switch or a number.
        if (described.precision() != Precision.NEAR || shape.type() == FieldShape.Type.DURATION) {
            // The collector accepts a number for a duration, as nanoseconds.
            boolean rejected =
                    !(shape.type() == FieldShape.Type.DURATION && value instanceof Value.Int);
            problem.ifPresent(text -> wrongType(origin, path, text, rejected));
        }
    }

    private static Optional<String> notBool(Value value) {
        return Optional.of(
                value instanceof Value.Text
                        ? "takes true or false without quotes, not a string"
                        : "takes true or false, not a " + value.typeName());
    }

    private static Optional<String> durationProblem(Value value, boolean secret) {
        return switch (value) {
            case Value.Text(String text) ->
                    GoDuration.parse(text).isPresent()
                            ? Optional.empty()
                            : Optional.of(
                                    (secret ? "the value" : Quote.of(text))
                                            + " is not a duration; write it as 30s or 1h30m");
            case Value.Int(BigInteger number) ->
                    number.signum() <= 0 || number.compareTo(LEAST_NANOS) >= 0
                            ? Optional.empty()
                            : Optional.of(
                                    "takes a number as nanoseconds; write %ss for seconds"
                                            .formatted(number));
            case Value.Bool _ -> Optional.of("takes a duration such as 30s, not a bool");
            case Value.Decimal _, Value.Null _, Value.Sequence _, Value.Mapping _ ->
                    Optional.empty();
        };
    }

    /** Another release, or code of the component's own, may take another shape. */
    private void wrongShape(
            String wanted, FieldShape shape, ConfigNode node, String path, boolean custom) {
        if ((!custom || refuses(shape, node)) && described.precision() != Precision.NEAR) {
            wrongType(
                    node.origin(),
                    path,
                    "takes %s, not a %s".formatted(wanted, node.typeName()),
                    true);
        }
    }

    /** Whether code of the component's own was seen to refuse this form. */
    private boolean refuses(FieldShape shape, ConfigNode node) {
        return usualForms
                || switch (node) {
                    case MapNode _ -> shape.refuses().contains(Form.MAP);
                    case ListNode _ -> shape.refuses().contains(Form.LIST);
                    case ScalarLeaf(_, Value.Text _) -> shape.refuses().contains(Form.TEXT);
                    case ScalarLeaf _, ConfigNode.TemplateLeaf _ -> false;
                };
    }

    private void wrongType(Origin origin, String path, String problem, boolean rejected) {
        Finding finding =
                described.warning(
                        rejected,
                        IssueCode.COMPONENT_FIELD_TYPE,
                        origin,
                        "%s of the %s: %s (%s)"
                                .formatted(path, component, problem, described.text()));
        add(new Located(path, rejected ? finding : finding.asAcceptedValue()));
    }

    private void add(Located found) {
        if (!isFull()) {
            findings.add(found);
        }
    }

    private boolean isFull() {
        return findings.size() >= FieldCheck.LIMIT;
    }

    static String join(String path, String key) {
        return path.isEmpty() ? key : path + "::" + key;
    }

    private static boolean isText(ConfigNode node) {
        return node instanceof ScalarLeaf(_, Value.Text _);
    }

    private static String scalarName(FieldShape.Type type) {
        return switch (type) {
            case BOOL -> "true or false";
            case DURATION -> "a duration";
            case INT, UINT, FLOAT -> "a number";
            case STRING -> "a string";
            case LIST, MAP, OBJECT, ANY -> "a value";
        };
    }
}
