package dev.myriarch.delivery.rollout.senders;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where an exporter sends.
 *
 * @param host in the form of {@link HostNames#canonical}
 */
public record Destination(String host, int port) {
    static final String LOOPBACK = "localhost";
    static final int MAX_LENGTH = 2000;

    /** Also gRPC targets, such as {@code dns:///gateway:4317}. */
    private static final Pattern FORM =
            Pattern.compile(
                    "(?:(?:dns|passthrough)://[^/]*+/|([a-z][a-z0-9+.-]*+)://)?(?:[^/@]*+@)?"
                            + "(\\[[0-9a-f:.]++]|[a-z0-9._-]++)(?::(\\d{1,5}))?(?:[/?#].*+)?");

    public String text() {
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
    }

    public boolean isLoopback() {
        return host.equals(LOOPBACK);
    }

    /**
     * Empty when the host or the port is unknown, as with an unresolved reference.
     *
     * @param defaultPort for a text without a port or an HTTP scheme; 0 for none
     */
    static Optional<Destination> parse(String text, int defaultPort) {
        Matcher parts = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (text.length() > MAX_LENGTH || !parts.matches()) {
            return Optional.empty();
        }
        int port =
                parts.group(3) != null
                        ? Integer.parseInt(parts.group(3))
                        : switch (String.valueOf(parts.group(1))) {
                            case "http" -> 80;
                            case "https" -> 443;
                            default -> defaultPort;
                        };
        return port == 0
                ? Optional.empty()
                : Optional.of(new Destination(HostNames.canonical(parts.group(2)), port));
    }
}
