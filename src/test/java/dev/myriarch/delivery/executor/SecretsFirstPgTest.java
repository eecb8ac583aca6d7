package dev.myriarch.delivery.executor;

import static dev.myriarch.lib.base.names.HostPackage.SECRETS;
import static dev.myriarch.lib.base.names.HostPackage.UPDATER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.controller.HostRolloutHistory;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No other rollout keeps a host from its secrets. */
class SecretsFirstPgTest {
    private final HostRolloutLab lab =
            new HostRolloutLab("healthWait: 1m\nofflineGracePeriod: 10s\n");

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void returningHostGetsItsSecretsBeforeOtherPackages() {
        lab.hosts(1, 2);
        lab.disconnect(HostRolloutLab.updater(2));
        lab.want(SECRETS, "2");
        lab.run();
        lab.succeed(1);
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        lab.want(UPDATER, "2.0.0");
        lab.after(1);

        lab.connect(HostRolloutLab.updater(2));
        lab.after(1);

        assertThat(lab.offered(2)).isEqualTo("secrets 2");
        lab.succeed(2);
        lab.after(10);
        assertThat(lab.offered(2)).isEqualTo("updater 2.0.0");
    }

    @Test
    void readmittedHostGetsItsSecretsBeforeItsConfiguration() {
        revokeHostTwoAndRotate();
        lab.succeed(1);

        readmitCollectorTwo();
        assertThat(hasOffer(2)).as("before its updater is back").isFalse();

        lab.hosts(2);
        lab.after(10);
        assertThat(lab.offered(2)).isEqualTo("secrets 2");
        assertThat(hasOffer(2)).isFalse();

        lab.succeed(2);
        lab.after(10);
        assertThat(hasOffer(2)).isTrue();
    }

    @Test
    void readmittedHostWaitsForItsWaveOfTheSecrets() {
        revokeHostTwoAndRotate();
        readmitCollectorTwo();
        lab.hosts(2);
        lab.after(10);

        lab.after(60);

        assertThat(lab.offered(2)).isEmpty();
        assertThat(hasOffer(2)).isFalse();
        lab.succeed(1);
        lab.after(10);
        assertThat(lab.offered(2)).isEqualTo("secrets 2");
    }

    @Test
    void reconnectsDoNotExtendTheWaitForAnUpdater() {
        revokeHostTwoAndRotate();
        lab.succeed(1);
        readmitCollectorTwo();
        lab.after(50);
        assertThat(hasOffer(2)).isFalse();

        lab.disconnect(VersionLab.id(2));
        lab.connect(VersionLab.id(2));
        lab.after(20);

        assertThat(hasOffer(2)).isTrue();
    }

    @Test
    void updaterReconnectsExtendTheWaitToAtMostTenMinutes() {
        revokeHostTwoAndRotate();
        lab.succeed(1);
        readmitCollectorTwo();
        lab.hosts(2);

        reconnectUpdaterTwoWithoutPlanning(19);
        assertThat(hasOffer(2)).isFalse();

        reconnectUpdaterTwoWithoutPlanning(2);
        assertThat(lab.offered(2)).isEmpty();
        assertThat(hasOffer(2)).isTrue();
    }

    @Test
    void offlineHostDoesNotWaitForItsWaveOfTheSecrets() {
        revokeHostTwoAndRotate();
        readmitCollectorTwo();
        lab.hosts(2);
        lab.after(10);
        assertThat(configTargetOfTwo().status()).isEqualTo(TargetStatus.PENDING);

        lab.disconnect(VersionLab.id(2));
        lab.after(10);
        lab.after(20);

        assertThat(configTargetOfTwo().status()).isEqualTo(TargetStatus.SKIPPED);
    }

    @Test
    void revertDoesNotWaitForTheSecrets() {
        revokeHostTwoAndRotate();
        readmitCollectorTwo();
        lab.hosts(2);
        lab.after(10);
        assertThat(hasOffer(2)).as("in an ordinary rollout").isFalse();

        String toRevert =
                "UPDATE rollouts SET annotations = annotations || '{\"purpose\": \"revert\"}' WHERE kind = 'config'";
        assertThat(lab.versions.database().update(toRevert, Jdbc.Binder.NONE)).isOne();
        lab.after(10);

        assertThat(lab.offered(2)).as("secrets").isEmpty();
        assertThat(hasOffer(2)).isTrue();
    }

    /** Every 30 seconds. Without a plan, no rollout offers the host its secrets. */
    private void reconnectUpdaterTwoWithoutPlanning(int times) {
        for (int i = 0; i < times; i++) {
            lab.versions.clock().advance(Duration.ofSeconds(30));
            lab.disconnect(HostRolloutLab.updater(2));
            lab.connect(HostRolloutLab.updater(2));
            lab.versions.leader().runner().tick();
        }
    }

