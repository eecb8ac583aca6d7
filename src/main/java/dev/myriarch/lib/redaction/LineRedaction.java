package dev.myriarch.lib.redaction;

import static java.util.Objects.requireNonNull;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.ConfigLocation.NamedPair;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Redacts a configuration line by line: the values whose keys, by their indentation, name a secret,
 * and whatever shows by its form. For text that is no YAML, or not the YAML that we read. Confined
 * to one call.
 */
final class LineRedaction {
    /** Indentation with list dashes, a key, and what follows the colon. */
    private static final Pattern ENTRY =
            Pattern.compile(
                    "^((?:\\s|-\\s)*)(\"[^\"]*\"|'[^']*'|[^\\s:\"'{\\[#][^:]*?)\\s*:(?:\\s+(.*))?$");

    /** An entry of a flow mapping or of JSON that goes on in the next line. */
    private static final Pattern FLOW =
            Pattern.compile(
                    "[\"']?([A-Za-z0-9_./-]+)[\"']?\\s*:\\s*"
                            + "(\"(?:[^\"\\\\]|\\\\.)*\"|'[^']*'|[^\\s,{}\\[\\]\"']+)");

    /** Lists, mappings and quoted texts in one line that are read as such. */
    private static final int MAX_READ = 10_000;

    /**
     * @param column where the key stands
     * @param location what is below the key
     * @param block whether all lines below are one text
     */
    private record Level(int column, ConfigLocation location, boolean block) {}

    private final SecretRedactor redactor;
    private final Deque<Level> levels = new ArrayDeque<>();
    private Optional<NamedPair> pair = Optional.empty();
    private CommandWords words = new CommandWords("");
    private int read;
    private final StringBuilder out = new StringBuilder();

    /** Lines whose texts are still to be looked at, together: a text may have many lines. */
    private final StringBuilder pending = new StringBuilder();

    /** The line was read as YAML, with all texts in it. */
    private boolean done;

    LineRedaction(SecretRedactor redactor) {
        this.redactor = redactor;
    }

    String redact(String text) {
        int start = 0;
        while (start < text.length()) {
            int end = text.indexOf('\n', start);
            int next = end < 0 ? text.length() : end + 1;
            done = false;
            String line = line(text.substring(start, end < 0 ? next : end));
            if (done) {
                flush();
            }
            (done ? out : pending).append(line).append(text, end < 0 ? next : end, next);
            start = next;
        }
        flush();
        return out.toString();
    }

    private void flush() {
        out.append(SecretPatterns.redact(pending.toString(), redactor));
        pending.setLength(0);
    }

    private String line(String line) {
        if (line.isBlank()) {
            return line;
        }
        int indent = skipBlanks(line, 0);
        while (!levels.isEmpty() && levels.peek().block() && indent <= levels.peek().column()) {
            levels.pop();
        }
        if (!levels.isEmpty() && levels.peek().block()) {
            return value(line, indent, levels.peek().location());
        }
        int column = column(line);
        while (!levels.isEmpty() && levels.peek().column() >= column) {
            levels.pop();
        }
        ConfigLocation above = above();
        Matcher entry = ENTRY.matcher(line);
        if (entry.find()) {
            return entry(line, above, entry, column > indent);
        }
        return item(line, column, column > indent ? above.element() : above);
    }

    private ConfigLocation above() {
        return levels.isEmpty() ? redactor.root() : levels.peek().location();
    }

    private String item(String line, int column, ConfigLocation location) {
        int secret = words.secretIn(unquote(line.substring(column).strip()));
        if (secret == CommandWords.NONE) {
            return value(line, column, location);
        }
        int from = column + secret + (isQuote(line.charAt(column)) ? 1 : 0);
        String text = line.substring(from).stripTrailing();
        String end = isQuote(line.charAt(column)) ? text.substring(text.length() - 1) : "";
        return line.substring(0, from)
                + redactor.hideUnlessHarmless(text.substring(0, text.length() - end.length()))
                + end;
    }

    /**
     * @param first whether the line begins an element of a list
     */
    private String entry(String line, ConfigLocation above, Matcher entry, boolean first) {
        String value = entry.group(3) == null ? "" : entry.group(3).strip();
        String key = unquote(requireNonNull(entry.group(2)));
        boolean named = key.equals("name") || key.equals("key");
        if (first) {
            pair = Optional.empty();
        }
        if (named && (first || key.equals("name"))) {
            pair = Optional.of(new NamedPair(key, unquote(value)));
        }
        words = new CommandWords("");
        boolean empty = value.isEmpty() || value.startsWith("#");
        boolean block = value.startsWith("|") || value.startsWith(">");
        boolean nested = empty || value.startsWith("{") || value.startsWith("[");
        ConfigLocation location =
                above.below(key, nested, key.equals("value") || named ? pair : Optional.empty());
        // A text may go on in the next lines.
        levels.push(new Level(entry.start(2), location, block));
        return empty || block ? line : value(line, entry.start(3), location);
    }

    /** The line with what begins at {@code from} redacted. */
    private String value(String line, int from, ConfigLocation location) {
        String text = line.substring(from).strip();
        if (!text.isEmpty() && "{['\"".indexOf(text.charAt(0)) >= 0) {
            return line.substring(0, from) + flow(text, location);
        }
        String secret = unquote(text);
        return location.isSecret(secret) && !SecretNames.isHarmlessValue(secret)
                ? line.substring(0, from) + quoted(redactor.hide(secret, location.secrecy()))
                : line;
    }

    private String flow(String text, ConfigLocation location) {
        Optional<Value> tree = read++ < MAX_READ ? ConfigText.value(text) : Optional.empty();
        if (tree.isPresent()) {
            done = true;
            Value redacted = new TreeRedaction(redactor).redact(tree.get(), location);
            return redacted.equals(tree.get()) ? text : Json.write(redacted);
        }
        String whole = unquote(text);
        if (location.isSecret(whole) && !SecretNames.isHarmlessValue(whole)) {
            return quoted(redactor.hide(whole, location.secrecy()));
        }
        Matcher matcher = FLOW.matcher(text);
        StringBuilder out = new StringBuilder(text.length());
        int copied = 0;
        while (matcher.find()) {
            String value = unquote(requireNonNull(matcher.group(2)));
            ConfigLocation below =
                    location.below(requireNonNull(matcher.group(1)), false, Optional.empty());
            if (below.isSecret(value) && !SecretNames.isHarmlessValue(value)) {
                out.append(text, copied, matcher.start(2))
                        .append(quoted(redactor.hide(value, below.secrecy())));
                copied = matcher.end(2);
            }
        }
        return out.append(text, copied, text.length()).toString();
    }

    /** In quotes, because a plain scalar that starts with a bracket is a list. */
    private static String quoted(String marker) {
        return '"' + marker + '"';
    }

    private static String unquote(String text) {
        int last = text.length() - 1;
        boolean quoted = last > 0 && isQuote(text.charAt(0)) && text.charAt(last) == text.charAt(0);
        return quoted ? text.substring(1, last) : text;
    }

    private static boolean isQuote(char sign) {
        return sign == '"' || sign == '\'';
    }

    /** Where the line begins after the dashes of lists. */
    private static int column(String line) {
        int at = skipBlanks(line, 0);
        while (line.startsWith("- ", at) || line.startsWith("-\t", at)) {
            at = skipBlanks(line, at + 1);
        }
        return at;
    }

    private static int skipBlanks(String line, int from) {
        int at = from;
        while (at < line.length() && (line.charAt(at) == ' ' || line.charAt(at) == '\t')) {
            at++;
        }
        return at;
    }
}
