package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.RolloutView;
import org.junit.jupiter.api.Test;

final class VerdictTrackerTest {
    private final VerdictTracker verdicts = new VerdictTracker();

    @Test
    void aFindingThatPausesIsPrintedOnceWithItsCommand() {
        assertThat(verdicts.news(new RolloutView(rollout("running", "pause")))).isEmpty();
        assertThat(verdicts.news(new RolloutView(rollout("paused", "pause"))))
                .startsWith("Verdict: needs a decision")
                .contains("myrctl commit accept");
        assertThat(verdicts.news(new RolloutView(rollout("paused", "pause")))).isEmpty();
    }

    @Test
    void aFailureIsPrintedAtOnce() {
        assertThat(verdicts.news(new RolloutView(rollout("running", "fail"))))
                .startsWith("Verdict: failed");
    }

    @Test
    void findingsAreNotRepeatedWhenOnlyTheChangedHostsAreNews() {
        String noHost = "\"stillChanged\": {\"agents\": 0, \"hosts\": []},";

        assertThat(verdicts.news(new RolloutView(rollout("running", "fail"))))
                .contains("Finding 1");
        assertThat(verdicts.news(new RolloutView(rollout("paused", "fail", noHost))))
                .contains("Verdict: failed", "Still running the change: no host")
                .doesNotContain("Finding 1");
    }

    private static Value rollout(String status, String severity) {
        return rollout(status, severity, "");
    }

    private static Value rollout(String status, String severity, String fields) {
        return Json.read(
                """
                {"id": "01990000-0000-7000-8000-0000aabbccdd", "status": "%s", "waves": [{"name": "canary"}],
                 "next": {"answers": [%s]}, %s
                 "analysis": {"result": "failed", "findings": [{"id": "a", "severity": "%s", "text": "a stopped"}]}}
                """
                        .formatted(
                                status,
                                status.equals("paused")
                                        ? "{\"command\": \"myrctl commit accept abc\"}"
                                        : "",
                                fields,
                                severity));
    }
}
