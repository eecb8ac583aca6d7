package dev.myriarch.delivery.executor;

import static dev.myriarch.lib.base.names.HostPackage.CONNECTION;
import static dev.myriarch.lib.base.names.HostPackage.SECRETS;
import static dev.myriarch.lib.base.names.HostPackage.SUPERVISOR;
import static dev.myriarch.lib.base.names.HostPackage.UPDATER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.pg.OldOffersPg;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactId;
import dev.myriarch.distribution.artifact.HostPackageOffer;
import dev.myriarch.distribution.artifact.PackageOffer;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.retention.RetainedData;
import dev.myriarch.platform.retention.pg.RetentionStorePg;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestRepository;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Host rollouts from the target to the offer, with fake packages. */
class HostRolloutPgTest {
    private static final String POLICY = "healthWait: 1m\nofflineGracePeriod: 10s\n";

    private final HostRolloutLab lab = new HostRolloutLab(POLICY);

    @AfterEach
    void close() {
        lab.close();
    }

    private void policy(String more) {
        lab.versions.apply("r2", "0.162.0", "{executor: updater}", POLICY + more, "");
    }

    private void start(HostPackage hostPackage, int... hosts) {
        lab.hosts(hosts);
        lab.want(hostPackage, "2.0.0");
        lab.run();
    }

    private List<Integer> offeredHosts(int... hosts) {
        return Arrays.stream(hosts).filter(each -> lab.offer(each).isPresent()).boxed().toList();
    }

