package dev.myriarch.lib.http.rest;

import java.io.IOException;

/** Writes server-sent events, each flushed. Thread-safe. */
public interface SseWriter {
    /**
     * An event that a client names when it comes again, in the header {@code Last-Event-ID}.
     *
     * @param id letters, digits, dashes and dots
     * @param name event type; letters, digits and dots
     * @param data one line of text, usually JSON
     */
    void event(String id, String name, String data) throws IOException;

    /** A comment line, which keeps the connection open and is seen by nobody. */
    void comment(String text) throws IOException;
}
