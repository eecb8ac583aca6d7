package dev.myriarch.lib.outbound;

import dev.myriarch.lib.outbound.OutboundException.Kind;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Says where an answer leads to. */
final class Redirects {
    private static final Set<Integer> STATUSES = Set.of(301, 302, 303, 307, 308);

    /**
     * The only headers that follow a redirect to another host; any other header may carry a
     * credential.
     */
    private static final Set<String> HARMLESS =
            Set.of("accept", "range", "if-range", "if-none-match", "if-modified-since");

    private Redirects() {}

    /** Empty when the answer is the final one. */
    static Optional<HttpCall> follow(HttpCall call, HttpStream answer) throws OutboundException {
        Optional<String> location = answer.header("Location");
        if (!STATUSES.contains(answer.status())
                || location.isEmpty()
                || !call.method().equals("GET")) {
            return Optional.empty();
        }
        URI target = resolve(call.uri(), location.get());
        if (isHttps(call.uri()) && !isHttps(target)) {
            throw new OutboundException(
                    Kind.REFUSED,
                    "%s redirects from https to http, which is not allowed"
                            .formatted(call.uri().getHost()));
        }
        Map<String, String> headers = new TreeMap<>(call.headers());
        if (!origin(call.uri()).equals(origin(target))) {
            headers.keySet().removeIf(name -> !HARMLESS.contains(name.toLowerCase(Locale.ROOT)));
        }
        return Optional.of(HttpCall.get(target, headers, call.limits()));
    }

    private static URI resolve(URI from, String location) throws OutboundException {
        try {
            URI target = from.resolve(location);
            String text = target.toString();
            // A fragment is for the reader of a page.
            return URI.create(text.replaceFirst("#.*", ""));
        } catch (IllegalArgumentException e) {
            throw new OutboundException(
                    Kind.BROKEN, from.getHost() + " redirects to an invalid URL", e);
        }
    }

    private static boolean isHttps(URI uri) {
        return "https".equalsIgnoreCase(uri.getScheme());
    }

    private static String origin(URI uri) {
        return Objects.toString(uri.getScheme()) + "://" + uri.getHost() + ":" + uri.getPort();
    }
}
