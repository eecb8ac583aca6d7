package dev.myriarch.platform.auth.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.auth.AuthServices;
import dev.myriarch.platform.auth.Samples;
import dev.myriarch.platform.auth.StoredCredentials;
import dev.myriarch.platform.auth.UserAdministration;
import dev.myriarch.platform.auth.pg.SessionStorePg;
import dev.myriarch.platform.auth.pg.UserStorePg;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.system.api.QueryCheck;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What administrators do with people and sessions, on two replicas. */
final class PeopleServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String DISABLE = "{\"disabled\":true}";

    private final SettableClock clock = new SettableClock(Samples.NOW);
    private final StoredCredentials stores = new StoredCredentials(DATABASE);
    private final DirectBus bus = new DirectBus();
    private final List<AuditEvent> audit = Collections.synchronizedList(new ArrayList<>());

    private ApiServer server;
    private ApiServer otherReplica;

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @BeforeEach
    void start() throws IOException {
        server = replica(1);
        otherReplica = replica(2);
    }

    private ApiServer replica(int seed) throws IOException {
        AuthServices auth =
                new AuthServices(
                        Samples.settings(),
                        stores.all(),
                        new EnrollmentAuthenticator(
                                true, stores.enrollmentTokens(), clock, _ -> {}),
                        bus,
                        clock,
                        new Random(seed));
        UserAdministration administration =
                new UserAdministration(
                        DATABASE.database()
                                .transactions(transaction ->
                                        new UserAdministration.Stores(
                                                new UserStorePg(transaction),
                                                new SessionStorePg(transaction),
                                                audit::add)),
                        identity -> auth.canSignIn(identity, Optional.empty()),
                        Samples.settings().sessionIdleTimeout(),
                        bus::publish,
                        clock);
        Map<Operation, ApiHandler> handlers =
                new HashMap<>(new UserHandlers(administration).handlers());
        handlers.putAll(new LoginHandlers(auth, bus, audit::add, clock, true).handlers());
        handlers.putAll(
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
        return ApiServer.start(
                handlers,
                List.of(new AuthFilter(auth.requests(), true, _ -> {}), new QueryCheck()));
    }

    @AfterEach
    void stop() {
        server.close();
        otherReplica.close();
    }

    /** A browser that is signed in. */
    private record SignedIn(String id, String cookie, String csrfToken) {
        String[] headers() {
            return new String[] {"Cookie", cookie, "X-CSRF-Token", csrfToken};
        }
    }

    private SignedIn signIn(String name, String password) throws Exception {
        HttpResponse<String> login =
                server.post(
                        "/auth/dev-login",
                        "{\"username\":\"%s\",\"password\":\"%s\"}".formatted(name, password));
        String cookie = login.headers().firstValue("Set-Cookie").orElseThrow();
        return new SignedIn(
                field(login.body(), "id"),
                cookie.substring(0, cookie.indexOf(';')),
                field(login.body(), "csrfToken"));
    }

    private static String field(String json, String name) {
        Matcher field = Pattern.compile("\"" + name + "\":\"([^\"]*)\"").matcher(json);
        assertThat(field.find()).as(json).isTrue();
        return field.group(1);
    }

    private HttpResponse<String> patch(SignedIn who, String user, String body) throws Exception {
        return server.send(
                server.request("/users/" + user, who.headers())
                        .header("Content-Type", "application/json")
                        .method("PATCH", HttpRequest.BodyPublishers.ofString(body))
                        .build());
    }

    private int delete(SignedIn who, String path) throws Exception {
        return server.send(server.request(path, who.headers()).DELETE().build()).statusCode();
    }

    private static int me(ApiServer replica, SignedIn who) throws Exception {
        return replica.get("/auth/me", who.headers()).statusCode();
    }

    @Test
    void aDisabledPersonIsOutsideOnEveryReplicaAtOnce() throws Exception {
        SignedIn admin = signIn("dev", "secret");
        SignedIn eve = signIn("eve", "other");
        assertThat(me(otherReplica, eve)).isEqualTo(200);

        HttpResponse<String> disabled = patch(admin, eve.id(), DISABLE);

        assertThat(disabled.body()).contains("\"disabled\":true").contains("\"sessions\":0");
        assertThat(me(otherReplica, eve)).isEqualTo(401);
        assertThat(
                        server.post(
                                        "/auth/dev-login",
                                        "{\"username\":\"eve\",\"password\":\"other\"}")
                                .statusCode())
                .isEqualTo(401);
        patch(admin, eve.id(), "{\"disabled\":false}");
        assertThat(me(server, eve)).as("the old session does not come back").isEqualTo(401);
        assertThat(signIn("eve", "other").id()).isEqualTo(eve.id());
        assertThat(audit).extracting(AuditEvent::action).contains("user.update");
    }

    @Test
    void aRoleCountsAtOnceAndSurvivesTheNextSignInUntilItIsGivenBack() throws Exception {
        SignedIn admin = signIn("dev", "secret");
        SignedIn eve = signIn("eve", "other");
        assertThat(otherReplica.get("/users", eve.headers()).statusCode()).isEqualTo(403);

        assertThat(patch(admin, eve.id(), "{\"role\":\"admin\"}").body())
                .contains("\"roleSource\":\"manual\"");

        assertThat(otherReplica.get("/users", eve.headers()).statusCode()).isEqualTo(200);
        assertThat(server.get("/users", signIn("eve", "other").headers()).statusCode())
                .isEqualTo(200);
        patch(admin, eve.id(), "{\"roleSource\":\"login\"}");
        assertThat(server.get("/users", signIn("eve", "other").headers()).statusCode())
                .isEqualTo(403);
        assertThat(patch(admin, eve.id(), "{\"role\":\"admin\",\"roleSource\":\"login\"}"))
                .returns(422, HttpResponse::statusCode);
        assertThat(patch(admin, "x", DISABLE)).returns(404, HttpResponse::statusCode);
    }

    @Test
    void theLastAdministratorStays() throws Exception {
        SignedIn admin = signIn("dev", "secret");
        for (String body : List.of(DISABLE, "{\"role\":\"viewer\"}")) {
            HttpResponse<String> refused = patch(admin, admin.id(), body);
            assertThat(refused.statusCode()).isEqualTo(412);
            assertThat(refused.body()).contains("the last administrator");
        }
    }

    @Test
    void ofTwoAdministratorsWhoDisableEachOtherOneStays() throws Exception {
        SignedIn admin = signIn("dev", "secret");
        SignedIn eve = signIn("eve", "other");
        for (int round = 0; round < 10; round++) {
            patch(admin, eve.id(), "{\"role\":\"admin\"}");
            List<FutureTask<Integer>> both =
                    List.of(
                            new FutureTask<>(() ->
                                    patch(admin, eve.id(), "{\"role\":\"viewer\"}").statusCode()),
                            new FutureTask<>(() ->
                                    patch(eve, admin.id(), "{\"role\":\"viewer\"}").statusCode()));
            both.forEach(Thread.ofVirtual()::start);
            List<Integer> answers = new ArrayList<>();
            for (FutureTask<Integer> each : both) {
                answers.add(each.get());
            }
            assertThat(answers).containsOnlyOnce(200);
            if (answers.getFirst() != 200) {
                assertThat(patch(eve, admin.id(), "{\"role\":\"admin\"}").statusCode())
                        .isEqualTo(200);
            }
        }
    }

    @Test
    void peopleSeeAndEndTheirOwnSessionsAndAdministratorsThoseOfAll() throws Exception {
        SignedIn admin = signIn("dev", "secret");
        SignedIn eve = signIn("eve", "other");
        SignedIn elsewhere = signIn("eve", "other");

        String own = server.get("/sessions", eve.headers()).body();
        String all = server.get("/sessions", admin.headers()).body();

        assertThat(own).contains("\"current\":true").doesNotContain("\"userName\":\"dev\"");
        assertThat(own.split("\"userName\"", -1)).hasSize(3);
        assertThat(all.split("\"userName\"", -1)).hasSize(4);
        assertThat(all).contains("\"clientAddress\":\"127.0.0.1\"", "\"userAgent\":\"Java-http");
        String adminSession =
                all.replaceAll(".*\"id\":\"([^\"]+)\",\"userId\":\"" + admin.id() + "\".*", "$1");
        assertThat(delete(eve, "/sessions/" + adminSession)).isEqualTo(404);
        assertThat(me(server, admin)).isEqualTo(200);

        assertThat(delete(eve, "/users/" + eve.id() + "/sessions")).isEqualTo(403);
        assertThat(delete(admin, "/users/" + eve.id() + "/sessions")).isEqualTo(204);
        assertThat(me(otherReplica, eve)).isEqualTo(401);
        assertThat(me(otherReplica, elsewhere)).isEqualTo(401);
        assertThat(delete(admin, "/sessions/" + adminSession)).isEqualTo(204);
        assertThat(me(otherReplica, admin)).isEqualTo(401);
    }
}
