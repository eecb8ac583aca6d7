package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigReader;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the fragments that were written for a reference, and gives them its line. Pure. */
final class GeneratedFragments {
    /** Each counter that moves destinations doubles the conditions of the next one. */
    private static final int MAX_KIB = 64;

    private GeneratedFragments() {}

    /**
     * @param yaml list elements
     * @throws MyriarchException if the blueprint's conditions or IDs cannot be part of a fragment
     */
    static List<Fragment> read(String yaml, Reference reference) {
        if (yaml.length() > MAX_KIB << 10) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED,
                    "%s expands to more than %d KiB; shorten its arguments or the conditions of its pipelines, or use fewer counters with then in one pipeline"
                            .formatted(reference.name(), MAX_KIB));
        }
        List<Finding> findings = new ArrayList<>();
        var list = (YamlNode.SequenceNode) YamlReader.read(yaml, YamlLimits.defaults()).getFirst();
        List<Fragment> fragments = new ArrayList<>();
        for (YamlNode element : list.elements()) {
            String name =
                    ParameterValues.text(
                            ((MappingNode) element).get("name").orElseThrow().toValue());
            fragments.add(
                    fragment(
                            name,
                            (MapNode)
                                    ConfigReader.readGenerated(
                                            element, reference.originOf(name), findings)));
        }
        for (Finding finding : findings) {
            if (finding.isError()) {
                throw new MyriarchException(ErrorCode.VALIDATION_FAILED, finding.message());
            }
        }
        return fragments;
    }

    private static Fragment fragment(String name, MapNode fields) {
        Optional<Template> when =
                field(fields, "when").orElse(null)
                                instanceof ConfigNode.TemplateLeaf(_, Template template)
                        ? Optional.of(template)
                        : Optional.empty();
        List<ConfigNode> edits =
                field(fields, "lists").orElse(null) instanceof ConfigNode.ListNode(_, var elements)
                        ? elements
                        : List.of();
        return new Fragment(
                name,
                when,
                field(fields, "config")
                        .map(MapNode.class::cast)
                        .orElse(ConfigNode.emptyMap(fields.origin())),
                edits.stream().map(each -> edit((MapNode) each)).toList(),
                List.of(),
                fields.origin(),
                true);
    }

    private static ListEdit edit(MapNode fields) {
        ConfigNode path = field(fields, "path").orElseThrow();
        return new ListEdit(
                List.of(ParameterValues.text(path.written()).split("::", -1)),
                field(fields, "add"),
                field(fields, "before").map(element -> new ListEdit.Anchor(element, true)),
                field(fields, "remove"),
                path.origin());
    }

    private static Optional<ConfigNode> field(MapNode fields, String name) {
        return fields.find(List.of(name));
    }
}
