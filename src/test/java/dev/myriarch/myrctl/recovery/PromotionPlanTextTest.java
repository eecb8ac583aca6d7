package dev.myriarch.myrctl.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.PromotionPlanView;
import org.junit.jupiter.api.Test;

final class PromotionPlanTextTest {
    private static String text(boolean failed, String message) {
        String plan =
                """
                {"revisions": [{"revision": "ccccccc", "state": "held", "failed": %s, "message": "%s",
                  "commits": [{"sha": "aaaaaaa"}, {"sha": "bbbbbbb"}]}]}
                """
                        .formatted(failed, message);
        return PromotionPlanText.of(new PromotionPlanView(Json.read(plan)));
    }

    @Test
    void aFailureNamesTheFleetsOwnCommit() {
        assertThat(text(true, "logs are dropped"))
                .endsWith("! revision bbbbbbb did not pass an earlier stage: logs are dropped\n")
                .doesNotContain("ccccccc");
    }

    @Test
    void withoutAFailureItSaysWhichWaitIsSkipped() {
        assertThat(text(false, "web-1 went offline"))
                .endsWith("why bbbbbbb waits: web-1 went offline\n");
    }
}
