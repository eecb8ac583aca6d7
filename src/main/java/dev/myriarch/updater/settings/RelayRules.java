package dev.myriarch.updater.settings;

import dev.myriarch.lib.settings.ListenAddress;
import dev.myriarch.lib.settings.Section;
import dev.myriarch.lib.settings.SettingProblems;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Section {@code relay}: the updater as a relay, which keeps packages for the hosts of its site.
 *
 * @param site {@code site.id} of the hosts; empty where there is no relay
 * @param url where they reach it: https or http, without a path
 * @param maxCacheBytes of all archives together
 * @param maxBytesPerSecond to all hosts together; zero: no limit
 */
public record RelayRules(
        String site,
        Optional<URI> url,
        ListenAddress listen,
        long maxCacheBytes,
        long maxBytesPerSecond,
        int maxConnections) {
    /**
     * A host does without a relay that is slower. Low, because all hosts of a site may load at
     * once: a host that gives up falls back to the line that the relay is there to spare.
     */
    public static final int LEAST_BYTES_PER_SECOND = 64 << 10;

    private static final ListenAddress LISTEN = new ListenAddress("", 8485);

    /** As the installers take it. */
    private static final Pattern SITE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]{0,62}");

    static RelayRules decode(Section section) {
        return new RelayRules(
                section.text("site", ""),
                Addresses.optional(section, "url", "https", "http"),
                section.address("listen", LISTEN),
                section.number("maxCacheBytes", 2L << 30, 1 << 20, 1L << 50),
                section.number("maxBytesPerSecond", 0, 0, 1L << 50),
                section.integer("maxConnections", 100, 1, 10_000));
    }

    static void check(RelayRules relay, SettingProblems problems) {
        problems.addIf(
                relay.site().isEmpty() != relay.url().isEmpty(),
                relay.site().isEmpty() ? "relay.site" : "relay.url",
                "is missing: a relay needs the site.id of its hosts, and the address where they reach it");
        problems.addIf(
                !relay.site().isEmpty() && !SITE.matcher(relay.site()).matches(),
                "relay.site",
                "must be a site.id: up to 63 letters, digits and . _ : -");
        problems.addIf(
                relay.url().filter(url -> !url.getPath().matches("/?")).isPresent(),
                "relay.url",
                "must have no path, as in https://10.0.0.5:8485");
        problems.addIf(
                relay.maxBytesPerSecond() > 0
                        && relay.maxBytesPerSecond() / relay.maxConnections()
                                < LEAST_BYTES_PER_SECOND,
                "relay.maxBytesPerSecond",
                ("is too low for %d hosts (relay.maxConnections): each falls back to the server when it gets"
                                + " less than %d bytes a second")
                        .formatted(relay.maxConnections(), LEAST_BYTES_PER_SECOND));
    }

    /** Whether hosts reach it over TLS. */
    public boolean isSecure() {
        return url.filter(address -> address.getScheme().equalsIgnoreCase("https")).isPresent();
    }
}
