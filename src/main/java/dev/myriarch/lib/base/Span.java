package dev.myriarch.lib.base;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A piece of work: when it began, how long it took, and what it was about. A span inside of another
 * one belongs to the same trace. As with {@link LogContext}, threads that the work starts do not
 * inherit it. Confined to the thread of the work.
 *
 * <p>Attributes leave the server, so nothing secret may be among them, and no text that a peer
 * chose.
 */
public final class Span {
    /** Says that the work failed; the value is the kind of the failure, never its message. */
    public static final String ERROR = "error.type";

    private static final int MOST_ATTRIBUTES = 32;
    private static final int LONGEST_TEXT = 1024;

    private static final ScopedValue<Span> INNERMOST = ScopedValue.newInstance();

    /** For work that nobody records; it keeps nothing. */
    private static final Span SILENT =
            new Span(
                    Optional.empty(),
                    Optional.empty(),
                    new Context(new UUID(0, 0), 0),
                    Kind.INTERNAL,
                    "");

    private final Optional<Tracer> tracer;
    private final Optional<Context> parent;
    private final Kind kind;
    private final Context context;
    private final long start;
    private final Instant begin;
    private final Map<String, Value> attributes = new LinkedHashMap<>();
    private String name;
    private Optional<Context> link = Optional.empty();
    private boolean isDropped;

    /** Whether somebody else asked for the work. */
    public enum Kind {
        INTERNAL,
        SERVER
    }

    /**
     * What names a span.
     *
     * @param trace of all spans that belong together
     */
    public record Context(UUID trace, long id) {
        /** The trace in 32 hexadecimal digits, as backends show it. */
        public String traceText() {
            HexFormat digits = HexFormat.of();
            return digits.toHexDigits(trace.getMostSignificantBits())
                    + digits.toHexDigits(trace.getLeastSignificantBits());
        }
    }

    /**
     * A span that is over.
     *
     * @param parent the span around it; empty for the first one of a trace
     * @param link to a span of somebody else that led to this one
     */
    public record Ended(
            Context context,
            Optional<Context> parent,
            Optional<Context> link,
            Kind kind,
            String name,
            Instant begin,
            Duration took,
            Map<String, Value> attributes) {
        public Ended {
            attributes = Collections.unmodifiableMap(new LinkedHashMap<>(attributes));
        }
    }

    /** The work of a span. */
    @FunctionalInterface
    public interface Work<R, X extends Throwable> {
        R call(Span span) throws X;
    }

    private Span(
            Optional<Tracer> tracer,
            Optional<Context> parent,
            Context context,
            Kind kind,
            String name) {
        this.tracer = tracer;
        this.parent = parent;
        this.kind = kind;
        this.name = name;
        this.context = context;
        this.start = System.nanoTime();
        this.begin = tracer.map(each -> each.clock().instant()).orElse(Instant.EPOCH);
    }

    /**
     * Runs work as a span, when a {@link Tracer} records this thread, and returns its result.
     *
     * @param name a constant, such as {@code gitops.sync}
     */
    public static <R, X extends Throwable> R call(String name, Work<? extends R, X> work) throws X {
        return call(Kind.INTERNAL, name, work);
    }

    /** As {@link #call(String, Work)}, for work without a result. */
    public static void run(String name, Runnable work) {
        boolean _ =
                Span.<Boolean, RuntimeException>call(
                        name,
                        _ -> {
                            work.run();
                            return true;
                        });
    }

    /** As {@link #call(String, Work)}, for work of either kind. */
    public static <R, X extends Throwable> R call(Kind kind, String name, Work<? extends R, X> work)
            throws X {
        Optional<Tracer> tracer = Tracer.running();
        if (tracer.isEmpty()) {
            return work.call(SILENT);
        }
        Span span = begin(tracer.get(), kind, name);
        try {
            return ScopedValue.where(INNERMOST, span).call(() -> work.call(span));
        } catch (Throwable failure) {
            span.put(ERROR, failure.getClass().getName());
            throw failure;
        } finally {
            span.end();
        }
    }

    private static Span begin(Tracer tracer, Kind kind, String name) {
        Optional<Context> parent = current();
        UUID trace =
                parent.map(Context::trace).orElseGet(() -> UuidV7.create(tracer.clock().instant()));
        // Zero means that there is none.
        long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return new Span(Optional.of(tracer), parent, new Context(trace, id), kind, name);
    }

    /** The span that runs on this thread. */
    public static Optional<Context> current() {
        return INNERMOST.isBound() ? Optional.of(INNERMOST.get().context) : Optional.empty();
    }

    /** Sets an attribute of the span, cutting off an overlong text. */
    public void put(String attribute, String text) {
        put(attribute, Value.of(Ellipsis.prefix(text, LONGEST_TEXT)));
    }

    /** What the work is about. */
    public void put(String attribute, long number) {
        put(attribute, Value.of(number));
    }

    private void put(String attribute, Value value) {
        if (tracer.isPresent() && attributes.size() < MOST_ATTRIBUTES) {
            attributes.put(attribute, value);
        }
    }

    /** For a name that is known only when the work is done; from a fixed set as well. */
    public void rename(String known) {
        if (tracer.isPresent()) {
            name = known;
        }
    }

    /** Names the span of somebody else that led to this one. */
    public void link(Context other) {
        if (tracer.isPresent()) {
            link = Optional.of(other);
        }
    }

    /** There was nothing to do that is worth a span. */
    public void drop() {
        if (tracer.isPresent()) {
            isDropped = true;
        }
    }

    private void end() {
        if (!isDropped) {
            Duration took = Duration.ofNanos(System.nanoTime() - start);
            tracer.ifPresent(each ->
                    each.ended(
                            new Ended(context, parent, link, kind, name, begin, took, attributes)));
        }
    }
}
