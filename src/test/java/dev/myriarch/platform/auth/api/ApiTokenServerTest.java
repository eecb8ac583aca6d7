package dev.myriarch.platform.auth.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.auth.AuthServices;
import dev.myriarch.platform.auth.Samples;
import dev.myriarch.platform.auth.StoredCredentials;
import dev.myriarch.platform.auth.User;
import dev.myriarch.platform.auth.UserAdministration;
import dev.myriarch.platform.auth.pg.ApiTokenRevocationPg;
import dev.myriarch.platform.auth.pg.ApiTokenStorePg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.pg.HostCredentialStorePg;
import dev.myriarch.platform.auth.pg.SessionStorePg;
import dev.myriarch.platform.auth.pg.UserStorePg;
import dev.myriarch.platform.auth.token.ApiToken;
import dev.myriarch.platform.auth.token.ApiTokenAdministration;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.auth.token.EnrollmentTokenRequest;
import dev.myriarch.platform.auth.token.EnrollmentTokens;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.testing.ApiServer;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** API tokens that people make, on two replicas. */
final class ApiTokenServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String PATH = "/tokens";

    private final SettableClock clock = new SettableClock(Samples.NOW);
    private final StoredCredentials stores = new StoredCredentials(DATABASE);
    private final DirectBus bus = new DirectBus();
    private final List<AuditEvent> audit = Collections.synchronizedList(new ArrayList<>());
    private final User alice = person(Role.ADMIN);

    /** Made by Alice, as all others come from it. */
    private final String[] admin = bearer(Samples.API_TOKEN);

    private final ApiServer server = replica(1);
    private final ApiServer otherReplica = replica(2);

    ApiTokenServerTest() throws IOException {
        stores.put(
                Samples.API_TOKEN,
                new ApiToken(
                        UuidV7.create(Samples.NOW),
                        "myra_aaaaaa",
                        "first",
                        Rights.everywhere(Role.ADMIN),
                        "user:" + alice.id(),
                        Samples.NOW,
                        Optional.of(Samples.NOW.plus(Duration.ofDays(100))),
                        Optional.empty()));
    }

    private static User person(Role role) {
        return new UserStorePg(DATABASE.database())
                .recordLogin(Samples.user(role, false), Samples.NOW);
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
        ApiTokenAdministration tokens =
                new ApiTokenAdministration(
                        DATABASE.database()
                                .transactions(transaction ->
                                        new ApiTokenAdministration.Stores(
                                                new ApiTokenStorePg(transaction),
                                                ApiTokenRevocationPg.in(transaction, audit::add),
                                                audit::add)),
                        Samples.settings().longestTokenLife(),
                        bus::publish,
                        clock,
                        new Random(10 + seed));
        Map<Operation, ApiHandler> handlers =
                new HashMap<>(new ApiTokenHandlers(tokens).handlers());
        handlers.putAll(new UserHandlers(administration()).handlers());
        return ApiServer.start(handlers, List.of(new AuthFilter(auth.requests(), true, _ -> {})));
    }

    private UserAdministration administration() {
        return new UserAdministration(
                DATABASE.database()
                        .transactions(transaction ->
                                new UserAdministration.Stores(
                                        new UserStorePg(transaction),
                                        new SessionStorePg(transaction),
                                        audit::add)),
                _ -> true,
                Duration.ofHours(1),
                bus::publish,
                clock);
    }

    @AfterEach
    void stop() {
        server.close();
        otherReplica.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    private static String[] bearer(String token) {
        return new String[] {"Authorization", "Bearer " + token};
    }

    private static String field(String json, String name) {
        Matcher field = Pattern.compile("\"" + name + "\":\"([^\"]*)\"").matcher(json);
        assertThat(field.find()).as(json).isTrue();
        return field.group(1);
    }

    private String create(String body, String... headers) throws Exception {
        HttpResponse<String> created = server.post(PATH, body, headers);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        return created.body();
    }

    private int revoke(String id) throws Exception {
        return server.send(server.request(PATH + "/" + id, admin).DELETE().build()).statusCode();
    }

    /** What the other replica answers to a token that asks for the list. */
    private int use(String token) throws Exception {
        return otherReplica.get(PATH, bearer(token)).statusCode();
    }

    @Test
    void aRevokedTokenStopsOnEveryReplicaWithThoseThatWereMadeWithIt() throws Exception {
        String first = create("{\"name\":\"ci\",\"role\":\"admin\"}", admin);
        String secret = field(first, "secret");
        String child =
                field(create("{\"name\":\"job\",\"role\":\"admin\"}", bearer(secret)), "secret");
        assertThat(use(secret)).isEqualTo(200);
        assertThat(use(child)).isEqualTo(200);

        assertThat(revoke(field(first, "id"))).isEqualTo(204);

        assertThat(use(secret)).isEqualTo(401);
        assertThat(use(child)).isEqualTo(401);
        assertThat(new ApiTokenStorePg(DATABASE.database()).list())
                .filteredOn(each -> each.token().revokedAt().isPresent())
                .extracting(each -> each.token().name())
                .containsExactlyInAnyOrder("ci", "job");
        assertThat(revoke(field(first, "id"))).as("again").isEqualTo(204);
        assertThat(revoke(new UUID(0, 1).toString())).isEqualTo(404);
        assertThat(server.get(PATH, admin).body())
                .contains("\"revokedAt\":\"2026-01-31T12:00:00.000Z\"")
                .doesNotContain(secret);
        assertThat(audit)
                .extracting(AuditEvent::action)
                .containsExactly(
                        "api_token.create",
                        "api_token.create",
                        "api_token.revoke",
                        "api_token.revoke");
        assertThat(audit.toString()).doesNotContain(secret);
    }

    @Test
    void aRequestThatWasAuthenticatedBeforeTheRevocationCreatesNoEnrollmentToken()
            throws Exception {
        String id = field(create("{\"name\":\"slow\",\"role\":\"admin\"}", admin), "id");
        EnrollmentTokens tokens =
                new EnrollmentTokens(
                        DATABASE.database()
                                .transactions(each ->
                                        new EnrollmentTokens.Stores(
                                                new EnrollmentTokenStorePg(each),
                                                new HostCredentialStorePg(each),
                                                audit::add)),
                        bus::publish,
                        clock,
                        new Random(1));
        var request = new EnrollmentTokenRequest("late", Map.of(), false, Optional.empty());

        assertThat(revoke(id)).isEqualTo(204);

        assertThatThrownBy(() ->
                        tokens.create(request, Optional.empty(), Optional.empty(), "token:" + id))
                .hasMessage("the API token was revoked");
    }

    @Test
    void aTokenEndsAfterNinetyDaysAndWithItsMaker() throws Exception {
        String wish =
                "{\"name\":\"ci\",\"role\":\"viewer\",\"expiresAt\":\"2036-01-01T00:00:00Z\"}";
        assertThat(field(create(wish, admin), "expiresAt")).isEqualTo("2026-05-01T12:00:00.000Z");

        clock.advance(Duration.ofDays(50));

        assertThat(field(create(wish, admin), "expiresAt"))
                .as("the end of the token that makes it")
                .isEqualTo("2026-05-11T12:00:00.000Z");
    }

    @Test
    void aTokenMayDoNoMoreThanThePersonBehindItAtThatTime() throws Exception {
        String secret = field(create("{\"name\":\"ci\",\"role\":\"admin\"}", admin), "secret");
        UserAdministration administration = administration();
        String other = "myra_" + "o".repeat(32);
        stores.put(other, Samples.apiToken(Role.ADMIN));
        UUID bob = bobWhoStaysAdministrator(administration);
        assertThat(use(secret)).isEqualTo(200);

        administration.change(alice.id(), change(Optional.of(Role.VIEWER), false), "user:" + bob);
        assertThat(use(secret)).isEqualTo(403);

        administration.change(alice.id(), change(Optional.of(Role.ADMIN), true), "user:" + bob);
        assertThat(use(secret)).isEqualTo(401);
        assertThat(use(other)).as("of the system").isEqualTo(200);

        administration.change(alice.id(), change(Optional.empty(), false), "user:" + bob);
        assertThat(use(secret)).isEqualTo(200);
    }

    private static UserAdministration.Change change(Optional<Role> role, boolean disabled) {
        return new UserAdministration.Change(role, Optional.empty(), false, Optional.of(disabled));
    }

    private static UUID bobWhoStaysAdministrator(UserAdministration administration) {
        UUID bob = person(Role.OPERATOR).id();
        administration.change(bob, change(Optional.of(Role.ADMIN), false), "system");
        return bob;
    }

    @Test
    void wrongWishesAreRefusedWithTheReason() throws Exception {
        for (String body :
                List.of(
                        "{\"name\":\" \",\"role\":\"viewer\"}",
                        "{\"name\":\"ci\",\"role\":\"viewer\",\"expiresAt\":\"2026-01-31T12:00:00Z\"}")) {
            HttpResponse<String> answer = server.post(PATH, body, admin);
            assertThat(answer.statusCode()).as(body).isEqualTo(422);
            assertThat(answer.body()).contains("must");
        }
        assertThat(audit).isEmpty();
    }
}
