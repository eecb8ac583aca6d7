package dev.myriarch.app.restore;

/** What a line of an exported log is, without what the exporting tool put around it. */
sealed interface ExportedLine {
    /** A whole record in one of the server's two formats. */
    record Entry(String level, String component, String message, boolean isJson)
            implements ExportedLine {}

    /**
     * Part of a stack trace as releases up to 03ced3f2 wrote it: its messages can imitate any line.
     */
    record RawStackTrace() implements ExportedLine {}

    /** Anything else. */
    record Other() implements ExportedLine {}
}
