package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.CommitApprovalResultListDto;
import dev.myriarch.platform.gen.CommitDetailDto;
import dev.myriarch.platform.gen.CommitPageDto;
import dev.myriarch.platform.gen.CommitRolloutResultDto;
import dev.myriarch.platform.gen.CommitSummaryDto;
import dev.myriarch.platform.gen.CommitTitleDto;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.platform.gen.RolloutDto;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.ProcessUnderTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commit API and {@code myrctl commit approve}, with a real Git repository. */
final class CommitServerTest {
    @TempDir private Path folder;

    @Test
    void oneApprovalReleasesEachFleetThatTheCallerMayChange() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, CommitServerTest.class)) {
            ApiClient api = fleet.api();
            fleet.edit("blueprints/base.yaml", "check_interval: 1s", "check_interval: 2s");
            String sha = fleet.commit("Check memory less often\n\nIt costs CPU.");
            fleet.awaitApprovals(3);
            String approve = "/commits/" + sha.substring(0, 7) + "/actions/approve";

            CommitDetailDto detail =
                    CommitDetailDto.read(api.get("/commits/" + sha.substring(0, 7)));
            assertThat(detail.commit().url()).contains("https://git.example/fleet/-/commit/" + sha);
            assertThat(detail.commit().fleets())
                    .containsExactly("k8s-gateways", "linux-hosts", "windows-hosts");
            assertThat(detail.rollouts())
                    .hasSize(3)
                    .allSatisfy(rollout ->
                            assertThat(rollout.causedBy())
                                    .contains(
                                            new CommitTitleDto(
                                                    sha, "Check memory less often", "Test")));
            assertThat(subjects(api, "?q=COSTS")).containsExactly("Check memory less often");
            assertThat(latest(api).rolloutResults())
                    .contains(List.of(new CommitRolloutResultDto("waiting_approval", false, 3)));
            assertThat(subjects(api, "?q=%25")).isEmpty();
            assertThat(api.status("/commits?q=%00")).isEqualTo(400);
            assertThat(api.status("/commits/" + sha.substring(0, 3))).isEqualTo(404);

            ApiClient narrow = withToken(fleet, "{\"sees\":[\"windows-hosts\"]}");
            assertThat(
                            Json.write(narrow.get("/commits/" + sha))
                                    + Json.write(narrow.get("/commits")))
                    .contains("windows-hosts", "Check memory less often", "\"author\":\"Test\"")
                    .doesNotContain("linux", "k8s", "It costs CPU");
            assertThat(subjects(narrow, "?q=COSTS")).isEmpty();
            assertThat(latest(narrow).rolloutResults())
                    .contains(List.of(new CommitRolloutResultDto("waiting_approval", false, 1)));

            String waves = "{\"waves\":[{\"rolloutId\":\"%s\",\"wave\":0}]}";
            assertThat(api.post(approve, waves.formatted(detail.rollouts().getFirst().id())))
                    .as("a wave that has finished")
                    .isEqualTo(412);
            assertThat(api.post(approve, waves.formatted(UUID.randomUUID()))).isEqualTo(400);

            ApiClient limited = withToken(fleet, "{\"changes\":[\"linux-hosts\"]}");
            assertThat(CommitApprovalResultListDto.read(limited.answer(approve, "{}")).items())
                    .extracting(result -> result.fleetName() + " " + result.approved())
                    .containsExactly(
                            "k8s-gateways false", "linux-hosts true", "windows-hosts false");
            assertThat(limited.post(approve, "{}")).isEqualTo(403);

            assertThat(myrctlApprove(fleet, sha))
                    .containsExactly(
                            "k8s-gateways: wave 2 approved", "windows-hosts: wave 2 approved");
            assertThat(approvals(api, "success")).isEqualTo("3");
            assertThat(approvals(api, "failure"))
                    .as("one stale wave, and twice two fleets denied")
                    .isEqualTo("5");
            assertThat(api.post(approve, "{}")).isEqualTo(412);

            fleet.edit("blueprints/linux-host.yaml", "extends: base", "extends: bass");
            String rejected = fleet.commit("Misspell the parent");
            assertThat(CommitDetailDto.read(api.get("/commits/" + rejected)).issues())
                    .extracting(GitOpsIssueDto::code)
                    .contains("blueprint_not_found");
            assertHistories(fleet, narrow, sha, rejected);
        }
    }

    private void assertHistories(
            QuickstartInGit fleet, ApiClient windows, String applied, String rejected)
            throws Exception {
        ApiClient api = fleet.api();
        String history = "/fleets/linux-hosts/history?revision=";
        assertThat(Json.write(windows.get("/fleet-history")))
                .contains("windows-hosts", "Check memory less often")
                .doesNotContain("linux", "k8s", "Misspell");
        assertThat(Json.write(windows.get("/fleets/windows-hosts/history?revision=" + rejected)))
                .doesNotContain("linux");
        assertThat(windows.status(history + applied)).isEqualTo(404);
        assertThat(api.status(history + "%00")).isEqualTo(400);
        assertThat(ApiClient.text(api.get(history + applied), "lookup.entry.title.label"))
                .isEqualTo(applied.substring(0, 7));
        assertThat(ApiClient.text(api.get(history + rejected), "lookup.reason.text"))
                .startsWith("blueprints/linux-host.yaml is invalid");
        assertThat(
                        ApiClient.text(
                                api.get("/agents?fleet=linux-hosts&kind=collector"),
                                "items.0.revisionStatus.text"))
                .startsWith("runs ");
        assertThat(ApiClient.text(api.get("/fleets"), "items.0.status.revisionStatus.text"))
                .matches("runs [0-9a-f]{7}.*");
        assertThat(
                        fleet.myrctl(
                                        "wait rollout linux-hosts --for=completed --timeout=1m --revision="
                                                + rejected)
                                .exitCode())
                .isEqualTo(1);
    }

    @Test
    void commitsOfOtherTeamsDoNotStandForAChangeInAMonorepo() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, CommitServerTest.class, "otel")) {
            ApiClient api = fleet.api();
            GitRepository git = fleet.repository();
            git.git("checkout", "--quiet", "-b", "push");
            git.commit("apps/before", "1");
            fleet.edit("blueprints/base.yaml", "check_interval: 1s", "check_interval: 2s");
            String change = git.commit("Check memory less often");
            String head = git.commit("apps/after", "2");
            git.git("checkout", "--quiet", "-B", "main");
            fleet.awaitApprovals(3);
            String later = fleet.commit("Release the shop");

            assertThat(fleet.myrctl("wait gitops --timeout=5s --for=" + change).exitCode())
                    .isZero();
            assertThat(fleet.myrctl("wait gitops --timeout=1s --for=0123456789").exitCode())
                    .isEqualTo(3);
            String waitForRollout =
                    "wait rollout linux-hosts --for=waiting_approval --timeout=1m --revision=";
            assertThat(fleet.myrctl(waitForRollout + change.substring(0, 7)).exitCode()).isZero();
            assertThat(fleet.myrctl(waitForRollout + later).out())
                    .contains("the commit changes nothing in the fleet");
            CommitDetailDto detail = CommitDetailDto.read(api.get("/commits/" + change));
            assertThat(detail.commit().sha()).isEqualTo(head);
            assertThat(detail.commit().lastChange()).contains(change);
            assertThat(detail.rollouts().getFirst().causedBy())
                    .contains(new CommitTitleDto(change, "Check memory less often", "Test"));
            assertThat(api.status("/commits/" + head + "?contains=%00")).isEqualTo(400);

            Value reverted =
                    api.answer("/fleets/linux-hosts/actions/revert", "{\"reason\":\"bad\"}");
            git.git("checkout", "--quiet", "-b", "undo");
            git.git(
                    "-c",
                    "alias.printed=!cd apps && " + ApiClient.text(reverted.at("pin"), "gitCommand"),
                    "printed");
            assertThat(git.git("diff", "--name-only", later))
                    .isEqualTo("otel/blueprints/base.yaml");

            git.git("checkout", "--quiet", "-B", "push", "main");
            fleet.edit("blueprints/linux-host.yaml", "extends: base", "extends: bass");
            String invalid = git.commit("Misspell the parent");
            git.commit("apps/after", "3");
            git.git("checkout", "--quiet", "-B", "main");
            assertThat(fleet.myrctl("wait gitops --timeout=1m --for=" + invalid).exitCode())
                    .isEqualTo(1);
            assertThat(
                            CommitDetailDto.read(
                                            api.get("/commits/" + fleet.commit("Release again")))
                                    .commit()
                                    .subject())
                    .isEqualTo("Misspell the parent");
        }
    }

    @Test
    void rolloutCarriesItsOwnCommitWhenAnotherTeamsRepairShipsIt() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, CommitServerTest.class)) {
            ApiClient linux = withToken(fleet, "{\"sees\":[\"linux-hosts\"]}");
            fleet.edit("fleets/fleets.yaml", "blueprint: windows", "blueprnt: windows");
            fleet.commit("Misspell a field");
            fleet.edit("blueprints/linux-host.yaml", "interval: 30s", "interval: 77s");
            String own = fleet.commit("Scrape less often");
            assertThat(
                            fleet.myrctl("get commits").out()
                                    + fleet.myrctl("describe commit " + own).out())
                    .containsSubsequence(
                            "BLOCKED BY", "fleets/fleets.yaml is invalid", "Blocked by:");

            fleet.edit("fleets/fleets.yaml", "blueprnt: windows", "blueprint: windows");
            String fix = fleet.commit("Fix the typo");
            fleet.awaitApprovals(1);
            awaitHistory(fleet, fix);

            for (ApiClient caller : List.of(fleet.api(), linux)) {
                String id =
                        ApiClient.text(
                                caller.get("/rollouts?status=waiting_approval"), "items.0.id");
                RolloutDto rollout = RolloutDto.read(caller.get("/rollouts/" + id));
                assertThat(rollout.causedBy())
                        .contains(new CommitTitleDto(own, "Scrape less often", "Test"));
                assertThat(rollout.commits().orElseThrow()).hasSize(1);
                assertThat(ApiClient.text(caller.get("/commits/" + own), "rollouts.0.id"))
                        .isEqualTo(id);
                assertThat(
                                ApiClient.text(
                                        caller.get("/fleets/linux-hosts/revert-plan"),
                                        "revisions.0.replacedBy.message"))
                        .isEqualTo("Scrape less often (commit %s)", own.substring(0, 7));
            }
            for (String command :
                    List.of(
                            "status",
                            "status linux-hosts",
                            "get fleets",
                            "describe fleet linux-hosts",
                            "get agents")) {
                Await.until(
                        command + " to show the waiting commit",
                        Duration.ofMinutes(1),
                        () -> fleet.myrctl(command).out().contains("1 commit behind, because"));
            }
            assertThat(fleet.myrctl("status linux").exitCode()).isOne();
            fleet.api().answer("/commits/" + own + "/actions/approve", "{}");
            Await.until(
                    "the rollout to end",
                    Duration.ofMinutes(2),
                    () ->
                            linux.get("/rollouts?active=true")
                                    .at("items")
                                    .elementsOrEmpty()
                                    .isEmpty());
            assertThat(fleet.myrctl("fleet revert linux-hosts --reason=bad --yes").out())
                    .contains(
                            "make Git agree: git revert --no-edit " + own.substring(0, 12) + "\n",
                            "which affects linux-hosts\n",
                            "\"Scrape less often\" (" + own.substring(0, 7) + ") by Test");
            assertThat(
                            ApiClient.text(
                                    linux.get(
                                            "/fleets/linux-hosts/revert-plan?to="
                                                    + own.substring(0, 7)),
                                    "to"))
                    .isEqualTo(fix);
        }
    }

    @Test
    void aCommitNamesThePausedRestartOrThePinThatItWaitsFor() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, CommitServerTest.class)) {
            ApiClient api = fleet.api();
            String reason = "{\"reason\":\"test\"}";
            String restart =
                    ApiClient.text(
                            api.answer("/fleets/windows-hosts/actions/restart", reason),
                            "rolloutId");
            fleet.awaitApprovals(1);
            api.answer("/rollouts/" + restart + "/actions/pause", reason);
            assertThat(ApiClient.text(api.get("/rollouts/" + restart).at("waiting"), "next"))
                    .isEqualTo("an operator decides how the rollout continues");

            fleet.edit("blueprints/base.yaml", "check_interval: 1s", "check_interval: 2s");
            String sha = fleet.commit("Check memory less often\n\nAlso on Windows.");
            fleet.awaitApprovals(2);
            awaitHistory(fleet, sha);
            assertThat(fleet.myrctl("describe commit " + sha).out())
                    .contains(
                            "windows-hosts: it waits for the fleet's restart, which is paused",
                            restart.substring(restart.length() - 8))
                    .doesNotContain("linux-hosts: ");
            ApiClient linux = withToken(fleet, "{\"sees\":[\"linux-hosts\"]}");
            assertThat(
                            ApiClient.text(
                                    linux.get("/fleets/linux-hosts/revert-plan"),
                                    "revisions.0.replacedBy.message"))
                    .isEqualTo("Check memory less often");

            api.answer("/fleets/linux-hosts/actions/revert", reason);
            fleet.edit(
                    "blueprints/base.yaml",
                    "check_interval: 2s",
                    "check_interval: 2s\n        min_gc_interval_when_hard_limited: 5s");
            String held = fleet.commit("Collect garbage less often");
            Await.until(
                    "the pin as the reason",
                    Duration.ofMinutes(1),
                    () ->
                            fleet.myrctl("describe commit " + held)
                                    .out()
                                    .contains("linux-hosts: the fleet is pinned"));
        }
    }

    @Test
    void warningIsNewOnlyInItsCommitAndInRolloutsThatStillHaveToDeliverIt() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, CommitServerTest.class)) {
            ApiClient api = fleet.api();
            fleet.edit("blueprints/base.yaml", "check_interval: 1s", "check_interval: 2");
            String first = fleet.commit("Forget the unit");
            fleet.awaitApprovals(3);
            assertThat(latest(api).newWarnings()).contains(1);
            assertThat(preexisting(CommitDetailDto.read(api.get("/commits/" + first)).issues()))
                    .containsExactly(false);

            fleet.edit(
                    "blueprints/base.yaml",
                    "check_interval: 2",
                    "# Moves the line.\n        check_interval: 2");
            String second = fleet.commit("Add a comment");
            assertThat(latest(api).warnings()).isOne();
            assertThat(latest(api).newWarnings()).contains(0);
            assertThat(preexisting(CommitDetailDto.read(api.get("/commits/" + second)).issues()))
                    .containsExactly(true);
            assertThat(preexistingInWaitingRollout(api)).containsExactly(false);

            api.answer("/commits/" + first + "/actions/approve", "{}");
            Await.until(
                    "the rollouts to end",
                    Duration.ofMinutes(2),
                    () -> api.get("/rollouts?active=true").at("items").elementsOrEmpty().isEmpty());
            fleet.edit(
                    "blueprints/base.yaml",
                    "# Moves the line.",
                    "min_gc_interval_when_hard_limited: 5s");
            fleet.commit("Collect garbage less often");
            fleet.awaitApprovals(3);
            assertThat(preexistingInWaitingRollout(api)).containsExactly(true);
        }
    }

    @Test
    void limitedCallerSeesTitleAndWarningsOnlyOfCommitsThatChangeItsFleets() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, CommitServerTest.class)) {
            ApiClient linux = withToken(fleet, "{\"sees\":[\"linux-hosts\"]}");
            ApiClient windows = withToken(fleet, "{\"sees\":[\"windows-hosts\"]}");
            fleet.edit(
                    "blueprints/linux-host.yaml",
                    "  sources:\n",
                    "  config: {receivers: {hostmetrics: {collection_interval: \"{{ .params.hostmetricsInterval }}\"}}}\n  sources:\n");
            String sha = fleet.commit("Misspell a setting\n\nDetails.");

            assertThat(latest(linux))
                    .extracting(
                            CommitSummaryDto::message,
                            CommitSummaryDto::author,
                            CommitSummaryDto::warnings)
                    .containsExactly("Misspell a setting", "Test", 2);
            assertThat(ApiClient.text(linux.get("/gitops/status"), "appliedCommit.message"))
                    .isEqualTo("Misspell a setting");
            assertThat(latest(windows).sha()).isNotEqualTo(sha);
            assertThat(
                            Json.write(windows.get("/commits/" + sha))
                                    + Json.write(windows.get("/gitops/status")))
                    .contains("\"warnings\":0")
                    .doesNotContain("Misspell", "hostmetricsInterval", "linux");
        }
    }

    private static List<Boolean> preexistingInWaitingRollout(ApiClient api) {
        String id = ApiClient.text(api.get("/rollouts?status=waiting_approval"), "items.0.id");
        return preexisting(RolloutDto.read(api.get("/rollouts/" + id)).warnings().orElseThrow());
    }

    private static List<Boolean> preexisting(List<GitOpsIssueDto> issues) {
        return issues.stream()
                .filter(issue -> issue.severity().equals("warning"))
                .map(issue -> issue.preexisting().orElse(false))
                .toList();
    }

    private static CommitSummaryDto latest(ApiClient api) {
        return CommitPageDto.read(api.get("/commits")).items().getFirst();
    }

    private static List<String> subjects(ApiClient api, String query) {
        return CommitPageDto.read(api.get("/commits" + query)).items().stream()
                .map(CommitSummaryDto::subject)
                .toList();
    }

    /** The leader records the history after it has created the rollouts. */
    private static void awaitHistory(QuickstartInGit fleet, String revision) {
        Await.until(
                "the history to have " + revision,
                Duration.ofMinutes(1),
                () ->
                        Json.write(fleet.api().get("/fleets/linux-hosts/history"))
                                .contains(revision));
    }

    private static String approvals(ApiClient api, String result) {
        return Integer.toString(
                ((Value.Sequence)
                                ApiClient.at(
                                                api.get(
                                                        "/audit?action=rollout.approve&result="
                                                                + result),
                                                "items")
                                        .orElseThrow())
                        .elements()
                        .size());
    }

    private static ApiClient withToken(QuickstartInGit fleet, String fleets) {
        Value token =
                fleet.api()
                        .answer(
                                "/tokens",
                                "{\"name\":\"%s\",\"role\":\"operator\",\"fleets\":%s}"
                                        .formatted(UUID.randomUUID(), fleets));
        return new ApiClient(fleet.server().url(), ApiClient.text(token, "secret"));
    }

    private static List<String> myrctlApprove(QuickstartInGit fleet, String sha) {
        List<String> command =
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.myriarch.myrctl.Myrctl",
                        "commit",
                        "approve",
                        sha.substring(0, 7),
                        "--yes");
        Map<String, String> environment =
                Map.of(
                        "MYRCTL_SERVER",
                        fleet.server().url().toString(),
                        "MYRCTL_TOKEN",
                        fleet.server().apiToken());
        try (ProcessUnderTest myrctl = ProcessUnderTest.start(command, Path.of("."), environment)) {
            assertThat(myrctl.awaitExit(Duration.ofMinutes(1))).as("%s", myrctl.errors()).isZero();
            return myrctl.output();
        }
    }
}
