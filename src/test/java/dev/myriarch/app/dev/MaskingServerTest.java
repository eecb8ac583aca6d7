package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans and statuses name the masking that a fleet gains, loses and lacks. */
final class MaskingServerTest {
    private static final String BLUEPRINT = "blueprints/linux-host.yaml";

    private static final String STEP =
            "  steps: {logs: [{use: mask@1, with: {find: [cards, emails]}}]}\n";
    private static final String LACKS = "masking lost: logs: mask no longer finds cards, emails";
    private static final String MISSING = "masking missing: logs: mask does not find cards, emails";

    @TempDir private Path folder;

    @Test
    void namesAMaskFromItsPlanToItsRollbackAndItsPin() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, MaskingServerTest.class)) {
            ApiClient api = fleet.api();
            fleet.edit(BLUEPRINT, "  extends: base\n", "  extends: base\n" + STEP);
            String added = " in linux-hosts:\n+ logs: mask@1\n+   find: [cards, emails]\n";
            String plan = fleet.myrctlOnTerminal("plan served/fleet").out();
            assertThat(plan)
                    .startsWith("changed ")
                    .contains(added)
                    .contains("+        - transform/mask\n")
                    .doesNotContain("log_statements");
            assertThat(myrctl(fleet, "plan served/fleet -o markdown"))
                    .containsSubsequence(added, "<details>")
                    .doesNotContain("log_statements");
            assertThat(fleet.myrctlOnTerminal("plan served/fleet --full").out())
                    .startsWith("changed ")
                    .contains(added)
                    .contains("log_statements");
            // The estimate of the duration varies between two plans.
            String estimate = "takes at least \\w+";
            assertThat(myrctl(fleet, "plan served/fleet").replaceAll(estimate, ""))
                    .isEqualTo(plan.replaceAll(estimate, ""));
            assertThat(myrctl(fleet, "plan served/fleet -o json"))
                    .contains("log_statements", "\"steps\"");
            assertThat(plan.lines())
                    .filteredOn(each -> each.contains("masking "))
                    .containsExactly("    masking gained: logs: mask now finds cards, emails");
            String commit = fleet.commit("Mask cards and emails");
            fleet.awaitApprovals(1);
            String rollout =
                    ApiClient.text(api.get("/rollouts?status=waiting_approval"), "items.0.id");

            fleet.edit(BLUEPRINT, "[cards, emails]", "[emails]");

            String lost = "! linux-hosts: masking lost: logs: mask no longer finds cards\n";
            assertThat(fleet.myrctlOnTerminal("plan served/fleet").out())
                    .containsSubsequence("-   find: [cards, emails]\n+   find: [emails]\n", lost);
            CommandRun scripted = fleet.myrctl("plan served/fleet");
            assertThat(scripted.out())
                    .contains(
                            "{processor: transform/mask, signal: logs, effect: leavesPath}",
                            lost,
                            "linux-hosts: the rollout starts paused");
            assertThat(scripted.err()).isEqualTo(lost);
            assertThat(fleet.myrctl("plan served/fleet -o json").err()).isEqualTo(lost);
            fleet.edit(BLUEPRINT, "[emails]", "[cards, emails]");

            assertThat(myrctl(fleet, "status")).doesNotContain("masking");

            assertThat(myrctl(fleet, "rollout rollback --dry-run " + rollout))
                    .contains(
                            "! logs: mask no longer finds cards, emails, so data may be exported unmasked");
            for (String action :
                    List.of(
                            "rollout rollback " + rollout,
                            "commit undo " + commit,
                            "fleet revert linux-hosts")) {
                String command = action + " --dry-run";
                assertThat(fleet.myrctlOnTerminal(command).out())
                        .as(command)
                        .containsOnlyOnce("- logs: mask@1\n-   find: [cards, emails]\n")
                        .doesNotContain("log_statements");
                assertThat(myrctl(fleet, command))
                        .as(command)
                        .isEqualTo(fleet.myrctlOnTerminal(command).out());
                CommandRun json = fleet.myrctl(command + " -o json");
                assertThat(json.out()).as(command).contains("\"steps\"", "log_statements");
                assertThat(json.err()).as(command).containsOnlyOnce(LACKS);
            }
            assertThat(
                            ApiClient.text(
                                    api.get("/rollouts/" + rollout + "/changes"),
                                    "items.0.steps.0.arguments.0.to"))
                    .isEqualTo("[cards, emails]");
            assertThat(myrctl(fleet, "rollout rollback --dry-run " + rollout))
                    .contains("which would lose masking; without your consent");
            myrctl(fleet, "rollout rollback --yes --allow-unmasked " + rollout);
            awaitStatus(fleet, "stopped_rollout");
            assertThat(myrctl(fleet, "status")).contains("! linux-hosts: " + MISSING);

            myrctl(fleet, "fleet revert linux-hosts --reason slow --yes");
            awaitStatus(fleet, "reverted");
            assertThat(myrctl(fleet, "status linux-hosts")).contains(MISSING);
            assertThat(myrctl(fleet, "describe fleet linux-hosts")).contains(MISSING);
            Value unpin = Json.read(myrctl(fleet, "fleet unpin linux-hosts --dry-run -o json"));
            assertThat(ApiClient.text(unpin, "masking.0.kind")).isEqualTo("gained");
            assertThat(unpin.at("lostMasks").textsOrEmpty()).isEmpty();
            assertThat(unpin.at("warnings").textsOrEmpty())
                    .noneMatch(each -> each.contains("logs:"));
        }
    }

    private static void awaitStatus(QuickstartInGit fleet, String code) {
        Await.until(
                "the status to be " + code + " and to name the mask",
                Duration.ofMinutes(2),
                () -> {
                    String status =
                            Json.write(
                                    fleet.api()
                                            .get("/fleets/linux-hosts")
                                            .at("status")
                                            .at("revisionStatus"));
                    return status.contains("\"code\":\"" + code)
                            && status.contains("missingMasking");
                });
    }

    private static String myrctl(QuickstartInGit fleet, String arguments) {
        CommandRun run = fleet.myrctl(arguments);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.out();
    }
}
