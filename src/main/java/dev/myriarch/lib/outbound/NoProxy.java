package dev.myriarch.lib.outbound;

import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.http.net.IpLiteral;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The hosts that the variable {@code NO_PROXY} exempts from a proxy. An entry is {@code *}, a name
 * that includes its subdomains, an IP address or a network; a name or address may have a port. As
 * in curl and Go, names are not resolved and an entry that is not understood matches nothing.
 */
public record NoProxy(List<String> entries) {
    static final NoProxy NONE = new NoProxy(List.of());

    public NoProxy {
        entries = List.copyOf(entries);
    }

    public static NoProxy parse(String text) {
        return new NoProxy(
                Stream.of(text.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                        .filter(entry -> !entry.isEmpty())
                        .toList());
    }

    /**
     * @param host as in a URL, so an IPv6 address has brackets
     */
    public boolean matches(String host, int port) {
        String name = TimedConnection.bare(host).toLowerCase(Locale.ROOT);
        String suffix = ":" + port;
        return entries.stream()
                .anyMatch(entry ->
                        matches(name, entry)
                                || (entry.endsWith(suffix)
                                        && matches(
                                                name, entry.substring(0, entry.lastIndexOf(':')))));
    }

    private static boolean matches(String name, String entry) {
        if (entry.equals("*")) {
            return true;
        }
        String domain = entry.replaceFirst("^\\*?\\.", "");
        try {
            return IpLiteral.parse(name)
                    .map(address -> Cidr.parse(entry.replaceAll("[\\[\\]]", "")).contains(address))
                    .orElseGet(() -> name.equals(domain) || name.endsWith("." + domain));
        } catch (IllegalArgumentException noNetwork) {
            return false;
        }
    }
}
