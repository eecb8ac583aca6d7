package dev.myriarch.released;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Knows which parts of a result are not compared, because they differ between runs or builds.
 *
 * @param storedData the dump that the server opened; an ID that it lacks was generated
 * @param start of the replay, by the server's clock
 */
record VaryingValues(String storedData, Instant start) {
    /** {@code server} has the build's version. The server writes the rest in the background. */
    private static final Set<String> VARYING_FIELDS =
            Set.of("server", "lastUsedAt", "LAST USED", "since", "updatedAt", "useCount");

    /** A release may reword a sentence in these fields, but not a single word, which is a code. */
    private static final Set<String> SENTENCE_FIELDS =
            Set.of(
                    "because",
                    "cause",
                    "detail",
                    "message",
                    "next",
                    "reason",
                    "reasons",
                    "regression",
                    "text",
                    "title");

    private static final Duration LONGEST_REPLAY = Duration.ofMinutes(30);
    private static final Pattern TIME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");
    private static final Pattern ID =
            Pattern.compile(
                    "\\b\\p{XDigit}{8}((-\\p{XDigit}{4}){3}-\\p{XDigit}{12})?\\b|\\bmyr[ae]_\\w+");

    /** {@code myrctl} computes these from today's date. */
    private static final Pattern AGE = Pattern.compile("(in )?(\\d+[smhdy] ?)+(ago)?");

    /** The longest duration in a plan depends on how often the agents have polled. */
    private static final Pattern LONGEST_DURATION =
            Pattern.compile("(?<= to )[\\dsmhd ]+(?= \\(if every step)");

    /** Whether only the type of this recorded field is compared. */
    boolean isVaryingField(String name, Value value) {
        return name.equals("requestId")
                || VARYING_FIELDS.contains(name)
                || isStartOfSeries(name, value)
                || (SENTENCE_FIELDS.contains(name) && Json.write(value).contains(" "));
    }

    /** A series starts a fixed time before the request. Other fields of that name are compared. */
    private static boolean isStartOfSeries(String name, Value value) {
        return name.equals("from") && TIME.matcher(Json.write(value).replace("\"", "")).matches();
    }

    boolean isVaryingColumn(String name) {
        return VARYING_FIELDS.contains(name);
    }

    boolean isAge(String cell) {
        return AGE.matcher(cell).matches();
    }

    /** Replaces the times, estimates, full or short IDs and tokens that arose in the replay. */
    String mask(String text) {
        String masked = TIME.matcher(text).replaceAll(time -> maskTime(time.group()));
        masked = LONGEST_DURATION.matcher(masked).replaceAll("<duration>");
        return ID.matcher(masked).replaceAll(id -> storedData.contains(id.group()) ? "$0" : "<id>");
    }

    /** After a restart, a deadline includes the time that agents have to reconnect. */
    private String maskTime(String text) {
        Instant time = Instant.parse(text);
        if (isInReplay(time)) {
            return "<now>";
        }
        return isInReplay(time.minus(Replay.OFFLINE_AFTER)) ? "<after reconnect>" : text;
    }

    private boolean isInReplay(Instant time) {
        return time.isAfter(start.minusSeconds(60)) && time.isBefore(start.plus(LONGEST_REPLAY));
    }
}
