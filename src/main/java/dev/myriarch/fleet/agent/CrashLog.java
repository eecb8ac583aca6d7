package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A supervisor's message about a collector that exited, with the end of the collector's log ({@code
 * agent.collector_crash_log_snippet_kib}). The log mixes records in the JSON or console encoding
 * with plain text from standard error, in any order, and may start in the middle of a line.
 *
 * @param message the supervisor's own part
 */
public record CrashLog(String message, List<String> lines) {
    /** What the supervisor writes between its message and the log. */
    public static final String SEPARATOR = "\nCollector log tail:\n";

    private static final Pattern CONSOLE_RECORD =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[^\\t ]{1,30}\\t");

    /** The collector's exit error, its repetition by older collectors, and Go's runtime. */
    private static final Pattern EXIT_ERROR =
            Pattern.compile(
                    "Error: |(?:[\\d/]{10} [\\d:]{8} )?(collector server run finished with error: )|panic: |fatal error: ");

    private static final Set<String> ERROR_LEVELS = Set.of("error", "dpanic", "panic", "fatal");

    /** Go reports a process that a signal ended with this exit code. */
    private static final Pattern KILLED = Pattern.compile("exit code[ =]-1\\b");

    private static final Pattern EXITED_WITH_ERROR = Pattern.compile("exit code[ =]1\\b");

    private static final Pattern PANICKED = Pattern.compile("exit code[ =]2\\b");

    private static final Pattern FRAME = Pattern.compile("[\\w./-]++\\(");

    /** bbolt is the library of {@code file_storage}. */
    private static final Pattern STORAGE_FRAME =
            Pattern.compile(
                    "go\\.etcd\\.io/bbolt\\.\\(\\*(?:DB\\)\\.freepages|Bucket\\)|Cursor\\)|node\\))"
                            + "|go\\.opentelemetry\\.io/\\S{1,100}\\(\\*persistentQueue\\[\\.{3}]\\)\\.initClient\\(");

    public CrashLog {
        lines = List.copyOf(lines);
    }

    /** Empty when the text has no log. */
    public static Optional<CrashLog> parse(String text) {
        int at = text.indexOf(SEPARATOR);
        return at < 0
                ? Optional.empty()
                : Optional.of(
                        new CrashLog(
                                text.substring(0, at),
                                text.substring(at + SEPARATOR.length()).lines().toList()));
    }

    /** False for the rest of a line that was cut, and for a line that continues another. */
    public static boolean startsEntry(String line) {
        return isRecord(line) || EXIT_ERROR.matcher(line).lookingAt();
    }

    public static boolean isRecord(String line) {
        return line.startsWith("{\"level\"") || CONSOLE_RECORD.matcher(line).lookingAt();
    }

    /** Whether a signal ended the collector, which then wrote no exit error. */
    public boolean wasKilled() {
        return KILLED.matcher(message).find();
    }

    /**
     * The error with which the collector exited, or else its last record of level error. A
     * collector that was killed wrote no reason, so its earlier errors do not count.
     */
    Optional<String> lastError() {
        if (wasKilled()) {
            return Optional.empty();
        }
        return exitError()
                .or(() ->
                        records().reversed().stream()
                                .filter(record -> ERROR_LEVELS.contains(record.level()))
                                .findFirst()
                                .map(LogRecord::asError))
                .or(this::endOfCutError);
    }

    /**
     * An exit error can be longer than the snippet. Exit code 2 is a panic, which ends in a trace.
     */
    private Optional<String> endOfCutError() {
        return lines.stream().noneMatch(CrashLog::startsEntry)
                        && EXITED_WITH_ERROR.matcher(message).find()
                ? Optional.of(String.join("\n", lines))
                        .filter(text -> text.chars().anyMatch(Character::isLetter))
                : Optional.empty();
    }

    /**
     * Whether the goroutine that crashed was reading the pages of a storage file, or loading a
     * stored queue.
     */
    boolean isInStorageRead() {
        return lastEntry().stream()
                .dropWhile(line -> !FRAME.matcher(line).lookingAt())
                .takeWhile(line -> !line.startsWith("goroutine "))
                .anyMatch(line -> STORAGE_FRAME.matcher(line).lookingAt());
    }

    /** Whether the log is the end of a stack trace that is longer than the snippet. */
    boolean isCutTrace() {
        return PANICKED.matcher(message).find()
                && lines.stream().noneMatch(CrashLog::startsEntry)
                && lines.stream().anyMatch(line -> line.contains(".go:"));
    }

    /**
     * The lines after the exit error starts. Earlier ones can be telemetry that a component
     * printed.
     */
    private List<String> lastEntry() {
        return lines.reversed().stream()
                .takeWhile(line -> !EXIT_ERROR.matcher(line).lookingAt())
                .toList()
                .reversed();
    }

    /** The environment variables that the configuration references and the host does not set. */
    List<String> unsetVariables() {
        return records().stream()
                .filter(record ->
                        record.message()
                                .equals("Configuration references unset environment variable"))
                .map(record -> record.field("name"))
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private Optional<String> exitError() {
        for (int first = lines.size() - 1; first >= 0; first--) {
            Matcher start = EXIT_ERROR.matcher(lines.get(first));
            if (start.lookingAt()) {
                return Optional.of(entryAt(first).substring(Math.max(0, start.start(1))));
            }
        }
        return Optional.empty();
    }

    /** With the lines that continue it. A stack trace differs between hosts, and is left out. */
    private String entryAt(int first) {
        List<String> entry = new ArrayList<>(List.of(lines.get(first)));
        for (String line : lines.subList(first + 1, lines.size())) {
            if (line.startsWith("goroutine ")
                    || line.startsWith("[signal ")
                    || line.startsWith("runtime stack:")) {
                break;
            }
            if (!isRecord(line)) {
                entry.add(line);
            }
        }
        return String.join("\n", entry);
    }

    private List<LogRecord> records() {
        return lines.stream().filter(CrashLog::isRecord).map(LogRecord::parse).toList();
    }

    private record LogRecord(String level, String message, Value fields) {
        /** The console encoding has time, level, caller, message and fields between tabs. */
        static LogRecord parse(String line) {
            if (line.startsWith("{")) {
                Value fields = json(line);
                return new LogRecord(text(fields, "level"), text(fields, "msg"), fields);
            }
            List<String> parts = List.of(line.split("\t", -1));
            boolean hasFields = parts.getLast().startsWith("{");
            return new LogRecord(
                    parts.get(1),
                    parts.get(parts.size() - (hasFields ? 2 : 1)),
                    hasFields ? json(parts.getLast()) : Value.emptyMapping());
        }

        String field(String name) {
            return text(fields, name);
        }

        /** A failed start is worded as the exit error is, so that both group as one cause. */
        String asError() {
            String what =
                    message.equals("Failed to start component")
                            ? "failed to start \"%s\" %s"
                                    .formatted(field("id"), field("type").toLowerCase(Locale.ROOT))
                            : message;
            return field("error").isEmpty() ? what : what + ": " + field("error");
        }

        private static String text(Value fields, String name) {
            return fields.at(name) instanceof Value.Text(String text) ? text : "";
        }

        private static Value json(String text) {
            try {
                return Json.read(text);
            } catch (JsonException truncated) {
                return Value.emptyMapping();
            }
        }
    }
}
