package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactId;
import dev.myriarch.distribution.artifact.PackageOffer;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rollouts through updaters, which here say what the test lets them say. */
class UpdaterRolloutPgTest {
    private static final int UPDATER = 100;

    private final VersionLab lab = new VersionLab();

    @BeforeEach
    void start() {
        lab.apply(
                "r1",
                "0.149.1",
                "{executor: updater}",
                "{failureThreshold: {maxFailed: 5}, healthWait: 30s}",
                "");
        lab.report(1, "0.149.0");
        lab.report(UPDATER, AgentKind.UPDATER, "1.0.0");
        int linked =
                lab.database()
                        .update(
                                "UPDATE agents SET linked_collector = ? WHERE id = ?",
                                parameters ->
                                        parameters
                                                .uuid(VersionLab.id(1).uuid())
                                                .uuid(updater().uuid()));
        assertThat(linked).isEqualTo(1);
    }

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void anUpdaterIsOfferedThePackageOnceItIsThere() {
        lab.run();
        lab.await("the wait for the package", _ -> target().state().reason().equals("artifact"));
        assertThat(target().state().message()).contains("otelcol-contrib 0.149.1 for linux/amd64");
        assertThat(lab.packages().find(updater())).isEmpty();

        fetch();
        lab.awaitStates("host-1 in_progress");
        PackageOffer offer = lab.packages().find(updater()).orElseThrow();
        assertThat(offer.content().version()).hasToString("0.149.1");
        assertThat(offer.rollout()).contains(lab.rollout().id().uuid());

        lab.act(OperatorAction.ABORT);
        Await.present(
                "the offer is taken back",
                Duration.ofSeconds(30),
                () -> Optional.of(lab.packages().find(updater())).filter(Optional::isEmpty));
    }

    @Test
    void theDownloadPercentageIsShownBesideItsSteps() {
        fetch();
        lab.run();
        lab.awaitStates("host-1 in_progress");
        AgentReports.health(
                lab.agents(), updater(), true, attempt("downloading"), lab.clock().instant());
        lab.clock().advance(Duration.ofSeconds(5));
        reportPackage(PackageReport.Status.DOWNLOADING, "", OptionalInt.of(42));
        lab.await(
                "the percentage",
                _ -> Value.of(42).equals(target().progress().entries().get("downloadPercent")));
    }

    private void reportPackage(PackageReport.Status status, String error, OptionalInt percent) {
        PackageReport.State state =
                new PackageReport.State(
                        "0.149.0",
                        Optional.empty(),
                        "v0.149.1",
                        Optional.empty(),
                        status,
                        error,
                        percent);
        AgentReports.packages(
                lab.agents(),
                updater(),
                new PackageReport(Optional.empty(), "", Map.of("", state)),
                lab.clock().instant());
    }

    @Test
    void itsStepsAreShownAndItsFailureEndsTheTarget() {
        fetch();
        lab.run();
        lab.awaitStates("host-1 in_progress");

        AgentReports.health(
                lab.agents(), updater(), true, attempt("installing"), lab.clock().instant());
        lab.await(
                "the step of the host",
                _ -> Value.of("installing").equals(target().progress().entries().get("phase")));

        lab.clock().advance(Duration.ofSeconds(5));
        reportPackage(PackageReport.Status.INSTALL_FAILED, "no space left", OptionalInt.empty());
        lab.awaitStates("host-1 failed");
        assertThat(target().state().message())
                .isEqualTo("the updater could not install the version: no space left");
    }

    @Test
    void theRelayOfTheSiteLoadsThePackageBeforeItsHosts() {
        AgentId relay = VersionLab.id(UPDATER + 1);
        describe(VersionLab.id(1), AgentKind.COLLECTOR, Map.of("site.id", "0042"));
        describe(
                relay,
                AgentKind.UPDATER,
                Map.of("site.id", "0042", Brand.RELAY_URL_ATTRIBUTE, "http://10.0.0.5:8485"));
        fetch();
        lab.run();
        lab.await("the wait for the relay", _ -> target().state().reason().equals("artifact"));
        assertThat(target().state().message()).startsWith("the relay at site 0042 is downloading");
        assertThat(lab.packages().find(relay)).isPresent();
        assertThat(lab.packages().find(updater())).isEmpty();

        String now = lab.clock().instant().toString();
        Value archive = component("1", now, Map.of());
        Value relayed = component("", now, Map.of("held:" + "ab".repeat(32), archive));
        AgentReports.health(
                lab.agents(),
                relay,
                true,
                component("StatusOK", now, Map.of(Brand.RELAY_COMPONENT, relayed)),
                lab.clock().instant());
        lab.clock().advance(Duration.ofSeconds(5));
        // An answer that was under way during that step asks for one more pause.
        Instant latest = lab.clock().instant().plusSeconds(10);
        lab.await(
                "the start of the host",
                _ -> {
                    if (lab.clock().instant().isBefore(latest)) {
                        lab.clock().advance(Duration.ofMillis(100));
                    }
                    return lab.states().equals(List.of("host-1 in_progress"));
                });
        assertThat(lab.packages().find(updater())).isPresent();
        assertThat(lab.packages().find(relay)).as("it has it and keeps it").isEmpty();
    }

    private void describe(AgentId id, AgentKind kind, Map<String, String> attributes) {
        Map<String, String> all = new HashMap<>(attributes);
        all.putAll(Map.of("os.type", "linux", "host.arch", "amd64"));
        AgentReports.describe(
                lab.agents(),
                id,
                kind,
                new Description(
                        Map.of("host.name", "host-1", "service.version", "0.149.0"),
                        all,
                        Map.of(Brand.RELAY_LABEL, "0042"),
                        Map.of(),
                        0),
                "token",
                lab.clock().instant());
        AgentReports.online(
                lab.agents(), id, "replica", "websocket", "127.0.0.1", lab.clock().instant());
    }

    private Value attempt(String phase) {
        String now = lab.clock().instant().toString();
        Value version = component("v0.149.1", now, Map.of());
        Value step = component("running", now, Map.of());
        Value update = component(phase, now, Map.of("version", version, "step:" + phase, step));
        return component("StatusUpdating", now, Map.of("dev.myriarch.update", update));
    }

    private static Value component(String status, String at, Map<String, Value> children) {
        return new Value.Mapping(
                Map.of(
                        "status", Value.of(status),
                        "healthy", Value.of(true),
                        "startTime", Value.of(at),
                        "statusTime", Value.of(at),
                        "components", new Value.Mapping(children)));
    }

    private static AgentId updater() {
        return VersionLab.id(UPDATER);
    }

    private RolloutTarget target() {
        return lab.targetsOf(lab.newest().orElseThrow()).getFirst();
    }

    /** As the cache will do it. */
    private void fetch() {
        Artifact planned =
                Artifact.planned(
                        new ArtifactId(new UUID(1, 2)),
                        new Artifact.Key(
                                "otelcol-contrib",
                                SemanticVersion.parseStrict("0.149.1").orElseThrow(),
                                "linux",
                                "amd64"),
                        "otelcol.tar.gz",
                        "https://example.com/otelcol.tar.gz",
                        VersionLab.NOW);
        Artifact stored = lab.artifacts().findOrCreate(planned);
        assertThat(
                        lab.artifacts()
                                .compareAndSet(
                                        stored,
                                        new Artifact.State.Ready("ab".repeat(32), 1, false, "", ""),
                                        VersionLab.NOW))
                .isTrue();
    }
}
