package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.MaskNames;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds masking from the catalogue that lets values through. It reads the rendered settings, so it
 * also finds edited and copied fragments. Pure.
 */
final class WeakMaskingCheck {
    private WeakMaskingCheck() {}

    static List<Finding> check(MapNode tree) {
        MapNode processors = SignalCheck.map(tree, "processors");
        MapNode pipelines = SignalCheck.map(SignalCheck.map(tree, "service"), "pipelines");
        List<Finding> findings = new ArrayList<>();
        for (ConfigNode.Entry pipeline : pipelines.entries().values()) {
            for (String id : processorIds(pipeline)) {
                ConfigNode.Entry entry = processors.entries().get(id);
                if (entry != null) {
                    problem(id, pipelines, processors)
                            .map(text ->
                                    Finding.info(
                                                    IssueCode.WEAK_MASKING,
                                                    entry.keyOrigin(),
                                                    Quote.of(id) + " " + text)
                                            .advisory())
                            .ifPresent(findings::add);
                }
            }
        }
        return findings.stream().distinct().toList();
    }

    private static Optional<String> problem(String id, MapNode pipelines, MapNode processors) {
        if (id.startsWith("transform/mask-field")
                && statements(processors, id, "logs")
                        .anyMatch(WeakMaskingCheck::turnsFieldsIntoText)) {
            return Optional.of(
                    "turns a map or list that it masks into text, so later steps miss its fields; run the \"myrctl fix\" of release 0.7.0");
        }
        if (!FieldCheck.type(id).equals("redaction")) {
            return Optional.empty();
        }
        Value settings = SignalCheck.map(processors, id).toValue();
        boolean breaksJson =
                settings.at("blocked_values").textsOrEmpty().contains(MaskNames.BREAKS_JSON);
        boolean isFromCatalogue =
                breaksJson
                        || id.equals("redaction/remove-secrets")
                        || hasSettingsOfEntry(settings)
                        || settings.at("blocked_key_patterns")
                                .textsOrEmpty()
                                .contains(MaskNames.SECRET_KEYS);
        if (!isFromCatalogue) {
            return Optional.empty();
        }
        if (pipelines.entries().entrySet().stream()
                .filter(each -> processorIds(each.getValue()).contains(id))
                .anyMatch(each -> !masksSecrets(each.getKey(), each.getValue(), processors))) {
            return Optional.of(
                    "alone lets secrets through in nested attributes, span names, URLs and Basic credentials; run the \"myrctl fix\" of release 0.7.0, and list the entry's transform processor before it in each pipeline, or add the step mask");
        }
        return breaksJson
                ? Optional.of(
                        "has an earlier default pattern that makes lines of JSON invalid, so later steps miss their fields; delete the pattern that starts with (?i)(password from textPatterns, the entry covers it")
                : Optional.empty();
    }

    /**
     * Recognizes the processor of {@code remove-secrets} even if its name and patterns were edited.
     */
    private static boolean hasSettingsOfEntry(Value settings) {
        return settings.entriesOrEmpty()
                        .keySet()
                        .equals(
                                Set.of(
                                        "allow_all_keys",
                                        "blocked_key_patterns",
                                        "blocked_values",
                                        "summary"))
                && settings.at("allow_all_keys").equals(Value.of(true))
                && settings.at("summary").equals(Value.of("silent"));
    }

    private static boolean masksSecrets(
            String name, ConfigNode.Entry pipeline, MapNode processors) {
        return processorIds(pipeline).stream()
                .flatMap(id -> statements(processors, id, FieldCheck.type(name)))
                .anyMatch(statement -> statement.contains(MaskNames.SECRETS_RULE));
    }

    private static List<String> processorIds(ConfigNode.Entry pipeline) {
        return pipeline.value().toValue().at("processors").textsOrEmpty();
    }

    /**
     * Whether the statement converts a field to a string even if it is a map. With the default
     * pattern that is harmless, because the whole string is replaced.
     */
    private static boolean turnsFieldsIntoText(String statement) {
        return statement.startsWith("set(")
                && statement.contains(", String(log.")
                && statement.contains("IsMatch(")
                && !statement.contains("log.cache")
                && !statement.contains("not IsMap(")
                && !statement.endsWith("\"(?s).+\")");
    }

    private static Stream<String> statements(MapNode processors, String id, String signal) {
        String key = signal.replaceFirst("s$", "") + "_statements";
        return SignalCheck.map(processors, id).find(List.of(key)).stream()
                .flatMap(groups -> groups.toValue().elementsOrEmpty().stream())
                .flatMap(group -> group.at("statements").textsOrEmpty().stream());
    }
}
