package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.platform.domain.ConfigHash;

/**
 * The rule for an offer that a starting supervisor has lost. It connects before it has merged its
 * initial configuration, and that merge can overwrite an offer in the first response. It then
 * reports APPLIED while the collector runs no pipeline, or its previous ones. A second offer
 * repairs that, and restarts nothing where the difference has another cause.
 */
public final class LostFirstOffer {
    private LostFirstOffer() {}

    /**
     * Whether {@code applied} is the only configuration that this connection has offered, it has
     * not been repeated yet, and the collector runs something else.
     */
    public static boolean isDue(SessionState state, ConfigHash applied) {
        OfferHistory offers = state.offers();
        return offers.offered().size() == 1
                && offers.hasOffered(applied)
                && !offers.repeatedAfterApplied()
                && state.agent()
                        .contents()
                        .compared()
                        .filter(compared ->
                                compared.offer().equals(applied)
                                        && compared.result() == ConfigProof.Result.DIFFERS)
                        .isPresent();
    }
}
