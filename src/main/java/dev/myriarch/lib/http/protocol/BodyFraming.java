package dev.myriarch.lib.http.protocol;

/** How the body of a request or response is delimited (RFC 9112 section 6). */
public sealed interface BodyFraming {
    /** No body follows. */
    record None() implements BodyFraming {}

    /** At least one byte. */
    record Fixed(long length) implements BodyFraming {}

    record Chunked() implements BodyFraming {}
}
