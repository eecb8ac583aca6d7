package dev.myriarch.delivery.install.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.executor.VersionLab;
import dev.myriarch.delivery.install.HostPlanner;
import dev.myriarch.delivery.install.HostRequest;
import dev.myriarch.delivery.install.InstallPlan;
import dev.myriarch.delivery.install.Platform;
import dev.myriarch.delivery.install.RefusedException;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.version.VersionSelection;
import dev.myriarch.delivery.version.VersionSelectionStore;
import dev.myriarch.delivery.version.VersionTarget;
import dev.myriarch.delivery.version.VersionTargets;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactId;
import dev.myriarch.distribution.artifact.Distribution;
import dev.myriarch.distribution.artifact.Distributions;
import dev.myriarch.distribution.artifact.DownloadTokens;
import dev.myriarch.distribution.artifact.HostGrants;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.cluster.KeyValueStore;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.TestRepository;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which version a new host gets while its fleet changes, with the real planner on a real database.
 * The one who plans hosts is another replica: it has its own memory of the targets.
 */
final class HostPlanPgTest {
    private static final String OLD = "0.149.0";
    private static final String NEW = "0.150.0";
    private static final Set<Platform> PLATFORMS = Set.of(new Platform("linux", "amd64"));
    private static final String UPDATE =
            "{executor: updater, selection: {enabled: true, versionRange: '>=0.148.0 <0.151.0'}}";
    private static final String POLICY = "waves: [{name: all, percent: 100}]";

    private final VersionLab lab = new VersionLab();
    private final VersionTargets targets = new VersionTargets(lab.selections());

    @AfterEach
    void close() {
        lab.close();
    }

    private void apply(String revision, String version) {
        lab.apply(revision, version, UPDATE, POLICY, "");
    }

    /** A fleet of one host that has its version. */
    private void settle() {
        apply("r1", OLD);
        lab.report(1, OLD);
        lab.run();
    }

    private VersionStateReader states() {
        return new VersionStateReader(
                lab.selections(),
                new KeyValueStorePg(lab.database(), lab.clock()),
                new RolloutStorePg(lab.database()));
    }

    private HostPlanner planner(VersionStateReader states, Runnable afterTarget) {
        return new HostPlanner(
                new HostPlanner.Ports(
                        lab.snapshot()::current,
                        fleet -> {
                            VersionTarget target = targets.of(fleet);
                            afterTarget.run();
                            return target;
                        },
                        states,
                        (_, version) -> !version.toString().equals("0.148.5"),
                        _ -> Optional.empty(),
                        HostPlanPgTest::ready,
                        new HostGrants(
                                new DownloadTokens(new byte[32], Duration.ZERO),
                                Duration.ofHours(1),
                                _ -> true),
                        new Distributions(
                                List.of(
                                        distribution("otelcol-contrib", ""),
                                        distribution("acme", "0.164.1")))),
                "https://fleet.example.com",
                "/v1/opamp");
    }

    private static Distribution distribution(String name, String supervisor) {
        return new Distribution(
                name,
                name,
                "https://releases.example.com",
                Distribution.Verification.SIGSTORE,
                Distribution.Signer.NONE,
                SemanticVersion.parseStrict(supervisor));
    }

    private static Preparation ready(Artifact.Key key) {
        Artifact planned =
                Artifact.planned(
                        new ArtifactId(new UUID(1, key.distribution().length())),
                        key,
                        key.distribution() + ".tar.gz",
                        "https://releases.example.com",
                        VersionLab.NOW);
        return new Preparation.Ready(planned);
    }

    private InstallPlan plan(String... wanted) {
        return plan(planner(states(), () -> {}), wanted);
    }

    private InstallPlan plan(HostPlanner planner, String... wanted) {
        HostRequest request =
                HostRequest.check(
                        new HostRequest.Raw(
                                "linux",
                                "x86_64",
                                Map.of("host.name", "new"),
                                Optional.of("f"),
                                List.of(wanted).stream().findFirst()),
                        PLATFORMS);
        return planner.plan(
                request,
                new HostPlanner.Enrollment(new UUID(5, 5), Map.of()),
                lab.clock().instant());
    }

