package dev.myriarch.app.dev;

import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A development server with simulated agents that polls the quickstart from a Git server. */
final class QuickstartInGit implements AutoCloseable {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              waves:
                - {name: canary, count: 1}
                - {name: all, percent: 100, requireApproval: true}
              healthWait: 1s
              dataFlow: {enabled: false}
            """;

    private final Path folder;
    private final QuickstartCopy files;
    private final GitRepository repository;
    private final GitHttpServer git;
    private final DevServer server;

    QuickstartInGit(Path folder, Class<?> test) throws IOException {
        this(folder, test, "");
    }

    /** With the quickstart in this directory of the repository {@code served/fleet}. */
    QuickstartInGit(Path folder, Class<?> test, String path) throws IOException {
        this.folder = folder;
        Path root = folder.resolve("served/fleet");
        Files.createDirectories(root.resolve(path).getParent());
        files = QuickstartCopy.in(root.resolve(path));
        files.write("policies/default.yaml", POLICY);
        repository = GitRepository.in(root, test);
        repository.commit("Initial fleet");
        TestCertificate ca = TestCertificate.authority("ca");
        ca.writeCertificate(folder, "ca");
        git = new GitHttpServer(folder.resolve("served"), ca.issue("server"));
        Files.writeString(folder.resolve("token"), git.token());
        Path settings = Files.writeString(folder.resolve("myriarchd.yaml"), settings(folder, path));
        server =
                DevServer.withSettings(
                        git.url("fleet/.git"), folder.resolve("state"), 24, settings);
        try {
            Await.until(
                    "the agents to have a configuration",
                    SOON,
                    () -> total("/agents?configSync=in_sync&configSync=failed") == 24);
        } catch (AssertionError | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    private static String settings(Path folder, String path) {
        return """
        gitops:
          pollInterval: 1s
          path: "%2$s"
          uiRepoWebUrl: "https://git.example/fleet/-/blob/{commit}/{path}"
          auth: {username: myriarch, tokenFile: %1$s/token, caFile: %1$s/ca.crt}
        rollouts: {planInterval: 1s, tickInterval: 1s}
        outbound: {allowedCidrs: ["127.0.0.0/8", "::1/128"]}
        """
                .formatted(folder, path);
    }

    GitRepository repository() {
        return repository;
    }

    DevServer server() {
        return server;
    }

    ApiClient api() {
        return new ApiClient(server.url(), server.apiToken());
    }

    /** Runs myrctl against this server, as a script does. */
    CommandRun myrctl(String arguments) {
        return CommandRun.in(folder, environment(), arguments.split(" "));
    }

    CommandRun myrctlOnTerminal(String arguments) {
        return CommandRun.typing(folder, environment(), "", arguments.split(" "));
    }

    private Map<String, String> environment() {
        return Map.of("MYRCTL_SERVER", server.url().toString(), "MYRCTL_TOKEN", server.apiToken());
    }

    void edit(String file, String old, String replacement) {
        files.replace(file, old, replacement);
    }

    /** Commits the edits and waits until the server has synced them; returns the hash. */
    String commit(String message) {
        String sha = repository.commit(message);
        Await.until(
                "the commit to be synced", SOON, () -> api().find("/commits/" + sha).isPresent());
        return sha;
    }

    /** Waits until this many rollouts await approval. */
    void awaitApprovals(int rollouts) {
        Await.until(
                rollouts + " rollouts to await approval",
                SOON,
                () -> total("/rollouts?status=waiting_approval") == rollouts);
    }

    private long total(String list) {
        return Long.parseLong(Json.write(ApiClient.at(api().get(list), "total").orElseThrow()));
    }

    @Override
    public void close() {
        server.close();
        git.close();
    }
}
