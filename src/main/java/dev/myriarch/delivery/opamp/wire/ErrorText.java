package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.fleet.agent.CrashLog;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An agent's error message as it is stored: redacted, and at most {@link AttributeText#MAX_VALUE}
 * characters. A collector writes the reason last, so a long message keeps its end.
 */
final class ErrorText {
    /** Characters of the supervisor's own message before a log. */
    private static final int MAX_MESSAGE = 512;

    /** Characters at the end of a log that are read. */
    private static final int MAX_LOG = 1 << 14;

    /** As in "Authorization: Bearer VALUE". */
    private static final int WORDS_OF_A_SECRET = 3;

    private static final Pattern PEM_LINE = Pattern.compile("\\s*+[A-Za-z0-9+/=]++\\s*+");

    private static final String CUT = "…\n";

    private ErrorText() {}

    static String of(String reported, SecretRedactor redactor) {
        int at = reported.indexOf(CrashLog.SEPARATOR);
        if (at < 0) {
            return Ellipsis.inMiddle(
                    AttributeText.redactedWhole(reported, redactor), AttributeText.MAX_VALUE);
        }
        String message =
                Ellipsis.inMiddle(
                                AttributeText.redactedWhole(reported.substring(0, at), redactor),
                                MAX_MESSAGE)
                        + CrashLog.SEPARATOR;
        String log =
                reported.substring(
                        Math.max(at + CrashLog.SEPARATOR.length(), reported.length() - MAX_LOG));
        CrashLog crash = new CrashLog(reported.substring(0, at), log.lines().toList());
        // Each line first, so that JSON records are redacted as trees; then what spans lines.
        String redacted =
                redactor.redactMessage(
                        CrashLogFilter.withoutPipelineData(crash).stream()
                                .map(line ->
                                        line.startsWith("{") ? redactor.redactMessage(line) : line)
                                .collect(Collectors.joining("\n")));
        String kept = String.join("\n", withoutCutStart(redacted.lines().toList()));
        return message + lastLines(kept, AttributeText.MAX_VALUE - message.length());
    }

    /**
     * A secret whose name or first line was cut off cannot be recognised, so that part is dropped.
     */
    private static List<String> withoutCutStart(List<String> lines) {
        for (int first = 0; first < lines.size(); first++) {
            if (CrashLog.startsEntry(lines.get(first))) {
                return lines.subList(first, lines.size());
            }
        }
        // All of it continues one entry, such as a stack trace or a long error.
        String[] words =
                (lines.isEmpty() ? "" : lines.getFirst()).split("\\s+", WORDS_OF_A_SECRET + 1);
        return Stream.concat(
                        Stream.of(
                                words.length > WORDS_OF_A_SECRET
                                        ? "…" + words[WORDS_OF_A_SECRET]
                                        : "…"),
                        lines.stream().skip(1).filter(line -> !PEM_LINE.matcher(line).matches()))
                .toList();
    }

    /** Whole entries from the end; of a last entry that is too long, its start and its end. */
    private static String lastLines(String log, int limit) {
        if (log.length() <= limit) {
            return log;
        }
        int room = limit - CUT.length();
        int start = 0;
        int at = 0;
        for (String line : log.split("\n", -1)) {
            if (CrashLog.startsEntry(line) && log.length() - start > room) {
                start = at;
            }
            at += line.length() + 1;
        }
        return CUT + Ellipsis.inMiddle(log.substring(start), room);
    }
}
