package dev.myriarch.myrctl.edit.save;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Removes secrets from the lines of a saved test. JSON is redacted as a tree, because the rules for
 * text would make it invalid and leave a part of a nested secret.
 */
record LogLineRedaction(SecretRedactor redactor) {
    /** The optional header in front of JSON: a container runtime's, RFC 5424 or RFC 3164. */
    private static final Pattern HEADER =
            Pattern.compile(
                    "(?:\\S++ std(?:out|err) F |<\\d++>1(?: \\S++){5} - |<\\d++>.{15} \\S++ \\S++ )?(?=\\{)");

    String redact(String lines) {
        StringBuilder result = new StringBuilder();
        StringBuilder text = new StringBuilder();
        boolean isInKey = false;
        for (String line : lines.lines().toList()) {
            boolean opensKey = line.lastIndexOf("-----BEGIN") > line.lastIndexOf("-----END");
            Optional<String> json = isInKey || opensKey ? Optional.empty() : asJson(line);
            isInKey = opensKey || (isInKey && !line.contains("-----END"));
            if (json.isPresent()) {
                result.append(asText(text.toString())).append(json.get()).append('\n');
                text.setLength(0);
            } else {
                text.append(line).append('\n');
            }
        }
        return result + asText(text.toString());
    }

    /** Redacts the whole text before each line, because a private key spans several lines. */
    private String asText(String lines) {
        return redactor.redactMessage(lines)
                .lines()
                .map(line -> redactor.redactMessage(line) + "\n")
                .collect(Collectors.joining());
    }

    private Optional<String> asJson(String line) {
        Matcher header = HEADER.matcher(line);
        if (!header.lookingAt()) {
            return Optional.empty();
        }
        try {
            String json = line.substring(header.end());
            Value tree = Json.read(json);
            Value redacted = redactor.redactData("", tree);
            return Optional.of(
                    redactor.redactMessage(header.group())
                            + redactor.redactMessage(
                                    redacted.equals(tree) ? json : Json.write(redacted)));
        } catch (JsonException _) {
            return Optional.empty();
        }
    }
}
