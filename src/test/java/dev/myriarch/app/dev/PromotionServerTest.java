package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.platform.gen.FleetPromotionDto;
import dev.myriarch.platform.gen.PromotionStageDto;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes of promotions and {@code myrctl fleet promote}, with a real Git repository. */
final class PromotionServerTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String PROMOTE = "/fleets/linux-hosts/actions/promote";
    private static final String REASON = "{\"reason\":\"outage\"}";

    @TempDir private Path folder;

    @Test
    void anOperatorOfTheFleetSkipsTheWaitWithAReason() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, PromotionServerTest.class)) {
            ApiClient api = fleet.api();
            assertThat(api.post(PROMOTE, REASON)).isEqualTo(412);

            fleet.edit(
                    "fleets/fleets.yaml",
                    "  displayName: Linux hosts\n",
                    "  displayName: Linux hosts\n  rollout: {after: {fleets: [windows-hosts], soak: 2h}}\n");
            fleet.edit("blueprints/base.yaml", "check_interval: 1s", "check_interval: 2s");
            String sha = fleet.commit("Check memory less often");
            fleet.awaitApprovals(2);

            FleetPromotionDto waiting = promotion(api);
            assertThat(waiting.after()).containsExactly("windows-hosts");
            assertThat(waiting.revision()).isPresent().isNotEqualTo(Optional.of(sha));
            assertThat(waiting.waiting())
                    .extracting(PromotionStageDto::revision)
                    .containsExactly(sha);

            ApiClient other = withToken(fleet, "operator", "{\"sees\":[\"windows-hosts\"]}");
            assertThat(other.status("/fleets/linux-hosts/promotion")).isEqualTo(404);
            assertThat(other.post(PROMOTE, REASON)).isEqualTo(403);
            acceptsOnlyKnownFailuresOfItsOwnFleet(api, other);
            assertThat(
                            withToken(fleet, "viewer", "{\"sees\":[\"linux-hosts\"]}")
                                    .post(PROMOTE, REASON))
                    .isEqualTo(403);
            assertThat(api.post(PROMOTE, "{\"reason\":\" \"}")).isEqualTo(400);
            assertThat(api.post(PROMOTE, "{\"reason\":\"outage\",\"revision\":\"none\"}"))
                    .isEqualTo(412);

            CommandRun run =
                    CommandRun.in(
                            folder,
                            Map.of(
                                    "MYRCTL_SERVER",
                                    fleet.server().url().toString(),
                                    "MYRCTL_TOKEN",
                                    fleet.server().apiToken()),
                            "fleet",
                            "promote",
                            "linux-hosts",
                            "--reason",
                            "outage",
                            "--revision",
                            sha.substring(0, 7));
            assertThat(run.out()).contains("linux-hosts will get revision " + sha.substring(0, 7));

            Await.until(
                    "the promotion",
                    SOON,
                    () -> promotion(api).revision().equals(Optional.of(sha)));
            fleet.awaitApprovals(3);
            assertThat(Json.write(api.get("/audit?action=fleet.skip_soak&result=success")))
                    .containsOnlyOnce("outage");
        }
    }

    private static void acceptsOnlyKnownFailuresOfItsOwnFleet(ApiClient api, ApiClient other) {
        String accept = "/fleets/linux-hosts/accept";
        String unknown = "{\"failures\":[\"00000000\"]}";
        assertThat(api.status("/fleets/linux-hosts/failures")).isEqualTo(200);
        assertThat(other.status("/fleets/linux-hosts/failures")).isEqualTo(404);
        assertThat(other.post(accept, unknown)).isEqualTo(403);
        assertThat(api.post(accept, unknown)).isEqualTo(412);
        assertThat(api.post(accept, "{\"failures\":[]}")).isEqualTo(400);
    }

    private static FleetPromotionDto promotion(ApiClient api) {
        return FleetPromotionDto.read(api.get("/fleets/linux-hosts/promotion"));
    }

    private static ApiClient withToken(QuickstartInGit fleet, String role, String fleets) {
        String body =
                "{\"name\":\"%1$s\",\"role\":\"%1$s\",\"fleets\":%2$s}".formatted(role, fleets);
        return new ApiClient(
                fleet.server().url(),
                ApiClient.text(fleet.api().answer("/tokens", body), "secret"));
    }
}
