package dev.myriarch.http;

/** How the body of a request or response is delimited (RFC 9112 section 6). */
sealed interface BodyFraming {
    /** No body follows. */
    record None() implements BodyFraming {}

    /** At least one byte. */
    record Fixed(long length) implements BodyFraming {}

    record Chunked() implements BodyFraming {}
}
