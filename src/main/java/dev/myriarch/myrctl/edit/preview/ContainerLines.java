package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.myrctl.pipeline.PipelineException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of {@code kubectl logs} as a container runtime writes it to the node's disk. Lines
 * that have such a format already stay. Pure.
 *
 * @param notes what was assumed, a sentence each
 */
record ContainerLines(String text, List<String> notes) {
    private static final Pattern CRI =
            Pattern.compile("\\s*+\\d{4}-\\d\\d-\\d\\dT\\S++ std(?:out|err) [FP](?: |$)");
    private static final Set<String> DOCKER_KEYS = Set.of("log", "stream", "time");
    private static final Pattern KUBECTL_PREFIX =
            Pattern.compile("\\[pod/[a-z0-9.-]++/[a-z0-9-]++] ");

    /** The kubelet always writes nine decimals, and few applications do. */
    private static final Pattern KUBECTL_TIME =
            Pattern.compile(
                    "(\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}\\.\\d{9}(?:Z|[+-]\\d\\d:\\d\\d))(?: |$)");

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private record Entry(Instant time, String message) {
        String written(Value format) {
            String utc = TIME.format(time) + (format.equals(Value.of("crio")) ? "+00:00" : "Z");
            return format.equals(Value.of("docker"))
                    ? Json.writeSorted(
                            Value.ofTexts(
                                    Map.of("log", message + "\n", "stream", "stdout", "time", utc)))
                    : utc + " stdout F " + message;
        }
    }

    /** The operator {@code container} that parses the receiver's lines. */
    static Optional<Value> operator(Value receiver) {
        return receiver.at("operators").elementsOrEmpty().stream()
                .filter(each -> each.at("type").equals(Value.of("container")))
                .filter(each ->
                        List.of(Value.ofNull(), Value.of("body")).contains(each.at("parse_from")))
                .findFirst();
    }

    /**
     * @param now for lines without a time
     */
    static ContainerLines of(String text, Value operator, Instant now) {
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        if (lines.stream().allMatch(line -> KUBECTL_PREFIX.matcher(line).lookingAt())) {
            throw new PipelineException(
                    "these lines start with [pod/…], which a node's do not; load those of one container, from kubectl logs without --prefix");
        }
        boolean hasTimes = lines.stream().allMatch(line -> timed(line).isPresent());
        StringBuilder written = new StringBuilder();
        int wrapped = 0;
        for (String line : lines) {
            if (CRI.matcher(line).lookingAt() || isDocker(line)) {
                written.append(line);
            } else {
                Entry entry = hasTimes ? timed(line).orElseThrow() : new Entry(now, line);
                written.append(entry.written(operator.at("format")));
                wrapped++;
            }
            written.append('\n');
        }
        List<String> notes = new ArrayList<>();
        if (wrapped > 0) {
            notes.add(
                    "%s got the format of a node's log files, with the stream stdout and %s"
                            .formatted(
                                    Plural.of(wrapped, "line"),
                                    hasTimes
                                            ? "the leading time, taken for that of kubectl logs --timestamps"
                                            : "the current time"));
        }
        return new ContainerLines(written.toString(), notes);
    }

    private static Optional<Entry> timed(String line) {
        Matcher time = KUBECTL_TIME.matcher(line);
        try {
            return time.lookingAt()
                    ? Optional.of(
                            new Entry(
                                    OffsetDateTime.parse(time.group(1)).toInstant(),
                                    line.substring(time.end())))
                    : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static boolean isDocker(String line) {
        try {
            return line.contains("\"stream\"")
                    && Json.read(line).entriesOrEmpty().keySet().containsAll(DOCKER_KEYS);
        } catch (JsonException _) {
            return false;
        }
    }
}
