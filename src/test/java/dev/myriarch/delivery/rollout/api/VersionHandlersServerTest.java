package dev.myriarch.delivery.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.executor.VersionLab;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.version.VersionChoices;
import dev.myriarch.delivery.version.api.ExecutorHandlers;
import dev.myriarch.delivery.version.api.PlannedChoice;
import dev.myriarch.delivery.version.pg.MemberVersionsPg;
import dev.myriarch.distribution.release.pg.ComponentGroupsPg;
import dev.myriarch.distribution.release.pg.ReleaseStorePg;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.ApiServer;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class VersionHandlersServerTest {
    private final VersionLab lab = new VersionLab();
    private ApiServer server;

    @BeforeEach
    void start() throws IOException {
        lab.bus()
                .subscribe(
                        "leader",
                        event -> {
                            if (event instanceof BusEvent.FleetVersionChanged) {
                                lab.leader().plans().plan();
                            }
                        });
        VersionHandlers handlers =
                new VersionHandlers(
                        lab.snapshot(),
                        new VersionHandlers.Stores(
                                lab.selections(),
                                new MemberVersionsPg(lab.database()),
                                new ReleaseStorePg(lab.database()),
                                new ComponentGroupsPg(lab.database()),
                                lab.rollouts(),
                                _ -> Map.of("user:1", "Alice")),
                        VersionHandlersServerTest::summary,
                        new VersionChoices(lab.transactions(), lab.bus(), lab.clock()),
                        new PlannedChoice(lab.selections(), Duration.ZERO));
        ApiFilter signedIn =
                (request, next) -> {
                    request.attribute(
                            Principal.class,
                            new Principal("user:1", "Alice", Rights.everywhere(Role.OPERATOR)));
                    return next.handle(request);
                };
        Map<Operation, ApiHandler> all = new HashMap<>(handlers.handlers());
        all.putAll(new ExecutorHandlers(lab.snapshot()::current).handlers());
        server = ApiServer.start(all, List.of(signedIn, new QueryCheck()));
    }

    private static RolloutSummaryDto summary(Rollout rollout) {
        throw new AssertionError("no rollout is expected: " + rollout.id());
    }

    @AfterEach
    void stop() {
        server.close();
        lab.close();
    }

    @Test
    void theOptionsSayWhatCanBeChosenAndWhyNot() throws Exception {
        apply("0.149.0", "");
        lab.report(1, "0.149.0");
        lab.report(2, "0.148.0");

        JsonObject options = body(server.get("/fleets/f/version-options"), 200);

        assertThat(options.flag("allowed")).isTrue();
        assertThat(options.object("target").text("source")).isEqualTo("git");
        assertThat(options.objects("options"))
                .extracting(each ->
                        "%s %s %d"
                                .formatted(
                                        each.text("version"),
                                        each.optionalText("reasonCode").orElse("selectable"),
                                        each.integer("agentsToUpdate", 0, 10)))
                .containsExactly(
                        "0.149.1 selectable 2",
                        "0.149.0 current_target 1",
                        "0.148.0 downgrade_not_allowed 1");
        assertThat(options.objects("platforms").getFirst().integer("agents", 0, 10)).isEqualTo(2);
    }

    @Test
    void versionsAreComparedAsNumbers() throws Exception {
        lab.apply(
                "r1",
                "1.9.0",
                "{executor: manual, selection: {enabled: true, versions: [1.9.0, 1.10.0, 1.2.0]}}",
                "{}",
                "");
        lab.report(1, "1.9.0");

        assertThat(body(server.get("/fleets/f/version-options"), 200).objects("options"))
                .extracting(each ->
                        each.text("version")
                                + " "
                                + each.optionalText("reasonCode").orElse("selectable"))
                .containsExactly(
                        "1.10.0 selectable", "1.9.0 current_target", "1.2.0 downgrade_not_allowed");
    }

    @Test
    void theOptionsNameWhoChose() throws Exception {
        apply("0.149.0", "");
        lab.report(1, "0.149.1");

        body(select("{\"version\": \"0.149.1\"}"), 200);

        JsonObject choice =
                body(server.get("/fleets/f/version-options"), 200)
                        .object("target")
                        .object("selection");
        assertThat(choice.text("selectedByName")).isEqualTo("Alice");
    }

    @Test
    void aChoiceLeadsToARolloutInTheNameOfTheOperator() throws Exception {
        apply("0.149.0", "");
        lab.report(1, "0.149.0");

        JsonObject chosen = body(select("{\"version\": \"0.149.1\", \"reason\": \"a fix\"}"), 200);

        assertThat(chosen.flag("planned")).isTrue();
        assertThat(chosen.integer("targets", 0, 9)).isEqualTo(1);
        assertThat(chosen.object("target").text("source")).isEqualTo("ui");
        Rollout rollout = lab.rollout();
        assertThat(rollout.id().toString()).isEqualTo(chosen.text("rolloutId"));
        assertThat(rollout.request().origin()).isEqualTo(RolloutOrigin.UI);
        assertThat(rollout.request().createdBy()).isEqualTo("user:1");
        assertThat(rollout.request().reason()).isEqualTo("a fix");

        JsonObject again = body(select("{\"version\": \"0.149.1\"}"), 200);
        assertThat(again.flag("planned")).isFalse();

        JsonObject cleared =
                body(server.post("/fleets/f/actions/clear-version-selection", "{}"), 200);
        assertThat(cleared.text("source")).isEqualTo("git");
        assertThat(lab.rollouts().live()).as("nobody lacks the target of Git").isEmpty();
        assertThat(lab.audit())
                .containsExactly(
                        "fleet.version.select",
                        "rollout.create",
                        "fleet.version.select",
                        "fleet.version.clear");
    }

    @Test
    void everyRefusalHasItsCodeAndIsRecorded() throws Exception {
        apply("0.149.0", ", requireReason: true");
        lab.report(1, "0.149.0");

        assertThat(refusal("{\"version\": \"v0.149.1\"}", 400)).isEqualTo("bad_request");
        assertThat(refusal("{\"version\": \"1.10\"}", 400)).isEqualTo("bad_request");
        assertThat(
                        refusal(
                                "{\"version\": \"0.149.1\", \"reason\": \"%s\"}"
                                        .formatted("x".repeat(501)),
                                400))
                .isEqualTo("bad_request");
        assertThat(
                        refusal(
                                "{\"version\": \"0.149.1\", \"expectedTargetVersion\":"
                                        + " \"0.148.0\"}",
                                409))
                .isEqualTo("conflict");
        assertThat(issues("{\"version\": \"0.149.1\"}")).containsExactly("reason_required");
        assertThat(issues("{\"version\": \"0.151.0\", \"reason\": \"r\"}"))
                .containsExactly("version_not_allowed", "unknown_version");
        assertThat(issues("{\"version\": \"0.148.0\", \"reason\": \"r\"}"))
                .containsExactly("downgrade_not_allowed");
        assertThat(issues("{\"version\": \"0.149.2-rc.1\", \"reason\": \"r\"}"))
                .containsExactly("prerelease_not_allowed", "unknown_version");
        assertThat(lab.selections().list()).isEmpty();
        assertThat(lab.audit()).hasSize(5).containsOnly("fleet.version.select refused");
    }

    @Test
    void nothingCanBeChosenWhereGitDoesNotAllowIt() throws Exception {
        lab.apply("r1", "0.149.0", "{executor: manual}", "{}", "");
        assertThat(refusal("{\"version\": \"0.149.1\"}", 412)).isEqualTo("precondition_failed");
        assertThat(body(server.get("/fleets/f/version-options"), 200).text("notAllowedCode"))
                .isEqualTo("selection_disabled");
        assertThat(server.get("/fleets/nope/version-options").statusCode()).isEqualTo(404);
        assertThat(
                        server.post(
                                        "/fleets/nope/actions/select-version",
                                        "{\"version\": \"0.1.0\"}")
                                .statusCode())
                .isEqualTo(404);
    }

    @Test
    void executorsShowWhomTheyCallAndNoSecret() throws Exception {
        lab.apply(
                "r1",
                "0.149.0",
                "{executor: webhook, executorRef: e}",
                "{}",
                """
                type: webhook
                webhook: {url: "https://hooks.example.com/T0/secret", secretEnv: MYRIARCH_EXEC_HOOK}
                """);
        JsonObject executor = body(server.get("/executors"), 200).objects("items").getFirst();
        assertThat(executor.text("target")).isEqualTo("https://hooks.example.com");
        assertThat(executor.texts("usedBy")).containsExactly("f");
        assertThat(executor.object("source").text("path")).isEqualTo("Executor-e.yaml");
    }

    private void apply(String version, String more) {
        lab.apply(
                "r1",
                version,
                "{executor: manual, selection: {enabled: true, versions: [0.148.0, 0.149.0, 0.149.1]%s}}"
                        .formatted(more),
                "{}",
                "");
    }

    private HttpResponse<String> select(String json) throws Exception {
        return server.post("/fleets/f/actions/select-version", json);
    }

    private String refusal(String json, int status) throws Exception {
        return body(select(json), status).text("code");
    }

    private List<String> issues(String json) throws Exception {
        return body(select(json), 422).objects("issues").stream()
                .map(issue -> issue.text("code"))
                .toList();
    }

    private static JsonObject body(HttpResponse<String> response, int status) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JsonObject.readStored(response.body(), "the answer");
    }
}
