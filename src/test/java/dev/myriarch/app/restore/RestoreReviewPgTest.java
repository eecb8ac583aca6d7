package dev.myriarch.app.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.Browser;
import dev.myriarch.platform.auth.Identity;
import dev.myriarch.platform.auth.Session;
import dev.myriarch.platform.auth.User;
import dev.myriarch.platform.auth.UserAdministration;
import dev.myriarch.platform.auth.pg.ApiTokenRevocationPg;
import dev.myriarch.platform.auth.pg.ApiTokenStorePg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.pg.SessionStorePg;
import dev.myriarch.platform.auth.pg.UserStorePg;
import dev.myriarch.platform.auth.token.ApiToken;
import dev.myriarch.platform.auth.token.EnrollmentToken;
import dev.myriarch.platform.auth.token.Tokens;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import dev.myriarch.platform.evidence.SigningKeys;
import dev.myriarch.platform.hold.pg.RestoreStatePg;
import dev.myriarch.platform.system.pg.ReadOnlyStorePg;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolled-back transaction stands for what happened after the backup: only its log remains. */
final class RestoreReviewPgTest {
    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");

    private final TestDatabase test = TestDatabase.create();
    private final Database database = test.database();
    private final SettableClock clock = new SettableClock(START);
    private final List<String> log = new ArrayList<>();
    @TempDir private Path directory;

    /** The settings are those of the package while the service is stopped. */
    @BeforeEach
    void install() throws IOException {
        new KeyValueStorePg(database, clock).put("redaction/key", new byte[] {1});
        Files.writeString(
                Files.createDirectory(directory.resolve("secrets")).resolve("dsn"),
                MigrateCommandPgTest.dsn(test.url()));
        Files.writeString(
                directory.resolve("myriarch.yaml"),
                "database: {dsnFile: /run/credentials/myriarchd.service/secrets_dsn}");
    }

    @AfterEach
    void close() {
        test.close();
    }

    @Test
    void aRevokedTokenEndsWithWhatItCreatedAfterAnUndetectedRestore() throws IOException {
        UUID stolen = token("stolen", "user:" + user(database, "alice").id());
        token("kept", "user:" + user(database, "alice").id());
        afterBackup(lost ->
                ApiTokenRevocationPg.in(lost, new AuditLogPg(lost))
                        .revoke(stolen, false, "test", clock.instant()));
        token("child", "token:" + stolen);

        assertThat(review(0, "--log LOG --dry-run")).contains("revoked the API token child");
        assertThat(review(2, "--log LOG")).contains("the log covers", "--complete yes");
        assertThat(validTokens()).hasSize(3);
        assertThat(new ReadOnlyStorePg(database, clock).read().enabled()).isFalse();

        assertThat(review(0, "--log LOG --complete yes"))
                .contains("rotate the secrets", "myriarchd drop-old-offers -c ");
        assertThat(validTokens()).containsExactly("kept");
        assertThat(new ReadOnlyStorePg(database, clock).read().enabled()).isTrue();
        assertThat(review(0, "--log LOG --complete y")).doesNotContain("revoked the API token");
    }

    @Test
    void anEnrollmentTokenEndsOnlyIfItEndedThenOrIsNewerThanTheRevocation() throws IOException {
        UUID ci = token("ci", "test");
        enrollmentToken("unused", ci);
        UUID pods = enrollmentToken("pods", ci);
        afterBackup(lost -> {
            // As with agents that began to share it, the revocation leaves this token valid.
            lost.update(
                    "UPDATE enrollment_tokens SET created_by = '' WHERE id = ?",
                    parameters -> parameters.uuid(pods));
            ApiTokenRevocationPg.in(lost, new AuditLogPg(lost))
                    .revoke(ci, false, "test", clock.instant());
        });
        clock.advance(Duration.ofHours(1));
        enrollmentToken("late", ci);

        assertThat(review(0, "--log LOG --complete yes"))
                .contains(
                        "revoked the enrollment token unused", "revoked the enrollment token late");

        assertThat(new RestoredAccessPg(database).validEnrollmentTokens(START))
                .extracting(RestoredAccessPg.Token::name)
                .containsExactly("pods");
    }

