package dev.myriarch.delivery.rollout.api;

import static dev.myriarch.testing.ApiClient.at;
import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.auth.Caller;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.evidence.Envelope;
import dev.myriarch.platform.evidence.SigningKey;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.RolloutTargetDto;
import dev.myriarch.platform.gen.WaitingDto;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.TestRedactor;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What people read about rollouts, over HTTP and with a real database. */
final class RolloutServerTest {
    private static final String POLICY =
            """
            waves:
              - {name: canary, selector: {matchAttributes: {ring: canary}}}
              - {name: all, percent: 100, requireApproval: true}
            maintenanceWindows: [{days: [sat], start: "02:00", end: "04:00"}]
            healthWait: 30s
            """;

    private static final SigningKey KEY = SigningKey.create();

    private final FleetInDatabase fleet = new FleetInDatabase(POLICY);

    private ApiServer server;
    private volatile FleetScope scope = FleetScope.EVERYTHING;

    @BeforeEach
    void start() throws IOException {
        RolloutHandlers handlers =
                new RolloutHandlers(
                        fleet.rollouts(),
                        new RolloutViewsPg(fleet.database()),
                        () -> RolloutView.Surroundings.calm(Duration.ofMinutes(2)),
                        fleet.clock(),
                        new RolloutChanges(
                                new RenderedConfigStorePg(fleet.database()), TestRedactor.create()),
                        StoredCommits.of(fleet),
                        (_, _, _) -> {
                            throw new AssertionError("nobody acts here");
                        },
                        (_, _, _) -> RolloutHandlers.Advice.NONE,
                        _ -> Map.of());
        Map<Operation, ApiHandler> all = new HashMap<>(handlers.handlers());
        all.putAll(
                new WindowHandlers(
                                fleet.snapshot()::current,
                                "Europe/Berlin",
                                fleet.rollouts(),
                                new RolloutViewsPg(fleet.database()),
                                fleet.clock())
                        .handlers());
        all.putAll(new PolicyHandlers(fleet.snapshot()::current, "Europe/Berlin").handlers());
        all.putAll(
                new EvidenceHandlers(
                                fleet.rollouts(),
                                new EvidenceHandlers.Facts(
                                        _ -> Map.of("user:7", "Ada"),
                                        (name, _) -> List.of("base of " + name),
                                        _ -> List.of(),
                                        statement -> statement,
                                        _ -> List.of()),
                                () -> KEY)
                        .handlers());
        server = ApiServer.start(all, List.<ApiFilter>of(this::asViewer, new QueryCheck()));
        fleet.activate("r1", "extensions: {}\n");
        for (int number = 1; number <= 4; number++) {
            fleet.connect(number, Map.of("ring", number == 1 ? "canary" : "later"));
        }
    }

    private ApiResponse asViewer(ApiRequest request, ApiHandler next) throws IOException {
        Principal eve = new Principal("user:1", "eve", new Rights(Role.VIEWER, scope));
        request.attribute(Caller.class, new Caller(eve, Optional.empty(), () -> true));
        request.attribute(Principal.class, eve);
        return next.handle(request);
    }

    @AfterEach
    void stop() {
        server.close();
        fleet.close();
    }

    private void change() {
        fleet.activate("r2", "extensions: {pprof: {}}\n");
        fleet.run();
    }

