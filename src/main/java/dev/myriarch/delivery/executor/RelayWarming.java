package dev.myriarch.delivery.executor;

import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.PackageOffer;
import dev.myriarch.distribution.artifact.PackageOffers;
import dev.myriarch.distribution.artifact.Relay;
import dev.myriarch.distribution.artifact.RelayRule;
import dev.myriarch.distribution.artifact.Relays;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Lets the relay of a site load a package before the first host of the site begins. It is asked
 * only for hosts that may begin now, so a relay loads within their windows. Confined to one batch.
 */
final class RelayWarming {
    private final Relays relays;
    private final PackageOffers offers;
    private final UUID rollout;
    private final Instant now;

    /** Of a hundred hosts of a site one answer holds for all. */
    private final Map<String, Optional<String>> answers = new HashMap<>();

    RelayWarming(Relays relays, PackageOffers offers, UUID rollout, Instant now) {
        this.relays = relays;
        this.offers = offers;
        this.rollout = rollout;
        this.now = now;
    }

    /** Why the hosts of the site still wait; empty when they do not. */
    Optional<String> obstacle(String site, Artifact artifact) {
        return answers.computeIfAbsent(site + " " + artifact.id(), _ -> judge(site, artifact));
    }

    /** The relay keeps what it has; an artifact that is offered could not be deleted here. */
    private void settle(PackageOffer offer) {
        // False: somebody offers it the next package already.
        boolean _ = offers.withdraw(offer);
    }

    private Optional<String> judge(String site, Artifact artifact) {
        Optional<Relay> relay = relays.of(site, now);
        if (relay.isEmpty() || !(artifact.state() instanceof Artifact.State.Ready ready)) {
            return Optional.empty();
        }
        Optional<PackageOffer> offered = offers.find(relay.get().id());
        boolean waits =
                switch (RelayRule.decide(relay.get(), ready.sha256(), offered, now)) {
                    case GO -> {
                        offered.filter(offer -> relay.get().has(offer.content().sha256()))
                                .ifPresent(this::settle);
                        yield false;
                    }
                    case WAIT -> true;
                    case LOAD ->
                            // When somebody else was faster, the next look finds that offer.
                            offers.offer(
                                            relay.get().id(),
                                            artifact.id(),
                                            Optional.of(rollout),
                                            offered,
                                            now)
                                    || offers.find(relay.get().id()).isPresent();
                };
        return waits
                ? Optional.of(
                        "the relay at site %s is downloading the package first, so the site only fetches it once"
                                .formatted(site))
                : Optional.empty();
    }
}
