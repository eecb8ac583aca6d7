package dev.myriarch.app.restore;

import dev.myriarch.fleet.refusal.LoggedRevocation;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the server's record in a line as journalctl, kubectl, container runtimes and log stores
 * export it. Every pattern is anchored at the start, and a record's message is never searched for
 * another record, so text inside a message cannot pass for one. Pure.
 */
final class LogLineParser {
    /** How the messages begin that a review reads. */
    static final List<String> BEGINNINGS =
            List.of(
                    LoggedRevocation.PREFIX,
                    AccessChangeFormat.PREFIX,
                    RevocationLogger.CHECKPOINT);

    private static final String TIMESTAMP =
            "\\d{4}-\\d\\d-\\d\\dT[\\d:.,]{8,18}(?:Z|[+-]\\d\\d:?\\d\\d)";
    private static final String JOURNAL_TIME =
            "(?:[\\p{L}.]{3,6} [ \\d]\\d [\\d:.]{8,15}|\\p{L}{2,3} [\\d-]{10} [\\d:]{8} \\S{1,6}|\\d{10}\\.\\d{6}|"
                    + TIMESTAMP
                    + ")";
    private static final String JOURNAL = JOURNAL_TIME + " (?:[\\w.-]++ )?[\\w.@-]++\\[\\d++\\]: ";
    private static final String POD_OR_SERVICE = "\\[pod/[\\w./-]++\\] |[\\w.-]++ ++\\| ";
    private static final String STREAM_OR_LABELS =
            "std(?:out|err) F |\\{(?:\\w++=\"[^\"]*+\",? ?)*+\\} ++";
    private static final Pattern PREFIX =
            Pattern.compile(
                    "%s|(?:%s)?(?:%s[ \\t](?:%s)?)?"
                            .formatted(JOURNAL, POD_OR_SERVICE, TIMESTAMP, STREAM_OR_LABELS));

    private static final Pattern TEXT_RECORD =
            Pattern.compile(
                    "\\d\\d:\\d\\d:\\d\\d\\.\\d{3} (DEBUG|INFO|WARN|ERROR) ([\\w.$]*+): ([^\\n]*+)");
    private static final Pattern CSV_CELL =
            Pattern.compile("\\G(?:\"((?:[^\"]++|\"\")*+)\"|([^\",]*+))(?:,|$)");

    /** The fields in which tools put the line, or the parsed record. */
    private static final List<String> PAYLOAD_FIELDS =
            List.of(
                    "MESSAGE",
                    "log",
                    "line",
                    "jsonPayload",
                    "textPayload",
                    "_source",
                    "result",
                    "_raw",
                    "body",
                    "@message",
                    "message");

    private static final int MAX_DEPTH = 4;

    /** A whole record of the server, without what the exporting tool put around it. */
    record Entry(String level, String component, String message) {}

    private LogLineParser() {}

    static Optional<Entry> parse(String line) {
        return parse(line, 0);
    }

    /** For a row of a CSV file, in which one cell is the line. */
    static Optional<Entry> parseRow(String row) {
        return CSV_CELL.matcher(row)
                .results()
                .map(cell ->
                        parse(
                                cell.group(1) == null
                                        ? cell.group(2)
                                        : cell.group(1).replace("\"\"", "\"")))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Entry> parse(String line, int depth) {
        Matcher prefix = PREFIX.matcher(line);
        String payload = line.substring(prefix.lookingAt() ? prefix.end() : 0).stripTrailing();
        if (payload.startsWith("{")) {
            try {
                return unwrap(Json.read(payload), depth);
            } catch (JsonException notJson) {
                return Optional.empty();
            }
        }
        Matcher text = TEXT_RECORD.matcher(payload);
        if (text.matches()) {
            return Optional.of(new Entry(text.group(1), text.group(2), text.group(3)));
        }
        if (BEGINNINGS.stream().anyMatch(payload::startsWith)) {
            // A log that was sent over OTLP has only the message as its line.
            return Optional.of(new Entry("INFO", "app", payload));
        }
        return Optional.empty();
    }

    private static Optional<Entry> unwrap(Value object, int depth) {
        if (object.at("component") instanceof Value.Text(String component)
                && object.at("message") instanceof Value.Text(String message)) {
            // Some log stores move the level out of the record.
            String level =
                    object.at("level") instanceof Value.Text(String text)
                            ? text.toUpperCase(Locale.ROOT)
                            : "INFO";
            return Optional.of(new Entry(level, component, message));
        }
        return PAYLOAD_FIELDS.stream()
                .filter(field -> depth < MAX_DEPTH && object.entriesOrEmpty().containsKey(field))
                .map(field ->
                        object.at(field) instanceof Value.Text(String line)
                                ? parse(line, depth + 1)
                                : unwrap(object.at(field), depth + 1))
                .flatMap(Optional::stream)
                .findFirst();
    }
}
