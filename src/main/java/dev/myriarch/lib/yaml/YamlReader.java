package dev.myriarch.lib.yaml;

import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.base.TextFaults;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;

/**
 * Reads YAML in an encoding of {@link TextDecoder}. Plain scalars, merge keys and the rule that
 * keys must differ follow go.yaml.in/yaml/v3, so that a collector reads the same.
 */
public final class YamlReader {
    /** At the start of a document, which is where joining files leaves it. */
    private static final Pattern BYTE_ORDER_MARK =
            Pattern.compile("(?m)\\A\\uFEFF|(?<=^---\\r?\\n)\\uFEFF|^\\uFEFF(?=---\\s)");

    /** The parser copies a token each time it grows by a buffer: long tokens need large buffers. */
    private static final int BUFFER_SIZE = 1 << 18;

    /** Each repair reads the file again. */
    private static final int MAXIMUM_REPAIRS = 20;

    private YamlReader() {}

    /**
     * The documents of a file; none when it holds nothing but comments.
     *
     * @throws YamlException when the file is no YAML, has a key twice or exceeds a limit
     */
    public static List<YamlNode> read(byte[] content, YamlLimits limits) {
        checkSize(content, limits);
        return parse(text(content), limits);
    }

    public static List<YamlNode> read(String content, YamlLimits limits) {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        checkSize(bytes, limits);
        return parse(withoutMarks(new String(bytes, StandardCharsets.UTF_8)), limits);
    }

    /**
     * The text that {@link #read} parses, without byte order marks.
     *
     * @throws YamlException when the content is not text
     */
    public static String text(byte[] content) {
        try {
            return withoutMarks(TextDecoder.decode(content));
        } catch (TextException e) {
            throw new YamlException(
                    String.valueOf(e.getMessage()), new Position(e.line(), e.column()), e);
        }
    }

    private static String withoutMarks(String text) {
        return text.indexOf(0xFEFF) < 0 ? text : BYTE_ORDER_MARK.matcher(text).replaceAll("");
    }

    private static void checkSize(byte[] content, YamlLimits limits) {
        if (content.length > limits.maximumBytes()) {
            throw new YamlException(
                    "the file is larger than %d bytes; shorten or split it"
                            .formatted(limits.maximumBytes()),
                    new Position(1, 1));
        }
    }

    private static List<YamlNode> parse(String content, YamlLimits limits) {
        checkCharacters(content);
        String text = content;
        for (int attempt = 0; attempt < MAXIMUM_REPAIRS; attempt++) {
            try {
                return compose(text, limits);
            } catch (YamlException e) {
                text =
                        LineSeparatorEscapes.repair(text, e)
                                .orElseThrow(() -> withCause(content, e));
            }
        }
        return compose(text, limits);
    }

    private static List<YamlNode> compose(String text, YamlLimits limits) {
        LoadSettings settings =
                LoadSettings.builder()
                        .setLabel("file")
                        // The number of bytes is already bounded.
                        .setCodePointLimit(Integer.MAX_VALUE)
                        .setBufferSize(Math.min(text.length() + 1, BUFFER_SIZE))
                        .build();
        LineEnds lineEnds = new LineEnds(text);
        YamlEvents events =
                new YamlEvents(new Parse(settings).parseString(lineEnds.plain()).iterator());
        return new YamlComposer(events, new YamlScalars(lineEnds), limits).documents();
    }

    /** Names a cause that the parser's message and the user's editor do not show. */
    private static YamlException withCause(String text, YamlException failure) {
        OptionalInt conflict = TextFaults.conflict(text);
        if (conflict.isPresent()) {
            return new YamlException(TextFaults.CONFLICT, positionAt(text, conflict.getAsInt()));
        }
        String reason = String.valueOf(failure.getMessage());
        if (reason.contains("unknown escape character")
                || reason.contains("expected escape sequence")) {
            // The parser's message quotes the text, which may be a secret.
            return new YamlException(
                    "unknown escape character: " + AmbiguousScalars.BACKSLASH, failure.position());
        }
        // The parser notices a key without a colon only in the next line.
        return text.lines()
                .skip(Math.max(0, failure.line() - 2))
                .limit(2)
                .flatMapToInt(line -> TextFaults.strayInvisible(line).stream().map(line::charAt))
                .mapToObj(c ->
                        new YamlException(
                                "%s; this line or the one before has the invisible character %s: retype it"
                                        .formatted(reason, TextFaults.name(c)),
                                failure.position()))
                .findFirst()
                .orElse(failure);
    }

    /** Refuses what must be escaped before the parser does, to say where it is. */
    private static void checkCharacters(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean control = c < 0x20 && c != '\t' && c != '\n' && c != '\r';
            boolean forbidden =
                    control || (c >= 0x7F && c < 0xA0 && c != '\u0085') || c >= '\uFFFE';
            if (forbidden) {
                throw new YamlException(
                        "the character U+%04X is not allowed; write it as an escape in double quotes"
                                .formatted((int) c),
                        positionAt(text, i));
            }
        }
    }

    private static Position positionAt(String text, int end) {
        int line = 1;
        int lineStart = 0;
        for (int i = 0; i < end; i++) {
            char c = text.charAt(i);
            boolean first = c == '\r' && i + 1 < end && text.charAt(i + 1) == '\n';
            if (LineEnds.isLineEnd(c) && !first) {
                line++;
                lineStart = i + 1;
            }
        }
        return new Position(line, text.codePointCount(lineStart, end) + 1);
    }
}
