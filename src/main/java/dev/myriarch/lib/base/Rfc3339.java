package dev.myriarch.lib.base;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;

/** Times that come from outside. */
public final class Rfc3339 {
    private Rfc3339() {}

    /**
     * Java also reads signed years of up to nine digits, which overflow PostgreSQL and date
     * arithmetic.
     *
     * @throws DateTimeParseException unless the text is a time with a zone and a four-digit year
     */
    public static Instant parse(String text) {
        if (text.startsWith("+") || text.startsWith("-")) {
            throw new DateTimeParseException("the year must have four digits", text, 0);
        }
        return OffsetDateTime.parse(text).toInstant();
    }
}
