package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans and statuses name the masking that a fleet gains, loses and lacks. */
final class MaskingServerTest {
    private static final String BLUEPRINT = "blueprints/linux-host.yaml";
    private static final String FLEETS = "fleets/fleets.yaml";
    private static final String FLEET = "  blueprint: linux-host\n";

    /** Only with it does a plan ask for declarations. */
    private static final String SELF_TELEMETRY = "  selfTelemetry: {enabled: true}\n";

    private static final String STEP =
            "  steps: {logs: [{use: mask@1, with: {find: [cards, emails]}}]}\n";
    private static final String LACKS = "masking lost: logs: mask no longer finds cards, emails";

    @TempDir private Path folder;

    @Test
    void namesAMaskFromItsPlanToItsRollbackAndItsPin() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, MaskingServerTest.class)) {
            ApiClient api = fleet.api();
            fleet.edit(BLUEPRINT, "  fragments:\n", STEP + "  fragments:\n");
            assertThat(myrctl(fleet, "plan served/fleet").lines())
                    .filteredOn(each -> each.contains("masking "))
                    .containsExactly("    masking gained: logs: mask now finds cards, emails");
            fleet.commit("Mask cards and emails");
            fleet.awaitApprovals(1);
            String rollout =
                    ApiClient.text(api.get("/rollouts?status=waiting_approval"), "items.0.id");

            fleet.edit(BLUEPRINT, "[cards, emails]", "[emails]");
            fleet.edit(FLEETS, FLEET, FLEET + SELF_TELEMETRY);
            assertThat(myrctl(fleet, "plan served/fleet"))
                    .contains(
                            "! linux-hosts: masking lost: logs: mask no longer finds cards\n",
                            "{processor: transform/mask, signal: logs, effect: leavesPath}");
            fleet.edit(BLUEPRINT, "[emails]", "[cards, emails]");
            fleet.edit(FLEETS, SELF_TELEMETRY, "");
            assertThat(myrctl(fleet, "status")).doesNotContain("masking");

            assertThat(myrctl(fleet, "rollout rollback --dry-run " + rollout))
                    .contains(
                            "! logs: mask no longer finds cards, emails, so data may be exported unmasked");
            myrctl(fleet, "rollout rollback --yes " + rollout);
            awaitStatus(fleet, "stopped_rollout");
            assertThat(myrctl(fleet, "status")).contains("! linux-hosts: " + LACKS);

            myrctl(fleet, "fleet revert linux-hosts --reason slow --yes");
            awaitStatus(fleet, "reverted");
            assertThat(myrctl(fleet, "status linux-hosts")).contains(LACKS);
            assertThat(myrctl(fleet, "describe fleet linux-hosts")).contains(LACKS);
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

    private String myrctl(QuickstartInGit fleet, String arguments) {
        CommandRun run =
                CommandRun.in(
                        folder,
                        Map.of(
                                "MYRCTL_SERVER",
                                fleet.server().url().toString(),
                                "MYRCTL_TOKEN",
                                fleet.server().apiToken()),
                        arguments.split(" "));
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.out();
    }
}
