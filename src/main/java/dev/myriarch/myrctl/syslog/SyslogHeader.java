package dev.myriarch.myrctl.syslog;

import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The start of a line that rsyslog, syslog-ng or {@code journalctl} wrote. Pure.
 *
 * @param length of the time, the host and the space behind it
 */
record SyslogHeader(OffsetDateTime time, String host, int length) {
    private static final Pattern HEADER =
            Pattern.compile(
                    "\\s*+(?:(?<month>[A-Z][a-z]{2}) {1,2}(?<day>\\d\\d?) (?<clock>[\\d:.]{8,18})"
                            + "|(?<iso>\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,18}(?:Z|[+-]\\d\\d:?\\d\\d)))"
                            + " (?<host>[\\w.:-]{0,254}\\w) ");
    private static final Pattern TAG =
            Pattern.compile("([!-~&&[^:\\[]]{1,48})(?:\\[(\\d{1,20})])?: ?");
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MMM d", Locale.US);
    private static final DateTimeFormatter RFC_3164 =
            DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss", Locale.US);

    /**
     * @param now gives the zone and the year to a time without them
     */
    static Optional<SyslogHeader> of(String line, ZonedDateTime now) {
        Matcher header = HEADER.matcher(line);
        try {
            return header.lookingAt()
                    ? Optional.of(
                            new SyslogHeader(
                                    parseTime(header, now), header.group("host"), header.end()))
                    : Optional.empty();
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static OffsetDateTime parseTime(Matcher header, ZonedDateTime now) {
        if (header.group("iso") != null) {
            return OffsetDateTime.parse(
                    header.group("iso").replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"));
        }
        MonthDay day = MonthDay.parse(header.group("month") + " " + header.group("day"), DAY);
        int year = now.getYear();
        // The host's zone can be a day ahead.
        while (!day.isValidYear(year) || day.atYear(year).isAfter(now.toLocalDate().plusDays(1))) {
            year--;
        }
        return day.atYear(year)
                .atTime(LocalTime.parse(header.group("clock")))
                .atZone(now.getZone())
                .toOffsetDateTime();
    }

    /**
     * A message without its priority.
     *
     * @param content such as {@code sshd[17]: text}
     */
    String message(String protocol, String content) {
        if (protocol.equals("rfc3164")) {
            return "%s %s %s".formatted(RFC_3164.format(time), host, content);
        }
        Matcher tag = TAG.matcher(content);
        boolean hasTag = tag.lookingAt();
        return "1 %s %s %s %s - - %s"
                .formatted(
                        DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                                time.truncatedTo(ChronoUnit.MICROS)),
                        host,
                        hasTag ? tag.group(1) : "-",
                        hasTag && tag.group(2) != null ? tag.group(2) : "-",
                        content.substring(hasTag ? tag.end() : 0));
    }
}
