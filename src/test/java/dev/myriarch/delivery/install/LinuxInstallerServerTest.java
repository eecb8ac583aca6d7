package dev.myriarch.delivery.install;

import static dev.myriarch.delivery.install.InstallServer.VERSION;
import static dev.myriarch.delivery.install.InstallServer.bytes;
import static dev.myriarch.delivery.install.InstallServer.problem;
import static dev.myriarch.delivery.install.InstallServer.redirect;
import static dev.myriarch.delivery.install.InstallServer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.install.LinuxInstaller.Result;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.testing.DistributionSite;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.updater.disk.RealDisk;
import dev.myriarch.updater.install.BuildIds;
import dev.myriarch.updater.install.Versions;
import dev.myriarch.updater.settings.UpdateRules;
import dev.myriarch.updater.settings.UpdaterSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * deploy/scripts/install-linux.sh against a server that keeps the rules, and one that breaks them.
 */
class LinuxInstallerServerTest {
    private InstallServer server;
    private LinuxInstaller installer;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Skip.unlessInstalled("dash", LinuxInstallerServerTest.class);
        Skip.unlessInstalled("curl", LinuxInstallerServerTest.class);
        server = new InstallServer();
        installer = new LinuxInstaller(folder, server);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void installsWhatTheServerSaysAndNothingTheSecondTime() throws IOException {
        Path unpacked = installer.updater().resolve("bin/myriarch-updater");
        Files.setPosixFilePermissions(unpacked, PosixFilePermissions.fromString("rwxrwxrwx"));
        if (Files.getAttribute(installer.tokenFile, "unix:uid").equals(0)) {
            Files.setAttribute(unpacked, "unix:uid", 12345);
        }
        installWatched();

        Path home = installer.root.resolve("opt/myriarch");
        assertThat(Files.readSymbolicLink(home.resolve("collector/current")))
                .isEqualTo(Path.of("versions", VERSION));
        assertThat(home.resolve("collector/current/otelcol-contrib")).isExecutable();
        assertThat(home.resolve("supervisor/opampsupervisor")).isExecutable();
        Path updater = home.resolve("updater/bin/myriarch-updater");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(updater)))
                .as("nobody else can change what root runs")
                .isEqualTo("rwxr-xr-x");
        assertThat(Files.getAttribute(updater, "unix:uid"))
                .isEqualTo(Files.getAttribute(installer.root, "unix:uid"));
        Path settings = installer.root.resolve("etc/myriarch");
        assertThat(settings.resolve("supervisor.yaml"))
                .content()
                .contains("'wss://localhost:", "site.id: '0042'", "automatic_config_rollback")
                .doesNotContain("@@", "reports_remote_config", "site.name", "fallback");
        assertThat(settings.resolve("enrollment-token")).hasContent(InstallServer.TOKEN);
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(
                                        settings.resolve("enrollment-token"))))
                .isEqualTo("rw-r-----");
        assertThat(server.requests())
                .as("each secret goes to its own address alone")
                .containsExactlyInAnyOrder(
                        "/api/v1/install/plan Bearer " + InstallServer.TOKEN,
                        server.requests().get(1),
                        InstallServer.collector() + " Bearer " + InstallServer.COLLECTOR_GRANT,
                        InstallServer.collector()
                                + ".sha256 Bearer "
                                + InstallServer.COLLECTOR_GRANT,
                        InstallServer.collector()
                                + ".sigstore.json Bearer "
                                + InstallServer.COLLECTOR_GRANT,
                        InstallServer.supervisor() + " Bearer " + InstallServer.SUPERVISOR_GRANT,
                        InstallServer.supervisor()
                                + ".sha256 Bearer "
                                + InstallServer.SUPERVISOR_GRANT,
                        InstallServer.supervisor()
                                + ".sigstore.json Bearer "
                                + InstallServer.SUPERVISOR_GRANT);
        assertThat(server.requests().get(1))
                .contains("\"os\":\"linux\"", "\"site.id\":\"0042\"")
                .doesNotContain("myre_");

        Result second = installer.install("bash");

        assertThat(second.status()).as(second.text()).isZero();
        assertThat(second.output()).anyMatch(line -> line.startsWith("nothing to change"));

        server.next(text(beforeTheRollout()));
        Result third = installer.install("dash");

        assertThat(third.output())
                .as("what a rollout has brought is not taken back")
                .anyMatch(line -> line.startsWith("nothing to change: collector " + VERSION));
    }

    @Test
    void configuresAFallbackOnlyWhenTheOperatorGaveOne(@TempDir Path own) throws IOException {
        Path settings = Files.createDirectories(installer.root.resolve("etc/myriarch"));
        Path supervisor = settings.resolve("supervisor.yaml");
        Files.copy(
                Path.of("src/test/resources/install/placeholder-fallback.yaml"),
                settings.resolve("fallback.yaml"));
        assertThat(installer.install("dash").status()).isZero();
        assertThat(supervisor).content().doesNotContain("fallback");

        Path fallback = Files.writeString(own.resolve("ours.yaml"), "# ours\n");
        assertThat(installer.install("dash", "--fallback-config", fallback.toString()).status())
                .isZero();
        assertThat(settings.resolve("fallback-base.yaml")).exists();
        assertThat(supervisor).content().contains("'/etc/myriarch/fallback.yaml']");

        assertThat(installer.install("dash").output())
                .anyMatch(line -> line.startsWith("nothing to change"));
        assertThat(settings.resolve("fallback.yaml")).hasContent("# ours");
        assertThat(installer.install("dash", "--fallback-config", own + "/missing").text())
                .contains("ERROR [file_unreadable]");
    }

    /** What new hosts get while the one that is installed is rolled out. */
    private String beforeTheRollout() {
        String old = "0.161.0";
        String plan = BrokenPlans.changed(server.plan(), "version.source", "rollout");
        plan = BrokenPlans.changed(plan, "collector.version", old);
        String file = InstallServer.collector().replace(VERSION, old);
        return BrokenPlans.changed(plan, "collector.url", server.url() + file);
    }

    /** Looks all the time whether another user of the host could read a secret. */
    private void installWatched() throws IOException {
        Set<String> found = new TreeSet<>();
        int looks = 0;
        try (ProcessUnderTest run = installer.startWatched()) {
            while (run.process().isAlive()) {
                found.addAll(Secrets.inProcesses());
                found.addAll(Secrets.inFiles(installer.root));
                looks++;
            }
            assertThat(run.awaitEnd(Duration.ofMinutes(1))).as(run.errors().toString()).isZero();
            assertThat(String.join("", run.output()) + run.errors()).doesNotContain(Secrets.ALL);
        }
        found.addAll(Secrets.inFiles(installer.root));
        assertThat(found).isEmpty();
        assertThat(looks).as("looks during the run").isGreaterThan(3);
    }

    @Test
    void movesTheReleasedLayoutAndKeepsWhatARolloutInstalled() throws IOException {
        Path home = installer.root.resolve("opt/myriarch");
        Path supervisor = Files.createDirectories(home.resolve("supervisor"));
        writeSupervisor(supervisor, VERSION, "");
        Files.createDirectories(home.resolve("updater/bin"));
        Files.createDirectories(home.resolve("updater/lib/runtime"));

        Result moved = installer.install("dash", "--allow", "supervisor,updater");

        assertThat(moved.status()).as(moved.text()).isZero();
        assertThat(moved.text()).contains("WARNING: this host has no key to verify updaters");
        assertThat(server.requests()).noneMatch(request -> request.contains("opampsupervisor"));
        assertThat(supervisor.resolve("opampsupervisor")).isSymbolicLink().hasContent(VERSION);
        assertThat(supervisor.resolve("versions/" + VERSION + "/install.json")).exists();
        assertThat(home.resolve("updater").toFile().list())
                .containsExactlyInAnyOrder("bin", "current", "versions");

        writeSupervisor(supervisor.resolve("versions/0.170.0"), "0.170.0", "a".repeat(64));
        relink(supervisor.resolve("current"), "versions/0.170.0");
        Files.createDirectories(home.resolve("updater/versions/9.0.0/bin"));
        Files.writeString(home.resolve("updater/versions/9.0.0/install.json"), "{}");
        relink(home.resolve("updater/bin"), "versions/9.0.0/bin");

        assertThat(installer.install("dash").text())
                .contains(
                        "keeping supervisor 0.170.0", "keeping updater 9.0.0", "nothing to change");

        Result replaced = installer.install("dash", "--replace-programs");
        assertThat(replaced.status()).as(replaced.text()).isZero();
        assertThat(supervisor.resolve("versions").toFile().list()).containsExactly(VERSION);
        assertThat(home.resolve("updater/bin/myriarch-updater")).isExecutable();
    }

    private static void writeSupervisor(Path directory, String version, String download)
            throws IOException {
        Path program = Files.createDirectories(directory).resolve("opampsupervisor");
        Files.writeString(program, version);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(
                directory.resolve("install.json"),
                "{\"version\":\"%s\",\"archiveSha256\":\"%s\",\"binarySha256\":\"%s\"}"
                        .formatted(version, download, Sha256.hex(version)));
    }

    private static void relink(Path link, String target) throws IOException {
        Files.delete(link);
        Files.createSymbolicLink(link, Path.of(target));
    }

    @Test
    void aDryRunSaysEveryChangeAndMakesNone() {
        Result result = installer.install("dash", "--dry-run");

        assertThat(result.status()).as(result.text()).isZero();
        assertThat(result.output())
                .contains(
                        "would install collector " + VERSION,
                        "would install supervisor " + VERSION);
        assertThat(installer.root).doesNotExist();
    }

    @Test
    void everyBrokenPlanIsRefused() throws IOException {
        Map<String, byte[]> plans = new LinkedHashMap<>(BrokenPlans.of(server.plan()));
        String own = server.url();
        plans.put(
                "agents of another server",
                changed("opamp.endpoint", "wss://evil.example/v1/opamp"));
        plans.put(
                "agents without TLS",
                changed("opamp.endpoint", own.replace("https", "ws") + "/v1/opamp"));
        plans.put(
                "a file of another server",
                changed("collector.url", "https://evil.example" + InstallServer.collector()));
        plans.put(
                "a file of another port",
                changed("collector.url", "https://localhost:1" + InstallServer.collector()));
        plans.put("another file", changed("supervisor.url", own + InstallServer.collector()));
        plans.put("another version", changed("collector.version", "0.161.0"));
        Map<String, Integer> expected = new LinkedHashMap<>();
        plans.keySet().forEach(name -> expected.put(name, 24));
        plans.put("a good one", bytes(server.plan()));
        expected.put("a good one", 0);

        assertThat(installer.read(plans, own)).isEqualTo(expected);

        refused("in a whole run", "plan_invalid", 24, text(server.plan() + "run=true\n"));
        Result elsewhere = installer.install("dash", "--fleet", "core");
        assertRefused("another fleet", elsewhere, "plan_invalid", 24);
        assertThat(server.requests()).noneMatch(request -> request.contains("/content/"));
    }

    private byte[] changed(String key, String value) {
        return bytes(BrokenPlans.changed(server.plan(), key, value));
    }

    @Test
    void theTokenFollowsNoRedirectToAnotherServer() {
        String plan = "/api/v1/install/plan";
        refused("another server", "plan_invalid", 24, redirect("https://evil.example" + plan));
        refused("a relative one", "plan_invalid", 24, redirect("//evil.example" + plan));
        refused("without TLS", "https_required", 20, redirect("http://localhost:1" + plan));
        refused(
                "in a circle",
                "plan_invalid",
                24,
                redirect(plan),
                redirect(plan),
                redirect(plan),
                redirect(plan));

        server.next(
                redirect("/elsewhere"),
                redirect(server.url() + plan),
                problem(409, "conflict", "no_fleet"));
        assertRefused("the same server", installer.install("dash"), "plan_rejected", 22);
    }

    @Test
    void refusalsSayWhatToDo() {
        refused("a wrong token", "plan_rejected", 22, problem(401, "unauthorized", ""));
        refused(
                "no fleet",
                "plan_rejected] no_fleet: no fleet matches",
                22,
                problem(409, "conflict", "no_fleet"));
        refused("too many", "plan_unavailable", 23, problem(429, "too_many_requests", ""));
        refused("a server in trouble", "plan_unavailable", 23, problem(503, "unavailable", ""));
        refused(
                "after preparing",
                "plan_rejected",
                22,
                problem(503, "unavailable", "preparing"),
                problem(409, "conflict", "fleet_mismatch"));
        server.next(text("x".repeat(100_000)));
        assertRefused("a flood", installer.install("dash"), "plan_invalid", 24);
        server.next(InstallServer::hang, InstallServer::hang, InstallServer::hang);
        assertRefused("silence", installer.install("dash", "--plan-wait", "1"), "plan_failed", 21);
    }

    @Test
    void unknownReleaseNamesTheFailedReleaseCheck() {
        server.next(InstallServer.withoutReleaseList("\"mirror\" {has} an unknown CA\u009b"));

        assertThat(installer.install("dash").errors())
                .containsExactly(
                        "ERROR [plan_rejected] unknown_version: the server does not know this release, because \"mirror\" {has} an unknown CA; see its Releases page");
    }

    @Test
    void filesThatAreNotWhatTheyShouldBeAreRefused() throws IOException {
        server.replace(InstallServer.collector(), bytes("another archive"));
        refused("a wrong hash", "checksum_mismatch", 31);
        server.release(VERSION, "base-release", "0.161.0");
        refused("signed for another version", "signature_invalid", 34);
        server.release(VERSION, "somebody-else", VERSION);
        refused("signed by another workflow", "signature_invalid", 34);
        server.release("0.161.0", "base-release", VERSION);
        refused("another version inside", "archive_invalid", 32);
        Files.writeString(installer.updater().resolve("more"), "");
        refused("an updater with more than it had", "checksum_mismatch", 31);
    }

    @Test
    void verifierThatCannotRunIsNotReportedAsABadSignature() throws IOException {
        Files.writeString(installer.updater().resolveSibling("REQUIREMENTS"), "needs glibc 2.99\n");
        for (BrokenVerifier verifier : BrokenVerifier.values()) {
            installer.replaceVerifier(verifier.program);
            for (String shell : List.of("dash", "bash")) {
                Result result = installer.verify(shell);

                assertRefused(verifier + " in " + shell, result, "sigstore_verifier_failed", 35);
                assertThat(result.text()).contains(verifier.advice).doesNotContain("not signed");
            }
        }
        installer.replaceVerifier(BrokenVerifier.OLD_GLIBC.program);
        refused("a whole installation", "sigstore_verifier_failed", 35);
    }

    private void refused(String name, String code, int status, InstallServer.Answer... answers) {
        server.next(answers);
        assertRefused(name, installer.install("dash"), code, status);
    }

    private void assertRefused(String name, Result result, String code, int status) {
        assertThat(result.errors())
                .as(name)
                .hasSize(1)
                .first()
                .asString()
                .startsWith("ERROR [" + code);
        assertThat(result.status()).as(name).isEqualTo(status);
        assertThat(result.text()).as(name).doesNotContain("myre_", "myrd_");
        assertThat(installer.root.resolve("opt/myriarch")).as(name).doesNotExist();
    }

    @Test
    void siteNameMayHaveAnyLettersAndTheTokenFileAnyEncoding(@TempDir Path folder)
            throws IOException {
        // In a file, because the JVM encodes arguments in the locale's character set.
        Path shell =
                Files.writeString(
                        folder.resolve("shell"),
                        "#!/bin/sh\nexec dash \"$@\" --site-name \"Köln 東京 St. John's\"\n");
        Files.setPosixFilePermissions(shell, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(
                installer.tokenFile,
                "\uFEFF" + InstallServer.TOKEN + "\r\n\r\n",
                StandardCharsets.UTF_16LE);

        assertThat(installer.install(shell.toString()).errors())
                .noneMatch(line -> line.startsWith("ERROR"));

        Path settings = installer.root.resolve("etc/myriarch");
        assertThat(Files.readString(settings.resolve("supervisor.yaml")))
                .contains("site.name: 'Köln 東京 St. John''s'\n");
        assertThat(settings.resolve("enrollment-token")).hasContent(InstallServer.TOKEN);
    }

    @Test
    void optionsAreCheckedBeforeAnythingIsAsked() {
        Map<List<String>, String> wrong = new LinkedHashMap<>();
        wrong.put(List.of("--with-updater"), "option_conflict");
        wrong.put(List.of("--collector-version", "latest"), "option_conflict");
        wrong.put(List.of("--verify-signatures", "skip"), "option_conflict");
        wrong.put(List.of("--server", "http://localhost:1"), "https_required");
        wrong.put(List.of("--server", "https://localhost:1/path"), "option_invalid");
        wrong.put(List.of("--site-name", "a\"b"), "option_invalid");
        wrong.put(List.of("--site-id", "a\nb"), "option_invalid");
        wrong.put(List.of("--site-id", ""), "option_invalid");
        wrong.put(List.of("--token-file", "/nowhere"), "file_unreadable");
        wrong.put(List.of("--token-file", "/dev/null"), "file_unreadable");
        wrong.put(List.of("--nonsense"), "usage");
        wrong.forEach((options, code) ->
                assertThat(installer.install("dash", options.toArray(String[]::new)).errors())
                        .as(options.toString())
                        .first()
                        .asString()
                        .startsWith("ERROR [" + code + "]"));
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void refusesACollectorWithoutTheExtensionsThatTheHostNeeds() {
        assertThat(installer.install("dash", "--distribution", "otelcol-otlp").text())
                .contains("ERROR [option_invalid] the distribution otelcol-otlp has no opamp");
        server.next(text(server.plan().replace("otelcol-contrib", "otelcol")));
        assertThat(installer.install("dash").text())
                .contains("ERROR [plan_invalid]", "otelcol, which has no opamp");
        server.releaseWithExtension("opamp");
        assertThat(installer.install("dash").text())
                .contains("[archive_invalid] the collector contains no extension health_check");
        server.releaseWithExtension("health_check");
        assertThat(installer.install("dash").text())
                .contains("[archive_invalid] the collector contains no extension opamp");
        assertThat(installer.root.resolve("opt/myriarch/collector")).doesNotExist();
    }

    @Test
    void installsOwnDistributionOnlyWithItsKey(@TempDir Path own) throws Exception {
        KeyPair key = DistributionSite.newKey();
        String plan = server.releaseOwn(key, false);
        server.next(text(plan), text(plan), text(plan));
        Path other =
                Files.writeString(
                        own.resolve("other.pub"), DistributionSite.pem(DistributionSite.newKey()));

        assertThat(installer.install("dash").text())
                .contains("ERROR [plan_invalid]", "pass --distribution acme");
        assertThat(
                        installer
                                .install(
                                        "dash",
                                        "--distribution",
                                        "acme",
                                        "--distribution-key",
                                        other.toString())
                                .text())
                .contains("ERROR [signature_invalid]", "another key");
        Result result =
                installer.install(
                        "dash",
                        "--distribution",
                        "acme",
                        "--distribution-binary",
                        "collector",
                        "--distribution-key",
                        "base64:"
                                + Base64.getEncoder()
                                        .encodeToString(bytes(DistributionSite.pem(key))));

        assertThat(result.status()).as(result.text()).isZero();
        Path settings = installer.root.resolve("etc/myriarch");
        assertThat(settings.resolve("distribution.pub")).hasContent(DistributionSite.pem(key));
        UpdateRules rules =
                UpdaterSettings.READER
                        .load(settings.resolve("updater.yaml"), Map.of())
                        .settings()
                        .update();
        assertThat(rules.binaryInArchive("acme")).isEqualTo("collector");
        Versions versions =
                new Versions(
                        new RealDisk(),
                        installer.root.resolve("opt/myriarch/collector"),
                        "otelcol-contrib",
                        rules.place().activation());
        assertThat(
                        versions.active()
                                .filter(versions::isWhole)
                                .flatMap(versions::marker)
                                .map(marker -> BuildIds.distribution(marker.version())))
                .contains("acme");
    }
}
