package dev.myriarch.app.dev;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A host moves between the fleets web and payments, which have different host secrets. Also covers
 * who can download those, and the audit entries.
 */
final class HostMoveServerTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir private Path folder;
    private final TestDatabase database = TestDatabase.create();
    private final HttpClient client = HttpClient.newHttpClient();
    private HttpServer site;
    private DevServer server;
    private ApiClient api;
    private HostWithSecrets host;

    @BeforeEach
    void installAHostInWeb() throws IOException {
        site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        site.start();
        write("served", "web", "waves");
        server = ServerInTest.start(settings(), folder.resolve("served"));
        api = new ApiClient(server.url(), server.credentials().apiToken().reveal());
        Await.until(
                "the published secrets",
                LIMIT,
                () -> text(api.get("/host-secrets"), "items.0.status").equals("published"));
        host =
                new HostWithSecrets(
                        client,
                        server.url(),
                        text(
                                api.answer(
                                        "/enrollment-tokens",
                                        "{\"name\": \"web\", \"fleet\": \"web\"}"),
                                "secret"));
        host.install();
        awaitOnly("web");
        await(() -> myrctl("get host-secrets").matches("(?s).*web +web +published +1 .*"));
    }

    @AfterEach
    void close() {
        client.shutdownNow();
        server.close();
        site.stop(0);
        database.close();
    }

    @Test
    void configurationWaitsWithAdviceAndTheOldSecretLeavesAfterIt() throws IOException {
        write("next", "payments", "immediate");
        assertThat(myrctl("plan next")).contains("myrctl agent credential HOST --fleet payments");
        write("served", "payments", "immediate");

        await(() -> cause().contains(limitCommand("payments")));
        myrctl(limitCommand("payments"));
        await(() -> cause().contains("upgrade the updater"));
        assertThat(host.files).containsExactly("web");
        host.upgradeUpdater();

        awaitOnly("payments");
        Value download = api.get("/audit?action=host_secret.download");
        assertThat(text(download, "items.0.details.collector")).isEqualTo(host.id.toString());
        assertThat(text(download, "items.0.details.names")).isEqualTo("payments");
    }

    @Test
    void revertedMoveEndsItsPausedRolloutAndRestoresTheHost() throws IOException {
        host.upgradeUpdater();
        host.rejectsConfigs = true;
        write("served", "payments", "waves");
        await(() -> text(rollout(), "waiting.text").contains(limitCommand("payments")));
        myrctl(limitCommand("payments"));
        await(() -> text(rollout(), "status").equals("paused"));
        assertThat(host.files).containsExactly("payments", "web");

        host.rejectsConfigs = false;
        write("served", "web", "waves");
        await(() -> text(rollout(), "status").equals("superseded"));
        // The collector is down, and must not wait for a secret that its host has retained.
        await(() -> text(api.get("/agents/" + host.id), "configSync").equals("in_sync"));
        myrctl(limitCommand("web"));
        awaitOnly("web");

        myrctl(limitCommand("payments"));
        write("served", "payments", "waves");
        awaitOnly("payments");
    }

    @Test
    void reenrolledHostReturnsToItsFleetAndReportsDamagedFilesAndAMissingKey() {
        String files =
                "/var/lib/otelcol/collector-state/exporter_otlp_http_main_logs.20261231T041500Z.damaged (1.05 MB)";
        myrctl("agent revoke web-1");
        assertThat(myrctl("get agents")).containsPattern("web-1 .* revoked ");
        assertThat(api.get("/hosts").at("items").elementsOrEmpty()).isEmpty();

        myrctl("agent reenroll web-1 --whole-host");
        host.install();
        awaitOnly("web");
        assertThat(myrctl("get hosts")).doesNotContain("(no key)");
        host.reportDamaged(files);
        host.reportNoSigner();

        await(() -> !text(api.get("/hosts?fleet=web"), "items.0.damagedFiles").isEmpty());
        assertThat(myrctl("get hosts -o wide"))
                .contains(
                        "damaged files were set aside: " + files,
                        "(no key)",
                        "updater: the host has no key");
    }

    @Test
    void hostThatIsInstalledDuringARotationIsReportedAfterTheRolloutStops() throws IOException {
        Files.writeString(folder.resolve("web"), "Wrong-Kettle-42");
        Await.until(
                "the rotation",
                LIMIT,
                () ->
                        text(api.get("/rollouts?hostPackage=secrets"), "items.0.status")
                                .equals("running"));
        String token =
                text(
                        api.answer(
                                "/enrollment-tokens", "{\"name\": \"late\", \"fleet\": \"web\"}"),
                        "secret");
        HostWithSecrets late = new HostWithSecrets(client, server.url(), token);
        late.install();
        String rotation = text(api.get("/rollouts?hostPackage=secrets"), "items.0.id");
        myrctl("rollout pause --yes " + rotation);
        assertThat(myrctl("describe rollout " + rotation))
                .contains("Hosts installed during this rollout keep its value");
        assertThat(myrctl("get host-secrets"))
                .contains("new hosts get none")
                .doesNotContain("still on");

        host = late;
        await(() -> myrctl("get host-secrets").contains("The new value is still on 1 host"));
    }

    @Test
    void everyDownloadOfSecretsIsAuditedOrFails() throws Exception {
        String token = enrollmentToken(api, "direct");

        assertThat(download(token)).isEqualTo(200);

        Value entries = api.get("/audit?action=host_secret.download");
        assertThat(entries.at("items").elementsOrEmpty())
                .extracting(each -> text(each, "details.with"))
                .containsExactly("enrollment token", "host credential");
        assertThat(text(entries, "items.0.sourceIp")).isNotEmpty();
        assertThat(Json.write(entries))
                .doesNotContain(token, Files.readString(folder.resolve("web")).strip());
        int _ =
                database.database()
                        .update(
                                "ALTER TABLE audit_events ADD CHECK (action <> 'host_secret.download') NOT VALID",
                                Jdbc.Binder.NONE);
        assertThat(download(token)).isEqualTo(503);
    }

    @Test
    void revokedApiTokenEndsItsEnrollmentTokensAndDisconnectsNoHost() throws Exception {
        Value ci = api.answer("/tokens", "{\"name\": \"ci\", \"role\": \"admin\"}");
        Value job =
                new ApiClient(server.url(), text(ci, "secret"))
                        .answer("/tokens", "{\"name\": \"job\", \"role\": \"admin\"}");
        ApiClient asJob = new ApiClient(server.url(), text(job, "secret"));
        String unused = enrollmentToken(asJob, "unused");
        String installer = enrollmentToken(asJob, "installer");
        String pods = enrollmentToken(asJob, "pods");
        String unrelated = enrollmentToken(api, "unrelated");
        HostWithSecrets installed = new HostWithSecrets(client, server.url(), installer);
        installed.install();
        installed.poll();
        HostWithSecrets pod = new HostWithSecrets(client, server.url(), pods);
        // It has no secret files, so it must not run the configuration.
        pod.rejectsConfigs = true;
        pod.poll();
        assertThat(asJob.post("/gitops/actions/sync")).isBetween(200, 202);

        assertThat(myrctl("token revoke ci --dry-run"))
                .contains("would revoke API token job", "would expire enrollment token installer");
        assertThat(asJob.status("/tokens")).isEqualTo(200);
        // This leaves the same rows as a revocation by an earlier release.
        assertThat(myrctl("token revoke ci --keep-enrollment-tokens"))
                .contains("kept enrollment token unused");
        assertThat(download(unused)).isEqualTo(200);
        assertThat(myrctl("token list --enrollment").lines())
                .filteredOn(line -> line.contains("created with a revoked API token"))
                .hasSize(3);

        assertThat(myrctl("token revoke " + text(ci, "token.id")))
                .contains(
                        "revoked enrollment token unused",
                        "expired enrollment token installer",
                        "still valid: 1 host credential, with access to the secrets of fleet web",
                        "kept enrollment token pods",
                        "not undone: gitops.sync, 1 time");

        await(() -> download(unused) == 401 && download(installer) == 401);
        assertThat(download(unrelated)).isEqualTo(200);
        installed.poll();
        pod.poll();
    }

    private static String enrollmentToken(ApiClient creator, String name) {
        return text(
                creator.answer(
                        "/enrollment-tokens",
                        "{\"name\": \"%s\", \"fleet\": \"web\"}".formatted(name)),
                "secret");
    }

    private int download(String token) {
        return client.sendAsync(
                        HttpRequest.newBuilder(server.url().resolve("/v1/opamp/host-secrets"))
                                .header("Authorization", "Bearer " + token)
                                .POST(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    private String limitCommand(String fleet) {
        return "agent credential %s --fleet %s".formatted(host.id, fleet);
    }

    private String myrctl(String command) {
        CommandRun run =
                CommandRun.in(
                        folder,
                        Map.of(
                                "MYRCTL_SERVER",
                                server.url().toString(),
                                "MYRCTL_TOKEN",
                                server.credentials().apiToken().reveal()),
                        command.split(" "));
        assertThat(run.out()).as(run.transcript()).isNotEmpty();
        return run.out();
    }

    private String cause() {
        return text(api.get("/agents/" + host.id), "summary.cause");
    }

    private Value rollout() {
        String id = text(api.get("/rollouts?fleet=payments"), "items.0.id");
        return id.isEmpty() ? Value.emptyMapping() : api.get("/rollouts/" + id);
    }

    private void awaitOnly(String fleet) {
        await(() ->
                host.config.contains(HostSecretNames.reference(fleet))
                        && host.files.equals(Set.of(fleet))
                        && text(api.get("/agents/" + host.id), "configSync").equals("in_sync"));
    }

    private void await(BooleanSupplier condition) {
        Await.patiently(
                () -> "%s %s%n%s".formatted(host.files, cause(), myrctl("get rollouts")),
                LIMIT,
                () -> {
                    host.poll();
                    return condition.getAsBoolean();
                });
    }

    private void write(String directory, String member, String joining) throws IOException {
        StringBuilder objects =
                new StringBuilder(
                        """
                        apiVersion: myriarch.dev/v1alpha1
                        kind: RolloutPolicy
                        metadata: {name: default}
                        spec: {healthWait: 1s, joining: %s}
                        """
                                .formatted(joining));
        for (String fleet : List.of("web", "payments")) {
            objects.append(
                    """
                    ---
                    apiVersion: myriarch.dev/v1alpha1
                    kind: Blueprint
                    metadata: {name: %1$s}
                    spec:
                      config:
                        receivers: {nop: {}}
                        exporters: {otlp_http: {endpoint: "https://backend.example.com", headers: {key: "%2$s"}}}
                        service: {pipelines: {logs: {receivers: [nop], exporters: [otlp_http]}}}
                    ---
                    apiVersion: myriarch.dev/v1alpha1
                    kind: Fleet
                    metadata: {name: %1$s}
                    spec: {blueprint: %1$s, selector: {matchAttributes: {host.name: %3$s}}}
                    """
                            .formatted(
                                    fleet,
                                    HostSecretNames.reference(fleet),
                                    fleet.equals(member) ? "web-1" : "other"));
        }
        CommandRun.write(folder, directory + "/all.yaml", objects.toString());
    }

    private Path settings() throws IOException {
        return Files.writeString(
                folder.resolve("myriarchd.yaml"),
                """
                database: {dsn: "%1$s"}
                rollouts: {planInterval: 1s, tickInterval: 1s}
                releases: {enabled: false, githubApiUrl: "%2$s", rawBaseUrl: "%2$s"}
                artifacts: {sourceBaseUrl: "%2$s", verify: {tufRepositoryUrl: "%2$s"}}
                hosts:
                  secretsKeyFile: "%3$s"
                  secretsSettleTime: 1s
                  secrets: [{name: web, file: "%4$s", fleets: [web]}, {name: payments, file: "%5$s", fleets: [payments]}]
                """
                        .formatted(
                                MigrateCommandPgTest.dsn(database.url()),
                                "http://127.0.0.1:" + site.getAddress().getPort(),
                                Files.writeString(folder.resolve("key"), "k7".repeat(16)),
                                Files.writeString(folder.resolve("web"), "Amber-Kettle-41"),
                                Files.writeString(folder.resolve("payments"), "Olive-Teapot-72")));
    }
}
