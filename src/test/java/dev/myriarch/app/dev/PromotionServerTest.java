package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.platform.gen.FleetPromotionDto;
import dev.myriarch.platform.gen.PromotionStageDto;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes of promotions and {@code myrctl fleet promote}, with a real Git repository. */
final class PromotionServerTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String PROMOTE = "/fleets/linux-hosts/actions/promote";
    private static final String PLAN = "/fleets/linux-hosts/promotion-plan";
    private static final String REASON = "{\"reason\":\"outage\"}";

    @TempDir private Path folder;

    @Test
    void anOperatorOfTheFleetPreviewsThenSkipsTheWaitOrShipsAHotfix() throws Exception {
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
            ApiClient team = withToken(fleet, "viewer", "{\"sees\":[\"linux-hosts\"]}");
            assertThat(team.post(PROMOTE, REASON)).isEqualTo(403);
            assertThat(api.post(PROMOTE, "{\"reason\":\" \"}")).isEqualTo(400);
            assertThat(api.post(PROMOTE, "{\"reason\":\"outage\",\"revision\":\"none\"}"))
                    .isEqualTo(412);

            assertThat(other.status(PLAN)).isEqualTo(404);
            assertThat(api.post(PROMOTE, "{\"reason\":\"outage\",\"only\":\"\"}")).isEqualTo(400);
            assertThat(api.post(PROMOTE, "{\"reason\":\"outage\",\"planId\":\"other\"}"))
                    .isEqualTo(409);
            assertThat(CommandRun.in(folder, access(fleet), promote("--only=")).exitCode())
                    .isEqualTo(2);
            CommandRun declined = CommandRun.typing(folder, access(fleet), "n\n", promote());
            assertThat(declined.exitCode()).isEqualTo(1);
            assertThat(declined.err())
                    .containsSubsequence(
                            "Check memory less often",
                            "+    check_interval: 2s",
                            "[y/N]",
                            "nothing was done");

            CommandRun run =
                    CommandRun.in(
                            folder,
                            access(fleet),
                            promote("--revision", sha.substring(0, 7), "--yes"));
            assertThat(run.err()).contains("Check memory less often").doesNotContain("[y/N]");
            assertThat(run.out()).contains("linux-hosts will get revision " + sha.substring(0, 7));

            Await.until(
                    "the promotion",
                    SOON,
                    () -> promotion(api).revision().equals(Optional.of(sha)));
            fleet.awaitApprovals(3);
            assertThat(Json.write(api.get("/audit?action=fleet.skip_soak&result=success")))
                    .containsOnlyOnce("outage");

            shipsAHotfix(fleet, team, sha);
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

    private void shipsAHotfix(QuickstartInGit fleet, ApiClient team, String base) {
        ApiClient api = fleet.api();
        fleet.edit("blueprints/base.yaml", "check_interval: 2s", "check_interval: 3s");
        fleet.commit("Check memory rarely");
        fleet.edit(
                "fleets/fleets.yaml",
                "linux-host\n  parameters:\n    gatewayEndpoint: gateway",
                "linux-host\n  parameters:\n    gatewayEndpoint: standby");
        String fix = fleet.commit("Send to the standby gateway");
        fleet.edit("fleets/fleets.yaml", "memoryLimitPercent: 75", "memoryLimitPercent: 70");
        String foreign = fleet.commit("Of another team");
        Await.until(
                "the leader to see the commits",
                SOON,
                () -> api.status(PLAN + "?revision=" + foreign) == 200);

        assertThat(Json.write(team.get(PLAN)))
                .contains("Check memory rarely", "Send to the standby gateway")
                .doesNotContain("another team");
        assertThat(Json.write(team.get(PLAN + "?only=" + foreign)))
                .contains("has also changed fleets/fleets.yaml")
                .doesNotContain("another team");

        CommandRun run = CommandRun.typing(folder, access(fleet), "y\n", promote("--only", fix));

        assertThat(run.err())
                .contains(
                        "Send to the standby gateway",
                        "standby.example.com",
                        "leaves 1 revision waiting")
                .doesNotContain("check_interval: 3s");
        assertThat(run.out()).contains(base.substring(0, 7) + " + " + fix.substring(0, 7));
        Supplier<Value> latest =
                () ->
                        api.get("/rollouts?fleet=linux-hosts")
                                .at("items")
                                .elementsOrEmpty()
                                .getFirst();
        Await.until(
                "the rollout of the hotfix",
                SOON,
                () -> HotfixId.parse(ApiClient.text(latest.get(), "toRef")).isPresent());
        String rollout = "/rollouts/" + ApiClient.text(latest.get(), "id");
        assertThat(
                        new String(
                                Base64.getDecoder()
                                        .decode(
                                                ApiClient.text(
                                                        api.get(rollout + "/evidence"), "payload")),
                                StandardCharsets.UTF_8))
                .contains(
                        "\"sources\":[\"%s\",\"%s\"]".formatted(base, fix),
                        "{\"gitCommit\":\"%s\"}".formatted(fix));
        assertThat(Json.write(api.get("/fleets/linux-hosts/revert-plan")))
                .contains("drops hotfix " + fix.substring(0, 7));
    }

    private static String[] promote(String... options) {
        return Stream.concat(
                        Stream.of("fleet", "promote", "linux-hosts", "--reason", "outage"),
                        Stream.of(options))
                .toArray(String[]::new);
    }

    private static Map<String, String> access(QuickstartInGit fleet) {
        return Map.of(
                "MYRCTL_SERVER",
                fleet.server().url().toString(),
                "MYRCTL_TOKEN",
                fleet.server().apiToken());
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
