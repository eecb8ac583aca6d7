package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A real etcd, Kubernetes API server and controller manager on loopback, from the programs on the
 * path. There is no node; see {@link PodStatusWriter}. Requests are thread-safe.
 */
final class ControlPlane implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Path folder;
    private final TestAuthority authority;
    private final HttpClient client;
    private final String token = UUID.randomUUID().toString();
    private final URI url = URI.create("https://127.0.0.1:" + ListenPorts.next());
    private final List<ProcessUnderTest> processes = new ArrayList<>();

    private ControlPlane(Path folder) {
        this.folder = folder;
        authority = new TestAuthority(folder);
        client = authority.client().build();
    }

    /** Returns when the API server is ready. */
    static ControlPlane start(Path folder) throws IOException {
        ControlPlane plane = new ControlPlane(Files.createDirectories(folder));
        plane.writeCredentials();
        plane.startPrograms();
        return plane;
    }

    private void writeCredentials() throws IOException {
        authority.writeServerFiles(folder);
        Files.writeString(folder.resolve("tokens.csv"), token + ",admin,1,system:masters\n");
        Files.writeString(
                kubeconfig(),
                """
                clusters: [{name: test, cluster: {server: "%s", certificate-authority: "%s"}}]
                users: [{name: admin, user: {token: %s}}]
                contexts: [{name: test, context: {cluster: test, user: admin}}]
                current-context: test
                """
                        .formatted(url, authority.file(), token));
    }

    private void startPrograms() {
        String etcd = "http://127.0.0.1:" + ListenPorts.next();
        String peers = "http://127.0.0.1:" + ListenPorts.next();
        run(
                "etcd",
                "--data-dir=etcd",
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers);
        ProcessUnderTest apiServer =
                run(
                        "kube-apiserver",
                        "--etcd-servers=" + etcd,
                        "--bind-address=127.0.0.1",
                        "--advertise-address=127.0.0.1",
                        "--endpoint-reconciler-type=none",
                        "--secure-port=" + url.getPort(),
                        "--tls-cert-file=server.crt",
                        "--tls-private-key-file=server.key",
                        "--token-auth-file=tokens.csv",
                        "--authorization-mode=RBAC",
                        "--disable-admission-plugins=ServiceAccount",
                        "--service-account-issuer=https://localhost",
                        "--service-account-key-file=server.crt",
                        "--service-account-signing-key-file=server.key",
                        "--service-cluster-ip-range=10.96.0.0/24");
        Await.patiently(
                () -> "the API server is ready",
                LIMIT,
                () -> {
                    assertThat(apiServer.process().isAlive()).as("%s", apiServer.errors()).isTrue();
                    return answers("/readyz");
                });
        run(
                "kube-controller-manager",
                "--kubeconfig=" + kubeconfig(),
                "--controllers=deployment,replicaset,statefulset",
                "--leader-elect=false",
                "--secure-port=0");
    }

    private ProcessUnderTest run(String... command) {
        processes.add(
                FailureLogs.add(
                        command[0], ProcessUnderTest.start(List.of(command), folder, Map.of())));
        return processes.getLast();
    }

    Path kubeconfig() {
        return folder.resolve("kubeconfig");
    }

    boolean answers(String path) {
        return Await.attempt(() -> send("GET", path, "application/json", "")).get().isPresent();
    }

    Value get(String path) {
        return Json.read(send("GET", path, "application/json", ""));
    }

    /** Adds an object to the collection at {@code path}. */
    void create(String path, String yaml) {
        String _ = send("POST", path, "application/yaml", yaml);
    }

    void patch(String path, String json) {
        String _ = send("PATCH", path, "application/merge-patch+json", json);
    }

    private String send(String method, String path, String type, String body) {
        HttpRequest request =
                HttpRequest.newBuilder(url.resolve(path))
                        .timeout(LIMIT)
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", type)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try {
            HttpResponse<String> response =
                    client.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() / 100 != 2) {
                throw new IOException(method + " " + path + " answered " + response.body());
            }
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void close() {
        processes.reversed().forEach(ProcessUnderTest::close);
        client.shutdownNow();
    }
}
