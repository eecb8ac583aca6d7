package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.view.PlanDiffs.Detail;
import dev.myriarch.platform.gen.view.GitOpsPlanView;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Plans that are longer than a comment on GitHub may be. */
final class PlanCommentTest {
    private static GitOpsPlanView plan(String json) {
        return new GitOpsPlanView(Json.read(json));
    }

    @Test
    void neitherManyWarningsNorALongDiffHideWhoChanges() {
        String issue =
                "{\"severity\":\"warning\",\"line\":1,\"message\":\"%s\"}"
                        .formatted("w".repeat(200));
        String plan =
                """
                {"valid": true, "agents": 9, "changed": 9, "issues": [%s], "fleets": [
                  {"name": "long", "agents": 5, "changed": 5, "changes": [{"agents": 5, "diff": "%s"}]},
                  {"name": "short", "agents": 4, "changed": 4, "changes": [{"agents": 4, "diff": "+b"}]}]}
                """
                        .formatted(
                                String.join(",", Collections.nCopies(400, issue)),
                                "+a\\n".repeat(25_000));

        String comment = PlanFormatter.markdown(plan(plan), Detail.SHORTENED);

        assertThat(comment.length()).isLessThan(65_536);
        assertThat(comment)
                .contains("more warnings", "long: 5 of 5", "too long", "short: 4 of 4", "+b");
    }

    @Test
    void hostVersionsAreNamedAlthoughNoConfigurationChanges() {
        GitOpsPlanView plan =
                plan(
                        """
                        {"valid": true, "agents": 9, "changed": 0, "hostVersions": [
                          {"fleet": "hosts", "program": "supervisor", "from": "0.164.0", "to": "0.164.1"},
                          {"fleet": "hosts", "program": "updater", "to": "1.2.0"}]}
                        """);

        assertThat(PlanFormatter.text(plan, Detail.NONE))
                .contains(
                        "hosts: supervisor 0.164.0 to 0.164.1, in waves", "hosts: updater 1.2.0,");
        assertThat(PlanFormatter.markdown(plan, Detail.NONE)).contains("supervisor", "updater");
    }

    @Test
    void aPinThatWouldApplyAgainComesWithItsCauseAndWhatEndsIt() {
        GitOpsPlanView plan =
                plan(
                        """
                        {"valid": true, "agents": 2, "changed": 0, "pins": [
                          {"fleet": "live", "revision": "abc1234", "ends": false, "remaining": [], "appliesAgain": true,
                           "undoneCommit": "62f96c74b13d"},
                          {"fleet": "edge", "revision": "abc1234", "ends": false, "remaining": ["a::b"], "appliesAgain": true},
                          {"fleet": "test", "revision": "abc1234", "ends": false, "remaining": []}]}
                        """);

        assertThat(PlanFormatter.text(plan, Detail.NONE))
                .contains(
                        "live would be pinned to abc1234 again, so that its hosts do not get what an operator undid (commit 62f96c7);"
                                + " the fleet then gets no new configuration until you revert or correct that in Git, or unpin the fleet",
                        "what an operator undid: this revision still has the reverted a::b; the fleet then",
                        "test is pinned to abc1234 and stays pinned");
    }

    @Test
    void stagesNameWhatEachFleetWaitsFor() {
        GitOpsPlanView plan =
                plan(
                        """
                        {"valid": true, "agents": 2, "changed": 2, "stages": [
                          {"stage": 1, "fleet": "edge", "after": [], "soak": "1h0m0s", "behind": "abc1234", "held": "it failed"},
                          {"stage": 1, "fleet": "test", "after": []},
                          {"stage": 2, "fleet": "live", "after": ["test"], "soak": "2h0m0s", "withoutAgents": ["test"]}]}
                        """);
        String[] lines = {
            "stage 1: edge, behind the waiting revision abc1234; held: it failed\n",
            "stage 1: test\n",
            "stage 2: live, after a soak of 2h in test; the soak cannot start, because there are no agents in test\n"
        };

        assertThat(PlanFormatter.text(plan, Detail.NONE)).containsSubsequence(lines);
        assertThat(PlanFormatter.markdown(plan, Detail.NONE).replace("\\", ""))
                .containsSubsequence(lines)
                .contains("\n- stage 2");
    }

