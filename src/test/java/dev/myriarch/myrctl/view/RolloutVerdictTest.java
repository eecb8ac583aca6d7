package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.RolloutView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RolloutVerdictTest {
    private static final String LOSS =
            """
            {"id": "exports_fail:exporter:otlp:logs", "severity": "%s", "wave": 0, "agents": 3,
             "hosts": ["web-1", "web-2"], "text": "otlp: 401, 98 %% of logs dropped",
             "since": "2026-01-01T10:00:00.5Z", "unit": "percent", "before": 0, "after": 98.04,
             "changedAt": "2026-01-01T09:59:40Z",
             "series": [{"at": "2026-01-01T09:59:40Z", "changed": 0, "control": 30},
                        {"at": "2026-01-01T09:59:50Z", "changed": 98, "control": 0.9},
                        {"at": "2026-01-01T10:00:00Z", "changed": 98, "control": 0.1},
                        {"at": "2026-01-01T10:00:10Z", "changed": 98}]}
            """;

    private static Value rollout(String status, String findings, String fields) {
        return Json.read(
                """
                {"id": "01990000-0000-7000-8000-0000aabbccdd", "fleetName": "web", "status": "%s",
                 "waves": [{"name": "canary", "status": "running"}],
                 "analysis": {"result": "failed", "findings": [%s], "unproven": ["otlp/b: no traffic"],
                              "notChecked": ["the contents"]}, %s}
                """
                        .formatted(status, findings, fields));
    }

    private static String text(String status, String findings, String fields) {
        return new RolloutVerdict(new RolloutView(rollout(status, findings, fields))).text();
    }

    @Test
    void aFailureIsStatedOnceWithItsHostsRatesAndCommands() {
        Value rollout =
                rollout(
                        "paused",
                        LOSS.formatted("fail"),
                        """
                        "stillChanged": {"agents": 2, "hosts": ["web-1", "web-2"], "failedAgents": 2},
                        "next": {"text": "is abc bad?", "answers": [
                          {"when": "it is", "text": "undo abc", "command": "myrctl commit undo abc"},
                          {"when": "it is not", "text": "wait"}]},
                        "failures": {"mostCommonError": "otlp: 401, 98 % of logs dropped"},
                        "waiting": {"text": "1 failed: otlp: 401, 100 % of logs dropped"}
                        """);

        assertThat(
                        RolloutDescription.of(new RolloutView(rollout), List.of())
                                .replaceAll("\\(\\w+ ago\\)", "(ago)"))
                .startsWith(
                        """
                        Verdict: failed, 1 open finding
                        Finding 1: otlp: 401, 98 % of logs dropped
                          Hosts:     web-1, web-2 and 1 more
                          Since:     2026-01-01T10:00:00Z (ago), in wave canary
                          Measured:  0 % before, 98 % with the change, 0.5 % on unchanged hosts
                        Unproven: otlp/b: no traffic
                        Not checked: the contents
                        Still running the change: web-1, web-2 (2 failed)
                        Next: is abc bad?
                          If it is: undo abc
                            myrctl commit undo abc
                          If it is not: wait
                        """)
                .containsOnlyOnce("logs dropped")
                .contains("1 failed: finding 1");
    }

    @Test
    void aFindingThatOnlyPausesNeedsADecisionBeforeThePauseToo() {
        String kind = "\"kind\": \"config\"";
        for (String status : List.of("running", "waiting_approval", "paused")) {
            assertThat(text(status, LOSS.formatted("pause"), kind))
                    .startsWith("Verdict: needs a decision");
        }
        assertThat(text("rolled_back", LOSS.formatted("pause"), kind))
                .startsWith("Verdict: failed");
    }

    @Test
    void whatAHostWroteCannotSteerTheTerminal() {
        String finding =
                """
                {"id": "unproven:it's $(x)", "severity": "pause", "text": "a\\u001b[2Jb\\nNext:"}
                """;

        assertThat(text("paused", finding, "\"kind\": \"config\""))
                .startsWith("Verdict: needs a decision")
                .contains("unproven:it's $(x)")
                .doesNotContain("\u001b", "\nNext:", "retry");
    }

    @Test
    void aRegressionNamesTheCommitAndTheClientAddsNoAdvice() {
        String regression = LOSS.formatted("regression");

        assertThat(
                        text(
                                "completed",
                                regression,
                                """
                                "kind": "config", "previousRevision": "abc1234",
                                "causedBy": {"sha": "def5678", "subject": "Rotate the key"}
                                """))
                .contains("Preceded by: commit \"Rotate the key\" (def5678)")
                .doesNotContain("myrctl");
    }

    @Test
    void aCompletedRolloutNamesTheFailedHostsThatKeepTheChange() {
        String changed =
                """
                "stillChanged": {"agents": 1, "hosts": ["web-1"], "failedAgents": 1}
                """;

        assertThat(text("completed", "", changed))
                .contains("Failed, and still running the change: web-1\n");
    }

    @Test
    void hostsThatARevertReachedAreNotSaidToRunTheChange() {
        String revert =
                """
                "kind": "config", "purpose": "revert",
                "stillChanged": {"agents": 1, "hosts": ["web-1"], "failedAgents": 1}
                """;

        assertThat(text("paused", "", revert)).contains("Reached by the undo: web-1 (1 failed)\n");
        assertThat(text("completed", "", revert))
                .contains("Failed with the earlier revision: web-1\n");
    }

    @Test
    void namesTheFailedHostsThatHaveTheirPreviousConfigurationAgain() {
        String hosts =
                """
                "stillChanged": {"agents": 0, "hosts": [], "failedAgents": 0},
                "rolledBackAfterFailure": {"agents": 2, "hosts": ["web-1"]}
                """;

        assertThat(text("paused", LOSS.formatted("fail"), hosts))
                .contains("Returned to the previous configuration: web-1 and 1 more\n");
    }

    @Test
    void aWaveIsRunningOnlyWhileItsRolloutIs() {
        Map.of("running", "running", "paused", "paused", "aborted", "stopped")
                .forEach((status, shown) ->
                        assertThat(
                                        RolloutDescription.of(
                                                new RolloutView(
                                                        rollout(
                                                                status,
                                                                "",
                                                                "\"kind\": \"config\"")),
                                                List.of()))
                                .containsPattern("canary +" + shown));
    }

    @Test
    void anAcceptedFailureSaysWhyItIsStillOpen() {
        String kind = "\"kind\": \"config\"";
        String accepted =
                LOSS.formatted("pause")
                        .replace(
                                "\"wave\"",
                                "\"acceptedAt\": \"2026-01-01T10:01:00Z\", \"acceptedBy\": \"ops\", \"wave\"");
        String line = "Accepted by ops: otlp: 401, 98 % of logs dropped";

        assertThat(text("paused", LOSS.formatted("fail") + "," + accepted, kind))
                .contains(line + "; the finding stays open until the failed hosts are retried\n");
        assertThat(text("paused", LOSS.formatted("pause") + "," + accepted, kind))
                .contains(line + "\n");
        assertThat(text("running", accepted, kind)).contains(line + "\n");
    }

    @Test
    void aWaveWithoutAgentsHasNoPendingCheck() {
        Value rollout =
                Json.read(
                        """
                        {"status": "running", "waves": [
                          {"name": "few", "status": "skipped", "dataFlow": {"state": "pending"}},
                          {"name": "all", "status": "pending", "dataFlow": {"state": "pending"}}]}
                        """);

        assertThat(RolloutDescription.of(new RolloutView(rollout), List.of()))
                .contains("wave all, data flow: pending")
                .doesNotContain("wave few");
    }

    @Test
    void aDeclaredRangeHasTheNumbersOfItsFile() {
        String fields =
                "\"declarations\": [{\"effect\": \"between\", \"minFactor\": 1.0E-4, \"maxFactor\": 1.0}]";

        assertThat(
                        RolloutDescription.of(
                                new RolloutView(rollout("running", "", fields)), List.of()))
                .contains("between 0.0001 and 1 ");
    }

    @Test
    void aRolloutWithoutChecksHasNoVerdict() {
        assertThat(
                        new RolloutVerdict(
                                        new RolloutView(Json.read("{\"status\": \"completed\"}")))
                                .text())
                .isEmpty();
    }
}
