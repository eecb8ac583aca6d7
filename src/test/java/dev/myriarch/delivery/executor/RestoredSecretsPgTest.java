package dev.myriarch.delivery.executor;

import static dev.myriarch.lib.base.names.HostPackage.SECRETS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.restore.OldRequests;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.RolloutReasons;
import dev.myriarch.delivery.history.advice.NextAnswer;
import dev.myriarch.delivery.history.advice.NextStep;
import dev.myriarch.delivery.history.advice.NextSteps;
import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.delivery.hostsecret.FingerprintKey;
import dev.myriarch.delivery.hostsecret.HostSecrets;
import dev.myriarch.delivery.hostsecret.SecretDownloads;
import dev.myriarch.delivery.hostsecret.SecretGrant;
import dev.myriarch.delivery.hostsecret.SecretOverview;
import dev.myriarch.delivery.hostsecret.SecretPublisher;
import dev.myriarch.delivery.hostsecret.SecretReading;
import dev.myriarch.delivery.hostsecret.SecretsSource;
import dev.myriarch.delivery.hostsecret.pg.SecretUsagePg;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.controller.HostRolloutHistory;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.HostRoute;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.FleetScope;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Real host secrets and rollouts, after the secret's file came back from a backup. */
class RestoredSecretsPgTest {
    private static final String RETIRED = "first-Value-71";
    private static final String CURRENT = "second-Value-72";
    private static final String WHY = "as after a restore";

    private final HostRolloutLab lab = new HostRolloutLab("healthWait: 1m\n", List.of());
    private final Database database = lab.versions.database();
    private final Fleet fleet = lab.versions.snapshot().current().orElseThrow().fleets().getFirst();
    private final KeyValueStorePg values = new KeyValueStorePg(database, lab.versions.clock());
    private String file = RETIRED;
    private Instant restoredAt = Instant.EPOCH;
    private final HostSecrets secrets =
            new HostSecrets(
                    new HostSecrets.Settings(
                            "a",
                            List.of(new SecretGrant("key", Path.of("key"), List.of(fleet.name()))),
                            Optional.of(new FingerprintKey(new Secret("k".repeat(32))))),
                    _ -> SecretReading.of(new Secret(file)),
                    values,
                    () -> restoredAt);
    private final HostRolloutHistory history =
            new HostRolloutHistory(lab.versions.rollouts(), SECRETS);
    private final SecretsSource source =
            new SecretsSource(
                    secrets,
                    new SecretUsagePg(database),
                    history,
                    agents ->
                            agents.stream()
                                    .collect(Collectors.toMap(each -> each, _ -> fleet.name())));
    private String retired = "";

