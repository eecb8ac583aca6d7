package dev.myriarch.lib.http.filter;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.base.Span;
import dev.myriarch.lib.base.Tracer;
import dev.myriarch.lib.http.protocol.RequestFailure;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Makes a trace of each request. It comes before all other filters, because the id of the request
 * is then that of the trace.
 *
 * <p>Callers do not choose that id: it names the request in the audit log, and anybody could send
 * the one of another request. The span that they name in {@code traceparent} is linked instead,
 * which is how backends lead from one trace to the other.
 */
public final class TraceFilter extends Filter {
    private final Tracer tracer;
    private final Predicate<String> quiet;

    /**
     * @param quiet paths that are asked for so often that nobody wants their spans
     */
    public TraceFilter(Tracer tracer, Predicate<String> quiet) {
        this.tracer = tracer;
        this.quiet = quiet;
    }

    @Override
    public void doFilter(HttpExchange exchange, Chain chain) throws IOException {
        Optional<RequestFailure> refused =
                tracer.<Optional<RequestFailure>, IOException>call(() ->
                        Span.call(
                                Span.Kind.SERVER,
                                HttpMetrics.method(exchange),
                                span -> answer(exchange, chain, span)));
        if (refused.isPresent()) {
            throw refused.get();
        }
    }

    /** A refused request is a failure of its sender, and none of the span. */
    private Optional<RequestFailure> answer(HttpExchange exchange, Chain chain, Span span)
            throws IOException {
        if (quiet.test(exchange.getRequestURI().getRawPath())) {
            span.drop();
        }
        Optional.ofNullable(exchange.getRequestHeaders().getFirst("traceparent"))
                .flatMap(TraceParent::parse)
                .ifPresent(span::link);
        try {
            chain.doFilter(exchange);
            describe(exchange, span, HttpMetrics.status(exchange));
            return Optional.empty();
        } catch (RequestFailure failure) {
            describe(exchange, span, failure.status());
            return Optional.of(failure);
        } catch (IOException | RuntimeException failure) {
            describe(exchange, span, HttpMetrics.status(exchange));
            throw failure;
        }
    }

    /** The names are those of the semantic conventions for HTTP. */
    private static void describe(HttpExchange exchange, Span span, int status) {
        if (HttpMetrics.isStream(exchange, status)) {
            span.drop();
            return;
        }
        String method = HttpMetrics.method(exchange);
        String route = RequestInfo.route(exchange);
        span.rename(method + " " + route);
        span.put("http.request.method", method.equals("other") ? "_OTHER" : method);
        span.put("http.route", route);
        span.put("http.response.status_code", status);
        if (status >= 500) {
            span.put(Span.ERROR, Integer.toString(status));
        }
    }

    @Override
    public String description() {
        return "traces";
    }
}
