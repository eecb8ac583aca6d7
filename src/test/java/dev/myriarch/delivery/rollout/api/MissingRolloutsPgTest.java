package dev.myriarch.delivery.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.executor.HostRolloutLab;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.pg.RolloutCommitsPg;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.gen.MissingRolloutDto;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class MissingRolloutsPgTest {
    private static final String CHANGE = "extensions: {pprof: {}}\n";

    private final FleetInDatabase fleet =
            new FleetInDatabase("waves: [{name: all, percent: 100, requireApproval: true}]\n");
    private boolean areChangesStopped;
    private Optional<String> missingPrograms = Optional.empty();
    private final MissingRollouts missing =
            new MissingRollouts(
                    fleet.snapshot(),
                    new RolloutCommitsPg(fleet.database()),
                    fleet.rollouts(),
                    _ -> false,
                    () -> areChangesStopped,
                    _ -> missingPrograms,
                    (_, _) -> Optional.empty());

    @BeforeEach
    void connect() {
        commit("r1", "");
        fleet.connect(1, Map.of());
        fleet.applied(1);
        fleet.run();
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private Instant commit(String revision, String more) {
        fleet.clock().advance(Duration.ofMinutes(1));
        fleet.activate(revision, more);
        return fleet.clock().instant();
    }

    @Test
    void aCommitWaitsWhileChangesAreStoppedAndArrivesWithALaterOne() {
        Instant synced = commit("r2", "extensions: {zpages: {}}\n");
        assertThat(missing.explain("f", synced).reason()).isEqualTo("pending");
        areChangesStopped = true;
        assertThat(missing.explain("f", synced).reason()).isEqualTo("changes_stopped");

        commit("r3", CHANGE);
        fleet.run();

        assertThat(missing.explain("f", synced).reason()).isEqualTo("later_commit");
        assertThat(missing.explain("f", synced).rolloutId()).contains(fleet.rollout().id().uuid());
    }

    @Test
    void aCommitThatChangesNothingDoesNotWaitForTheLiveRollout() {
        commit("r2", CHANGE);
        fleet.run();
        Instant synced = commit("r3", CHANGE);

        assertThat(missing.explain("f", synced).reason()).isEqualTo("no_change");
        assertThat(missing.explain("gone", synced).reason()).isEqualTo("fleet_deleted");
    }

    @Test
    void aVersionThatIsNotPlannedYetIsPendingIfAnExecutorInstallsIt() {
        fleet.connect(1, Map.of("service.version", "0.161.0"));
        assertThat(reasonOfVersion("r2", "manual")).isEqualTo("pending");
        assertThat(reasonOfVersion("r3", "none")).isEqualTo("no_change");
    }

    private String reasonOfVersion(String revision, String executor) {
        fleet.clock().advance(Duration.ofMinutes(1));
        fleet.activate(
                revision,
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object(
                                "Fleet",
                                "f",
                                "selector: {}\nblueprint: b\ncollector: {version: 0.162.0}\nupdate: {executor: %s}"
                                        .formatted(executor)));
        return missing.explain("f", fleet.clock().instant()).reason();
    }

    @Test
    void aCommitWhoseSupervisorNoHostCanTakeSaysSo() {
        Instant synced = commit("r2", "");
        assertThat(missing.explain("f", synced).text())
                .isEqualTo("no agent needs a rollout for it");

        missingPrograms = Optional.of("supervisor 2.0.0 is missing on 1 host");
        assertThat(missing.explain("f", synced).text()).isEqualTo(missingPrograms.get());
    }

    @Test
    void aSupervisorThatAHostCanTakeIsPendingUntilItIsPlanned() {
        try (HostRolloutLab lab = new HostRolloutLab("healthWait: 1m\n")) {
            MissingRollouts ofHosts =
                    new MissingRollouts(
                            lab.versions.snapshot(),
                            new RolloutCommitsPg(lab.versions.database()),
                            lab.versions.rollouts(),
                            _ -> false,
                            () -> false,
                            lab.versions.hostPackages()::missingPrograms,
                            lab.versions.hostPackages()::installable);
            Instant synced = lab.versions.clock().instant();
            lab.versions.report(1, "0.162.0");
            lab.want(HostPackage.SUPERVISOR, "2.0.0");
            assertThat(ofHosts.explain("f", synced).reason()).isEqualTo("no_change");

            lab.hosts(2);
            assertThat(ofHosts.explain("f", synced).reason()).isEqualTo("pending");

            lab.run();
            assertThat(ofHosts.explain("f", synced).reason()).isEqualTo("no_change");
        }
    }

    @Test
    void aCommitThatKeepsAnAbortedChangeNamesThatRollout() {
        commit("r2", CHANGE);
        fleet.run();
        UUID aborted =
                fleet.replica()
                        .act(
                                fleet.rollout().id(),
                                new EngineEvent.Requested(
                                        OperatorAction.ABORT,
                                        new Person("user:ada", Optional.empty()),
                                        "bad"),
                                ActionPrecondition.NONE)
                        .id()
                        .uuid();
        Instant synced = commit("r3", CHANGE);
        fleet.run();
        fleet.connect(2, Map.of());

        MissingRolloutDto reason = missing.explain("f", synced);

        assertThat(reason.reason()).isEqualTo("stopped_rollout");
        assertThat(reason.rolloutId()).contains(aborted);
    }
}