    /** Leaves the secrets rollout in its canary wave. */
    private void revokeHostTwoAndRotate() {
        SettableClock clock = lab.versions.clock();
        // Only a host that enrolled before the revision joins through a rollout.
        clock.advance(Duration.ofHours(-1));
        lab.hosts(1, 2);
        assertThat(lab.versions.agents().revoke(VersionLab.id(2), clock.instant())).isTrue();
        lab.disconnect(VersionLab.id(2));
        lab.disconnect(HostRolloutLab.updater(2));
        clock.advance(Duration.ofHours(1));
        lab.versions.apply(
                "r2",
                "0.162.0",
                "{executor: updater}",
                """
                waves: [{name: canary, count: 1}, {name: all, percent: 100}]
                healthWait: 1m
                joining: waves
                offlineGracePeriod: 10s
                """,
                "");
        lab.want(SECRETS, "2");
        lab.run();
    }

    private void readmitCollectorTwo() {
        Instant now = lab.versions.clock().instant();
        assertThat(lab.versions.agents().releaseCredential(VersionLab.id(2), now)).isTrue();
        lab.versions.report(2, "0.162.0");
        lab.versions.leader().runner().configPlans().plan();
        lab.versions.leader().runner().tick();
    }

    private RolloutTarget.State configTargetOfTwo() {
        return lab.all().stream()
                .filter(rollout -> rollout.change().kind() == RolloutKind.CONFIG)
                .flatMap(rollout -> lab.versions.targetsOf(rollout).stream())
                .filter(target -> target.agent().equals(VersionLab.id(2)))
                .findFirst()
                .orElseThrow()
                .state();
    }

    /** Whether the collector is offered a configuration. */
    private boolean hasOffer(int host) {
        Agent collector = lab.versions.agents().find(VersionLab.id(host)).orElseThrow();
        return collector.assignment().desired().isPresent();
    }

    @Test
    void hostThatBecomesIneligibleAfterThePlanIsSkipped() {
        lab.hosts(1);
        lab.want(SECRETS, "2");
        lab.plan();
        lab.refusals.put(VersionLab.id(1), "another fleet limit");
        lab.run();
        assertThat(lab.state(1).reason()).isEqualTo("not_eligible");
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);

        lab.refusals.clear();
        lab.after(1);
        assertThat(lab.offered(1)).isEqualTo("secrets 2");
    }

    @Test
    void failedRolloutIsReportedAndANewerValueReplacesIt() {
        lab.hosts(1);
        lab.want(SECRETS, "2");
        lab.run();
        assertThat(
                        lab.versions
                                .database()
                                .update("UPDATE rollouts SET status = 'failed'", Jdbc.Binder.NONE))
                .isOne();
        lab.after(1);
        assertThat(new HostRolloutHistory(lab.versions.rollouts(), SECRETS).halted().get("f"))
                .contains("status failed", "myrctl describe rollout");

        lab.want(SECRETS, "3");
        lab.after(1);

        assertThat(lab.offered(1)).isEqualTo("secrets 3");
    }

    @ParameterizedTest
    @CsvSource({
        "running, false",
        "waiting_approval, false",
        "paused, true",
        "failed, true",
        "rolling_back, true"
    })
    void newHostsGetAnUnprovenValueUnlessItsRolloutIsHalted(String status, boolean isWithheld) {
        lab.hosts(1);
        lab.want(SECRETS, "2");
        lab.run();

        assertThat(
                        lab.versions
                                .database()
                                .update(
                                        "UPDATE rollouts SET status = ?",
                                        parameters -> parameters.text(status)))
                .isOne();

        assertThat(isInDoubt("2")).isEqualTo(isWithheld);
    }

    @Test
    void failedValueStaysWithheldAfterItsOnlyHostIsRevoked() {
        lab.hosts(1);
        lab.want(SECRETS, "2");
        lab.run();

        failAndRevoke(1);

        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(isInDoubt("2")).isTrue();
    }

    @Test
    void pausedRolloutOfAProvenValueEndsWhenItsHostLeaves() {
        lab.hosts(1);
        lab.want(SECRETS, "2");
        lab.run();
        lab.succeed(1);
        lab.hosts(2);
        lab.after(1);

        failAndRevoke(2);

        assertThat(lab.status().isLive()).isFalse();
        assertThat(isInDoubt("2")).isFalse();
    }

    private void failAndRevoke(int host) {
        lab.fail(host);
        lab.after(1);
        assertThat(
                        lab.versions
                                .agents()
                                .revoke(VersionLab.id(host), lab.versions.clock().instant()))
                .isTrue();
        lab.after(1);
    }

    private boolean isInDoubt(String version) {
        return new HostRolloutHistory(lab.versions.rollouts(), SECRETS).isInDoubt("f", version);
    }
}
