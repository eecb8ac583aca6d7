package dev.myriarch.platform.auth.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.auth.AuthServices;
import dev.myriarch.platform.auth.ProgramLogin;
import dev.myriarch.platform.auth.Samples;
import dev.myriarch.platform.auth.StoredCredentials;
import dev.myriarch.platform.auth.token.ApiToken;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Authentication through the real router and server. */
final class AuthServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String LOGIN = "{\"username\":\"dev\",\"password\":\"secret\"}";

    private final SettableClock clock = new SettableClock(Samples.NOW);
    private final StoredCredentials stores = new StoredCredentials(DATABASE);
    private final DirectBus bus = new DirectBus();
    private final List<AuditEvent> audit = Collections.synchronizedList(new ArrayList<>());
    private final AuthServices auth =
            new AuthServices(
                    Samples.settings(),
                    stores.all(),
                    new EnrollmentAuthenticator(true, stores.enrollmentTokens(), clock, _ -> {}),
                    bus,
                    clock,
                    new Random(1));

    private ApiServer server;

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @BeforeEach
    void start() throws IOException {
        Map<Operation, ApiHandler> handlers =
                new HashMap<>(
                        new AuthHandlers(
                                        auth,
                                        Optional.empty(),
                                        new AuthHandlers.Site(
                                                URI.create("https://fleet.example"),
                                                true,
                                                AuthHandlers.Environment.UNNAMED),
                                        bus,
                                        audit::add,
                                        clock)
                                .handlers());
        handlers.putAll(new LoginHandlers(auth, bus, audit::add, clock, true).handlers());
        handlers.put(Operation.TRIGGER_GIT_OPS_SYNC, _ -> ApiResponse.noContent());
        handlers.put(Operation.LIST_AGENTS, _ -> ApiResponse.noContent());
        server =
                ApiServer.start(
                        handlers,
                        List.of(new AuthFilter(auth.requests(), true, _ -> {}), new QueryCheck()));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void signInThenMeThenSignOut() throws Exception {
        HttpResponse<String> login = server.post("/auth/dev-login", LOGIN);

        assertThat(login.statusCode()).isEqualTo(200);
        List<String> cookies = login.headers().allValues("Set-Cookie");
        String setCookie = cookies.getFirst();
        assertThat(setCookie)
                .matches(
                        "__Host-myriarch_session=[A-Za-z0-9_-]{43}; HttpOnly; Path=/; SameSite=Lax;"
                                + " Secure");
        String cookie = setCookie.substring(0, setCookie.indexOf(';'));
        Value.Mapping me = (Value.Mapping) Json.read(login.body());
        assertThat(me.entries().get("name")).isEqualTo(Value.of("dev"));
        assertThat(me.entries().get("role")).isEqualTo(Value.of("admin"));
        String csrf = ((Value.Text) me.entries().getOrDefault("csrfToken", Value.ofNull())).value();

        assertThat(cookies)
                .hasSize(2)
                .last()
                .isEqualTo("myriarch_csrf=" + csrf + "; Path=/; SameSite=Lax; Secure");

        assertThat(server.get("/auth/me", "Cookie", cookie).body()).isEqualTo(login.body());
        assertThat(server.get("/auth/me", "Cookie", cookie + "; " + cookie).statusCode())
                .as("one of them may be from another site of the domain")
                .isEqualTo(401);

        HttpResponse<String> forged = server.post("/auth/logout", "", "Cookie", cookie);
        assertThat(forged.statusCode()).isEqualTo(403);
        assertThat(forged.body()).contains("\"code\":\"csrf_failed\"");
        HttpResponse<String> wrong =
                server.post("/auth/logout", "", "Cookie", cookie, "X-CSRF-Token", csrf + "x");
        assertThat(wrong.body()).contains("\"code\":\"csrf_failed\"");

        HttpResponse<String> logout =
                server.post("/auth/logout", "", "Cookie", cookie, "X-CSRF-Token", csrf);
        assertThat(logout.statusCode()).isEqualTo(204);
        assertThat(logout.headers().allValues("Set-Cookie"))
                .hasSize(2)
                .allSatisfy(value -> assertThat(value).contains("=; Max-Age=0"));
        assertThat(server.get("/auth/me", "Cookie", cookie).statusCode()).isEqualTo(401);
        assertThat(audit)
                .extracting(AuditEvent::action)
                .containsExactly("auth.login", "auth.logout");
    }

    @Test
    void aProgramIsSignedInForNoLongerThanItsBrowser() throws Exception {
        HttpResponse<String> login = server.post("/auth/dev-login", LOGIN);
        String setCookie = login.headers().firstValue("Set-Cookie").orElseThrow();
        String cookie = setCookie.substring(0, setCookie.indexOf(';'));
        String csrf = login.body().replaceAll(".*\"csrfToken\":\"([^\"]+)\".*", "$1");
        Instant end = clock.instant().plus(Samples.settings().sessionLifetime());
        for (int hour = 0; hour < 11; hour++) {
            clock.advance(Duration.ofHours(1));
            assertThat(server.get("/auth/me", "Cookie", cookie).statusCode()).isEqualTo(200);
        }
        String verifier = "v".repeat(43);

        String code =
                server.post(
                                "/auth/program-codes",
                                "{\"challenge\":\"%s\"}"
                                        .formatted(ProgramLogin.challenge(new Secret(verifier))),
                                "Cookie",
                                cookie,
                                "X-CSRF-Token",
                                csrf)
                        .body()
                        .replaceAll(".*\"code\":\"([^\"]+)\".*", "$1");
        String session =
                server.post(
                                "/auth/program-login",
                                "{\"code\":\"%s\",\"verifier\":\"%s\"}".formatted(code, verifier))
                        .body();

        assertThat(session).contains("\"expiresAt\":\"" + end.toString().replace("Z", ""));
    }

    @Test
    void aProgramDoesNotBringBackASessionThatHasEnded() throws Exception {
        HttpResponse<String> login = server.post("/auth/dev-login", LOGIN);
        String[] signedIn = {
            "Cookie",
            cookie(login),
            "X-CSRF-Token",
            login.body().replaceAll(".*\"csrfToken\":\"([^\"]+)\".*", "$1")
        };
        String verifier = "v".repeat(43);
        String challenge = ProgramLogin.challenge(new Secret(verifier));
        String code =
                server.post(
                                "/auth/program-codes",
                                "{\"challenge\":\"%s\"}".formatted(challenge),
                                signedIn)
                        .body()
                        .replaceAll(".*\"code\":\"([^\"]+)\".*", "$1");

        assertThat(server.post("/auth/logout", "", signedIn).statusCode()).isLessThan(300);

        String exchange = "{\"code\":\"%s\",\"verifier\":\"%s\"}".formatted(code, verifier);
        assertThat(server.post("/auth/program-login", exchange).statusCode()).isEqualTo(401);
    }

    @Test
    void aWrongPasswordIsAuditedAndThenLimited() throws Exception {
        String wrong = "{\"username\":\"dev\",\"password\":\"wrong\"}";
        for (int i = 0; i < 10; i++) {
            assertThat(server.post("/auth/dev-login", wrong).statusCode()).isEqualTo(401);
        }

        HttpResponse<String> limited = server.post("/auth/dev-login", LOGIN);

        assertThat(limited.statusCode()).isEqualTo(429);
        assertThat(limited.headers().firstValue("Retry-After")).contains("6");
        assertThat(server.post("/auth/dev-login", "no JSON").statusCode())
                .as("nobody reads the body")
                .isEqualTo(429);
        assertThat(audit).hasSize(10).noneMatch(AuditEvent::success);
        assertThat(audit.getFirst().actor()).isEqualTo("anonymous");
        assertThat(audit.toString()).doesNotContain("wrong");
    }

    @Test
    void aLoginThatAFormOfAnotherSiteCanSendIsRefused() throws Exception {
        HttpResponse<String> response =
                server.send(
                        server.request("/auth/dev-login", "Content-Type", "text/plain")
                                .POST(java.net.http.HttpRequest.BodyPublishers.ofString(LOGIN))
                                .build());

        assertThat(response.statusCode()).isEqualTo(415);
    }

    /** Somebody who planted a session in the browser must not share the one that begins now. */
    @Test
    void signingInBeginsANewSessionAndEndsTheOneBefore() throws Exception {
        String planted = cookie(server.post("/auth/dev-login", LOGIN));
        String chosen = "__Host-myriarch_session=" + "A".repeat(43);

        String second = cookie(server.post("/auth/dev-login", LOGIN, "Cookie", planted));
        String third = cookie(server.post("/auth/dev-login", LOGIN, "Cookie", chosen));

        assertThat(Set.of(planted, chosen, second, third)).hasSize(4);
        assertThat(server.get("/auth/me", "Cookie", planted).statusCode()).isEqualTo(401);
        assertThat(server.get("/auth/me", "Cookie", chosen).statusCode()).isEqualTo(401);
        assertThat(server.get("/auth/me", "Cookie", second).statusCode()).isEqualTo(200);
    }

    @Test
    void aWayThatIsNotOfferedIsNotFound() throws Exception {
        for (String body : List.of(LOGIN, "{\"token\":\"x\"}")) {
            assertThat(server.post("/auth/bootstrap-login", body).statusCode()).isEqualTo(404);
        }
    }

    private static String cookie(HttpResponse<String> login) {
        String cookie = login.headers().firstValue("Set-Cookie").orElseThrow();
        return cookie.substring(0, cookie.indexOf(';'));
    }

    @Test
    void withoutACredentialNothingButThePublicRoutesAnswers() throws Exception {
        assertThat(server.get("/auth/config").body())
                .isEqualTo(
                        "{\"oidcEnabled\":false,\"devLoginEnabled\":true,"
                                + "\"bootstrapPasswordEnabled\":false,"
                                + "\"bootstrapTokenEnabled\":false,"
                                + "\"ui\":{\"defaultLanguage\":\"en\",\"languages\":[\"en\"],"
                                + "\"accent\":\"none\"}}");

        HttpResponse<String> response = server.get("/agents?colour=red");

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().firstValue("WWW-Authenticate"))
                .contains("Bearer realm=\"myriarch\"");
        assertThat(response.body()).contains("\"code\":\"unauthorized\"").doesNotContain("colour");
    }

    @Test
    void theRoleOfATokenDecides() throws Exception {
        stores.put(Samples.API_TOKEN, Samples.apiToken(Role.VIEWER));
        String operator = "myra_" + "o".repeat(32);
        stores.put(operator, Samples.apiToken(Role.OPERATOR));

        HttpResponse<String> viewer =
                server.post("/gitops/actions/sync", "", bearer(Samples.API_TOKEN));
        assertThat(viewer.statusCode()).isEqualTo(403);
        assertThat(viewer.body()).contains("the role viewer does not have the permission");
        assertThat(server.get("/agents", bearer(Samples.API_TOKEN)).statusCode()).isEqualTo(204);
        assertThat(server.post("/gitops/actions/sync", "", bearer(operator)).statusCode())
                .isEqualTo(204);
    }

    @Test
    void aTokenHasNoSessionToEndAndNoCsrfToken() throws Exception {
        ApiToken token = Samples.apiToken(Role.VIEWER);
        stores.put(Samples.API_TOKEN, token);

        assertThat(server.get("/auth/me", bearer(Samples.API_TOKEN)).body())
                .startsWith(
                        "{\"type\":\"token\",\"id\":\"%s\",\"name\":\"ci\",\"role\":\"viewer\","
                                        .formatted(token.id())
                                + "\"authMethod\":\"token\",\"permissions\":[\"read\"");
        assertThat(server.post("/auth/logout", "", bearer(Samples.API_TOKEN)).statusCode())
                .isEqualTo(400);
    }

    @Test
    void aQueryThatTheDocumentDoesNotDescribeIsRefused() throws Exception {
        stores.put(Samples.API_TOKEN, Samples.apiToken(Role.VIEWER));

        HttpResponse<String> unknown = server.get("/agents?colour=red", bearer(Samples.API_TOKEN));
        HttpResponse<String> known = server.get("/agents?status=online", bearer(Samples.API_TOKEN));

        assertThat(unknown.statusCode()).isEqualTo(400);
        assertThat(unknown.body()).contains("unknown query parameter colour");
        assertThat(known.statusCode()).isEqualTo(204);
    }

    @Test
    void aBrokenStoreIsUnavailable() throws Exception {
        stores.database().setAway(true);

        HttpResponse<String> response = server.get("/auth/me", bearer(Samples.API_TOKEN));

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).doesNotContain("out of reach");
    }

    private static String[] bearer(String token) {
        return new String[] {"Authorization", "Bearer " + token};
    }
}
