package dev.myriarch.lib.http.filter;

import dev.myriarch.lib.base.Span;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The header {@code traceparent} of W3C Trace Context, in which callers name their span. */
final class TraceParent {
    /** Later versions may have more behind the flags. */
    private static final Pattern FORM =
            Pattern.compile(
                    "(?!ff)[0-9a-f]{2}-([0-9a-f]{16})([0-9a-f]{16})-([0-9a-f]{16})-[0-9a-f]{2}(-.*)?");

    private TraceParent() {}

    /** Empty for anything that names no span. */
    static Optional<Span.Context> parse(String header) {
        Matcher matcher = FORM.matcher(header);
        if (!matcher.matches() || (matcher.group(4) != null && header.startsWith("00"))) {
            return Optional.empty();
        }
        UUID trace = new UUID(number(matcher.group(1)), number(matcher.group(2)));
        long id = number(matcher.group(3));
        return trace.equals(new UUID(0, 0)) || id == 0
                ? Optional.empty()
                : Optional.of(new Span.Context(trace, id));
    }

    private static long number(String digits) {
        return Long.parseUnsignedLong(digits, 16);
    }
}
