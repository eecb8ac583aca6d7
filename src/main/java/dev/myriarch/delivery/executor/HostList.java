package dev.myriarch.delivery.executor;

import java.net.URI;
import java.util.List;
import java.util.Locale;

/**
 * Hosts that may be called, or may get a secret: {@code host}, {@code host:port}, {@code *.suffix},
 * and {@code http://host} for one that is called without encryption. An empty list has none.
 */
record HostList(List<String> entries) {
    private static final String PLAIN = "http://";
    private static final String ENCRYPTED = "https://";

    HostList {
        entries = List.copyOf(entries);
    }

    /** Of the host of an address, as people can copy it into such a list. */
    static String nameOf(URI address) {
        return address.getScheme() + "://" + address.getAuthority();
    }

    boolean contains(URI address) {
        String scheme = String.valueOf(address.getScheme()).toLowerCase(Locale.ROOT);
        String host = String.valueOf(address.getHost()).toLowerCase(Locale.ROOT);
        boolean isPlain = !scheme.equals("https");
        return entries.stream()
                .map(entry -> entry.strip().toLowerCase(Locale.ROOT))
                .filter(entry -> entry.startsWith(PLAIN) == isPlain)
                .map(HostList::withoutScheme)
                .anyMatch(entry -> matches(entry, host, address.getPort(), isPlain ? 80 : 443));
    }

    private static String withoutScheme(String entry) {
        String rest = entry.startsWith(PLAIN) ? entry.substring(PLAIN.length()) : entry;
        return rest.startsWith(ENCRYPTED) ? rest.substring(ENCRYPTED.length()) : rest;
    }

    private static boolean matches(String entry, String host, int port, int standard) {
        if (entry.startsWith("*.")) {
            return host.length() > entry.length() - 1 && host.endsWith(entry.substring(1));
        }
        return entry.equals(host) || entry.equals(host + ":" + (port == -1 ? standard : port));
    }
}
