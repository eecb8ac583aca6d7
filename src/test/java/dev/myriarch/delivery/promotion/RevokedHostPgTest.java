package dev.myriarch.delivery.promotion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Staging has the hosts 1 and 3, and production has host 2. */
final class RevokedHostPgTest {
    @AutoClose private final PromotionLab lab = new PromotionLab();

    @Test
    void aRevokedHostHoldsNoPromotionAndJoinsNoLaterRollout() {
        lab.start();
        lab.enroll(3, "staging");
        lab.commit("b");
        lab.vanish(3);
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("a a a");

        assertThat(
                        new AgentStorePg(lab.database.database())
                                .revoke(FleetInDatabase.id(3), lab.database.clock().instant()))
                .isTrue();
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("b a a");

        lab.commit("c");
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("c a a");
        assertThat(lab.database.assignment(3).fleet()).isEmpty();
        assertThat(lab.database.assignment(3).desired()).isEmpty();
    }
}