    @Test
    void aLogThatStartsLongAfterTheBackupIsIncomplete() throws IOException {
        database.update(
                "UPDATE restore_state SET ticks = 1, ticked_at = ?",
                parameters -> parameters.instant(START));
        clock.advance(Duration.ofMinutes(5));
        poll(database);
        review(0, "--log LOG --complete yes --dry-run");
        log.clear();
        clock.advance(Duration.ofMinutes(5));
        poll(database);

        assertThat(review(2, "--log LOG --complete yes"))
                .contains("no record from 2026-05-01T12:00:00Z to 2026-05-01T12:10:00Z");
    }

    @Test
    void theLogCoversTheTimeUpToTheLastPollBeforeAShutdown() throws IOException {
        RevocationLogger logger = new RevocationLogger(database, clock, true, log::add);
        for (int i = 0; i < 2; i++) {
            logger.poll();
            clock.advance(Duration.ofMinutes(1));
        }

        logger.writeLastCheckpoint();

        assertThat(review(0, "--log LOG --dry-run")).contains("to 2026-05-01T12:01:00Z");
    }

    @Test
    void usersLoseWhatTheyLostAfterTheBackupAndGainNothing() throws IOException {
        Stream.of("left", "demoted", "returned").forEach(name -> user(database, name));
        change(database, "promoted", Role.VIEWER, false);
        new SessionStorePg(database)
                .insert(
                        new Session(
                                new UUID(1, 1),
                                "hash",
                                user(database, "left"),
                                new Secret("csrf"),
                                new Browser("", ""),
                                START,
                                START,
                                START),
                        Optional.empty());
        afterBackup(lost -> {
            change(lost, "returned", Role.OPERATOR, true);
            poll(lost);
            change(lost, "returned", Role.OPERATOR, false);
            change(lost, "left", Role.OPERATOR, true);
            change(lost, "demoted", Role.VIEWER, false);
            change(lost, "promoted", Role.ADMIN, false);
            change(lost, "newer", Role.OPERATOR, true);
        });
        poll(database);

        assertThat(review(0, "--log LOG --complete yes"))
                .contains(
                        "ended 1 session",
                        "the user promoted was last enabled, with the role admin");

        assertThat(Stream.of("left", "newer").map(name -> user(database, name)))
                .allMatch(User::disabled);
        assertThat(Stream.of("demoted", "promoted").map(name -> user(database, name).role()))
                .containsOnly(Role.VIEWER);
        assertThat(user(database, "returned").disabled()).isFalse();
    }

    @Test
    void aRetiredSigningKeyIsReplacedAndNamed() throws IOException {
        String retired = keys(database).rotate().id();
        afterBackup(lost ->
                new AuditLogPg(lost)
                        .record(
                                AuditAction.ROTATE_SIGNING_KEY.event(
                                        clock.instant(),
                                        "system",
                                        keys(lost).rotate().id(),
                                        true,
                                        Value.emptyMapping())));

        assertThat(review(0, "--log LOG --complete yes"))
                .contains("signing key was retired later", retired, "BEGIN PUBLIC KEY");

        assertThat(keys(database).published().getFirst().id()).isNotEqualTo(retired);
    }

    @Test
    void theLogOfAReplicaThatStartedAfterTheRestoreIsIncomplete() throws IOException {
        token("ci", "token:" + token("settings", "system"));
        hold();
        poll(database);

        assertThat(review(2, "--dry-run")).contains("journalctl", "--no-log", "--planned-move");
        assertThat(review(2, "--log LOG --complete yes")).contains("the log is incomplete");
        assertThat(review(0, "--no-log --dry-run")).contains("revoked the API token ci");
        assertThat(new RestoreStatePg(database).read().hold()).isPresent();

        assertThat(review(0, "--log LOG --complete no")).contains("myrctl agent revoke HOST");
        assertThat(validTokens()).containsExactly("settings");
        assertThat(new RestoreStatePg(database).read().hold()).isEmpty();
    }

