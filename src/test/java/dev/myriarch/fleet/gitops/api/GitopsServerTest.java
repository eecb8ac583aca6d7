package dev.myriarch.fleet.gitops.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.GitopsStore;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class GitopsServerTest {
    private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

    private static final String AAA =
            "{\"sha\":\"aaa\",\"author\":\"Ada\",\"message\":\"Add fleets\","
                    + "\"time\":\"2026-01-31T11:59:00.000Z\"}";
    private static final String BBB =
            "{\"sha\":\"bbb\",\"author\":\"Bob\",\"message\":\"\","
                    + "\"time\":\"2026-01-31T12:00:00.000Z\"}";

    private static final TestRepository REPOSITORY =
            TestRepository.empty()
                    .blueprint("gateway", TestRepository.MINIMAL_CONFIG)
                    .file(
                            "fleets/all.yaml",
                            """
                            apiVersion: myriarch.dev/v1alpha1
                            kind: Fleet
                            metadata: {name: lab}
                            spec: {blueprint: gateway}
                            ---
                            apiVersion: myriarch.dev/v1alpha1
                            kind: Fleet
                            metadata: {name: edge}
                            spec:
                              displayName: Edge
                              description: The stores
                              priority: 10
                              blueprint: gateway
                              collector: {version: 0.150.0}
                              selector:
                                matchAttributes: {site: berlin}
                            """);

    private final TestDatabase database = TestDatabase.create();
    private final GitopsStore store = new GitopsStorePg(database.database());
    private final ActiveSnapshot active = new ActiveSnapshot(store, "https://myriarch.test");
    private final DirectBus bus = new DirectBus();
    private final AtomicBoolean isOnHold = new AtomicBoolean();
    private final GitopsHandlers handlers =
            new GitopsHandlers(
                    active::current,
                    store,
                    new GitopsHandlers.Source(
                            "https://git.example/fleet.git",
                            Optional.of("main"),
                            Optional.empty(),
                            Optional.of("https://git.example/{commit}/{path}"),
                            Optional.of(Duration.ofMinutes(10)),
                            isOnHold::get),
                    bus,
                    database.database()
                            .transactions(transaction ->
                                    new GitopsHandlers.Stores(
                                            new GitopsStorePg(transaction),
                                            new AuditLogPg(transaction))),
                    new SettableClock(NOW),
                    (_, commit) -> commit.withoutWords());

    private ApiServer server;

    @BeforeEach
    void start() throws IOException {
        ApiFilter signedIn =
                (request, next) -> {
                    request.attribute(
                            Principal.class,
                            new Principal("user:1", "Alice", Rights.everywhere(Role.OPERATOR)));
                    return next.handle(request);
                };
        server = ApiServer.start(handlers.handlers(), List.of(signedIn, new QueryCheck()));
    }

    @AfterEach
    void stop() {
        server.close();
        database.close();
    }

    /** Applies the revision aaa. */
    private void activate() {
        store.recordFound(new Commit("aaa", "Ada", "Add fleets", NOW.minusSeconds(60)), NOW);
        store.apply(REPOSITORY.snapshot("aaa"), REPOSITORY.files(), List.of(), NOW);
        assertThat(active.reload()).isPresent();
    }

    /** Finds the revision bbb wrong. */
    private void reject() {
        store.recordFound(new Commit("bbb", "Bob", "", NOW), NOW);
        store.recordInvalid(
                "bbb",
                List.of(
                        new Issue(
                                "yaml_syntax", Issue.Severity.ERROR, "no", "a.yaml", 3, 1, "", "")),
                NOW.plusSeconds(1));
    }

    @Test
    void theStatusShowsTheIssuesOfTheNewerRevision() throws Exception {
        activate();
        reject();

        assertThat(server.get("/gitops/status").body())
                .isEqualTo(
                        "{\"state\":\"error\",\"source\":\"https://git.example/fleet.git\","
                                + "\"branch\":\"main\","
                                + "\"fileUrl\":\"https://git.example/{commit}/{path}\","
                                + "\"appliedCommit\":"
                                + AAA
                                + ",\"appliedAt\":\"2026-01-31T12:00:00.000Z\","
                                + "\"latestCommit\":"
                                + BBB
                                + ",\"lastSyncAt\":\"2026-01-31T12:00:01.000Z\","
                                + "\"lastSuccessAt\":\"2026-01-31T12:00:00.000Z\","
                                + "\"message\":\"\",\"issues\":["
                                + "{\"code\":\"yaml_syntax\",\"severity\":\"error\","
                                + "\"message\":\"no\",\"file\":\"a.yaml\",\"line\":3,"
                                + "\"column\":1,\"object\":\"\",\"path\":\"\"}],"
                                + "\"objectCounts\":{\"Blueprint\":1,\"Fleet\":2}}");
    }

    @Test
    void remarksAreToldToThoseWhoAsk() throws Exception {
        store.recordInvalid("bbb", List.of(issue(Issue.Severity.INFO, "a remark")), NOW);

        assertThat(server.get("/gitops/status").body()).contains("\"issues\":[]");
        assertThat(server.get("/gitops/status?severity=info").body()).contains("a remark");
        assertThat(server.get("/gitops/status?severity=loud").statusCode()).isEqualTo(400);
    }

    @Test
    void aSyncThatFailedIsAnIssue() throws Exception {
        store.recordFailed("no such folder", NOW);

        assertThat(server.get("/gitops/status").body())
                .contains("\"message\":\"no such folder\"", "\"code\":\"sync_failed\"");
    }

    private static Issue issue(Issue.Severity severity, String message) {
        return new Issue("a_code", severity, message, "", 0, 0, "", "");
    }

    @Test
    void theSyncsAreListedTheNewestFirst() throws Exception {
        activate();
        reject();

        assertThat(server.get("/gitops/syncs").body())
                .isEqualTo(
                        "{\"items\":[{\"id\":2,\"at\":\"2026-01-31T12:00:01.000Z\",\"commit\":"
                                + BBB
                                + ","
                                + "\"result\":\"invalid\",\"changedObjects\":[],"
                                + "\"errors\":1,\"warnings\":0,\"message\":\"\"},"
                                + "{\"id\":1,\"at\":\"2026-01-31T12:00:00.000Z\",\"commit\":"
                                + AAA
                                + ",\"result\":\"applied\",\"changedObjects\":[\"Blueprint/gateway\","
                                + "\"Fleet/edge\",\"Fleet/lab\"],"
                                + "\"errors\":0,\"warnings\":0,\"message\":\"\"}],"
                                + "\"total\":2,\"limit\":50,\"offset\":0}");
    }

    @Test
    void theObjectsOfTheActiveRevisionAreListed() throws Exception {
        assertThat(server.get("/gitops/objects").body()).isEqualTo("{\"items\":[]}");
        activate();

        assertThat(server.get("/gitops/objects").body())
                .startsWith("{\"items\":[{\"kind\":\"Blueprint\",\"name\":\"gateway\",")
                .contains(
                        "{\"kind\":\"Fleet\",\"name\":\"edge\",\"file\":\"fleets/all.yaml\","
                                + "\"line\":6}");
    }

    @Test
    void aSyncIsAskedForAndAudited() throws Exception {
        assertThat(server.post("/gitops/actions/sync", "").statusCode()).isEqualTo(202);

        assertThat(bus.published()).containsExactly(new BusEvent.GitopsSyncRequested());
        assertThat(audited())
                .containsExactly(
                        "user:1 gitops.sync repository https://git.example/fleet.git success");
    }

    private List<String> audited() {
        return database.database()
                .list(
                        """
                        SELECT concat_ws(' ', actor, action, target_type, target_id, result)
                          AS facts
                        FROM audit_events ORDER BY id
                        """,
                        Jdbc.Binder.NONE,
                        row -> row.text("facts"));
    }

    @Test
    void onlyTheRevisionThatIsHeldBackIsConfirmed() throws Exception {
        activate();
        store.recordInvalid(
                "ccc",
                List.of(
                        new Issue(
                                "confirmation_needed",
                                Issue.Severity.ERROR,
                                "the revision deletes all 2 fleets",
                                "",
                                0,
                                0,
                                "",
                                "")),
                NOW);
        assertThat(server.get("/gitops/status").body()).contains("\"unconfirmedRevision\":\"ccc\"");

        assertThat(server.post("/gitops/actions/confirm", "{\"revision\":\"aaa\"}").statusCode())
                .isEqualTo(409);
        assertThat(bus.published()).isEmpty();
        assertThat(server.post("/gitops/actions/confirm", "{\"revision\":\"ccc\"}").statusCode())
                .isEqualTo(202);

        assertThat(store.isConfirmed("ccc")).isTrue();
        assertThat(bus.published()).containsExactly(new BusEvent.GitopsSyncRequested());
        assertThat(audited())
                .filteredOn(event -> event.startsWith("user:"))
                .containsExactly(
                        "user:1 gitops.confirm repository https://git.example/fleet.git failure",
                        "user:1 gitops.confirm repository https://git.example/fleet.git success");
    }

    @Test
    void nothingIsConfirmedWithoutItsAuditEvent() throws Exception {
        Issue issue =
                new Issue(
                        "confirmation_needed",
                        Issue.Severity.ERROR,
                        "deletes all",
                        "",
                        0,
                        0,
                        "",
                        "");
        store.recordInvalid("ccc", List.of(issue), NOW);
        int _ =
                database.database()
                        .update(
                                "ALTER TABLE audit_events ADD CHECK (result <> 'success') NOT VALID",
                                Jdbc.Binder.NONE);

        assertThat(server.post("/gitops/actions/confirm", "{\"revision\":\"ccc\"}").statusCode())
                .isEqualTo(500);

        assertThat(store.isConfirmed("ccc")).isFalse();
    }

    /** Whatever holds the syncs up: the leader may not be able to tell. */
    @Test
    void aStatusThatIsTooOldIsNoGoodNews() throws Exception {
        store.apply(
                REPOSITORY.snapshot("aaa"),
                REPOSITORY.files(),
                List.of(),
                NOW.minus(Duration.ofMinutes(11)));

        assertThat(server.get("/gitops/status").body())
                .contains("\"state\":\"error\"", "no sync has finished in 11 minutes");

        isOnHold.set(true);
        assertThat(server.get("/gitops/status").body()).contains("\"state\":\"ok\"");
    }

    @Test
    void everyOperationOfTheCapabilityIsAnswered() {
        assertThat(handlers.handlers())
                .containsOnlyKeys(
                        Operation.GET_GIT_OPS_STATUS,
                        Operation.LIST_GIT_OPS_SYNCS,
                        Operation.LIST_GIT_OPS_OBJECTS,
                        Operation.TRIGGER_GIT_OPS_SYNC,
                        Operation.CONFIRM_GIT_OPS_REVISION,
                        Operation.APPROVE_AGENT_MOVES);
    }
}
