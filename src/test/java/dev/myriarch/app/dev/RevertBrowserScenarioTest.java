package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.Browser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may revert over the API, and an undo in a browser; web/e2e/revert.mjs has its steps. */
final class RevertBrowserScenarioTest {

    private static final String REVERT = "/fleets/linux-hosts/actions/revert";
    private static final String EXPEDITED = "{\"reason\":\"test\",\"expedite\":true}";

    @TempDir private Path folder;

    @Test
    void earlierCommitIsUndoneFromItsPage() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, RevertBrowserScenarioTest.class)) {
            String gateway = "blueprint: linux-host\n  parameters:\n    gatewayEndpoint: ";
            fleet.edit(
                    "fleets/fleets.yaml",
                    gateway + "gateway.example.com",
                    gateway + "${env:GATEWAY}");
            fleet.commit("Take the gateway from the environment");
            String id = completeRollout(fleet);
            fleet.edit("fleets/fleets.yaml", "${env:GATEWAY}:4317", "${env:GATEWAY}:14317");
            fleet.commit("Use another port");
            completeRollout(fleet);
            ApiClient api = fleet.api();

            String token =
                    ApiClient.text(
                            api.answer("/tokens", "{\"name\":\"on-call\",\"role\":\"operator\"}"),
                            "secret");
            ApiClient operator = new ApiClient(fleet.server().url(), token);
            assertThat(operator.post(REVERT, EXPEDITED)).isEqualTo(403);
            assertThat(operator.post(REVERT, "{\"reason\":\" \"}")).isEqualTo(400);
            assertThat(operator.post(REVERT, "{\"reason\":\"test\",\"to\":\"unknown\"}"))
                    .isEqualTo(412);
            assertThat(ApiClient.at(api.get("/fleets/linux-hosts"), "status.pin")).isEmpty();

            Browser.skipUnlessAvailable(getClass());
            Browser.run(
                    fleet.server(), "revert.mjs", Map.of("FINISHED", id), Duration.ofMinutes(6));
        }
    }

    /** Approves the only rollout, waits for its end and returns its ID. */
    private static String completeRollout(QuickstartInGit fleet) {
        fleet.awaitApprovals(1);
        ApiClient api = fleet.api();
        String id = ApiClient.text(api.get("/rollouts?status=waiting_approval"), "items.0.id");
        assertThat(api.post("/rollouts/" + id + "/actions/approve", "{\"wave\":1}")).isEqualTo(200);
        Await.until(
                "the rollout to complete",
                Duration.ofMinutes(2),
                () -> ApiClient.text(api.get("/rollouts/" + id), "status").equals("completed"));
        return id;
    }
}
