package dev.myriarch.updater;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.DistributionSite;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two hosts with real updaters, supervisors and collectors. One moves to a collector that is built
 * under its own name and signed with a key; the other stays with upstream's distributions.
 */
class DistributionScenarioTest {
    private static final Duration LONG = Duration.ofMinutes(4);
    private static final String ACME = "acme-otelcol";
    private static final String FIRST = "7.31.0";
    private static final String NEXT = "7.31.1";

    @TempDir private Path folder;

    private final SigningAuthority upstream = new SigningAuthority();
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Map<String, String> fleets = new TreeMap<>();
    private String processors = "[attributes]";

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    @Test
    void ownBuildIsVerifiedInstalledAndUpgradedBesideAnUpstreamFleet() throws Exception {
        Path peers = Supervisor.folder().orElse(Path.of("none"));
        Skip.unless(
                Files.isExecutable(peers.resolve(ACME + "-" + FIRST))
                        && System.getProperty("os.arch").equals("amd64"),
                DistributionScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with collectors in two versions; scripts/tools/peers builds them (needs a Go toolchain)");
        publish(peers);
        fleets.put("own", "{version: 0.164.0}");
        declare("plain", "{version: 0.164.0}");
        DevServer server = startServer();
        ApiClient api = server.api();
        startHost(
                server,
                peers,
                "own",
                "[{name: %s, publicKeyFile: %s}]".formatted(ACME, folder.resolve("host.pub")));
        startHost(server, peers, "plain", "[]");
        awaitHost(api, "own", "0.164.0", "0.164.0");
        awaitHost(api, "plain", "0.164.0", "0.164.0");
        // A rollout excuses a host whose first configuration missed the supervisor's apply timeout.
        for (String fleet : fleets.keySet()) {
            Await.patiently(
                    () -> fleet + " is healthy: " + Json.write(collector(api, fleet)),
                    LONG,
                    () -> ApiClient.text(collector(api, fleet), "state").equals("ok"));
        }

        // The own build lacks a processor of the configuration.
        fleets.put("plain", "{version: 0.164.1}");
        declare("own", "{distribution: %s, version: %s}".formatted(ACME, FIRST));
        assertThat(Json.write(awaitRollout(api, "own", FIRST, "paused")))
                .contains("acme-otelcol/7.31.0 rejects the configuration", "contains no processor");
        processors = "[]";
        write();
        awaitRollout(api, "own", FIRST, "completed");
        awaitHost(api, "own", FIRST, FIRST + "+dist." + ACME);
        assertThat(ApiClient.text(collector(api, "own"), "serviceName")).isEqualTo(ACME);
        String upgrade = ApiClient.text(awaitRollout(api, "plain", "0.164.1", "completed"), "id");
        awaitHost(api, "plain", "0.164.1", "0.164.1");

        declare("plain", "{distribution: otelcol, version: 0.164.1}");
        assertThat(ApiClient.text(awaitRollout(api, "plain", "0.164.1", "paused"), "statusReason"))
                .contains("otelcol has no opamp extension");

        // The other fleet moves to a built-in distribution without changing its version.
        fleets.put("plain", "{distribution: otelcol-k8s, version: 0.164.1}");
        declare("own", "{distribution: %s, version: %s}".formatted(ACME, NEXT));
        awaitRollout(api, "own", NEXT, "completed");
        awaitHost(api, "own", NEXT, NEXT + "+dist." + ACME);
        awaitHost(api, "plain", "0.164.1", "0.164.1+dist.otelcol-k8s");
        awaitTargets(api, "plain", "0.164.1", "\"status\":\"verifying\"");
        String move = ApiClient.text(rollout(api, "plain"), "id");
        assertThat(move).isNotEqualTo(upgrade);
        api.answer("/rollouts/" + move + "/actions/rollback", "{\"reason\": \"test\"}");

        assertServerRejects(api, "7.31.2");
        assertServerRejects(api, "7.31.3");
        declare("own", "{distribution: %s, version: 7.31.4}".formatted(ACME));
        awaitTargets(
                api,
                "own",
                "7.31.4",
                "the package signature was rejected: it was made with another key");
        awaitHost(api, "own", NEXT, NEXT + "+dist." + ACME);

        awaitRollout(api, "plain", "0.164.1", "rolled_back");
        awaitHost(api, "plain", "0.164.1", "0.164.1");
        declare("plain", "{distribution: %s, version: %s}".formatted(ACME, NEXT));
        awaitTargets(api, "plain", NEXT, "the host does not accept the distribution " + ACME);

        assertThat(ApiClient.text(api.get("/releases?distribution=" + ACME), "items.0.version"))
                .isEqualTo("7.31.4");
        assertThat(ApiClient.text(api.get("/distributions"), "items.4.verification"))
                .isEqualTo("public_key");
        assertThat(
                        ApiClient.text(
                                api.get("/artifacts?version=" + NEXT), "items.0.signatureIdentity"))
                .startsWith("key sha256:");
    }

    /** The server trusts two keys and the host only the first. */
    private void publish(Path peers) throws Exception {
        SignedReleases releases = new SignedReleases(folder.resolve("mirror"), upstream);
        releases.publish("0.164.1", peers.resolve(Supervisor.NEXT_COLLECTOR));
        releases.publish("otelcol-k8s", "0.164.1", peers.resolve(Supervisor.NEXT_COLLECTOR));

        KeyPair key = DistributionSite.newKey();
        KeyPair serverOnly = DistributionSite.newKey();
        Files.writeString(folder.resolve("host.pub"), DistributionSite.pem(key));
        Files.writeString(
                folder.resolve("server.pub"),
                DistributionSite.pem(key) + DistributionSite.pem(serverOnly));
        DistributionSite site = new DistributionSite(folder.resolve("mirror/acme"), ACME);
        Path binary = peers.resolve(ACME + "-" + FIRST);
        byte[] program = Files.readAllBytes(binary);
        site.publish(FIRST, program, key);
        // A second build would differ in this string only.
        site.publish(
                NEXT,
                new String(program, StandardCharsets.ISO_8859_1)
                        .replace(FIRST, NEXT)
                        .getBytes(StandardCharsets.ISO_8859_1),
                key);
        Process components =
                new ProcessBuilder(binary.toString(), "components")
                        .redirectOutput(site.componentList(FIRST).toFile())
                        .start();
        assertThat(components.waitFor()).isZero();

        byte[] small = ReleaseMirror.program("linux/amd64");
        DistributionSite.replace(
                site.publish("7.31.2", small, key),
                ReleaseMirror.archive(ACME, Arrays.copyOf(small, small.length + 1)));
        site.publish("7.31.3", small, DistributionSite.newKey());
        site.publish("7.31.4", small, serverOnly);
    }

    private void declare(String fleet, String collector) throws IOException {
        fleets.put(fleet, collector);
        write();
    }

    private void write() throws IOException {
        StringBuilder yaml =
                new StringBuilder(
                        """
                        apiVersion: myriarch.dev/v1alpha1
                        kind: RolloutPolicy
                        metadata: {name: default}
                        spec: {healthWait: 2s, applyTimeout: 120s, onFailure: pause}
                        ---
                        apiVersion: myriarch.dev/v1alpha1
                        kind: RolloutPolicy
                        metadata: {name: endless}
                        spec: {healthWait: 1h, applyTimeout: 120s, onFailure: pause}
                        """);
        fleets.forEach((name, collector) -> {
            String used = name.equals("own") ? processors : "[]";
            yaml.append(
                    """
                    ---
                    apiVersion: myriarch.dev/v1alpha1
                    kind: Fleet
                    metadata: {name: %1$s}
                    spec:
                      selector: {matchAttributes: {site.id: %1$s}}
                      blueprint: %1$s
                      collector: %2$s
                      update: {executor: updater}
                      rollout: {versionPolicy: %5$s}
                    ---
                    apiVersion: myriarch.dev/v1alpha1
                    kind: Blueprint
                    metadata: {name: %1$s}
                    spec:
                      config:
                        receivers: {nop: {}}
                        processors: {%4$s}
                        exporters: {nop: {}}
                        service:
                          telemetry: {metrics: {level: none}}
                          pipelines: {logs: {receivers: [nop], processors: %3$s, exporters: [nop]}}
                    """
                            .formatted(
                                    name,
                                    collector,
                                    used,
                                    used.equals("[]")
                                            ? ""
                                            : "attributes: {actions: [{key: a, action: delete}]}",
                                    collector.contains("distribution: otelcol-k8s,")
                                            ? "endless"
                                            : "default"));
        });
        Files.move(
                Files.writeString(folder.resolve("next.yaml"), yaml),
                Files.createDirectories(folder.resolve("repository")).resolve("all.yaml"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private DevServer startServer() throws IOException {
        HttpServer files =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        folder.resolve("mirror").toRealPath(),
                        SimpleFileServer.OutputLevel.NONE);
        files.start();
        started.push(() -> files.stop(0));
        Path settings =
                Files.writeString(
                        folder.resolve("myriarchd.yaml"),
                        """
                        outbound: {allowedCidrs: [127.0.0.0/8]}
                        releases: {enabled: false}
                        artifacts: {sourceBaseUrl: "%1$s", verify: {trustedRootFile: %2$s}}
                        distributions:
                          - {name: %3$s, baseUrl: "%1$s/acme", publicKeyFile: %4$s}
                        """
                                .formatted(
                                        "http://127.0.0.1:" + files.getAddress().getPort(),
                                        upstream.writeRoot(folder.resolve("root.json")),
                                        ACME,
                                        folder.resolve("server.pub")));
        DevServer server =
                DevServer.withSettings(
                        folder.resolve("repository"), folder.resolve("state"), 0, settings);
        started.push(server);
        return server;
    }

    private void startHost(DevServer server, Path peers, String name, String distributions)
            throws IOException {
        started.push(
                HostUnderTest.start(
                        new HostUnderTest.Setup(
                                folder.resolve(name),
                                peers,
                                "ws://127.0.0.1:%d/v1/opamp".formatted(server.port()),
                                server.enrollmentToken(),
                                folder.resolve("root.json"),
                                name),
                        List.of(),
                        distributions));
    }

    private static Value collector(ApiClient api, String fleet) {
        return ApiClient.at(api.get("/agents?kind=collector&fleet=" + fleet), "items.0")
                .orElse(Value.emptyMapping());
    }

    private void awaitHost(ApiClient api, String fleet, String version, String directory) {
        Path current = folder.resolve(fleet).resolve("collector/current");
        Await.patiently(
                () -> fleet + " runs " + directory + ": " + Json.write(collector(api, fleet)),
                LONG,
                () ->
                        ApiClient.text(collector(api, fleet), "version").equals(version)
                                && ApiClient.at(collector(api, fleet), "hasUpdater")
                                        .equals(Optional.of(Value.of(true)))
                                && Await.attempt(() -> Files.readSymbolicLink(current))
                                        .get()
                                        .equals(Optional.of(Path.of("versions", directory))));
    }

    private static Value rollout(ApiClient api, String fleet) {
        return ApiClient.at(api.get("/rollouts?kind=version&fleet=" + fleet), "items.0")
                .orElse(Value.emptyMapping());
    }

    private static Value awaitRollout(ApiClient api, String fleet, String version, String status) {
        Await.patiently(
                () ->
                        "the rollout to %s is %s: %s"
                                .formatted(version, status, Json.write(rollout(api, fleet))),
                LONG,
                () -> {
                    Value latest = rollout(api, fleet);
                    return ApiClient.text(latest, "toRef").equals(version)
                            && ApiClient.text(latest, "status").equals(status);
                });
        return rollout(api, fleet);
    }

    private static void awaitTargets(ApiClient api, String fleet, String version, String text) {
        Supplier<String> targets =
                () -> {
                    Value latest = rollout(api, fleet);
                    return ApiClient.text(latest, "toRef").equals(version)
                            ? Json.write(
                                    api.get(
                                            "/rollouts/"
                                                    + ApiClient.text(latest, "id")
                                                    + "/targets"))
                            : "";
                };
        Await.patiently(
                () -> text + ": " + targets.get(), LONG, () -> targets.get().contains(text));
    }

    private static void assertServerRejects(ApiClient api, String version) {
        api.answer(
                "/artifacts/actions/prefetch",
                "{\"distribution\": \"%s\", \"version\": \"%s\"}".formatted(ACME, version));
        Supplier<Value> artifacts = () -> api.get("/artifacts?version=" + version);
        Await.patiently(
                () -> version + " is rejected",
                LONG,
                () -> ApiClient.text(artifacts.get(), "items.0.status").equals("failed"));
        assertThat(ApiClient.text(artifacts.get(), "items.0.error"))
                .contains("another key, or for a file with different content");
    }
}
