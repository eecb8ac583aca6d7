package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostLab.LONG;
import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A new user's way on fresh machines: from the server's deb to a signed-in browser, one line on a
 * host, and data at the backend; then a commit and its undo, an upgrade of the package and of that
 * host's updater, and the package's removal.
 */
final class PackageTasks implements HostTasks {
    /** scripts/checks/hosts builds these two, with one key. */
    private static final String OLD = "9.0.0-SNAPSHOT.20270101000000";

    private static final String NEW = "9.0.0-SNAPSHOT.20270102000000";

    @Override
    public void run(HostLab lab) throws Exception {
        PackageLab company = new PackageLab(lab);
        PackagedServer server = new PackagedServer(company.bootServer(), company.repositoryUrl());
        Machine host = company.bootHost("web-1");
        Steps steps = new Steps(lab, server, host);

        String password = server.setUp(OLD);
        server.pushFirstFleet();
        steps.addHost(password);
        company.awaitMetricsOf(host);
        passed("the host's metrics reach the backend, with the token that init asked for");
        server.runInitAgain();

        NumberedRecords records = new NumberedRecords(host, company.logs());
        records.start();
        records.requireNoLoss();
        steps.commitAndUndo();
        steps.addHostWithoutKey(company.bootHost("web-2"));

        server.upgrade(NEW);
        steps.upgradeUpdater();
        records.requireNoLoss();
        passed("the commits and both upgrades lose no record");

        String keyLine = Files.readAllLines(PackageLab.packages().resolve("updater.key")).get(2);
        assertThat(
                        server.machine()
                                .run(
                                        "grep -rlsF -e '%s' /opt /etc /var/lib || true"
                                                .formatted(keyLine)))
                .isEmpty();
        passed("the signing key is not on the server");
        server.purgeAndReinstall(NEW);
    }

    private record Steps(HostLab lab, PackagedServer server, Machine host) {
        private void addHost(String password) throws IOException {
            Map<String, String> environment =
                    Map.of(
                            "BASE_URL",
                            PackagedServer.URL,
                            "CA_FILE",
                            server.machine().file("/etc/myriarch/ca.crt").toString(),
                            "USERNAME",
                            "admin",
                            "PASSWORD",
                            password,
                            "FLEET",
                            "linux-hosts",
                            "COMMAND_FILE",
                            lab.shared().resolve("command").toString(),
                            "TOKEN_FILE",
                            lab.shared().resolve("token").toString(),
                            "HOST_NAME",
                            host.name());
            try (ProcessUnderTest browser =
                    ProcessUnderTest.start(
                            List.of("node", "e2e/add-host.mjs"), Path.of("web"), environment)) {
                browser.awaitLine("copied", LONG);
                passed("a browser that has imported the CA signs in with the password of init");
                assertThat(copied("command")).hasLineCount(1).doesNotContain("myre_");

                assertThat(paste(host, copied("command")))
                        .contains("the server confirms")
                        .doesNotContain("WARNING", "myre_");
                assertThat(browser.awaitEnd(LONG)).as("%s", browser.errors()).isZero();
            }
            assertThat(server.machine().run("myrctl get hosts"))
                    .contains(OLD)
                    .doesNotContain("no key");
            passed("one line installs a host that had neither the CA nor an archive");
        }

        /** The line of a package that was built without a key lacks only that option. */
        private void addHostWithoutKey(Machine other) throws IOException {
            assertThat(paste(other, copied("command").replaceFirst(" '--updater-key' \\S+", "")))
                    .contains("WARNING: this host has no key");
            server.await("myrctl get hosts", OLD + " (no key)");
            passed("the installer and get hosts say that a host has no key");
        }

        private String copied(String name) throws IOException {
            return Files.readString(lab.shared().resolve(name)).strip();
        }

        /** The added option is needed because the lab, not upstream, has signed the collector. */
        private String paste(Machine machine, String line) throws IOException {
            return Terminal.start(machine, "alice", line + " --trusted-root /check/root.json")
                    .answer("[sudo] password", PackageLab.SUDO_PASSWORD)
                    .answer("Enrollment token", copied("token"))
                    .awaitSuccess();
        }

        private void commitAndUndo() {
            server.push("sed -i 's/^  parameters:/&\\n    memoryLimitPercent: 40/' fleets/*");
            awaitMemoryLimit(40);
            server.push("git revert --no-commit HEAD");
            awaitMemoryLimit(50);
            passed("a commit and its undo reach the host");
        }

        private void awaitMemoryLimit(int percent) {
            lab.await(
                    "the host's memory limit is " + percent,
                    () ->
                            host.attempt("cat /var/lib/otelcol/supervisor/effective.yaml")
                                    .output()
                                    .contains("limit_percentage: " + percent));
        }

        private void upgradeUpdater() {
            String supervisor = host.mainPid("otelcol-supervisor");

            server.push(
                    "echo '  host: {updaterVersion: %s}' >>fleets/linux-hosts.yaml".formatted(NEW));

            server.await("myrctl get rollouts | tr -s ' '", "updater completed");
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
    }
}
