package dev.myriarch.fleet.blueprint;

import dev.myriarch.fleet.blueprint.ConfigNode.Entry;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.ConfigNode.TemplateLeaf;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.template.TemplateException;
import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes configuration trees of YAML: positions are kept, templates parsed. */
public final class ConfigReader {
    private final Origin base;
    private final boolean keepsPositions;
    private final List<Finding> findings;

    private ConfigReader(Origin base, boolean keepsPositions, List<Finding> findings) {
        this.keepsPositions = keepsPositions;
        this.base = base;
        this.findings = findings;
    }

    /**
     * Reads a configuration.
     *
     * @param origin file, object and path of {@code node}
     * @param findings takes what is wrong: invalid_config_key, template_syntax, unquoted_template
     * @return the tree; without meaning when there are errors
     */
    public static MapNode read(YamlNode node, Origin origin, List<Finding> findings) {
        return readValue(node, origin, findings) instanceof MapNode map
                ? map
                : ConfigNode.emptyMap(origin);
    }

    /** The same for a part of a configuration, which need not be a map. */
    public static ConfigNode readValue(YamlNode node, Origin origin, List<Finding> findings) {
        return new ConfigReader(origin, true, findings).convert(node, origin.path());
    }

    /** The same for YAML that no file holds: all of it gets the line of {@code origin}. */
    public static ConfigNode readGenerated(YamlNode node, Origin origin, List<Finding> findings) {
        return new ConfigReader(origin, false, findings).convert(node, origin.path());
    }

    public static Finding invalidKey(String key, Origin origin) {
        return Finding.error(
                IssueCode.INVALID_CONFIG_KEY,
                origin,
                "the key %s contains ::, which the collector treats as a separator"
                        .formatted(Quote.of(key)));
    }

    private Origin at(Position position, String path) {
        return keepsPositions
                ? base.at(position.line(), position.column(), path)
                : base.at(base.line(), base.column(), path);
    }

    private ConfigNode convert(YamlNode node, String path) {
        Origin origin = at(node.position(), path);
        return switch (node) {
            case YamlNode.MappingNode map -> convertMap(map, origin);
            case YamlNode.SequenceNode list -> convertList(list, origin);
            case YamlNode.ScalarNode scalar -> convertScalar(scalar, origin);
        };
    }

    private MapNode convertMap(YamlNode.MappingNode map, Origin origin) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (YamlNode.Entry entry : map.entries()) {
            String key = entry.name();
            String path = origin.path() + "." + key;
            Origin keyOrigin = at(entry.key().position(), path);
            Optional<Template> template = Optional.empty();
            if (Template.isTemplate(key)) {
                template = parse(key, keyOrigin);
            } else if (key.contains("::")) {
                findings.add(invalidKey(key, keyOrigin));
            }
            entries.put(key, new Entry(keyOrigin, template, convert(entry.value(), path)));
        }
        return new MapNode(origin, entries);
    }

    private ListNode convertList(YamlNode.SequenceNode list, Origin origin) {
        if (isUnquotedTemplate(list)) {
            findings.add(
                    Finding.error(
                            IssueCode.UNQUOTED_TEMPLATE,
                            origin,
                            "YAML reads this as a list in a list; put the template in quotes:"
                                    + " \"[[ … ]]\""));
        }
        List<ConfigNode> elements = new ArrayList<>();
        for (YamlNode element : list.elements()) {
            elements.add(convert(element, origin.path() + "[" + elements.size() + "]"));
        }
        return new ListNode(origin, elements);
    }

    /** {@code [[ .params.x ]]} without quotes; {@code [[Service]]} is a list in a list. */
    private static boolean isUnquotedTemplate(YamlNode.SequenceNode list) {
        return list.flow()
                && list.elements().size() == 1
                && list.elements().getFirst() instanceof YamlNode.SequenceNode inner
                && inner.flow()
                && inner.elements().size() == 1
                && inner.elements().getFirst() instanceof YamlNode.ScalarNode scalar
                && scalar.style() == YamlNode.Style.PLAIN
                && scalar.value() instanceof Value.Text(String text)
                && (Template.isExpression(text) || text.startsWith("."));
    }

    private ConfigNode convertScalar(YamlNode.ScalarNode scalar, Origin origin) {
        if (scalar.value() instanceof Value.Text(String text)) {
            if (Template.isTemplate(text)) {
                Optional<Template> template = parse(text, origin);
                if (template.isPresent()) {
                    return new TemplateLeaf(origin, template.get());
                }
            } else {
                checkBraces(text, origin);
            }
        }
        return new ScalarLeaf(origin, scalar.value());
    }

    /**
     * Users of other template languages write double braces, which would reach the collector
     * unexpanded.
     */
    private void checkBraces(String text, Origin origin) {
        int end = 0;
        for (int start = text.indexOf("{{"); start >= 0; start = text.indexOf("{{", end)) {
            end = text.indexOf("}}", start);
            if (end < 0) {
                return;
            }
            String inside = text.substring(start + 2, end).strip();
            if (Template.isExpression(inside)) {
                findings.add(
                        Finding.warning(
                                IssueCode.TEMPLATE_SYNTAX,
                                origin,
                                "%s stays as it is; a template is written [[ %s ]]"
                                        .formatted(
                                                Quote.of(text.substring(start, end + 2)),
                                                Quote.shortened(inside))));
                return;
            }
        }
    }

    private Optional<Template> parse(String text, Origin origin) {
        try {
            return Optional.of(Template.parse(text));
        } catch (TemplateException e) {
            findings.add(
                    Finding.error(
                            IssueCode.TEMPLATE_SYNTAX,
                            origin,
                            "%s (%s)".formatted(e.getMessage(), Template.ESCAPE)));
            return Optional.empty();
        }
    }
}