    private void assertRefused(String code, String... wanted) {
        assertThatThrownBy(() -> plan(wanted))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused ->
                                assertThat(refused.findings().getFirst().code()).isEqualTo(code));
    }

    private void assertPlan(InstallPlan plan, String version, InstallPlan.Source source) {
        assertThat(plan.collector().version()).hasToString(version);
        assertThat(plan.supervisor().version()).hasToString(version);
        assertThat(plan.source()).isEqualTo(source);
        assertThat(plan.installUpdater()).isTrue();
    }

    @Test
    void ownDistributionIsInstalledWithTheSupervisorOfItsSettings() {
        applyDistribution("acme");
        assertThat(plan().collector().url()).endsWith("/acme.tar.gz");
        assertThat(plan().supervisor().version()).hasToString("0.164.1");

        applyDistribution("undeclared");
        assertRefused("unsupported_distribution");
    }

    @Test
    void distributionWithoutOpampGetsNoPlan() {
        applyDistribution("otelcol");

        assertRefused("distribution_without_opamp");
    }

    private void applyDistribution(String name) {
        lab.apply(
                name,
                TestRepository.empty()
                        .blueprint("b", TestRepository.MINIMAL_CONFIG)
                        .object(
                                "Fleet",
                                "f",
                                "{selector: {}, blueprint: b, collector: {distribution: %s, version: 1.2.0}}"
                                        .formatted(name)));
        lab.run();
    }

    @Test
    void aTargetThatThePlannerHasNotSeenIsGivenToNobody() {
        apply("r1", OLD);
        assertRefused("preparing");
        lab.report(1, OLD);
        lab.run();
        assertPlan(plan(), OLD, InstallPlan.Source.GIT);

        // From here on the planner stands still, and every replica knows the new target.
        apply("r2", NEW);
        assertRefused("preparing");

        lab.run();
        assertPlan(plan(), OLD, InstallPlan.Source.ROLLOUT);
        assertPlan(plan(NEW), NEW, InstallPlan.Source.REQUEST);

        lab.act(OperatorAction.PAUSE);
        assertRefused("rollout_blocking");
    }

    @Test
    void aChoiceInTheUiCountsOnceThePlannerHasDealtWithThisVeryChoice() {
        settle();
        choose(NEW);
        targets.reload();
        assertRefused("preparing");

        lab.run();
        assertPlan(plan(), OLD, InstallPlan.Source.ROLLOUT);

        // The memory of this replica still has the choice before.
        choose("0.149.1");
        assertRefused("preparing");
    }

    private void choose(String version) {
        lab.clock().advance(Duration.ofSeconds(1));
        assertThat(
                        lab.selections()
                                .replace(
                                        lab.selections().find("f"),
                                        new VersionSelection(
                                                "f",
                                                version(version),
                                                new VersionSelection.Choice(
                                                        "user:1", lab.clock().instant(), ""),
                                                Optional.of(version(OLD)),
                                                "r1",
                                                Optional.empty(),
                                                Optional.empty())))
                .isTrue();
    }

    private static SemanticVersion version(String text) {
        return SemanticVersion.parseStrict(text).orElseThrow();
    }

    @Test
    void aHostMayAskForWhatGitAllows() {
        settle();
        assertPlan(plan("v0.148.0"), "0.148.0", InstallPlan.Source.REQUEST);
        assertRefused("version_not_allowed", "0.151.0");
        assertRefused("unknown_version", "0.148.5");
        assertRefused("invalid_value", "latest");
    }

    @Test
    void aFleetWithoutAVersionInstallsNobody() {
        apply("r1", "");
        lab.run();
        assertRefused("no_target_version");
    }

    /** Whoever changes versions otherwise has no waves, and the planner records nothing. */
    @Test
    void aFleetWhoseVersionsNobodyChangesGivesTheOneOfGit() {
        lab.apply("r1", OLD, "{executor: none}", POLICY, "");
        lab.run();
        InstallPlan plan = plan();
        assertThat(plan.collector().version()).hasToString(OLD);
        assertThat(plan.installUpdater()).isFalse();
    }

    /**
     * The fleet gets another version, and the planner deals with it, between any two reads of the
     * plan.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void noMomentLetsAHostPastTheWaves(int moment) {
        settle();
        AtomicInteger reads = new AtomicInteger();
        Runnable change =
                () -> {
                    if (reads.getAndIncrement() == moment) {
                        apply("r2", NEW);
                        lab.run();
                    }
                };
        VersionStateReader states =
                new VersionStateReader(
                        before(VersionSelectionStore.class, lab.selections(), change),
                        before(
                                KeyValueStore.class,
                                new KeyValueStorePg(lab.database(), lab.clock()),
                                change),
                        before(RolloutStore.class, new RolloutStorePg(lab.database()), change));
        String got;
        try {
            got = plan(planner(states, change)).collector().version().toString();
        } catch (RefusedException refused) {
            got = refused.findings().getFirst().code();
        }
        assertThat(reads).hasValue(4);
        assertThat(lab.rollout().change().to()).isEqualTo(NEW);
        assertThat(got).isIn(OLD, "preparing");
    }

    /** The real one; {@code hook} runs before each call. */
    private static <T> T before(Class<T> type, T real, Runnable hook) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> {
                            hook.run();
                            try {
                                return method.invoke(real, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        }));
    }
}
