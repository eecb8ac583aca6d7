package dev.myriarch.delivery.rollout.senders;

import dev.myriarch.lib.base.Sha256;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where an exporter sends.
 *
 * @param host in the form of {@link HostNames#canonical}
 * @param port 0 if the address is not known; {@code host} then only names the endpoint
 */
public record Destination(String host, int port) {
    static final String LOOPBACK = "localhost";
    static final int MAX_LENGTH = 2000;

    /** Also gRPC targets, such as {@code dns:///gateway:4317}. */
    private static final Pattern FORM =
            Pattern.compile(
                    "(?:(?:dns|passthrough)://[^/]*+/|([a-z][a-z0-9+.-]*+)://)?(?:[^/@]*+@)?"
                            + "(\\[[0-9a-f:.]++]|[a-z0-9._-]++)(?::(\\d{1,5}))?(?:[/?#].*+)?");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{((?:env:)?\\w{1,100}+)(?:}|:-)");

    /** An endpoint that is safe to show: one variable, without credentials, a path or a default. */
    private static final Pattern ONLY_VARIABLE =
            Pattern.compile("(?:https?://)?\\$\\{(?:env:)?\\w{1,100}+}(?::\\d{1,5})?");

    /**
     * Enough to tell the endpoints of one server apart, and too few to confirm a guessed secret.
     */
    private static final int DIGEST_DIGITS = 4;

    /**
     * The host and port if they are known and no secret. Otherwise identical text gets the same
     * name, such as {@code ${env:GATEWAY}}, with a digest in place of anything that may be a
     * secret.
     */
    static Destination named(String text, int defaultPort, UnaryOperator<String> redaction) {
        String digest = digest(text);
        Matcher variable = VARIABLE.matcher(text);
        Optional<Destination> readable;
        if (variable.find()) {
            readable =
                    Optional.of(
                            new Destination(
                                    ONLY_VARIABLE.matcher(text).matches()
                                            ? text
                                            : "${" + variable.group(1) + "}" + digest,
                                    0));
        } else {
            readable = parse(text, defaultPort).filter(_ -> !mayShowPassword(text));
        }
        return readable.filter(each -> redaction.apply(each.text()).equals(each.text()))
                .orElse(new Destination("endpoint" + digest, 0));
    }

    /** In {@code https://user:12/34@host}, the start of the password reads as a port. */
    private static boolean mayShowPassword(String url) {
        String address = url.replaceFirst("^\\w++://", "");
        return address.substring(0, Math.max(0, address.lastIndexOf('@'))).contains("/");
    }

    public String text() {
        if (port == 0) {
            return host;
        }
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
    }

    /** One short name for the endpoints of an exporter, in any order. */
    public static String nameOf(List<Destination> endpoints) {
        List<String> all = endpoints.stream().map(Destination::text).distinct().sorted().toList();
        return all.size() == 1
                ? all.getFirst()
                : "%s and %d more%s"
                        .formatted(all.getFirst(), all.size() - 1, digest(all.toString()));
    }

    private static String digest(String text) {
        return " #" + Sha256.hex(text).substring(0, DIGEST_DIGITS);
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
