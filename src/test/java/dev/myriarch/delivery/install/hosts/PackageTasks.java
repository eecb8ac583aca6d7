package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostLab.LONG;
import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A new user's way on two fresh machines: from the server's deb to a signed-in browser, one line on
 * a host, and data at the backend; then an upgrade of the package and of that host's updater. The
 * machines have no internet access, so the lab provides PostgreSQL, Git and upstream's releases.
 */
final class PackageTasks implements HostTasks {
    /** scripts/checks/hosts builds these two, with one key. */
    private static final String OLD = "9.0.0-SNAPSHOT.20270101000000";

    private static final String NEW = "9.0.0-SNAPSHOT.20270102000000";

    private static final String URL = "https://" + LabServer.NAME;
    private static final String FLEET = "linux-hosts";
    private static final String FLEET_FILE = "gitops/fleets/" + FLEET + ".yaml";
    private static final String BACKEND_KEY = "Amber-Kettle-41";

    @Override
    public void run(HostLab lab) throws Exception {
        Path packages = Path.of(Objects.requireNonNull(System.getenv("CHECK_PACKAGES")));
        Shell.run("cp %s/myriarch_*.deb %s".formatted(packages, lab.shared()));
        Machine server = lab.machines().create("server");
        server.start();
        TestCertificate gitAuthority = TestCertificate.authority("Git CA");
        try (GitHttpServer git =
                        new GitHttpServer(
                                lab.shared().resolveSibling("git"), gitAuthority.issue("Git"));
                KeyCheckingBackend backend = KeyCheckingBackend.start(BACKEND_KEY)) {
            server.write("/root/git-ca.crt", gitAuthority.pem());
            server.write("/root/git-token", git.token());
            server.write("/root/gateway-token", BACKEND_KEY);
            server.write("/root/dsn", lab.createDatabase("myriarch"));
            Steps steps = new Steps(lab, server, lab.boot("web-1"));
            NumberedRecords records = new NumberedRecords(steps.host(), backend);

            steps.installServer(git.url("fleet"));
            steps.pushFleet();
            steps.addHost();
            records.start();
            records.requireNoLoss();
            passed("the host's records reach the backend with the server's key");
            steps.upgradeServer();
            steps.upgradeUpdater();
            records.requireNoLoss();
            passed("both upgrades lose no record");

            String keyLine = Files.readAllLines(packages.resolve("updater.key")).get(2);
            assertThat(
                            server.run(
                                    "grep -rlsF -e '%s' /opt /etc /var/lib || true"
                                            .formatted(keyLine)))
                    .isEmpty();
            passed("the signing key is not on the server");
        }
    }

    private record Steps(HostLab lab, Machine server, Machine host) {
        private void installServer(String repository) {
            server.write(
                    "/etc/systemd/system/myriarchd.service.d/lab.conf",
                    """
                    [Service]
                    Environment=MYRIARCH_ARTIFACTS_SOURCE_BASE_URL=%s
                    Environment=MYRIARCH_ARTIFACTS_ALLOW_INSECURE_SOURCE=true
                    Environment=MYRIARCH_ARTIFACTS_VERIFY_TRUSTED_ROOT_FILE=/check/root.json
                    Environment=MYRIARCH_RELEASES_FIXTURE_DIR=/check/releases
                    """
                            .formatted(lab.mirrorUrl()));
            installPackage(OLD);
            server.run(
                    """
                    myriarchd init --url %s --private-ca --dsn-file dsn --gateway-token-file gateway-token \
                      --repo %s --git-username myriarch --git-token-file git-token --git-ca-file git-ca.crt \
                      --allow-cidr 127.0.0.0/8,::1/128
                    systemctl enable --now myriarchd
                    """
                            .formatted(URL, repository));
            await(
                    "curl -sS -w 'status %{http_code}' --cacert /etc/myriarch/ca.crt "
                            + URL
                            + "/api/v1/auth/config",
                    "status 200");
            passed("three commands lead from the package to a server on port 443");
        }

        private void installPackage(String version) {
            server.run(
                    "DEBIAN_FRONTEND=noninteractive apt-get install -y /check/myriarch_%s_*.deb"
                            .formatted(version));
        }

