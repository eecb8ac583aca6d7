package dev.myriarch.platform.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestPassword;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class LocalLoginPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String CLIENT = "client";
    private static final Secret PASSWORD = new Secret(TestPassword.TEXT);
    private static final PasswordHash HASH = PasswordHash.parse(TestPassword.HASH);
    private static final LoginOutcome REFUSED = new LoginOutcome.Refused();

    private final SettableClock clock = new SettableClock(Samples.NOW);
    private final StoredCredentials stores = new StoredCredentials(DATABASE);

    /** What the file holds; empty: there is none. */
    private Secret token = new Secret("t".repeat(32));

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @Test
    void theDevelopmentUserIsTheSameAdministratorEachTime() {
        DevelopmentLogin login = auth(Samples.settings()).development();

        User first = signedIn(login.login("dev", new Secret("secret"), CLIENT));
        User second = signedIn(login.login("dev", new Secret("secret"), CLIENT));

        assertThat(first.role()).isEqualTo(Role.ADMIN);
        assertThat(second).isEqualTo(first);
    }

    @Test
    void aDevelopmentUserHasItsRole() {
        DevelopmentLogin login = auth(Samples.settings()).development();

        assertThat(signedIn(login.login("eve", new Secret("other"), CLIENT)).role())
                .isEqualTo(Role.VIEWER);
        assertThat(login.login("eve", new Secret("secret"), CLIENT)).isEqualTo(REFUSED);
    }

    @Test
    void nameAndPasswordMustBothBeRight() {
        DevelopmentLogin login = auth(Samples.settings()).development();

        assertThat(login.login("dev", new Secret("Secret"), CLIENT)).isEqualTo(REFUSED);
        assertThat(login.login("admin", new Secret("secret"), CLIENT)).isEqualTo(REFUSED);
        assertThat(login.login("", new Secret(""), CLIENT)).isEqualTo(REFUSED);
    }

    @Test
    void failuresMakeTheClientWaitAlsoWithTheRightPassword() {
        DevelopmentLogin login = auth(Samples.settings()).development();
        for (int i = 0; i < 10; i++) {
            login.login("dev", new Secret("wrong"), CLIENT);
        }

        assertThat(login.login("dev", new Secret("secret"), CLIENT))
                .isEqualTo(new LoginOutcome.TooMany(Duration.ofSeconds(6)));
    }

    @Test
    void withoutADevelopmentUserOrAPasswordNobodySignsIn() {
        AuthSettings empty =
                Samples.settings(
                        new AuthSettings.DevelopmentUser("dev", new Secret(""), Role.ADMIN));

        for (AuthSettings settings :
                List.of(Samples.settings(new AuthSettings.DevelopmentUser[0]), empty)) {
            AuthServices auth = auth(settings);
            assertThat(auth.development().isOffered()).isFalse();
            assertThat(auth.development().login("dev", new Secret(""), CLIENT)).isEqualTo(REFUSED);
            assertThat(auth.bootstrap().takesPassword()).isFalse();
            assertThat(auth.bootstrap().takesToken()).isFalse();
            assertThat(auth.bootstrap().withPassword("", new Secret(""), CLIENT))
                    .isEqualTo(REFUSED);
            assertThat(auth.bootstrap().withToken(new Secret(""), CLIENT)).isEqualTo(REFUSED);
        }
    }

    @Test
    void administratorOfTheSettingsSignsInWithTheHashedPassword() {
        BootstrapLogin login = auth(withAdmin()).bootstrap();

        assertThat(login.takesPassword()).isTrue();
        assertThat(login.withPassword("admin", new Secret("wrong"), CLIENT)).isEqualTo(REFUSED);
        assertThat(login.withPassword("root", PASSWORD, CLIENT)).isEqualTo(REFUSED);
        User admin = signedIn(login.withPassword("admin", PASSWORD, CLIENT));
        assertThat(admin.identity().provider()).isEqualTo("bootstrap");
        assertThat(admin.role()).isEqualTo(Role.ADMIN);
    }

    @Test
    void aTokenLetsTheAdministratorInOnceOnAllReplicasTogether() {
        BootstrapLogin login = auth(withAdmin()).bootstrap();
        BootstrapLogin otherReplica = auth(withAdmin()).bootstrap();
        assertThat(login.takesToken()).isTrue();
        assertThat(login.withToken(new Secret("guess"), CLIENT)).isEqualTo(REFUSED);

        assertThat(signedIn(login.withToken(token, CLIENT)).role()).isEqualTo(Role.ADMIN);

        assertThat(login.takesToken()).isFalse();
        assertThat(login.withToken(token, CLIENT)).isEqualTo(REFUSED);
        assertThat(otherReplica.withToken(token, CLIENT)).isEqualTo(REFUSED);
        assertThat(otherReplica.takesToken()).isFalse();

        token = new Secret("n".repeat(32));
        clock.advance(Duration.ofSeconds(5));
        assertThat(login.takesToken()).as("a new token in the file").isTrue();
        assertThat(login.withToken(token, CLIENT)).isInstanceOf(LoginOutcome.SignedIn.class);
    }

    /** Also when the one token that let them in was used; what they made lets nobody in either. */
    @Test
    void whomTheSettingsNoLongerNameIsRefused() {
        AuthServices named = auth(withAdmin());
        User admin = signedIn(named.bootstrap().withToken(token, CLIENT));
        User developer =
                signedIn(
                        auth(Samples.settings())
                                .development()
                                .login("dev", new Secret("secret"), CLIENT));

        named.refuseFormer();
        assertThat(stores.users().find(admin.id()).orElseThrow().mayEnter()).isTrue();
        assertThat(stores.users().find(developer.id()).orElseThrow().mayEnter()).isFalse();

        auth(Samples.settings(new AuthSettings.DevelopmentUser[0])).refuseFormer();
        assertThat(stores.users().find(admin.id()).orElseThrow().mayEnter()).isFalse();

        assertThat(signedIn(named.bootstrap().withPassword("admin", PASSWORD, CLIENT)).mayEnter())
                .isTrue();
    }

    @Test
    void aTokenWhoseFileIsGoneIsNotOffered() {
        token = new Secret("");
        BootstrapLogin login = auth(withAdmin()).bootstrap();

        assertThat(login.takesToken()).isFalse();
    }

    @Test
    void guessesAtTheAdministratorMakeTheClientWait() {
        BootstrapLogin login = auth(withAdmin()).bootstrap();
        for (int i = 0; i < 10; i++) {
            login.withToken(new Secret("wrong"), CLIENT);
        }

        assertThat(login.withPassword("admin", PASSWORD, CLIENT))
                .isInstanceOf(LoginOutcome.TooMany.class);
        assertThat(login.withToken(token, CLIENT)).isInstanceOf(LoginOutcome.TooMany.class);
    }

    @Test
    void ofManyTriesAtTheSameTimeNoMoreThanTheLimitAreCompared() throws Exception {
        BootstrapLogin login = auth(withAdmin()).bootstrap();
        List<FutureTask<LoginOutcome>> tries = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            FutureTask<LoginOutcome> one =
                    new FutureTask<>(
                            () -> login.withPassword("admin", new Secret("wrong"), CLIENT));
            tries.add(one);
            Thread.ofVirtual().start(one);
        }

        int refusedAtOnce = 0;
        for (FutureTask<LoginOutcome> one : tries) {
            boolean waits =
                    one.get() instanceof LoginOutcome.TooMany(Duration retryAfter)
                            && retryAfter.equals(Duration.ofSeconds(6));
            refusedAtOnce += waits ? 1 : 0;
        }
        assertThat(refusedAtOnce).isEqualTo(20);
    }

    private AuthSettings withAdmin() {
        return new AuthSettings(
                List.of(),
                Optional.of(
                        new AuthSettings.BootstrapAdmin(
                                "admin", Optional.of(() -> HASH), Optional.of(this::readToken))),
                Duration.ofHours(2),
                Duration.ofHours(12),
                Duration.ofDays(90),
                10,
                true);
    }

    private Secret readToken() {
        if (token.reveal().isEmpty()) {
            throw new MyriarchException(ErrorCode.UNAVAILABLE, "the file is gone");
        }
        return token;
    }

    private AuthServices auth(AuthSettings settings) {
        return new AuthServices(
                settings,
                stores.all(),
                new EnrollmentAuthenticator(true, stores.enrollmentTokens(), clock, _ -> {}),
                new DirectBus(),
                clock,
                new Random(1));
    }

    private static User signedIn(LoginOutcome outcome) {
        assertThat(outcome).isInstanceOf(LoginOutcome.SignedIn.class);
        return ((LoginOutcome.SignedIn) outcome).user();
    }
}
