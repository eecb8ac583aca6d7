package dev.myriarch.updater;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * From a version in Git to a collector that runs it: a server that loads a signed release, an
 * updater with a real supervisor as its child, and a real collector in two versions.
 */
class InstallationScenarioTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir private Path folder;

    private final SigningAuthority signer = new SigningAuthority();
    private Optional<HttpServer> mirror = Optional.empty();
    private Optional<DevServer> server = Optional.empty();
    private Optional<ProcessUnderTest> updater = Optional.empty();

    @AfterEach
    void stop() {
        updater.ifPresent(ProcessUnderTest::close);
        server.ifPresent(DevServer::close);
        mirror.ifPresent(each -> each.stop(0));
    }

    @Test
    void aVersionFromGitIsInstalledAndOneThatIsNoneIsNot() throws Exception {
        Path peers = Supervisor.folder().orElse(Path.of("none"));
        Skip.unless(
                Files.isExecutable(peers.resolve(Supervisor.NEXT_COLLECTOR))
                        && System.getProperty("os.arch").equals("amd64"),
                InstallationScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with collectors in two versions; scripts/tools/peers"
                        + " builds them (needs a Go toolchain)");
        SignedReleases releases = new SignedReleases(folder.resolve("mirror"), signer);
        releases.publish("0.164.1", peers.resolve(Supervisor.NEXT_COLLECTOR));
        // Everything about it is right, but for the program inside.
        releases.publish("0.164.2", peers.resolve(Supervisor.NEXT_COLLECTOR));
        declare("0.164.0");
        DevServer running = startServer();
        startUpdater(running, peers);
        awaitVersion(running, "0.164.0");

        declare("0.164.1");
        awaitVersion(running, "0.164.1");
        assertThat(Files.readSymbolicLink(folder.resolve("collector/current")))
                .isEqualTo(Path.of("versions/0.164.1"));

        declare("0.164.2");
        String reason =
                Await.present(
                        "the updater refuses the package",
                        LONG,
                        () -> failure(running).filter(text -> text.contains("0.164.2")));
        assertThat(reason).contains("holds a collector that calls itself");
        awaitVersion(running, "0.164.1");

        ProcessUnderTest process = updater.orElseThrow();
        assertThat(process.terminate(LONG)).isZero();
    }

    private void declare(String version) throws IOException {
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(
                repository.resolve("all.yaml"),
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: hosts}
                spec:
                  selector: {matchAttributes: {site.type: edge}}
                  blueprint: small
                  collector: {version: %s}
                  update: {executor: updater}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: default}
                spec: {healthWait: 2s, applyTimeout: 120s, onFailure: pause}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: Blueprint
                metadata: {name: small}
                spec:
                  config:
                    receivers: {nop: {}}
                    exporters: {nop: {}}
                    service:
                      telemetry: {metrics: {level: none}}
                      pipelines: {logs: {receivers: [nop], exporters: [nop]}}
                """
                        .formatted(version));
    }

    private DevServer startServer() throws IOException {
        HttpServer files =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        folder.resolve("mirror").toRealPath(),
                        SimpleFileServer.OutputLevel.NONE);
        files.start();
        mirror = Optional.of(files);
        DevServer started =
                DevServer.start(
                        folder.resolve("repository"),
                        folder.resolve("state"),
                        0,
                        Map.of(
                                "MYRIARCH_ARTIFACTS_SOURCE_BASE_URL",
                                "http://127.0.0.1:" + files.getAddress().getPort(),
                                "MYRIARCH_ARTIFACTS_VERIFY_TRUSTED_ROOT_FILE",
                                signer.writeRoot(folder.resolve("root.json")).toString(),
                                "MYRIARCH_OUTBOUND_ALLOWED_CIDRS",
                                "127.0.0.0/8"));
        server = Optional.of(started);
        return started;
    }

    private void startUpdater(DevServer running, Path peers) throws IOException {
        updater =
                Optional.of(
                        HostUnderTest.start(
                                new HostUnderTest.Setup(
                                        folder,
                                        peers,
                                        "ws://127.0.0.1:%d/v1/opamp".formatted(running.port()),
                                        running.enrollmentToken(),
                                        folder.resolve("root.json"),
                                        "0042"),
                                List.of()));
    }

    private static void awaitVersion(DevServer running, String version) {
        Await.present(
                "the collector reports " + version,
                LONG,
                () -> {
                    Value agents = running.api().get("/agents?kind=collector");
                    return Optional.of(ApiClient.text(agents, "items.0.version"))
                            .filter(version::equals);
                });
    }

    /** What the updater says of its latest attempt. */
    private static Optional<String> failure(DevServer running) {
        Value updaters = running.api().get("/agents?kind=updater");
        Value updater = running.api().get("/agents/" + ApiClient.text(updaters, "items.0.id"));
        return Optional.of(ApiClient.text(updater, "update.error")).filter(text -> !text.isEmpty());
    }
}
