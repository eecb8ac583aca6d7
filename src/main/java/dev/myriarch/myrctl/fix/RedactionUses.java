package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.Documents.Document;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds where the redaction processor of remove-secrets runs without the entry's transform. The
 * current redaction skips what looks masked already, so alone it masks less than the released one.
 * Pure.
 */
record RedactionUses(String redaction, String transform) {
    /** Keys whose values can name a processor without adding it to a pipeline. */
    private static final Set<String> OTHER_KEYS =
            Set.of("before", "after", "remove", "description", "path");

    /**
     * The places in a blueprint or fleet that can run the redaction without the transform, whether
     * or not they apply to a sample agent.
     */
    Stream<YamlLocation> alone(Document document) {
        Pattern mention = Pattern.compile(Pattern.quote(redaction) + "(?![\\w./-])");
        return YamlLocation.of(document)
                .below("spec")
                .flatMap(YamlLocation::tree)
                .filter(each -> mention.matcher(each.text()).find())
                .map(YamlLocation::entry)
                .filter(each -> !OTHER_KEYS.contains(each.step()))
                .filter(each -> pipeline(each).startsWith("metrics") || !hasTransform(each));
    }

    /**
     * The places of {@link #alone} to which the transform can be added: plain lists for logs or
     * traces. The transform has no statements for metrics.
     */
    Stream<YamlLocation> repairable(Document document) {
        return alone(document)
                .filter(each ->
                        pipeline(each).matches("(logs|traces)(/.*)?") && has(each, redaction));
    }

    /** A pipeline of a rendering, which also shows the names that templates compute. */
    Optional<String> pipelineAlone(Value config) {
        return config.at("service").at("pipelines").entriesOrEmpty().entrySet().stream()
                .filter(each -> {
                    List<String> ids = each.getValue().at("processors").textsOrEmpty();
                    return ids.contains(redaction)
                            && (each.getKey().startsWith("metrics") || !ids.contains(transform));
                })
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Whether this list, or another edit of its pipeline in the same layer, adds the transform. */
    private boolean hasTransform(YamlLocation list) {
        return has(list, transform)
                || (list.step().equals("add")
                        && list.parent().flatMap(YamlLocation::parent).stream()
                                .flatMap(YamlLocation::children)
                                .flatMap(edit -> edit.below("add"))
                                .anyMatch(each ->
                                        pipeline(each).equals(pipeline(list))
                                                && has(each, transform)));
    }

    private static boolean has(YamlLocation list, String id) {
        return list.elements().anyMatch(each -> each.text().equals(id));
    }

    /** Empty where the place does not tell it, as in a parameter. */
    private static String pipeline(YamlLocation list) {
        YamlLocation owner = list.parent().orElseThrow();
        String path =
                list.step().equals("add")
                        ? Documents.text(owner.node(), "path")
                        : String.join("::", list.path());
        String pattern = ".*service::pipelines::(.*)::processors";
        return path.matches(pattern) ? path.replaceFirst(pattern, "$1") : "";
    }
}