    @Test
    void pipelineChangesAreNamedWithWhatWasLeftOut() {
        String plan =
                """
                {"valid": true, "agents": 9, "changed": 9, "fleets": [
                  {"name": "hosts", "agents": 9, "changed": 9, "pipelines": {"omittedChanges": 2, "uncheckedAgents": 5,
                   "changes": [{"kind": "second_path", "agents": 4, "message": "logs arrive twice"}]}}]}
                """;

        assertThat(PlanFormatter.text(plan(plan), Detail.NONE))
                .contains(
                        "pipelines of 4 agents: logs arrive twice",
                        "and 2 more pipeline changes",
                        "not compared for 5 agents");
    }

    @Test
    void restartCostsAreRemarksOfTheirFleet() {
        String plan =
                """
                {"valid": true, "agents": 9, "changed": 9, "fleets": [
                  {"name": "hosts", "agents": 9, "changed": 9, "restart": {"agents": 9, "checked": 4,
                   "costs": [{"agents": 4, "message": "UDP is lost"}], "omittedCosts": 3}}]}
                """;

        assertThat(PlanFormatter.text(plan(plan), Detail.NONE))
                .contains(
                        "\n    restart of 4 agents: UDP is lost\n",
                        "and 3 more restart costs",
                        "checked for 4 of 9 agents")
                .doesNotContain("!");
        assertThat(PlanFormatter.markdown(plan(plan), Detail.NONE))
                .contains("\n- restart of 4 agents: UDP is lost\n")
                .doesNotContain("⚠️");
    }

    @Test
    void changeWithoutRolloutIsAWarningThatNamesTheField() {
        String plan =
                """
                {"valid": true, "agents": 43, "changed": 43, "fleets": [
                  {"name": "gateways", "agents": 39, "changed": 39, "atOnce": 39},
                  {"name": "hosts", "agents": 4, "changed": 4, "atOnce": 0}]}
                """;

        assertThat(
                        PlanFormatter.text(plan(plan), Detail.NONE)
                                .lines()
                                .filter(line -> line.startsWith("! ")))
                .singleElement()
                .asString()
                .contains("39 agents of gateways would change without a rollout", "joining: waves");
        assertThat(PlanFormatter.markdown(plan(plan), Detail.NONE)).containsOnlyOnce("⚠️");
    }

    @Test
    void equalDiffIsPrintedOnceUnlessItsContextDiffers() {
        GitOpsPlanView plan =
                plan(
                        """
                        {"valid": true, "fleets": [
                          {"name": "a", "changes": [{"agents": 1, "diff": "@@ -1 +1,2 @@\\n otlp:\\n+x"},
                            {"agents": 2, "diff": "@@ -5 +5,2 @@\\n otlp:\\n+x"}]},
                          {"name": "b", "changes": [{"agents": 1}, {"agents": 4, "diff": "@@ -7 +7,2 @@\\n otlp:\\n+x"},
                            {"agents": 1, "diff": "@@ -1 +1,2 @@\\n kafka:\\n+x"}]},
                          {"name": "c", "changes": [{"agents": 1}, {"agents": 5, "diff": "@@ -1 +1,2 @@\\n kafka:\\n+x"}]}]}
                        """);

        assertThat(
                        List.of(
                                PlanFormatter.text(plan, Detail.SHORTENED),
                                PlanFormatter.markdown(plan, Detail.SHORTENED)))
                .allSatisfy(text ->
                        assertThat(text)
                                .containsOnlyOnce("otlp:")
                                .containsOnlyOnce("kafka:")
                                .containsSubsequence(
                                        "3 agents",
                                        "4 agents: same as the diff of a",
                                        "not compared",
                                        "5 agents: same as diff 2 of b",
                                        "not compared"));
    }

    @Test
    void warnsOfEachLaterStageThatGetsNoSoak() {
        GitOpsPlanView plan =
                plan(
                        """
                        {"valid": true, "stages": [{"stage": 1, "fleet": "test", "after": []},
                          {"stage": 1, "fleet": "alone", "after": [], "soak": "1h0m0s"},
                          {"stage": 1, "fleet": "queued", "after": [], "soak": "1h0m0s", "behind": "abc1234"},
                          {"stage": 2, "fleet": "live", "after": ["test"], "soak": "1h0m0s"}]}
                        """);

        assertThat(PlanFormatter.text(plan, Detail.NONE))
                .startsWith("! the change of alone, queued gets no soak");
    }

    @Test
    void confirmationAndMoveApprovalBothHoldARevision() {
        assertThat(PlanFormatter.isHeld(plan("{\"confirmation\": \"why\"}"))).isTrue();
        assertThat(PlanFormatter.isHeld(plan("{\"moveApprovals\": [{}]}"))).isTrue();
        assertThat(PlanFormatter.isHeld(plan("{\"moves\": [{}]}"))).isFalse();
    }
}
