package dev.myriarch.distribution.artifact;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which relay the hosts of a site use. Of several the first one that is online, so that a package
 * comes to the site once; the others take over when it is gone. Every offer asks, so what is stored
 * is read again only after a moment. Thread-safe.
 */
public final class Relays {
    private static final Duration FRESH = Duration.ofSeconds(3);

    private final RelayStore store;
    private final Rule rule;
    private volatile Known known = new Known(Instant.MIN, List.of());

    private record Known(Instant at, List<Relay> relays) {}

    /**
     * Whose relays are used.
     *
     * @param auto whether those of all sites are
     * @param except sites for which the opposite holds
     */
    public record Rule(boolean auto, Set<String> except) {
        public Rule {
            except = Set.copyOf(except);
        }

        /** Whether the hosts of its site use this relay while it is online. */
        public boolean uses(Relay relay) {
            return relay.appointed() && allows(relay.site()) && relay.isSound();
        }

        private boolean allows(String site) {
            return !site.isEmpty() && auto != except.contains(site);
        }
    }

    public Relays(RelayStore store, Rule rule) {
        this.store = store;
        this.rule = rule;
    }

    /** The relay that loads packages for a site. */
    public Optional<Relay> of(String site, Instant now) {
        return usable(site, Instant.MIN, now).stream().findFirst();
    }

    /**
     * A relay of the site that has this archive.
     *
     * @param since nothing older counts: whoever offered the package then may have waited for the
     *     relay, and this replica must not know less
     */
    public Optional<Relay> with(String sha256, String site, Instant since, Instant now) {
        return usable(site, since, now).stream().filter(relay -> relay.has(sha256)).findFirst();
    }

    private List<Relay> usable(String site, Instant since, Instant now) {
        return rule.allows(site)
                ? relays(since, now).stream()
                        .filter(relay -> relay.online() && relay.site().equals(site))
                        .filter(rule::uses)
                        .toList()
                : List.of();
    }

    private List<Relay> relays(Instant since, Instant now) {
        Known last = known;
        boolean isFresh = last.at().isAfter(now.minus(FRESH)) && !last.at().isAfter(now);
        if (isFresh && last.at().isAfter(since)) {
            return last.relays();
        }
        Known next = new Known(now, List.copyOf(store.all()));
        known = next;
        return next.relays();
    }

    /** Whether there is any relay to ask about; false where nobody uses them. */
    public boolean isEmpty(Instant now) {
        return (!rule.auto() && rule.except().isEmpty()) || relays(Instant.MIN, now).isEmpty();
    }
}