    @Test
    void aRolloutGoesOnWhileThePromotionOfItsFleetIsNotStoredYet() {
        start(SUPERVISOR, 1);
        lab.versions.apply(
                "r2",
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object(
                                "Fleet",
                                "staging",
                                "selector: {matchAttributes: {env: staging}}\nblueprint: b")
                        .object(
                                "Fleet",
                                "f",
                                "selector: {matchAttributes: {os.type: linux}}\nblueprint: b\nrollout: {after: {fleets: [staging]}}"));
        // Such a fleet has no versions in the snapshot.
        lab.targets.clear();
        lab.planHosts(lab.versions.database());

        assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);
    }

    @Test
    void rollsOutInWavesWithAnApproval() {
        policy(
                "waves: [{name: canary, count: 1}, {name: rest, percent: 100, requireApproval: true}]");
        start(SUPERVISOR, 1, 2, 3);
        assertThat(offeredHosts(1, 2, 3)).hasSize(1);
        int canary = offeredHosts(1, 2, 3).getFirst();
        lab.succeed(canary);
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(offeredHosts(1, 2, 3)).containsExactly(canary);

        lab.versions.act(OperatorAction.APPROVE);
        lab.run();
        lab.succeed(1, 2, 3);
        lab.after(1);

        assertThat(lab.all())
                .singleElement()
                .extracting(Rollout::change)
                .isEqualTo(new Rollout.Change(RolloutKind.SUPERVISOR, "f", "1.0.0", "2.0.0"));
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void succeedsOnlyWithTheOffersHashAndAConnectedCollector() {
        start(SUPERVISOR, 1);
        lab.report(
                1,
                "2.0.0",
                Optional.of(lab.offer(1).orElseThrow().packageHash()),
                PackageReport.Status.INSTALLING);
        lab.after(1);
        assertThat(lab.state(1).status()).isEqualTo(TargetStatus.IN_PROGRESS);
        lab.report(1, "2.0.0", Optional.of(new ConfigHash("0a")), PackageReport.Status.INSTALLED);
        lab.after(1);
        assertThat(lab.state(1).status()).isEqualTo(TargetStatus.IN_PROGRESS);

        lab.disconnect(VersionLab.id(1));
        lab.succeed(1);

        assertThat(lab.state(1).status()).isEqualTo(TargetStatus.FAILED);
        assertThat(lab.state(1).reason()).isEqualTo("offline");
        assertThat(lab.offered(1))
                .as("only secrets return without an operator")
                .isEqualTo("supervisor 2.0.0");
        assertThat(lab.versions.rollouts().stillChanged(lab.all().getFirst()).hosts())
                .containsExactly("host-1");
    }

    @Test
    void ineligibleHostsAreSkippedOnceAndCauseNoRollout() {
        lab.versions.report(2, "0.162.0");
        lab.host(3, Map.of());
        lab.host(4, Map.of(HostPackage.ACCEPTED_ATTRIBUTE, "secrets"));
        lab.refusals.put(VersionLab.id(5), "upgrade the collector first");
        start(SUPERVISOR, 5);
        assertThat(lab.all()).isEmpty();
        assertThat(
                        lab.versions
                                .snapshot()
                                .current()
                                .flatMap(current -> current.fleet("f"))
                                .flatMap(fleet ->
                                        lab.versions
                                                .hostPackages()
                                                .missing(fleet, HostPackage.SUPERVISOR))
                                .orElseThrow())
                .startsWith(
                        "supervisor 2.0.0 is missing on 4 hosts; host-2 cannot take it: no updater is linked");

        start(SUPERVISOR, 1);
        lab.succeed(1);
        lab.after(1);

        assertThat(lab.all()).hasSize(1);
        assertThat(lab.all().getFirst().counts().byStatus())
                .isEqualTo(Map.of(TargetStatus.SUCCEEDED, 1, TargetStatus.SKIPPED, 4));
        assertThat(lab.state(2).message()).startsWith("no updater is linked");
        assertThat(lab.state(3).message())
                .startsWith("the updater is too old")
                .endsWith("--allow supervisor");
        assertThat(lab.state(4).message()).startsWith("the host does not allow");
        assertThat(lab.state(5).message()).isEqualTo("upgrade the collector first");
        assertThat(offeredHosts(3, 4, 5)).isEmpty();

        start(SUPERVISOR, 3);
        assertThat(lab.versions.states()).containsExactly("host-3 in_progress");
    }

    @Test
    void aHostCatchesUpWhenItsCollectorAndUpdaterAreBack() {
        lab.hosts(2, 3);
        lab.disconnect(VersionLab.id(2));
        lab.disconnect(HostRolloutLab.updater(3));
        start(CONNECTION, 1);
        lab.succeed(1);
        lab.after(60);
        assertThat(lab.all()).hasSize(1);
        assertThat(lab.versions.states())
                .containsExactly("host-1 succeeded", "host-2 skipped", "host-3 skipped");

        lab.connect(VersionLab.id(2));
        lab.connect(HostRolloutLab.updater(3));
        lab.run();

        assertThat(lab.versions.states())
                .containsExactly("host-2 in_progress", "host-3 in_progress");
    }

    @Test
    void aFailedHostGetsItsPreviousSecretsAndTheNewOnesOnlyWithARetry() {
        start(SECRETS, 1);
        HostPackageOffer first = lab.offer(1).orElseThrow();
        lab.install(1);
        lab.after(1);
        lab.versions.clock().advance(Duration.ofSeconds(1));
        lab.versions.health(1, false, "StatusPermanentError");
        lab.after(1);

        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.offered(1)).isEqualTo("secrets 1.0.0");
        lab.install(1);
        lab.versions.health(1, true, "StatusOK");
        lab.hosts(2);
        lab.after(600);
        assertThat(lab.versions.rollouts().rolledBackAfterFailure(lab.all().getFirst()).hosts())
                .containsExactly("host-1");
        assertThat(lab.offered(1)).isEqualTo("secrets 1.0.0");
        assertThat(lab.offered(2)).as("a new host").isEmpty();

        lab.versions.act(OperatorAction.RETRY_FAILED);
        lab.run();
        assertThat(lab.offered(1)).isEqualTo("secrets 2.0.0");
        assertThat(lab.offer(1).orElseThrow().packageHash()).isNotEqualTo(first.packageHash());
    }

    @Test
    void aRollbackOffersEachHostItsOwnVersionAndStopsNewHostsUntilARetry() {
        start(UPDATER, 1);
        lab.succeed(1);
        lab.hosts(2);
        lab.want(UPDATER, "3.0.0");
        lab.run();
        lab.install(1);
        lab.fail(2);
        lab.after(1);
        assertThat(lab.state(2).message())
                .isEqualTo("the updater could not install the version: not healthy");
        lab.artifacts.put("2.0.0", new Preparation.Failed("the release was withdrawn"));

        lab.versions.act(OperatorAction.ROLLBACK);
        lab.run();
        assertThat(lab.offered(1)).isEqualTo("updater 2.0.0");
        assertThat(lab.offered(2)).isEqualTo("updater 1.0.0");
        lab.succeed(1, 2);
        lab.hosts(3);
        lab.after(1);
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(lab.offered(3)).isEmpty();

        lab.versions.act(OperatorAction.RETRY_FAILED);
        lab.run();
        assertThat(lab.versions.states())
                .containsExactly("host-1 in_progress", "host-2 in_progress", "host-3 in_progress");
        assertThat(lab.offered(1)).isEqualTo("updater 3.0.0");
    }

    @Test
    void aNewHostGetsProvenSecretsWithoutAnApproval() {
        policy("waves: [{name: all, percent: 100, requireApproval: true}]");
        start(SECRETS, 1);
        assertThat(lab.offered(1)).isEmpty();
        lab.versions.act(OperatorAction.APPROVE);
        lab.run();
        lab.succeed(1);

        start(SECRETS, 2);
        assertThat(lab.offered(2)).isEqualTo("secrets 2.0.0");

        lab.fail(2);
        lab.after(1);
        lab.versions.act(OperatorAction.ABORT);
        start(SECRETS, 3);
        assertThat(lab.versions.states())
                .as("after one broken host")
                .containsExactly("host-3 in_progress");
    }

    @Test
    void anAbortWithdrawsOffersAndStopsTheVersionUntilTheTargetChanges() {
        start(SECRETS, 1);
        assertThat(
                        lab.versions
                                .hostPackages()
                                .isOfferedOrInstalled(HostRolloutLab.updater(1), SECRETS, "2.0.0"))
                .isTrue();
        assertThat(
                        lab.versions
                                .hostPackages()
                                .isOfferedOrInstalled(
                                        HostRolloutLab.updater(1), CONNECTION, "2.0.0"))
                .isFalse();

        lab.versions.act(OperatorAction.ABORT);
        Await.until("the offer is withdrawn", Duration.ofSeconds(30), () -> lab.offer(1).isEmpty());
        start(SECRETS, 2);

        assertThat(lab.all()).hasSize(1);
        assertThat(
                        lab.versions
                                .hostPackages()
                                .isOfferedOrInstalled(HostRolloutLab.updater(1), SECRETS, "2.0.0"))
                .isFalse();
        assertThat(
                        lab.versions
                                .hostPackages()
                                .isOfferedOrInstalled(HostRolloutLab.updater(1), SECRETS, "1.0.0"))
                .isTrue();
        lab.want(SECRETS, "3.0.0");
        lab.after(1);
        assertThat(offeredHosts(1, 2)).containsExactly(1, 2);
    }

    @Test
    void anUnavailableTargetHoldsOffersAndNoTargetEndsTheRollout() {
        lab.hosts(1);
        lab.want(SECRETS, "2.0.0");
        lab.plan();
        lab.targets.put(SECRETS, new HostTarget.Unavailable("the file is missing"));
        lab.run();
        assertThat(lab.state(1).message()).isEqualTo("the file is missing");
        assertThat(lab.offered(1)).isEmpty();

        lab.targets.remove(SECRETS);
        lab.after(1);
        assertThat(lab.status()).isEqualTo(RolloutStatus.SUPERSEDED);
    }

    @Test
    void aProgramIsOfferedWithItsFileWhenThatIsReady() {
        lab.artifacts.put("2.0.0", new Preparation.Pending());
        start(SUPERVISOR, 1);
        assertThat(lab.state(1).message())
                .isEqualTo("the package of supervisor 2.0.0 for linux/amd64 is not available yet");

        Artifact planned =
                lab.versions
                        .artifacts()
                        .findOrCreate(
                                Artifact.planned(
                                        new ArtifactId(new UUID(1, 1)),
                                        new Artifact.Key(
                                                "opampsupervisor",
                                                SemanticVersion.parseStrict("2.0.0").orElseThrow(),
                                                "linux",
                                                "amd64"),
                                        "file",
                                        "https://example.com/file",
                                        VersionLab.NOW));
        lab.versions
                .artifacts()
                .compareAndSet(
                        planned,
                        new Artifact.State.Ready(Sha256.hex("x"), 1, false, "", ""),
                        VersionLab.NOW);
        lab.artifacts.put("2.0.0", new Preparation.Ready(planned));
        lab.after(60);

        assertThat(lab.offer(1).orElseThrow().file().map(PackageOffer.Content::sha256))
                .contains(Sha256.hex("x"));
        assertThat(lab.versions.artifacts().offered()).containsExactly(planned.id());
        assertThat(lab.versions.artifacts().remove(planned.id())).isFalse();
        assertThat(new OldOffersPg(lab.versions.database()).dropPackages()).isOne();
        assertThat(lab.offer(1)).isEmpty();
    }

    @Test
    void aHostTakesOnePackageAtATimeAndAPausedRolloutHoldsNoOther() {
        start(CONNECTION, 1);
        lab.want(SECRETS, "2.0.0");
        lab.after(1);
        assertThat(lab.offered(1)).isEqualTo("connection 2.0.0");
        assertThat(lab.versions.rollouts().live("f"))
                .extracting(each -> each.change().kind())
                .containsExactly(RolloutKind.CONNECTION, RolloutKind.SECRETS);

        lab.fail(1);
        lab.after(10);

        assertThat(
                        lab.versions
                                .rollouts()
                                .findLive("f", RolloutKind.CONNECTION)
                                .orElseThrow()
                                .state()
                                .status())
                .isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.offered(1)).isEqualTo("secrets 2.0.0");
    }

    @Test
    void aConfigurationWaitsOnlyForTheHostsThatAreChanging() {
        policy("maxConcurrent: 1");
        start(SUPERVISOR, 1, 2);
        lab.versions.act(OperatorAction.PAUSE);
        lab.versions.apply(
                "r3",
                "0.162.0",
                "{executor: updater}",
                POLICY,
                "",
                TestRepository.MINIMAL_CONFIG + "extensions: {zpages: {}}\n");
        lab.versions.clock().advance(Duration.ofSeconds(1));
        lab.versions.leader().runner().configPlans().plan();
        lab.after(1);
        assertThat(lab.versions.states()).containsExactly("host-1 pending", "host-2 in_progress");

        lab.succeed(1);
        lab.after(10);
        assertThat(lab.versions.states())
                .containsExactly("host-1 in_progress", "host-2 in_progress");
    }

    @Test
    void supervisorsWaitForTheCollectorsRollout() {
        lab.hosts(1);
        lab.versions.apply("r2", "0.163.0", "{executor: manual}", POLICY, "");
        start(SUPERVISOR);
        assertThat(lab.all())
                .extracting(each -> each.change().kind())
                .containsExactly(RolloutKind.VERSION);

        lab.versions.report(1, "0.163.0");
        lab.after(1);
        lab.after(60);
        lab.after(1);
        assertThat(lab.offered(1)).isEqualTo("supervisor 2.0.0");
    }

    @Test
    void oneAtATimeAndTheStopOfAllChangesApply() {
        policy("oneAtATime: true");
        start(SECRETS, 1, 2);
        assertThat(offeredHosts(1, 2)).containsExactly(1);
        lab.versions.stopChanges();
        lab.succeed(1);
        lab.after(600);
        assertThat(offeredHosts(1, 2)).containsExactly(1);
    }

    private void rename(String name) {
        lab.versions.apply(
                "r3",
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object("Fleet", name, "selector: {}\nblueprint: b\n"));
        lab.versions.clock().advance(Duration.ofSeconds(1));
        lab.plan();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVersionThatFailedBeforeARenameWaitsForAnOperator(boolean isAborted) {
        policy("waves: [{name: canary, count: 1}, {name: rest, percent: 100}]");
        start(SECRETS, 1, 2);
        lab.fail(offeredHosts(1, 2).getFirst());
        lab.after(1);
        if (isAborted) {
            lab.versions.act(OperatorAction.ABORT);
        }

        rename("g");
        lab.after(60);

        assertThat(lab.all().getFirst().change().fleet()).isEqualTo("g");
        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.all().getFirst().state().reason()).startsWith("secrets 2.0.0 failed or was");
        assertThat(List.of(lab.offered(1), lab.offered(2))).doesNotContain("secrets 2.0.0");

        lab.versions.act(OperatorAction.RESUME);
        lab.run();
        assertThat(List.of(lab.offered(1), lab.offered(2))).contains("secrets 2.0.0");
    }

    /** The planner visits fleet g after f, and fleet e before it. */
    @ParameterizedTest
    @ValueSource(strings = {"e", "g"})
    void aPausedRolloutStaysPausedAfterARename(String name) {
        policy("waves: [{name: canary, count: 1}, {name: rest, percent: 100}]");
        start(SUPERVISOR, 1, 2);
        lab.versions.act(OperatorAction.PAUSE);

        rename(name);
        lab.after(60);

        assertThat(lab.all())
                .extracting(each -> each.change().fleet() + " " + each.state().status().text())
                .containsExactly(name + " paused", "f superseded");
    }

    @Test
    void aRollbackWaitsForAnotherRolloutsOfferButNotForItsBakeTime() {
        policy(
                "waves: [{name: canary, count: 1}, {name: rest, percent: 100, requireApproval: true}]");
        start(SUPERVISOR, 1, 2);
        int canary = offeredHosts(1, 2).getFirst();
        lab.succeed(canary);
        RolloutId supervisor = lab.all().getFirst().id();
        lab.refusals.put(VersionLab.id(3 - canary), "left out");
        lab.want(CONNECTION, "2.0.0");
        lab.after(1);
        assertThat(lab.offered(canary)).isEqualTo("connection 2.0.0");

        lab.versions.act(supervisor, OperatorAction.ROLLBACK, "because");
        lab.after(10);
        assertThat(lab.offered(canary)).isEqualTo("connection 2.0.0");

        lab.install(canary);
        lab.after(10);
        lab.after(10);
        assertThat(lab.state(canary).status()).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.offered(canary)).isEqualTo("supervisor 1.0.0");
    }

    @Test
    void retentionKeepsTheRolloutThatProvedTheCurrentVersion() {
        start(SECRETS, 1);
        lab.succeed(1);
        lab.want(SECRETS, "3.0.0");
        lab.after(1);
        lab.succeed(1);
        lab.hosts(2);
        lab.after(1);
        lab.fail(2);
        lab.after(1);
        lab.versions.act(OperatorAction.ABORT);

        assertThat(
                        new RetentionStorePg(lab.versions.database())
                                .delete(
                                        RetainedData.FINISHED_ROLLOUTS,
                                        lab.versions.clock().instant().plusSeconds(1),
                                        100))
                .as("the rollout of 2.0.0")
                .isOne();

        lab.hosts(3);
        lab.after(1);
        assertThat(lab.offered(3)).isEqualTo("secrets 3.0.0");
    }

    @Test
    void aVersionStaysProvenAfterManyRolloutsWithoutASuccess() {
        start(SECRETS, 1);
        lab.succeed(1);
        for (int host = 2; host <= 22; host++) {
            lab.hosts(host);
            lab.versions.clock().advance(Duration.ofSeconds(1));
            lab.plan();
            assertThat(lab.all()).hasSize(host);
            lab.versions.act(OperatorAction.ABORT);
        }
    }

    @Test
    void idleFleetsCauseNoStatements() {
        lab.hosts(1);
        lab.want(SUPERVISOR, HostRolloutLab.OLD);
        lab.want(SECRETS, HostRolloutLab.OLD);
        List<Integer> statements = new ArrayList<>();
        for (int idle : List.of(1, 30)) {
            TestRepository repository =
                    TestRepository.empty()
                            .blueprint("b", TestRepository.MINIMAL_CONFIG)
                            .object("Fleet", "f", "selector: {}\nblueprint: b\n");
            for (int fleet = 0; fleet < idle; fleet++) {
                repository =
                        repository.object(
                                "Fleet",
                                "idle-" + fleet,
                                "selector: {matchAttributes: {site.type: t%d}}\nblueprint: b\n"
                                        .formatted(fleet));
            }
            lab.versions.apply("idle" + idle, repository);
            WatchedDatabase database = new WatchedDatabase(lab.versions.database());
            lab.planHosts(database);
            statements.add(database.takeStatements().size());
        }

        assertThat(statements)
                .as("the live rollouts of four packages, and two searches")
                .containsExactly(6, 6);
    }

    @Test
    void anotherPackageWaitsUntilAFailedHostHasItsPreviousSecrets() {
        start(SECRETS, 1);
        lab.want(CONNECTION, "2.0.0");
        lab.install(1);
        lab.after(1);
        lab.versions.clock().advance(Duration.ofSeconds(1));
        lab.versions.health(1, false, "StatusPermanentError");
        lab.after(1);
        lab.after(60);
        assertThat(lab.offered(1)).isEqualTo("secrets 1.0.0");

        lab.install(1);
        lab.versions.health(1, true, "StatusOK");
        lab.after(60);
        assertThat(lab.offered(1)).isEqualTo("connection 2.0.0");
    }

    @Test
    void aRenameSupersedesTheRolloutAndStartsTheWavesAgain() {
        start(SECRETS, 1);
        rename("g");

        assertThat(lab.all())
                .extracting(each -> each.change().fleet() + " " + each.state().status().text())
                .containsExactly("g pending", "f superseded");
    }

    /** The previous release knows two kinds, and reads version rollouts by their fleet. */
    @Test
    void isStoredAsAVersionRolloutOfAFleetThatGitCannotDeclare() {
        start(SUPERVISOR, 1);

        assertThat(
                        lab.versions
                                .database()
                                .list(
                                        "SELECT kind || ' ' || fleet AS stored FROM rollouts",
                                        Jdbc.Binder.NONE,
                                        row -> row.text("stored")))
                .containsExactly("version f/supervisor");
        assertThat(lab.versions.packages().find(HostRolloutLab.updater(1))).isEmpty();
        assertThat(lab.versions.rollouts().liveByFleet(RolloutKind.VERSION)).isEmpty();
        assertThat(
                        lab.versions
                                .rollouts()
                                .list(
                                        new RolloutStore.RolloutQuery(
                                                List.of("f"),
                                                List.of(RolloutKind.VERSION),
                                                List.of(),
                                                Optional.empty(),
                                                1,
                                                0))
                                .total())
                .isZero();
    }
}
