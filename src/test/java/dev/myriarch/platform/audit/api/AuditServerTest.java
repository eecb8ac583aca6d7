package dev.myriarch.platform.audit.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.http.rest.ApiFilter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ListFile;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.ExportSignature;
import dev.myriarch.platform.audit.ExportSignatureCheck;
import dev.myriarch.platform.audit.pg.AuditChainPg;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.audit.pg.AuditReaderPg;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.domain.CredentialCheck;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.evidence.SigningKey;
import dev.myriarch.platform.gen.AuditEventDto;
import dev.myriarch.platform.gen.AuditEventPageDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AuditServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final SigningKey KEY = SigningKey.create();
    private static final Instant NOW = Instant.parse("2026-01-31T12:00:00.123Z");
    private static final String ADA = "00000000-0000-0000-0000-00000000000a";
    private static final String ROLLOUT = "00000000-0000-0000-0000-000000000001";
    private static final String AGENT = "00000000-0000-0000-0000-000000000002";

    private final AuditLogPg log = new AuditLogPg(DATABASE.database());
    private ApiResponse answer = ApiResponse.noContent();
    private Rights rights = Rights.everywhere(Role.OPERATOR);
    private final AtomicInteger questions = new AtomicInteger(Integer.MAX_VALUE);
    private ApiServer server;

    @BeforeAll
    static void fill() {
        for (String row :
                List.of(
                        "INSERT INTO users (id, provider, subject, display_name, role, created_at)"
                                + " VALUES ('%s', 'test', 'ada', 'Ada', 'operator', now())",
                        "INSERT INTO agents (id, kind, fleet_name, host_name, created_at, updated_at)"
                                + " VALUES ('"
                                + AGENT
                                + "', 'collector', 'edge-eu', 'web-1', now(), now())")) {
            assertThat(DATABASE.database().update(row.formatted(ADA), Jdbc.Binder.NONE)).isOne();
        }
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @BeforeEach
    void start() throws IOException {
        DATABASE.clear(List.of("audit_events"));
        ApiFilter signedIn =
                (request, next) -> {
                    Principal ada = new Principal("user:" + ADA, "Ada", rights);
                    request.attribute(Principal.class, ada);
                    request.attribute(
                            CredentialCheck.class,
                            new CredentialCheck(() -> questions.getAndDecrement() > 0));
                    return next.handle(request);
                };
        Map<Operation, ApiHandler> handlers =
                new HashMap<>(
                        new AuditHandlers(
                                        new AuditReaderPg(DATABASE.database()),
                                        new PrincipalNamesPg(DATABASE.database())::find,
                                        () -> KEY,
                                        InstantSource.fixed(NOW))
                                .handlers());
        handlers.put(Operation.ACKNOWLEDGE_RELEASE, _ -> answer);
        handlers.put(
                Operation.PAUSE_ROLLOUT,
                request -> {
                    log.record(
                            AuditAction.PAUSE_ROLLOUT.event(
                                    NOW,
                                    "user:" + ADA,
                                    request.path("id"),
                                    false,
                                    Value.emptyMapping()));
                    throw new MyriarchException(ErrorCode.CONFLICT, "it is over");
                });
        handlers.put(
                Operation.RESUME_ROLLOUT,
                _ -> {
                    throw new MyriarchException(ErrorCode.CONFLICT, "it is over");
                });
        server =
                ApiServer.start(
                        handlers,
                        List.of(
                                new AuditFilter(log, InstantSource.fixed(NOW), "Replayed"),
                                signedIn,
                                new QueryCheck()));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void add(AuditAction action, String actor, String target, Map<String, String> details) {
        log.record(action.event(NOW, actor, target, true, Value.ofTexts(details)));
    }

    private AuditEventPageDto page(String query) throws Exception {
        HttpResponse<String> response = server.get("/audit?" + query);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return AuditEventPageDto.read(Json.read(response.body()));
    }

    private List<String> actions(String query) throws Exception {
        return page(query).items().stream().map(AuditEventDto::action).toList();
    }

    @Test
    void anEventSaysWhoDidWhatToWhom() throws Exception {
        add(AuditAction.RESTART_AGENT, "user:" + ADA, AGENT, Map.of("reason", "stuck"));

        assertThat(page("").items())
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.time()).isEqualTo(NOW);
                    assertThat(List.of(event.actorType(), event.actorId(), event.actorName()))
                            .containsExactly("user", ADA, "Ada");
                    assertThat(event.targetType()).contains("agent");
                    assertThat(event.targetId()).contains(AGENT);
                    assertThat(event.targetName()).contains("web-1");
                    assertThat(event.details()).contains(Value.ofTexts(Map.of("reason", "stuck")));
                    assertThat(event.requestId()).isEmpty();
                });
    }

    @Test
    void filtersTakeTheBeginningOfATextWithAnAsterisk() throws Exception {
        add(AuditAction.ABORT_ROLLOUT, "user:" + ADA, ROLLOUT, Map.of());
        add(AuditAction.SELECT_VERSION, "gitops", "edge-eu", Map.of());
        add(AuditAction.SELECT_VERSION, "system", "edge_us", Map.of());
        add(AuditAction.RESTART_AGENT, "user:" + ADA, AGENT, Map.of());

        assertThat(actions("action=rollout.*")).containsExactly("rollout.abort");
        assertThat(actions("action=rollout")).isEmpty();
        assertThat(page("targetId=edge*").total()).isEqualTo(2);
        // The underscore stands for itself and not for any character.
        assertThat(page("targetId=edge_*").total()).isEqualTo(1);
        assertThat(actions("actor=ad*")).containsExactly("agent.restart", "rollout.abort");
        assertThat(actions("actor=Ada&action=agent.*")).containsExactly("agent.restart");
        assertThat(page("actor=" + ADA).total()).isEqualTo(2);
        assertThat(actions("fleet=edge-eu"))
                .containsExactly("agent.restart", "fleet.version.select");
        assertThat(page("from=2026-01-31T12:00:00.124Z").total()).isZero();
        assertThat(page("to=2026-01-31T12:00:00.124Z").total()).isEqualTo(4);
        assertThat(server.get("/audit?from=%2B300000-01-01T00:00:00Z").statusCode()).isEqualTo(400);
        assertThat(server.get("/audit?from=yesterday").body()).contains("2026-01-31T12:00:00Z");
    }

    /** Else nobody whose log is that of a fleet learns where an agent has gone. */
    @Test
    void thatAnAgentWasDeletedStaysInTheLogOfItsFleet() throws Exception {
        add(AuditAction.DELETE_AGENT, "user:" + ADA, ROLLOUT, Map.of("fleet", "edge-eu"));
        add(AuditAction.DELETE_AGENT, "user:" + ADA, ROLLOUT, Map.of("fleet", "edge-us"));

        assertThat(page("fleet=edge-eu").total()).isEqualTo(1);
    }

    /** Of other fleets they are viewers, who may not read the log. */
    @Test
    void whoOperatesSomeFleetsReadsTheLogOfTheseAlone() throws Exception {
        add(AuditAction.SELECT_VERSION, "user:" + ADA, "edge-eu", Map.of());
        add(AuditAction.SELECT_VERSION, "user:" + ADA, "edge-us", Map.of());
        add(AuditAction.LOGIN, "user:" + ADA, "Ada", Map.of());

        rights =
                new Rights(
                        Role.OPERATOR,
                        new FleetScope(Optional.empty(), Optional.of(Set.of("edge-eu"))));

        assertThat(page("").items())
                .extracting(event -> event.targetId().orElseThrow())
                .containsExactly("edge-eu");
        assertThat(page("fleet=edge-us").total()).isZero();
        assertThat(server.get("/audit?format=ndjson").body().lines()).hasSize(1);
    }

    @Test
    void aPageStaysWhereItIsWhileTheLogGrows() throws Exception {
        IntStream.range(0, 4)
                .forEach(each -> add(AuditAction.LOGIN, "system", "person " + each, Map.of()));
        List<AuditEventDto> first = page("limit=2").items();

        add(AuditAction.LOGIN, "system", "late", Map.of());

        assertThat(page("limit=2&after=" + first.getLast().id()).items())
                .extracting(event -> event.targetId().orElseThrow())
                .containsExactly("person 1", "person 0");
        assertThat(page("limit=1&newerThan=" + first.getFirst().id()).total()).isEqualTo(1);
    }

    /** More than are read at once, so that the next piece has to follow. */
    @Test
    void aFileHasAllEventsAndNoFormulas() throws Exception {
        for (int each = 0; each <= ListFile.PIECE; each++) {
            add(AuditAction.LOGIN, "system", "=HYPERLINK(\"http://x\")", Map.of());
        }
        add(AuditAction.LOGOUT, "system", "", Map.of());

        HttpResponse<String> csv = server.get("/audit?action=auth.login", "Accept", "text/csv");
        HttpResponse<String> lines = server.get("/audit?format=ndjson&limit=1");

        assertThat(csv.headers().firstValue("Content-Disposition"))
                .contains("attachment; filename=\"audit-2026-01-31.csv\"");
        assertThat(csv.body().lines()).hasSize(ListFile.PIECE + 2);
        assertThat(csv.body().lines().skip(1))
                .allMatch(line -> line.contains(",\"'=HYPERLINK(\"\"http://x\"\")\","));
        assertThat(lines.body().lines())
                .hasSize(ListFile.PIECE + 2)
                .allSatisfy(
                        line -> assertThat(AuditEventDto.read(Json.read(line)).id()).isPositive());
    }

    private ExportSignature signature(String query) throws Exception {
        ExportSignatureCheck check = new ExportSignatureCheck();
        server.get("/audit?format=ndjson&signed=true" + query).body().lines().forEach(check::add);
        ExportSignatureCheck.Result result = check.finish(List.of(KEY.checking()));
        assertThat(result.findings()).isEmpty();
        return result.signature().orElseThrow();
    }

    @Test
    void signedExportIsThePlainOneAndALineThatSignsItsDigest() throws Exception {
        IntStream.range(0, ListFile.PIECE + 1)
                .forEach(_ -> add(AuditAction.LOGIN, "user:" + ADA, "a\u2028\u00fc\r", Map.of()));
        String plain = server.get("/audit?format=ndjson").body();

        assertThat(server.get("/audit?format=ndjson&signed=true").body())
                .startsWith(plain)
                .hasLineCount(ListFile.PIECE + 2);
        assertThat(signature("").lines().sha256()).isEqualTo(Sha256.hex(plain));
        assertThat(signature("").filters()).isEmpty();
        assertThat(server.get("/audit?format=csv&signed=true").statusCode()).isEqualTo(400);
        assertThat(server.get("/audit?signed=true").statusCode()).isEqualTo(400);
    }

    @Test
    void signatureNamesEveryFilterAndTheCallersFleets() throws Exception {
        for (String filter :
                List.of(
                        "actor=a",
                        "action=b*",
                        "targetType=c",
                        "targetId=d",
                        "fleet=e",
                        "result=failure",
                        "from=" + NOW,
                        "to=" + NOW,
                        "after=3",
                        "newerThan=2")) {
            assertThat(signature("&" + filter).filters()).hasToString("{" + filter + "}");
        }

        rights =
                new Rights(
                        Role.OPERATOR,
                        new FleetScope(Optional.empty(), Optional.of(Set.of("edge-eu"))));

        assertThat(signature("").filters()).isEqualTo(Map.of("fleet", "edge-eu"));
        assertThat(signature("&fleet=edge-us").filters()).isEqualTo(Map.of("fleet", ""));
    }

    @Test
    void aFileEndsWithTheCredentialOfItsReader() {
        IntStream.range(0, ListFile.PIECE + 1)
                .forEach(_ -> add(AuditAction.LOGIN, "system", "", Map.of()));
        // It counts for the first piece.
        questions.set(1);
        assertThatThrownBy(() -> server.get("/audit?format=ndjson"))
                .isInstanceOf(IOException.class);
    }

    /** With this an auditor needs no program of ours; docs/reference/server-formats.md has it. */
    @Test
    void aLineOfAFileHasWhatItsHashIsMadeOf() throws Exception {
        add(AuditAction.RESTART_AGENT, "user:" + ADA, AGENT, Map.of("reason", "z\u00fcgig"));
        server.post("/releases/otelcol-contrib/0.130.0/actions/acknowledge", "{}");
        assertThat(new AuditChainPg(DATABASE.database()).extend(Instant.now())).isEqualTo(2);

        List<String> hashes = new ArrayList<>();
        for (String line : server.get("/audit?format=ndjson").body().lines().toList().reversed()) {
            Map<String, Value> facts = new HashMap<>(((Value.Mapping) Json.read(line)).entries());
            hashes.add(ApiClient.text(Json.read(line), "hash"));
            facts.keySet().removeAll(List.of("hash", "actorName", "targetName"));
            String previous = hashes.size() == 1 ? "" : hashes.getFirst();
            assertThat(Sha256.hex(previous + "\n" + Json.writeSorted(new Value.Mapping(facts))))
                    .isEqualTo(hashes.getLast());
        }
        assertThat(hashes).hasSize(2);
    }

    @Test
    void whatAHandlerDoesNotRecordIsRecordedWithItsRequest() throws Exception {
        HttpResponse<String> done =
                server.post("/releases/otelcol-contrib/0.130.0/actions/acknowledge", "{}");

        assertThat(page("").items())
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.action()).isEqualTo("release.acknowledge");
                    assertThat(event.targetId()).contains("otelcol-contrib 0.130.0");
                    assertThat(event.result()).isEqualTo("success");
                    assertThat(event.requestId())
                            .isEqualTo(done.headers().firstValue("X-Request-Id"));
                    assertThat(event.sourceIp()).contains("127.0.0.1");
                });

        answer = answer.withHeader("Replayed", "true");
        server.post("/releases/otelcol-contrib/0.130.0/actions/acknowledge", "{}");
        assertThat(page("").total()).as("a repetition is no second change").isEqualTo(1);
    }

    @Test
    void aRefusalIsRecordedOnce() throws Exception {
        server.post("/rollouts/" + ROLLOUT + "/actions/pause", "{}");
        server.post("/rollouts/" + ROLLOUT + "/actions/resume", "{}");

        assertThat(page("result=failure").items())
                .extracting(AuditEventDto::action, AuditEventDto::details)
                .containsExactly(
                        tuple(
                                "rollout.resume",
                                Optional.of(
                                        Value.ofTexts(
                                                Map.of(
                                                        "code",
                                                        "conflict",
                                                        "error",
                                                        "it is over")))),
                        tuple("rollout.pause", Optional.empty()));
    }
}
