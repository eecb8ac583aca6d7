package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes a processor that masks values by its rendered settings, whether the catalogue or a
 * user wrote it. Pure.
 *
 * @param replacements the texts that its statements write in place of a value
 * @param statements all texts in the settings of a transform processor
 */
public record MaskingProcessor(Set<String> replacements, boolean hashes, List<String> statements) {
    /** The usual replacements. */
    public static final Pattern USUAL =
            Pattern.compile(
                    "(?i:[\\[<*]{0,8}(?<!un)(?:redacted|masked)[\\]>*]{0,8}|[*#]{3,}+(?:[-.][*#]{2,}+)*+|x{3,}+(?:[-.]x{2,}+)*+)");

    private static final Pattern NAME =
            Pattern.compile(
                    "(?i)(?<![a-z])(mask|redact|pii|scrub|anonymi|obfuscat|remove-secrets)");
    public static final Pattern PLACEHOLDER = Pattern.compile("<[\\w -]++>|\\[[\\w -]++]");
    private static final String CHARACTERS = "(?:[^\"\\\\]|\\\\.)*+";
    private static final String LITERAL = '"' + CHARACTERS + '"';

    /** The groups are the function, the target, and the arguments after a pattern. */
    private static final Pattern CALL =
            Pattern.compile(
                    "(?s)\\s*(set|replace_\\w+)\\(\\s*((?:[^\",]|%s)++),(?:\\s*%1$s\\s*,(?=\\s*\"))*+\\s*(.*)"
                            .formatted(LITERAL));

    private static final Pattern REPLACEMENT = Pattern.compile("\"(" + CHARACTERS + ")\"");
    private static final Pattern HASH_CALL =
            Pattern.compile("(?:" + LITERAL + "\\s*,\\s*)?(?:SHA\\d+|MD5)");

    /** Empty for a processor that does not mask, such as one that only normalizes URLs. */
    public static Optional<MaskingProcessor> of(String id, Value settings) {
        return switch (id.replaceFirst("/.*", "")) {
            case "redaction" ->
                    Optional.of(
                            new MaskingProcessor(
                                    Set.of(),
                                    !text(settings.at("hash_function")).isEmpty(),
                                    List.of()));
            case "attributes", "resource" -> ofActions(settings);
            case "transform" -> ofStatements(NAME.matcher(id).find(), texts(settings).toList());
            default -> Optional.empty();
        };
    }

    private static Optional<MaskingProcessor> ofActions(Value settings) {
        List<Value> actions =
                Stream.of("actions", "attributes")
                        .flatMap(key -> settings.at(key).elementsOrEmpty().stream())
                        .toList();
        boolean hashes =
                actions.stream().anyMatch(each -> each.at("action").equals(Value.of("hash")));
        return hashes
                        || actions.stream()
                                .anyMatch(each -> USUAL.matcher(text(each.at("value"))).matches())
                ? Optional.of(new MaskingProcessor(Set.of(), hashes, List.of()))
                : Optional.empty();
    }

    private static Optional<MaskingProcessor> ofStatements(
            boolean isNamedMask, List<String> statements) {
        Set<String> replacements = new TreeSet<>();
        boolean hashes = false;
        for (String statement : statements) {
            Matcher call = CALL.matcher(statement);
            if (!call.matches()) {
                continue;
            }
            boolean replaces = !call.group(1).equals("set");
            boolean writesRecord = !call.group(2).contains("cache[");
            Matcher literal = REPLACEMENT.matcher(call.group(3));
            if (HASH_CALL.matcher(call.group(3)).lookingAt()) {
                hashes |=
                        writesRecord
                                && (replaces || call.group(3).contains("(" + call.group(2) + ")"));
            } else if (literal.lookingAt()) {
                String text = literal.group(1).replaceAll("\\\\([\"\\\\])", "$1");
                if (USUAL.matcher(text).find()
                        || (writesRecord
                                && (isNamedMask
                                        || (replaces && PLACEHOLDER.matcher(text).find())))) {
                    replacements.add(text);
                }
            }
        }
        return hashes || !replacements.isEmpty()
                ? Optional.of(new MaskingProcessor(replacements, hashes, statements))
                : Optional.empty();
    }

    private static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : "";
    }

    /** All strings of a component's settings. */
    public static Stream<String> texts(Value settings) {
        return settings instanceof Value.Text(String text)
                ? Stream.of(text)
                : Stream.concat(
                                settings.entriesOrEmpty().values().stream(),
                                settings.elementsOrEmpty().stream())
                        .flatMap(MaskingProcessor::texts);
    }
}
