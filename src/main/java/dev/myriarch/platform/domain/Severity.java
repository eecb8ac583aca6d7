package dev.myriarch.platform.domain;

import java.util.Locale;

/** How much something that happened matters to an operator. */
public enum Severity {
    /** As it should be. */
    INFO,
    /** Worth a look. */
    WARNING,
    /** Somebody has to do something. */
    ERROR;

    /** Text in the database and the API: lower case. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
