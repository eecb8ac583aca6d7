package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.view.StageText;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A revision contains the commits with an earlier letter. */
final class AwaitedPromotionTest {
    private static final Value PROMOTION =
            Json.read(
                    """
                    {"revision": "b", "waiting": [
                      {"revision": "c", "state": "replaced"},
                      {"revision": "d", "state": "held", "waits": [{"reason": "soaking"}, {"reason": "failing"}]},
                      {"revision": "e", "state": "held", "waits": [{"reason": "no_agents"}]},
                      {"revision": "f", "state": "soaking", "waits": [{"reason": "soaking"}]},
                      {"revision": "g", "state": "held", "waits": [{"reason": "failed"}]},
                      {"revision": "h", "state": "held", "waits": [{"reason": "reverted"}]}]}
                    """);

    @Test
    void promotedCommitDoesNotWaitAlthoughWaitingRevisionsContainIt() {
        assertThat(awaited("a")).isEmpty();
        assertThat(awaited("b")).isEmpty();
    }

    @Test
    void commitWaitsWithTheFirstRevisionThatContainsItAndIsNotReplaced() {
        assertThat(awaited("c").map(each -> ResponseFields.text(each.stage(), "revision")))
                .contains("d");
        assertThat(awaited("i")).as("not synced yet").isEmpty();
    }

    @Test
    void onlyAFailureThatNeedsACommitOrAnOperatorEndsTheWait() {
        assertThat(awaited("g").orElseThrow().hasFailed()).isTrue();
        assertThat(awaited("h").orElseThrow().hasFailed()).isTrue();
        assertThat(awaited("d").orElseThrow().hasFailed()).as("it can recover").isFalse();
        assertThat(awaited("d").orElseThrow().isHeld()).isTrue();
        assertThat(awaited("f").orElseThrow().isHeld()).isFalse();
        assertThat(awaited("e").orElseThrow().hasFailed()).isFalse();
        assertThat(awaited("f").orElseThrow().hasFailed()).isFalse();
    }

    @Test
    void noTimeIsShownAsLeftDuringTheAnalysisAfterTheSoak() {
        String stage =
                """
                {"revision": "f", "state": "soaking", "message": "soaking", "expectedAt": "%s-01-01T00:00:00Z"}
                """;

        assertThat(StageText.waiting(Json.read(stage.formatted(2000)))).endsWith(": soaking");
        assertThat(StageText.waiting(Json.read(stage.formatted(2999)))).endsWith("d left");
    }

    private static Optional<AwaitedPromotion> awaited(String commit) {
        return AwaitedPromotion.in(PROMOTION, revision -> revision.compareTo(commit) >= 0);
    }
}
