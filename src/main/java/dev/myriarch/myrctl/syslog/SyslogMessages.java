package dev.myriarch.myrctl.syslog;

import dev.myriarch.lib.base.Plural;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The messages that a sender would make of lines. A line with a priority is one already. The lines
 * of a file in /var/log have none, so the parser would reject them, and a mask would seem to work
 * that misses {@code attributes.message} on a host. Pure.
 *
 * @param assumptions a sentence each, without the lines
 * @param mismatch a sentence, if messages are not in the receiver's format
 */
public record SyslogMessages(
        List<String> messages, List<String> assumptions, Optional<String> mismatch) {
    /** user.notice, which a relay gives to a message without a priority (RFC 3164 §4.3.3). */
    private static final String DEFAULT_PRIORITY = "<13>";

    private static final SyslogHeader DEFAULT_HEADER =
            new SyslogHeader(OffsetDateTime.parse("2026-01-01T00:00:00Z"), "test-host", 0);

    private static final Pattern PRIORITY = Pattern.compile("\\s*+(?:\\d{1,9} )?<\\d{1,3}>");
    private static final Pattern OCTET_COUNT = Pattern.compile("^\\d{1,9} (?=<\\d{1,3}>)");
    private static final Pattern RFC_5424 =
            Pattern.compile("\\s*+(?:<\\d{1,3}>)?1 (?:- |\\d{4}-\\d\\d-\\d\\dT)");
    private static final Pattern RFC_3164 = Pattern.compile("\\s*+(?:<\\d{1,3}>)?[A-Z][a-z]{2} ");

    public SyslogMessages {
        messages = List.copyOf(messages);
        assumptions = List.copyOf(assumptions);
    }

    /**
     * @param now gives the zone and the year to a time without them
     */
    public static SyslogMessages of(String text, SyslogReceiver receiver, ZonedDateTime now) {
        List<String> messages = new ArrayList<>();
        int withoutPriority = 0;
        int withoutHeader = 0;
        for (String line : text.lines().filter(each -> !each.isBlank()).toList()) {
            Optional<SyslogHeader> header = SyslogHeader.of(line, now);
            if (!receiver.needsPriority() || PRIORITY.matcher(line).lookingAt()) {
                // Drop the octet count, which sending adds again: redaction may have changed the
                // length.
                messages.add(
                        receiver.countsOctets()
                                ? OCTET_COUNT.matcher(line).replaceFirst("")
                                : line);
            } else if (RFC_5424.matcher(line).lookingAt()) {
                messages.add(DEFAULT_PRIORITY + line.stripLeading());
                withoutPriority++;
            } else if (header.isEmpty() && receiver.joinsLines() && !messages.isEmpty()) {
                messages.add(messages.removeLast() + "\n" + line);
            } else {
                String content =
                        header.map(each -> line.substring(each.length())).orElse("app: " + line);
                messages.add(
                        DEFAULT_PRIORITY
                                + header.orElse(DEFAULT_HEADER)
                                        .message(receiver.protocol(), content));
                withoutPriority++;
                withoutHeader += header.isEmpty() ? 1 : 0;
            }
        }
        List<String> notes = new ArrayList<>();
        if (withoutPriority > 0) {
            notes.add(
                    "%s had no priority, and got %s (user.notice) and the format %s; a real sender's severity and facility can differ"
                            .formatted(
                                    Plural.of(withoutPriority, "line"),
                                    DEFAULT_PRIORITY,
                                    receiver.protocol()));
        }
        if (withoutHeader > 0) {
            notes.add(
                    "%s had no syslog header, and got placeholders for the time, host and application"
                            .formatted(Plural.of(withoutHeader, "line")));
        }
        return new SyslogMessages(messages, notes, otherFormat(messages, receiver.protocol()));
    }

    private static Optional<String> otherFormat(List<String> messages, String protocol) {
        Pattern expected = protocol.equals("rfc5424") ? RFC_5424 : RFC_3164;
        long count = messages.stream().filter(each -> !expected.matcher(each).lookingAt()).count();
        return count == 0 || !protocol.startsWith("rfc")
                ? Optional.empty()
                : Optional.of(
                        "the receiver expects %s, which is not the format of %s; set its protocol to what the senders use, or it may not parse them on a host either"
                                .formatted(protocol, Plural.of(count, "line")));
    }
}
