package dev.myriarch.fleet.agent.drift;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL or {@code host:port}. Components add and remove schemes, default ports and paths, so only a
 * part that both sides have can differ.
 *
 * @param scheme lower case; like the other parts, empty when the text has none
 */
record EndpointAddress(String scheme, String host, String port, String path) {
    private static final int MAX_LENGTH = 2000;

    private static final Pattern FORM =
            Pattern.compile(
                    "(?:([a-z][a-z0-9+.-]*+)://(?:[^/@]*+@)?)?(\\[[0-9a-f:]++]|[a-z0-9._-]*+)"
                            + "(?::([1-9]\\d{0,4}))?(/[^?#]*+)?(?:[?#].*+)?");

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    static Optional<EndpointAddress> parse(String text) {
        if (text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        Matcher parts = FORM.matcher(text.toLowerCase(Locale.ROOT));
        if (!parts.matches() || (parts.group(1) == null && parts.group(3) == null)) {
            return Optional.empty();
        }
        return Optional.of(
                new EndpointAddress(
                        part(parts, 1), part(parts, 2), part(parts, 3), part(parts, 4)));
    }

    private static String part(Matcher parts, int group) {
        return parts.group(group) == null ? "" : parts.group(group);
    }

    boolean contradicts(EndpointAddress other) {
        boolean web = scheme.startsWith("http") && other.scheme.startsWith("http");
        return (web && !scheme.equals(other.scheme))
                || (areBothSetAndUnequal(host, other.host) && !mayBeHostOf(other))
                || areBothSetAndUnequal(port, other.port)
                || !ScalarComparator.resembles(path, other.path);
    }

    /** An IPv6 address has several spellings, and a name may end with a dot. */
    private boolean mayBeHostOf(EndpointAddress other) {
        return (host.startsWith("[") && other.host.startsWith("["))
                || (LOOPBACK.contains(host) && LOOPBACK.contains(other.host))
                || host.equals(other.host + ".")
                || other.host.equals(host + ".");
    }

    private static boolean areBothSetAndUnequal(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }
}
