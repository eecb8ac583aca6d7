package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.server.ProductionServer;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.lib.base.Value;
import dev.myriarch.sim.Population;
import dev.myriarch.sim.Profile;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server whose repository is on a Git server, told of pushes by webhooks only. */
final class GitServerPgTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String TOKEN = "myra_" + "t".repeat(32);
    private static final String SECRET = "the secret of the hook";
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: p}
            spec: {maxConcurrent: %d}
            """;

    @TempDir private Path folder;

    private final TestDatabase database = TestDatabase.create();
    private final TestCertificate authority = TestCertificate.authority("authority");
    private final HttpClient client = HttpClient.newHttpClient();
    private GitRepository repository;
    private GitHttpServer git;

    @BeforeEach
    void start() {
        repository = GitRepository.in(folder.resolve("served/fleet"), GitServerPgTest.class);
        git = new GitHttpServer(folder.resolve("served"), authority.issue("server"));
    }

    @AfterEach
    void stop() {
        git.close();
        client.shutdownNow();
        database.close();
    }

    private Config config() throws IOException {
        authority.writeCertificate(folder, "authority");
        Files.writeString(folder.resolve("dsn"), MigrateCommandPgTest.dsn(database.url()));
        Files.writeString(folder.resolve("token"), TOKEN);
        Files.writeString(folder.resolve("hook"), SECRET);
        Files.writeString(folder.resolve("git"), git.token());
        Path file =
                Files.writeString(
                        folder.resolve("myriarchd.yaml"),
                        """
                        server:
                          listenAddr: "127.0.0.1:0"
                          metricsListenAddr: ""
                          publicUrl: https://myriarch.example
                          shutdownTimeout: 5s
                          tls: {terminatedUpstream: true}
                        database: {dsnFile: %1$s/dsn}
                        releases: {enabled: false}
                        gitops:
                          repoUrl: %2$s
                          pollInterval: 1h
                          webhookSecretFile: %1$s/hook
                          auth: {username: myriarch, tokenFile: %1$s/git, caFile: %1$s/authority.crt}
                        outbound: {allowedCidrs: ["127.0.0.0/8", "::1/128"]}
                        auth: {bootstrapAdmin: {enabled: true, apiTokenFile: %1$s/token}}
                        """
                                .formatted(folder, git.url("fleet/.git")));
        return ConfigFiles.load(Mode.PRODUCTION, Optional.of(file));
    }

    /**
     * @param commit empty: the forge does not name it
     */
    private void push(ProductionServer server, String commit) throws Exception {
        HttpRequest hook =
                HttpRequest.newBuilder(
                                URI.create("http://" + server.address() + "/api/v1/gitops/webhook"))
                        .header("X-Gitlab-Token", SECRET)
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        "{\"ref\":\"refs/heads/main\",\"after\":\"%s\"}"
                                                .formatted(commit)))
                        .build();
        assertThat(client.send(hook, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(202);
    }

    private static void awaitApplied(ApiClient api, String commit) {
        Await.until(
                "the commit to be applied",
                SOON,
                () -> {
                    Value status = api.get("/gitops/status");
                    return ApiClient.text(status, "appliedCommit.sha").equals(commit)
                            && ApiClient.text(status, "state").equals("ok");
                });
    }

    @Test
    void pushesAreAppliedAndAFaultKeepsWhatIsActive() throws Exception {
        String first = repository.commit("p.yaml", POLICY.formatted(1));
        try (ProductionServer server = ProductionServer.start(config(), InstantSource.system())) {
            ApiClient api = new ApiClient(URI.create("http://" + server.address()), TOKEN);
            awaitApplied(api, first);

            git.refuse(500);
            String second = repository.commit("p.yaml", POLICY.formatted(2));
            push(server, second);
            Await.until(
                    "the reason in the status",
                    SOON,
                    () ->
                            ApiClient.text(api.get("/gitops/status"), "message")
                                    .equals("localhost returned server error 500"));
            Value status = api.get("/gitops/status");
            assertThat(ApiClient.text(status, "state")).isEqualTo("error");
            assertThat(ApiClient.text(status, "appliedCommit.sha")).isEqualTo(first);
            assertThat(ApiClient.text(status, "issues.0.code")).isEqualTo("sync_failed");

            // Nobody tells of it again: the commit is still awaited.
            git.mend();
            awaitApplied(api, second);
            assertThat(ApiClient.text(api.get("/gitops/syncs"), "items.0.commit.author"))
                    .isEqualTo("Test");
        }
    }

    /** A balancer brings a webhook to any replica, and only the leader reads the repository. */
    @Test
    void aReplicaThatDoesNotLeadLetsTheLeaderReadWhatWasPushed() throws Exception {
        String first = repository.commit("p.yaml", POLICY.formatted(1));
        Config config = config();
        try (ProductionServer leader = ProductionServer.start(config, InstantSource.system())) {
            awaitApplied(new ApiClient(URI.create("http://" + leader.address()), TOKEN), first);
            try (ProductionServer other = ProductionServer.start(config, InstantSource.system())) {
                ApiClient api = new ApiClient(URI.create("http://" + other.address()), TOKEN);
                Value info = api.get("/system/info");
                assertThat(ApiClient.text(info, "leaderId"))
                        .isNotEqualTo(ApiClient.text(info, "replicaId"));

                String named = repository.commit("p.yaml", POLICY.formatted(2));
                push(other, named);
                awaitApplied(api, named);

                String unnamed = repository.commit("p.yaml", POLICY.formatted(3));
                push(other, "");
                awaitApplied(api, unnamed);
            }
        }
    }

    /** Forges tell of a push before each of their servers knows it. */
    @Test
    void aCommitThatIsNotThereYetIsWaitedFor() throws Exception {
        String first = repository.commit("p.yaml", POLICY.formatted(1));
        try (ProductionServer server = ProductionServer.start(config(), InstantSource.system())) {
            ApiClient api = new ApiClient(URI.create("http://" + server.address()), TOKEN);
            awaitApplied(api, first);
            repository.git("checkout", "--quiet", "-b", "next");
            String second = repository.commit("p.yaml", POLICY.formatted(2));
            git.takeRequests();

            push(server, second);
            Await.until("a look that finds nothing", SOON, () -> !git.takeRequests().isEmpty());
            repository.git("branch", "--force", "main", "next");

            awaitApplied(api, second);
        }
    }

    @Test
    void whatWasAppliedStaysWhenNothingIsToBeRead() throws Exception {
        String first = repository.commit("p.yaml", POLICY.formatted(1));
        Config config = config();
        try (ProductionServer server = ProductionServer.start(config, InstantSource.system())) {
            awaitApplied(new ApiClient(URI.create("http://" + server.address()), TOKEN), first);
        }
        repository.commit("p.yaml", POLICY.formatted(2));
        git.takeRequests();
        Path file = folder.resolve("myriarchd.yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("repoUrl: " + git.url("fleet/.git"), "enabled: false"));

        Config withoutGit = ConfigFiles.load(Mode.PRODUCTION, Optional.of(file));
        try (ProductionServer server = ProductionServer.start(withoutGit, InstantSource.system())) {
            ApiClient api = new ApiClient(URI.create("http://" + server.address()), TOKEN);
            assertThat(api.post("/gitops/actions/sync")).isEqualTo(409);
            Value status = api.get("/gitops/status");
            assertThat(ApiClient.text(status, "state")).isEqualTo("ok");
            assertThat(ApiClient.text(status, "appliedCommit.sha")).isEqualTo(first);
            assertThat(ApiClient.text(status, "source")).isEqualTo("none: gitops.enabled is false");
            assertThat(api.status("/rollout-policies/p")).isEqualTo(200);
        }
        assertThat(git.takeRequests()).isEmpty();
    }

    /** Also when the Git server is away: the page says so, and agents keep what they have. */
    @Test
    void aDevelopmentServerReadsItWhenItIsNamed() throws Exception {
        git.refuse(500);
        String first = repository.commit("p.yaml", POLICY.formatted(1));
        String url = git.url("fleet/.git");
        config();
        Path file = folder.resolve("myriarchd.yaml");
        String withoutAddress = Files.readString(file).replace("repoUrl: " + url, "branch: main");
        Files.writeString(file, withoutAddress);
        DevOptions options =
                DevOptions.check(
                        new DevOptions.Given(
                                new DevOptions.Address(Optional.of("127.0.0.1:0"), false),
                                Optional.of(url),
                                Optional.empty(),
                                true,
                                Optional.of(file),
                                new ConfigFiles.Sources(
                                        Optional.empty(), Optional.empty(), Optional.empty()),
                                Population.of(new Profile(0, Optional.empty(), 1, List.of()), 0),
                                Optional.empty()),
                        folder.resolve("nowhere"));
        try (DevServer server = DevServer.start(options, InstantSource.system(), () -> {})) {
            ApiClient api = new ApiClient(server.url(), server.credentials().apiToken().reveal());
            Await.until(
                    "the reason in the status",
                    SOON,
                    () -> ApiClient.text(api.get("/gitops/status"), "state").equals("error"));
            git.mend();
            assertThat(api.post("/gitops/actions/sync")).isEqualTo(202);
            awaitApplied(api, first);
        }
    }
}