    private Value get(String path) throws Exception {
        HttpResponse<String> response = server.get(path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.read(response.body());
    }

    private String path() {
        return "/rollouts/" + fleet.rollout().id();
    }

    @Test
    void aRolloutSaysThatItWaitsForTheWindow() throws Exception {
        change();

        Value rollout = get(path());

        assertThat(text(rollout, "fleetName")).isEqualTo("f");
        assertThat(text(rollout, "policyName")).isEqualTo("default");
        assertThat(text(rollout, "dataFlowNotChecked"))
                .contains("exporter queues", "no self-telemetry");
        assertThat(text(rollout, "commit.sha")).isEqualTo("r2");
        assertThat(text(rollout, "waiting.code")).isEqualTo("window");
        assertThat(text(rollout, "waiting.until")).isEqualTo("2026-05-02T02:00:00.000Z");
        assertThat(text(rollout, "waves.0.waiting.next"))
                .isEqualTo("it may start on Sat 2 May 02:00 UTC");
        assertThat(text(rollout, "waves.1.waiting.code")).isEqualTo("wave");
        assertThat(at(rollout, "waves.1.counts.total")).hasValue(Value.of(3));
        assertThat(at(rollout, "waves.1.threshold.allowed")).hasValue(Value.of(0));
        assertThat(at(rollout, "counts.waitingWindow")).hasValue(Value.of(1));
        assertThat(text(rollout, "estimate.earliestEnd")).isEqualTo("2026-05-02T02:01:00.000Z");
        assertThat(at(rollout, "estimate.latestEnd")).isEmpty();
        assertThat(text(rollout, "actions.0.action")).isEqualTo("pause");
        assertThat(at(rollout, "actions.0.allowed")).hasValue(Value.of(true));
        assertThat(text(rollout, "actions.1.reason")).contains("only a paused rollout");
    }

    @Test
    void failingSendersAreNamedOnlyToReadersOfTheirFleet() throws Exception {
        change();
        CheckFinding senders =
                new CheckFinding(
                        Subject.of(FindingCode.SENDERS_FAILING, "1"),
                        CheckFinding.Severity.PAUSE,
                        "another fleet drops logs",
                        new CheckFinding.Extent(0, FleetInDatabase.NOW, 1, List.of()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(
                                new CheckFinding.OtherFleet(
                                        "payments", "payments: 401", List.of("payments-1"))),
                        CheckFinding.Trait.NONE);
        fleet.database()
                .update(
                        """
                        UPDATE rollouts SET analysis = ?, annotations = '{"selfTelemetryInterval": "PT30S"}'
                        """,
                        parameters ->
                                parameters.json(
                                        StoredText.json(
                                                AnalysisJson.write(
                                                        Analysis.begin(
                                                                FleetInDatabase.NOW,
                                                                List.of(senders))))));

        assertThat(text(get(path()), "analysis.findings.0.text")).isEqualTo("payments: 401");
        assertThat(text(get(path()), "analysis.findings.0.hosts.0")).isEqualTo("payments-1");

        scope = new FleetScope(Optional.of(Set.of("f")), Optional.of(Set.of("f")));
        byte[] signed = server.get(path() + "/evidence").body().getBytes(StandardCharsets.UTF_8);
        for (Value body :
                List.of(
                        get(path()),
                        Envelope.open(signed, Envelope.ROLLOUT, List.of(KEY.checking())))) {
            assertThat(body.toString())
                    .contains("another fleet drops logs")
                    .doesNotContain("payments");
        }
    }

    @Test
    void aRolloutThatGoesOnNamesOnlyFailedHostsThatKeepTheChange() throws Exception {
        fleet.clock().advance(Duration.ofHours(14).plusMinutes(1));
        change();
        fleet.applied(1);
        fleet.run();
        assertThat(at(get(path()), "stillChanged")).isEmpty();

        fleet.refused(1, "no such exporter");
        fleet.run();
        fleet.database().update("UPDATE agents SET healthy = false", Jdbc.Binder.NONE);
        fleet.replica()
                .act(
                        fleet.rollout().id(),
                        new EngineEvent.Requested(
                                OperatorAction.RESUME, new Person("user:1", Optional.empty()), ""),
                        ActionPrecondition.NONE);

        Value rollout = get(path());
        assertThat(text(rollout, "status")).isEqualTo("running");
        assertThat(at(rollout, "stillChanged.hosts")).hasValue(Value.ofTexts(List.of("host-1")));
    }

    @Test
    void aFailedHostIsNamedAsRolledBackOnceItReportsItsPreviousConfiguration() throws Exception {
        fleet.clock().advance(Duration.ofHours(14).plusMinutes(1));
        fleet.activate(
                "r2",
                TestRepository.empty()
                        .object("RolloutPolicy", "default", POLICY + "rollbackFailedAgents: true")
                        .object(
                                "Blueprint",
                                "b",
                                "config:\n"
                                        + (TestRepository.MINIMAL_CONFIG
                                                        + "extensions: {pprof: {}}")
                                                .indent(2))
                        .object("Fleet", "f", "selector: {}\nblueprint: b"));
        fleet.run();
        fleet.refused(1, "no such exporter");
        fleet.run();
        assertThat(at(get(path()), "rolledBackAfterFailure")).isEmpty();

        fleet.applied(1);
        fleet.run();

        Value rollout = get(path());
        assertThat(text(rollout, "status")).isEqualTo("paused");
        assertThat(at(rollout, "rolledBackAfterFailure"))
                .hasValue(Json.read("{\"agents\": 1, \"hosts\": [\"host-1\"]}"));
        assertThat(at(rollout, "stillChanged.agents")).hasValue(Value.of(0));
        assertThat(at(rollout, "counts.failed")).hasValue(Value.of(1));
    }

    @Test
    void theEvidenceOfARolloutIsSigned() throws Exception {
        fleet.clock().advance(Duration.ofHours(14).plusMinutes(1));
        change();
        fleet.applied(1);
        fleet.run();

        String signed = server.get(path() + "/evidence").body();
        Value evidence =
                Envelope.open(
                        signed.getBytes(StandardCharsets.UTF_8),
                        Envelope.ROLLOUT,
                        List.of(KEY.checking()));

        assertThat(text(evidence, "fleetName")).isEqualTo("f");
        assertThat(text(evidence, "gitCommit")).isEqualTo("r2");
        assertThat(text(evidence, "policy.name")).isEqualTo("default");
        assertThat(at(evidence, "changes.0.agents")).hasValue(Value.of(4));
        assertThat(text(evidence, "changes.0.toRef")).matches("[0-9a-f]{64}");
        assertThat(text(evidence, "changes.0.layers.0")).isEqualTo("base of f");
        assertThat(text(evidence, "hosts.0.hostname")).isEqualTo("host-1");
        assertThat(text(evidence, "hosts.0.status")).isEqualTo("verifying");
        assertThat(text(evidence, "hosts.0.offeredAt")).isEqualTo("2026-05-02T02:01:00.000Z");
        assertThat(text(evidence, "hosts.0.appliedAt")).isEqualTo("2026-05-02T02:01:00.000Z");
        assertThat(at(evidence, "hosts.3.offeredAt")).isEmpty();
        assertThat(server.get(path() + "/evidence").body()).isEqualTo(signed);
    }

    @Test
    void theCalendarSaysWhoWouldStartAtATime() throws Exception {
        change();

        Value now = get("/windows");
        assertThat(text(now, "items.0.policy")).isEqualTo("default");
        assertThat(text(now, "items.0.timezone")).isEqualTo("Europe/Berlin");
        assertThat(at(now, "items.0.agents")).hasValue(Value.of(4));
        assertThat(at(now, "items.0.waiting")).hasValue(Value.of(4));
        assertThat(at(now, "items.0.mayStart")).hasValue(Value.of(false));
        assertThat(text(now, "items.0.next")).isEqualTo("2026-05-02T00:00:00.000Z");
        assertThat(text(now, "items.0.spans.0.to")).isEqualTo("2026-05-02T02:00:00.000Z");

        Value then = get("/windows?at=2026-05-02T01:00:00Z");
        assertThat(at(then, "items.0.mayStart")).hasValue(Value.of(true));
        assertThat(server.get("/windows?at=tonight").statusCode()).isEqualTo(400);
    }

    @Test
    void targetsArePagedAndFiltered() throws Exception {
        change();

        Value page = get(path() + "/targets?limit=2&offset=2");
        assertThat(at(page, "total")).hasValue(Value.of(4));
        assertThat(text(page, "items.0.hostname")).isEqualTo("host-3");
        assertThat(text(page, "items.1.hostname")).isEqualTo("host-4");
        assertThat(at(page, "items.2")).isEmpty();

        Value canary = get(path() + "/targets?wave=0&status=waiting_window&sort=activity");
        assertThat(at(canary, "total")).hasValue(Value.of(1));
        assertThat(text(canary, "items.0.waiting.code")).isEqualTo("window");

        Value one = get(path() + "/targets?agent=" + FleetInDatabase.id(3));
        assertThat(text(one, "items.0.hostname")).isEqualTo("host-3");
        assertThat(server.get(path() + "/targets?agent=3").statusCode()).isEqualTo(400);
    }

    @Test
    void targetsAreExportedWithTheirFilterButWithoutPages() throws Exception {
        change();

        assertThat(
                        server.get(path() + "/targets?format=csv&limit=1")
                                .body()
                                .lines()
                                .map(line -> line.substring(0, line.indexOf(','))))
                .containsExactly("hostname", "host-1", "host-2", "host-3", "host-4");
        assertThat(server.get(path() + "/targets?format=excel").body())
                .isEqualTo("\uFEFF" + server.get(path() + "/targets?format=csv").body());
        assertThat(
                        server.get(path() + "/targets?wave=0&sort=activity", "Accept", "text/csv")
                                .body())
                .hasLineCount(2)
                .contains(",0,waiting_window,");
        assertThat(RolloutTargetDto.class.getRecordComponents())
                .extracting(RecordComponent::getName)
                .containsAll(TargetBodies.COLUMNS);
    }

    @Test
    void aTargetTellsHowFarItIs() throws Exception {
        fleet.clock().advance(Duration.ofHours(14).plusMinutes(1));
        change();

        Value target = get(path() + "/targets?wave=0");
        assertThat(text(target, "items.0.status")).isEqualTo("in_progress");
        assertThat(text(target, "items.0.waiting.code")).isEqualTo("applying");
        assertThat(text(target, "items.0.progress.phase")).isEqualTo("offered");
        assertThat(text(target, "items.0.progress.steps.0.status")).isEqualTo("running");
    }

    @Test
    void rolloutsAreFilteredAndPaged() throws Exception {
        change();

        assertThat(text(get("/rollouts"), "items.0.status")).isEqualTo("running");
        assertThat(total("fleet=f&kind=config&active=true&status=running")).isEqualTo(1);
        assertThat(total("fleet=g")).isZero();
        assertThat(total("kind=version")).isZero();
        assertThat(total("active=false")).isZero();
        assertThat(total("active=false&status=running")).isZero();
        assertThat(at(get("/rollouts?offset=1"), "items.0")).isEmpty();
        assertThat(server.get("/rollouts?limit=501").statusCode()).isEqualTo(400);
    }

    private long total(String filter) throws Exception {
        return at(get("/rollouts?" + filter), "total")
                .map(total -> ((Value.Int) total).value().longValue())
                .orElseThrow();
    }

    @Test
    void theTimelineIsReadInPages() throws Exception {
        change();

        Value newest = get(path() + "/timeline?limit=1");
        String next = Json.write(at(newest, "nextBefore").orElseThrow());
        Value older = get(path() + "/timeline?limit=500&before=" + next);

        assertThat(types(newest)).hasSize(1);
        assertThat(types(older)).doesNotContainAnyElementsOf(types(newest)).endsWith("created");
        assertThat(at(older, "nextBefore")).hasValue(Value.of(0));
    }

    private static List<String> types(Value timeline) {
        return ((Value.Sequence) at(timeline, "items").orElseThrow())
                .elements().stream().map(event -> text(event, "type")).toList();
    }

    @Test
    void changesAreComparedWithoutTheirSecrets() throws Exception {
        fleet.activate(
                "r2",
                """
                extensions:
                  basicauth/other: {client_auth: {username: reader, password: hunter2-hunter2}}
                """);
        fleet.run();

        Value changes = get(path() + "/changes");

        assertThat(at(changes, "total")).hasValue(Value.of(1));
        assertThat(at(changes, "items.0.agents")).hasValue(Value.of(4));
        assertThat(text(changes, "items.0.diff"))
                .startsWith("@@ ")
                .containsPattern("(?m)^\\+ +basicauth/other:$")
                .doesNotContain("hunter2");
        assertThat(get(path() + "/changes?offset=1").toString()).doesNotContain("basicauth");
    }

    @Test
    void policiesAreShownWithTheirDefaults() throws Exception {
        Value policies = get("/rollout-policies");

        assertThat(text(policies, "items.0.name")).isEqualTo("default");
        assertThat(text(policies, "items.0.fleets.0")).isEqualTo("f");
        assertThat(text(policies, "items.0.source.commit")).isEqualTo("r1");
        assertThat(get("/rollout-policies/default"))
                .isEqualTo(at(policies, "items.0").orElseThrow());
        assertThat(text(policies, "items.0.defaultTimezone")).isEqualTo("Europe/Berlin");
        assertThat(text(policies, "items.0.waves.1.name")).isEqualTo("all");
        assertThat(server.get("/rollout-policies/other").statusCode()).isEqualTo(404);
    }

    @Test
    void whatIsNotThereIsNotFound() throws Exception {
        String other = "/rollouts/00000000-0000-0000-0000-000000000001";
        for (String path :
                List.of(other, other + "/targets", other + "/timeline", other + "/changes")) {
            assertThat(server.get(path).statusCode()).as(path).isEqualTo(404);
        }
        assertThat(server.get("/rollouts/1").statusCode()).isEqualTo(400);
    }

    @Test
    void theContractKnowsEveryReasonToWait() {
        assertThat(WaitingDto.CODE_VALUES)
                .containsExactlyElementsOf(
                        Arrays.stream(Waiting.Code.values()).map(Waiting.Code::text).toList());
    }
}
