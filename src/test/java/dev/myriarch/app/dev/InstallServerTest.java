package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.scenario.ClusterUnderTest;
import dev.myriarch.delivery.install.InstallPlan;
import dev.myriarch.delivery.install.InstallPlanFormat;
import dev.myriarch.distribution.artifact.io.PackagedInstallers;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a new host asks for, on a whole server: the installer, the plan, and the files in it. */
final class InstallServerTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String VERSION = "0.162.0";
    private static final String SUPERVISOR = "0.162.1";
    private static final String NAME = "myriarch-updater_0.1.0_linux_amd64.tar.gz";
    private static final String HOST = "{\"os\":\"linux\",\"arch\":\"x86_64\"%s}";
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final ReleaseMirror MIRROR = ReleaseMirror.start();
    private static final TestCertificate AUTHORITY = TestCertificate.authority("private");

    @TempDir private static Path folder;
    private static DevServer server;
    private static HttpClient client;

    /** The settings that all replicas share. */
    private static String artifacts;

    @BeforeAll
    static void start() throws IOException {
        Path bundles =
                PackagedInstallers.build(
                        Files.writeString(folder.resolve(NAME), "the installer"),
                        PackagedInstallers.EC);
        byte[] program = ReleaseMirror.program("linux/amd64");
        MIRROR.release(VERSION, "linux/amd64", program);
        MIRROR.put(
                "cmd/opampsupervisor/v%1$s/opampsupervisor_%1$s_linux_amd64".formatted(SUPERVISOR),
                program,
                SUPERVISOR);
        artifacts =
                """
                outbound: {allowedCidrs: [127.0.0.1/32, "::1/128"]}
                artifacts:
                  sourceBaseUrl: %s
                  allowInsecureSource: true
                  verify: {trustedRootFile: "%s"}
                """
                        .formatted(
                                MIRROR.url(),
                                MIRROR.authority().writeRoot(folder.resolve("root.json")));
        Path file =
                Files.writeString(
                        folder.resolve("myriarchd.yaml"),
                        """
                        database: {dsn: "%s"}
                        install: {bundleDir: "%s", caFile: "%s"}
                        %s
                        """
                                .formatted(
                                        MigrateCommandPgTest.dsn(DATABASE.url()),
                                        bundles,
                                        Files.writeString(
                                                folder.resolve("ca.pem"),
                                                AUTHORITY.pem() + AUTHORITY.keyPem()),
                                        artifacts));
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        repository.replace(
                "fleets/fleets.yaml",
                "  blueprint: linux-host\n",
                "  blueprint: linux-host\n  collector: {version: %s}\n  update: {executor: updater}\n  host: {supervisorVersion: %s}\n"
                        .formatted(VERSION, SUPERVISOR));
        server = ServerInTest.start(file, repository.folder());
        client = HttpClient.newHttpClient();
    }

    @AfterAll
    static void stop() {
        client.shutdownNow();
        server.close();
        MIRROR.close();
        DATABASE.close();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request, String token) {
        try {
            return client.send(
                    request.timeout(LIMIT).header("Authorization", "Bearer " + token).build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError("no answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private static HttpRequest.Builder post(String path, String body) {
        return HttpRequest.newBuilder(server.url().resolve("/api/v1" + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
    }

    private static HttpResponse<String> get(URI uri, String token) {
        return send(HttpRequest.newBuilder(uri), token);
    }

    private static HttpResponse<String> plan(String more, String token) {
        return send(post("/install/plan", HOST.formatted(more)), token);
    }

    private static String enrollmentToken() {
        return server.credentials().enrollmentToken().reveal();
    }

    private static String code(HttpResponse<String> answer) {
        return ApiClient.text(Json.read(answer.body()), "issues.0.code");
    }

    /** As if the tracker had seen the release. */
    private static void publish(String distribution, String version) {
        int added =
                DATABASE.database()
                        .update(
                                """
                                INSERT INTO releases (distribution, version, version_major,
                                  version_minor, version_patch, prerelease, tag, url, published_at,
                                  found_at, updated_at)
                                VALUES (?, ?, 0, 162, 0, false, 'v', '', now(), now(), now())
                                """,
                                parameters -> parameters.text(distribution).text(version));
        assertThat(added).isEqualTo(1);
    }

    @Test
    void aHostGetsWhatItInstallsUntilItsTokenIsRevoked() throws IOException {
        Await.until(
                "the planner has seen the fleet",
                LIMIT,
                () -> code(plan("", enrollmentToken())).equals("unknown_version"));
        publish("otelcol-contrib", VERSION);
        assertThat(code(plan("", enrollmentToken()))).isEqualTo("unknown_supervisor_version");
        publish("opampsupervisor", SUPERVISOR);

        HttpResponse<String> first = plan("", enrollmentToken());
        assertThat(first.statusCode()).as(first.body()).isEqualTo(503);
        assertThat(code(first)).isEqualTo("preparing");
        assertThat(first.headers().firstValue("Retry-After")).contains("10");

        Value created =
                Json.read(
                        send(
                                        post("/enrollment-tokens", "{\"name\":\"new hosts\"}"),
                                        server.credentials().apiToken().reveal())
                                .body());
        String token = ApiClient.text(created, "secret");
        HttpResponse<String> answer =
                Await.present(
                        "a plan",
                        LIMIT,
                        () ->
                                Optional.of(plan("", token))
                                        .filter(each -> each.statusCode() == 200));
        assertThat(answer.headers().firstValue("Vary")).contains("Accept");
        InstallPlan plan = InstallPlanFormat.parse(answer.body().getBytes(StandardCharsets.UTF_8));
        assertThat(plan.fleet()).isEqualTo("linux-hosts");
        assertThat(plan.endpoint()).isEqualTo("ws://" + server.url().getAuthority() + "/v1/opamp");
        assertThat(plan.installUpdater()).isTrue();
        assertThat(plan.supervisor().version()).hasToString(SUPERVISOR);
        HttpResponse<String> json =
                send(
                        post("/install/plan", HOST.formatted(""))
                                .header("Accept", "application/json"),
                        token);
        assertThat(ApiClient.text(Json.read(json.body()), "collector.url"))
                .isEqualTo(plan.collector().url());

        for (InstallPlan.File file : new InstallPlan.File[] {plan.collector(), plan.supervisor()}) {
            String grant = file.grant().reveal();
            assertThat(get(URI.create(file.url()), grant).statusCode()).isEqualTo(200);
            assertThat(get(URI.create(file.url() + ".sha256"), grant).body())
                    .matches("[0-9a-f]{64}  \\S+\n");
        }

        HttpRequest.Builder revocation =
                HttpRequest.newBuilder(
                                server.url()
                                        .resolve(
                                                "/api/v1/enrollment-tokens/"
                                                        + ApiClient.text(created, "token.id")))
                        .DELETE();
        URI here = URI.create(plan.collector().url());
        String grant = plan.collector().grant().reveal();
        try (ClusterUnderTest cluster =
                new ClusterUnderTest(
                        Files.createDirectory(folder.resolve("other")), DATABASE.url(), "10s")) {
            Files.writeString(cluster.config(), artifacts, StandardOpenOption.APPEND);
            Map<String, String> sameFleets =
                    Map.of("MYRIARCH_GITOPS_REPO_URL", "dir:" + folder.resolve("repository"));
            URI there = cluster.start("other", sameFleets).url().resolve(here.getPath());
            assertThat(get(there, grant).statusCode()).isEqualTo(200);
            assertThat(get(there, plan.supervisor().grant().reveal()).statusCode()).isEqualTo(401);

            assertThat(send(revocation, server.credentials().apiToken().reveal()).statusCode())
                    .isEqualTo(204);

            assertThat(get(there, grant).statusCode()).isEqualTo(401);
            assertThat(get(here, grant).statusCode()).isEqualTo(401);
        }
        Await.until("the token is refused", LIMIT, () -> plan("", token).statusCode() == 401);
    }

    /** Without any settings: it ends before they are read, and long before a database is asked. */
    @Test
    void productionRefusesTheUncheckedDirectoryOfADeveloper() {
        CommandRun run = CommandRun.of("serve", "--install-bundle-dir", folder.toString());
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("for myriarchd dev only");
    }

    @Test
    void whatIsWrongWithAHostIsNamed() {
        assertThat(plan("", "myre_" + "x".repeat(32)).statusCode()).isEqualTo(401);
        assertThat(plan("", server.credentials().apiToken().reveal()).statusCode()).isEqualTo(401);
        HttpResponse<String> several =
                plan(
                        ",\"attributes\":{\"site.id\":\" 1\",\"labels.team\":\"x\"},\"fleet\":\"A B\",\"collectorVersion\":\"latest\"",
                        enrollmentToken());
        assertThat(several.statusCode()).isEqualTo(422);
        assertThat(several.body())
                .contains(
                        "attributes.site.id", "unknown_attribute", "\"fleet\"", "collectorVersion");
        assertThat(code(plan(",\"fleet\":\"windows-hosts\"", enrollmentToken())))
                .isEqualTo("fleet_mismatch");
        assertThat(plan(",\"token\":\"x\"", enrollmentToken()).statusCode()).isEqualTo(400);
        String large = ",\"fleet\":\"%s\"".formatted("x".repeat(16 << 10));
        assertThat(plan(large, enrollmentToken()).statusCode()).isEqualTo(413);
    }

    @Test
    void aPersonGetsTheCommandAndTheHostTheInstallerThatItNames() {
        String wanted =
                "{\"variant\":\"lab\",\"allow\":[\"updater\"],\"attributes\":{\"site.type\":\"store\",\"site.id\":\"1\"}}";
        String apiToken = server.credentials().apiToken().reveal();
        HttpResponse<String> commands =
                Await.present(
                        "commands",
                        LIMIT,
                        () ->
                                Optional.of(send(post("/install/commands", wanted), apiToken))
                                        .filter(each -> each.statusCode() == 200));
        Value body = Json.read(commands.body());
        String hash = Sha256.hex("the installer");
        assertThat(ApiClient.text(body, "commands.0.bundle.sha256")).isEqualTo(hash);
        assertThat(ApiClient.text(body, "commands.0.command"))
                .contains(
                        "'" + server.url() + "'", "'" + hash + "'", "--insecure", "--updater-key");
        String bootstrap =
                get(server.url().resolve("/api/v1/install/bundles/bootstrap.sh"), "none").body();
        assertThat(bootstrap).contains(AUTHORITY.pem()).doesNotContain("PRIVATE KEY");
        assertThat(ApiClient.text(body, "commands.0.command"))
                .startsWith("sudo ")
                .contains(bootstrap, " <<'MYRIARCH_TOKEN_END'\n");
        String oneLine =
                send(
                                post(
                                        "/install/commands",
                                        "{\"oneLine\":true," + wanted.substring(1)),
                                apiToken)
                        .body();
        assertThat(ApiClient.text(Json.read(oneLine), "commands.0.command"))
                .hasLineCount(1)
                .contains(Sha256.hex(bootstrap));
        assertThat(ApiClient.text(body, "version")).isEqualTo("0.1.0");

        URI bundle = server.url().resolve("/api/v1/install/bundles/" + NAME);
        HttpResponse<String> archive = get(bundle, enrollmentToken());
        assertThat(archive.body()).isEqualTo("the installer");
        assertThat(archive.headers().map())
                .containsEntry("etag", List.of("\"sha256-" + hash + "\""))
                .containsEntry("cache-control", List.of("private, no-store"));
        HttpResponse<String> part =
                send(
                        HttpRequest.newBuilder(bundle).header("Range", "bytes=4-8"),
                        enrollmentToken());
        assertThat(part.statusCode()).isEqualTo(206);
        assertThat(part.body()).isEqualTo("insta");
        assertThat(get(bundle, apiToken).statusCode()).isEqualTo(401);
        URI other = URI.create(bundle.toString().replace("0.1.0", "0.2.0"));
        assertThat(get(other, enrollmentToken()).statusCode()).isEqualTo(404);
        assertThat(get(server.url().resolve("/api/v1/install/bundles"), apiToken).body())
                .contains("\"source\":\"directory\"", "\"status\":\"ready\"");
        assertThat(get(server.url().resolve("/metrics"), apiToken).body())
                .contains("myriarch_install_bundle_downloads_total{result=\"ok\"} 2");
    }
}
