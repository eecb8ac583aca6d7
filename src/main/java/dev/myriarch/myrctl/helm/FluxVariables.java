package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what a Flux Kustomization with {@code postBuild} changes in a HelmRelease: it replaces
 * <code>${NAME}</code> and reads {@code $$} as {@code $}. A collector has the same syntax, and the
 * HelmRelease does not show which of the two is meant.
 */
final class FluxVariables {
    private static final String SWITCH = "kustomize.toolkit.fluxcd.io/substitute";
    private static final String IF_POST_BUILD = "if its Kustomization has postBuild, Flux ";
    private static final Pattern SYNTAX =
            Pattern.compile(
                    "\\$\\$|\\$\\{(?:(?<provider>env|file):(?![-=])|#?(?<name>\\w{1,100}))");

    /** A collector has no use for this as text, so the escape is for Flux. */
    private static final Pattern ESCAPED_REFERENCE =
            Pattern.compile("(?<!\\$)\\$\\$\\{(?:env|file):");

    private FluxVariables() {}

    /** The values as Helm most likely gets them. Adds a gap for each doubt. */
    static MappingNode read(
            Field object, MappingNode values, List<String> gaps, List<String> notes) {
        if (isFinal(object.at("metadata"))) {
            return values;
        }
        List<ScalarNode> scalars = ValueTrees.scalars(values);
        Optional<ScalarNode> escaped =
                scalars.stream()
                        .filter(each -> ESCAPED_REFERENCE.matcher(each.text()).find())
                        .findFirst();
        Map<String, Field> doubts = new LinkedHashMap<>();
        Map<String, Field> remarks = new LinkedHashMap<>();
        for (ScalarNode scalar : scalars) {
            Matcher matcher = SYNTAX.matcher(scalar.text());
            while (matcher.find()) {
                if (matcher.group("provider") != null) {
                    remarks.putIfAbsent(
                            "takes ${%s:…} for a variable of its own; the import leaves it to the collector"
                                    .formatted(matcher.group("provider")),
                            new Field(scalar));
                } else if (matcher.group("name") != null) {
                    doubts.putIfAbsent(
                            "replaces ${%s}, whose value the import lacks"
                                    .formatted(matcher.group("name")),
                            new Field(scalar));
                } else {
                    doubts.putIfAbsent(
                            escaped.isPresent()
                                    ? "reads each $$ as $, and the import assumed so because of an escaped reference"
                                    : "reads each $$ as $, but the import kept $$",
                            new Field(escaped.orElse(scalar)));
                }
            }
        }
        doubts.forEach((doubt, field) -> gaps.add(field.says(IF_POST_BUILD + doubt)));
        remarks.forEach((remark, field) -> notes.add(field.says(IF_POST_BUILD + remark)));
        return escaped.isEmpty()
                ? values
                : (MappingNode)
                        ValueTrees.map(
                                values, UnaryOperator.identity(), text -> text.replace("$$", "$"));
    }

    /** An object with a UID comes from the cluster, where Flux has already substituted. */
    private static boolean isFinal(Field metadata) {
        return metadata.at("uid").isSet()
                || Stream.of("labels", "annotations")
                        .anyMatch(each -> metadata.at(each, SWITCH).text().equals("disabled"));
    }
}