    /** A rollout proves the first value, so that further hosts get it without any approval. */
    @BeforeEach
    void rollOutTheFirstValue() {
        lab.versions.hostPackages().register(source);
        addHost(1, HostSecretNames.NO_SECRETS);
        retired = publish(RETIRED);
        lab.run();
        lab.succeed(1);
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void hostWithAValueThatTheDatabaseLacksGoesBackOnlyAfterAnApproval() {
        lab.has(1, SECRETS, loseRotation());
        review();
        assertThat(problem()).contains("1 host may have a newer value");

        lab.after(600);

        assertAwaitsApproval(1);
        lab.versions.act(OperatorAction.APPROVE);
        lab.run();
        assertThat(lab.offered(1)).isEqualTo("secrets " + retired);
        lab.succeed(1);
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(problem()).isEmpty();
    }

    @Test
    void currentValueInTheFileEndsTheWaitWithoutARestart() {
        lab.has(1, SECRETS, loseRotation());
        review();
        lab.run();

        publish(CURRENT);
        lab.run();

        assertThat(lab.status()).isEqualTo(RolloutStatus.SUPERSEDED);
        assertThat(lab.offered(1)).isEmpty();
        assertThat(problem()).isEmpty();
    }

    @Test
    void hostThatMissedTheLostRotationGetsTheCurrentValueWithoutAnApproval() {
        String current = loseRotation();
        addHost(2, current);
        review();

        publish(CURRENT);
        lab.run();

        assertThat(lab.offered(1)).isEqualTo("secrets " + current);
    }

    @Test
    void fileFromAnOlderBackupThanTheDatabaseAwaitsApproval() {
        rotate();
        review();

        publish(RETIRED);
        lab.run();

        assertAwaitsApproval(1);
        assertThat(problem()).contains("1 host may have a newer value");
    }

    @Test
    void hostThatALostRotationTookBackToAKnownValueGetsTheBackupsOnlyAfterAnApproval() {
        rotate();
        lab.has(1, SECRETS, retired);
        review();

        lab.after(600);

        assertAwaitsApproval(1);
        assertThat(problem()).contains("1 host may have a newer value");

        publish(RETIRED);
        lab.run();

        assertThat(lab.status()).isEqualTo(RolloutStatus.SUPERSEDED);
        assertThat(lab.offered(1)).isEmpty();
        assertThat(problem()).isEmpty();
    }

    @Test
    void earlierValueNeedsNoApprovalIfItReplacesOneFromAfterTheRestore() {
        review();
        rotate();

        publish(RETIRED);
        lab.run();

        assertThat(lab.offered(1)).isEqualTo("secrets " + retired);
    }

    @Test
    void hostThatJoinsARolloutWithoutThatApprovalIsLeftToTheNextOne() {
        String current = loseRotation();
        review();
        addHost(2, HostSecretNames.NO_SECRETS);
        lab.run();

        addHost(3, current);
        lab.run();

        assertThat(lab.state(3).status()).isEqualTo(TargetStatus.SKIPPED);
        lab.succeed(2);
        lab.run();
        assertAwaitsApproval(3);
    }

    @Test
    void newHostGetsNoValueUntilThatApproval() {
        lab.has(1, SECRETS, loseRotation());
        review();
        lab.plan();

        assertThatThrownBy(this::install).hasMessageContainingAll(WHY, "new hosts get none");

        addHost(2, HostSecretNames.NO_SECRETS);
        lab.after(600);
        assertAwaitsApproval(2);
        lab.versions.act(OperatorAction.APPROVE);
        assertThat(install()).startsWith(retired + "\nkey ");
    }

    @Test
    void newHostGetsTheCurrentValueAsSoonAsItIsPublished() {
        lab.has(1, SECRETS, loseRotation());
        review();
        lab.run();

        String current = publish(CURRENT);

        assertThat(install()).startsWith(current + "\nkey ");
    }

    /** Returns what an installer downloads. */
    private String install() {
        var caller =
                new AgentAuthentication.Accepted(
                        "token:a",
                        Optional.empty(),
                        Map.of(),
                        false,
                        Optional.empty(),
                        Optional.of(fleet.name()));
        byte[] body =
                new SecretDownloads(secrets, history, _ -> {}, lab.versions.clock())
                        .installerRoute()
                        .handler()
                        .apply(new HostRoute.Request(caller, "", Map.of(), Optional.empty()))
                        .body();
        return new String(body, StandardCharsets.UTF_8);
    }

    @Test
    void rolloutThatAnEarlierReleasePlannedAfterARestoreTakesNoHostBack() {
        lab.has(1, SECRETS, loseRotation());
        review();
        lab.plan();
        database.update(
                "UPDATE rollouts SET annotations = annotations - 'replacesNewer'",
                Jdbc.Binder.NONE);

        lab.run();

        assertThat(lab.offered(1)).isEmpty();
        lab.after(600);
        assertAwaitsApproval(1);
    }

    @Test
    void versionThatOnlyARolloutRecordsIsReplacedWithoutAnApproval() {
        String current = publish(CURRENT);
        forgetReplacedVersions();

        lab.run();

        assertThat(lab.offered(1)).isEqualTo("secrets " + current);
    }

    @Test
    void versionThatOnlyARolloutRecordsGoesBackOnlyAfterAnApproval() {
        rotate();
        review();
        publish(RETIRED);
        forgetReplacedVersions();

        lab.run();

        assertAwaitsApproval(1);
    }

    /** As in a database of release 0.4.0. */
    private void forgetReplacedVersions() {
        database.update(
                "DELETE FROM kv WHERE key LIKE 'host-secrets/versions/%'", Jdbc.Binder.NONE);
    }

    private void assertAwaitsApproval(int host) {
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.offered(host)).isEmpty();
        var view = new HistoryReader.View(Optional.empty(), Map.of(), List.of());
        HistoryReason reason =
                RolloutReasons.of(lab.all().getFirst(), Optional.empty(), view.of(fleet.name()))
                        .orElseThrow();
        NextStep next = NextSteps.choose(view, FleetScope.EVERYTHING, fleet.name(), reason);
        assertThat(next.text()).contains(WHY);
        assertThat(next.answers())
                .extracting(NextAnswer::kind)
                .containsExactly(NextAnswer.Kind.MANUAL, NextAnswer.Kind.APPROVE);
        assertThat(next.recommended()).isEmpty();
        assertThat(reason.actions())
                .singleElement()
                .matches(each -> each.text().contains("may be newer"));
        assertThat(
                        database.list(
                                "SELECT event::text AS message FROM rollout_events event",
                                Jdbc.Binder.NONE,
                                row -> row.text("message")))
                .anyMatch(message -> message.contains(WHY));
    }

    private void addHost(int number, String version) {
        lab.hosts(number);
        lab.has(number, SECRETS, version);
    }

    private void rotate() {
        publish(CURRENT);
        lab.run();
        lab.succeed(1);
    }

    /** Returns the version of a rotation, of which the database and the file then know nothing. */
    private String loseRotation() {
        Map<String, byte[]> backup = values.list("host-secrets/", 100);
        String current = publish(CURRENT);
        database.update("DELETE FROM kv WHERE key LIKE 'host-secrets/%'", Jdbc.Binder.NONE);
        backup.forEach(values::put);
        assertThat(publish(RETIRED)).isEqualTo(retired);
        return current;
    }

    private void review() {
        lab.versions.clock().advance(Duration.ofSeconds(1));
        restoredAt = lab.versions.clock().instant();
        OldRequests.drop(database, restoredAt);
    }

    /** Returns the fleet's version. */
    private String publish(String value) {
        file = value;
        lab.versions.clock().advance(Duration.ofSeconds(1));
        secrets.refresh();
        new SecretPublisher(
                        secrets,
                        () -> List.of("a"),
                        database.transactions(each ->
                                new SecretPublisher.Stores(
                                        new KeyValueStorePg(each, lab.versions.clock()),
                                        new AuditLogPg(each))),
                        Duration.ZERO)
                .run(lab.versions.clock().instant());
        secrets.refresh();
        return ((HostTarget.Wanted) source.target(fleet)).version();
    }

    private String problem() {
        return new SecretOverview(secrets, source.usage(), history, () -> List.of("a"), Map::of)
                .rows(List.of(fleet.name()), _ -> true)
                .getFirst()
                .problem()
                .orElse("");
    }
}
