package dev.myriarch.lib.redaction;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Reads and redacts a configuration section by section. No two agents report the same
 * configuration, because it holds their identity, but a fleet shares its receivers, processors and
 * exporters. Sections with a secret are not remembered, so the time of an answer confirms no guess.
 * Thread-safe and bounded.
 */
final class CommonSections {
    private static final List<String> SHARED =
            List.of("receivers:", "processors:", "exporters:", "connectors:");
    private static final List<String> OWN = List.of("extensions:", "service:");

    private static final String OTHER_LINE_ENDS = "\r\u0085\u2028\u2029";

    /**
     * The longest configuration that is read in sections. The limits for a whole configuration are
     * not summed over sections. One mask's statements take about 150 kB.
     */
    private static final int LONGEST_TEXT = 512 << 10;

    /**
     * Of all cached sections: enough for two revisions of some hundred fleets, or a dozen different
     * sections with a mask.
     */
    private static final int MAX_CHARACTERS = 2 << 20;

    /** Counts the overhead of an entry. */
    private static final int MIN_ENTRY_SIZE = 256;

    private final Map<Key, Value> harmless = new ConcurrentHashMap<>();
    private int characters;

    private record Key(String text, long secrets) {}

    /**
     * Empty when the text has to be read as a whole.
     *
     * @param secrets the checksum of the values that {@code redact} removes
     */
    Optional<Value> read(String text, long secrets, UnaryOperator<Value> redact) {
        if (text.isEmpty()
                || text.length() > LONGEST_TEXT
                || mayHaveAnchor(text)
                || OTHER_LINE_ENDS.chars().anyMatch(c -> text.indexOf(c) >= 0)) {
            return Optional.empty();
        }
        List<String> sections = divide(text);
        if (!sections.stream().allMatch(each -> isAmong(SHARED, each) || isAmong(OWN, each))) {
            return Optional.empty();
        }
        Map<String, Value> entries = new LinkedHashMap<>();
        for (String section : sections) {
            if (!(section(new Key(section, secrets), redact).orElse(null)
                    instanceof Value.Mapping read)) {
                return Optional.empty();
            }
            entries.putAll(read.entries());
        }
        // Fewer when a section is there twice.
        return entries.size() == sections.size()
                ? Optional.of(new Value.Mapping(entries))
                : Optional.empty();
    }

    /**
     * An anchor reaches into other sections. The ampersands of most URLs and patterns start none.
     */
    private static boolean mayHaveAnchor(String text) {
        for (int at = text.indexOf('&'); at >= 0; at = text.indexOf('&', at + 1)) {
            char before = at == 0 ? ' ' : text.charAt(at - 1);
            if (!Character.isLetterOrDigit(before) && before != '|' && !text.startsWith("&]", at)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Before each line that is not indented. A cut inside quotes or brackets leaves a part that
     * does not parse.
     */
    private static List<String> divide(String text) {
        List<String> sections = new ArrayList<>();
        int from = 0;
        for (int line = text.indexOf('\n') + 1;
                line > 0 && line < text.length();
                line = text.indexOf('\n', line) + 1) {
            if (text.charAt(line) != ' ' && text.charAt(line) != '\n') {
                sections.add(text.substring(from, line));
                from = line;
            }
        }
        sections.add(text.substring(from));
        return sections;
    }

    private static boolean isAmong(List<String> names, String section) {
        return names.stream().anyMatch(section::startsWith);
    }

    private Optional<Value> section(Key key, UnaryOperator<Value> redact) {
        Value known = harmless.get(key);
        if (known != null) {
            return Optional.of(known);
        }
        return ConfigText.parse(key.text())
                .map(tree -> {
                    Value redacted = redact.apply(tree);
                    if (isAmong(SHARED, key.text()) && redacted.equals(tree)) {

                        cache(key, redacted);
                    }
                    return redacted;
                });
    }

    private synchronized void cache(Key key, Value tree) {
        int size = Math.max(key.text().length(), MIN_ENTRY_SIZE);
        if (characters + size > MAX_CHARACTERS) {
            harmless.clear();
            characters = 0;
        }
        if (harmless.put(key, tree) == null) {
            characters += size;
        }
    }
}