    @Test
    void aPlannedMoveOnlyEndsTheHold() throws IOException {
        token("ci", "test");
        hold();

        review(0, "--planned-move");

        assertThat(new RestoreStatePg(database).read().hold()).isEmpty();
        assertThat(new ReadOnlyStorePg(database, clock).read().enabled()).isFalse();
        assertThat(validTokens()).containsExactly("ci");
    }

    @Test
    void aFailureInTheLastStepChangesNothing() throws IOException {
        token("ci", "test");
        hold();
        database.update(
                "ALTER TABLE audit_events ADD CHECK (action <> 'system.review_restore')",
                Jdbc.Binder.NONE);

        review(1, "--no-log");

        assertThat(new RestoreStatePg(database).read().hold()).isPresent();
        assertThat(validTokens()).containsExactly("ci");
    }

    private void hold() {
        database.update(
                "UPDATE restore_state SET held_at = ?, evidence = 'DUMP'",
                parameters -> parameters.instant(START));
    }

    private void afterBackup(Consumer<Database> changes) {
        assertThatThrownBy(() ->
                        database.inTransaction(lost -> {
                            changes.accept(lost);
                            poll(lost);
                            throw new IllegalStateException("restored");
                        }))
                .hasMessage("restored");
    }

    private void poll(Database from) {
        new RevocationLogger(from, clock, true, line -> log.add("12:00:00.000 INFO app: " + line))
                .poll();
    }

    private String review(int code, String options) throws IOException {
        Path file = Files.write(directory.resolve("log"), log);
        CommandRun run =
                CommandRun.of(
                        Stream.concat(
                                        Stream.of(
                                                "review-restore",
                                                "-c",
                                                directory.resolve("myriarch.yaml").toString()),
                                        Stream.of(options.split(" ", -1))
                                                .map(word -> word.replace("LOG", file.toString())))
                                .toArray(String[]::new));
        assertThat(run.code()).as("%s", run).isEqualTo(code);
        return String.join("\n", run.out()) + run.err();
    }

    private UUID token(String name, String creator) {
        UUID id = UuidV7.create(START);
        new ApiTokenStorePg(database)
                .insertIfAbsent(
                        new ApiToken(
                                id,
                                "myra_",
                                name,
                                Rights.everywhere(Role.ADMIN),
                                creator,
                                START,
                                Optional.empty(),
                                Optional.empty()),
                        name);
        return id;
    }

    private UUID enrollmentToken(String name, UUID creator) {
        UUID id = UuidV7.create(START);
        new EnrollmentTokenStorePg(database)
                .insertIfAbsent(
                        new EnrollmentToken(
                                id,
                                "myre_",
                                name,
                                Map.of(),
                                false,
                                "token:" + creator,
                                clock.instant(),
                                Optional.empty(),
                                Optional.empty(),
                                EnrollmentToken.Settings.NONE,
                                Optional.empty()),
                        Tokens.hash(name));
        return id;
    }

    private List<String> validTokens() {
        return new RestoredAccessPg(database)
                .validApiTokens(START).stream().map(RestoredAccessPg.Token::name).toList();
    }

    /** Signs in with the role operator from the identity provider. */
    private static User user(Database in, String name) {
        return new UserStorePg(in)
                .recordLogin(
                        new User(
                                UuidV7.create(START),
                                new Identity("oidc", "https://sso.example", name),
                                name,
                                Optional.empty(),
                                Rights.everywhere(Role.OPERATOR),
                                false,
                                false),
                        START);
    }

    private void change(Database in, String name, Role role, boolean isDisabled) {
        clock.advance(Duration.ofSeconds(1));
        new UserAdministration(
                        in.transactions(each ->
                                new UserAdministration.Stores(
                                        new UserStorePg(each),
                                        new SessionStorePg(each),
                                        new AuditLogPg(each))),
                        _ -> true,
                        Duration.ofHours(1),
                        _ -> {},
                        clock)
                .change(
                        user(in, name).id(),
                        new UserAdministration.Change(
                                Optional.of(role),
                                Optional.empty(),
                                false,
                                Optional.of(isDisabled)),
                        "test");
    }

    private SigningKeys keys(Database in) {
        return new SigningKeys(new KeyValueStorePg(in, clock), clock, Optional.empty());
    }
}