        /** The lab's backend and application use OTLP over HTTP, and its rollouts are shorter. */
        private void pushFleet() {
            server.run(
                    """
                    myrctl login %s --token-file /etc/myriarch/secrets/api-token --ca-file /etc/myriarch/ca.crt
                    myrctl init fleet --gateway otlp.example.com:4317 --host-secrets
                    cd fleet/gitops
                    sed -i 's/otlp_grpc:/&\\n        compression: none/; s/otlp_grpc/otlp_http/; s/ grpc:/ http:/; s/:4317/:4318/' blueprints/*
                    sed -i 's|otlp.example.com:4317|%s|; s/^spec:/&\\n  collector: {version: %s}/' fleets/*
                    sed -i 's/healthWait: .*/healthWait: 15s/' policies/default.yaml
                    """
                            .formatted(URL, KeyCheckingBackend.URL, HostLab.VERSION));
            Shell.run(
                    "cp -R %s %s"
                            .formatted(
                                    server.file("/root/fleet/gitops"),
                                    lab.repository().git("rev-parse", "--show-toplevel")));
            lab.repository().commit("Add the first fleet");
            await("myrctl get fleets", FLEET);
            await("myrctl get host-secrets", " published");
            await("myrctl get releases", HostLab.VERSION);
        }

        private void addHost() throws IOException {
            Path copied = lab.shared().resolve("command");
            Map<String, String> environment =
                    Map.of(
                            "BASE_URL",
                            URL,
                            "SERVER_CERTIFICATE",
                            server.file("/etc/myriarch/secrets/tls.crt").toString(),
                            "USERNAME",
                            "admin",
                            "PASSWORD",
                            server.run("cat /etc/myriarch/admin-password").strip(),
                            "FLEET",
                            FLEET,
                            "COMMAND_FILE",
                            copied.toString(),
                            "TOKEN_FILE",
                            lab.shared().resolve("token").toString(),
                            "HOST_NAME",
                            host.name());
            try (ProcessUnderTest browser =
                    ProcessUnderTest.start(
                            List.of("node", "e2e/add-host.mjs"), Path.of("web"), environment)) {
                browser.awaitLine("copied", LONG);
                passed("a browser signs in with the password of init");
                String line = Files.readString(copied).strip();
                assertThat(line).hasLineCount(1).doesNotContain("myre_");

                // The machine has no sudo, and this lab signs upstream's releases.
                String output =
                        host.run(
                                line.replaceFirst("^sudo ", "")
                                        + " --trusted-root /check/root.json </check/token");

                assertThat(output).contains("the server confirms").doesNotContain("WARNING");
                assertThat(browser.awaitEnd(LONG)).as("%s", browser.errors()).isZero();
            }
            assertThat(server.run("myrctl get hosts")).contains(OLD).doesNotContain("no key");
            passed("one line installs a host that had neither the CA nor an archive");
        }

        private void upgradeServer() {
            String fingerprints = "find /etc/myriarch -type f | sort | xargs sha256sum";
            String settings = server.run(fingerprints);
            String pid = server.mainPid("myriarchd");

            installPackage(NEW);

            await("myrctl get hosts", host.name());
            assertThat(server.mainPid("myriarchd")).isNotEqualTo(pid);
            assertThat(server.run("myriarchd --version")).contains(NEW);
            assertThat(server.run(fingerprints)).isEqualTo(settings);
            passed("an upgrade of the package restarts the server, and keeps settings and hosts");
        }

        private void upgradeUpdater() {
            String supervisor = host.mainPid("otelcol-supervisor");

            lab.repository()
                    .commit(
                            FLEET_FILE,
                            lab.repository()
                                    .git("show", "HEAD:" + FLEET_FILE)
                                    .replace(
                                            "\nspec:",
                                            "\nspec:\n  host: {updaterVersion: " + NEW + "}"));

            await("myrctl get rollouts | tr -s ' '; myrctl get hosts -o wide", "updater completed");
            lab.await(
                    "systemd runs the new updater",
                    () ->
                            host.attempt(
                                            "readlink /proc/%s/exe"
                                                    .formatted(host.mainPid("myriarch-updater")))
                                    .output()
                                    .contains(NEW));
            assertThat(host.mainPid("otelcol-supervisor")).isEqualTo(supervisor);
            passed("a commit upgrades the host's updater from the server's package");
        }

        private void await(String command, String expected) {
            Await.patiently(
                    () ->
                            "%s prints %s: %s"
                                    .formatted(command, expected, server.attempt(command).output()),
                    LONG.multipliedBy(2),
                    () -> server.attempt(command).output().contains(expected));
        }
    }
}
