package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostLab.LONG;
import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static dev.myriarch.delivery.install.hosts.PackageLab.NEW;
import static dev.myriarch.delivery.install.hosts.PackageLab.OLD;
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
    @Override
    public void run(HostLab lab) throws Exception {
        PackageLab company = new PackageLab(lab);
        PackagedServer server = new PackagedServer(company.bootServer(), company);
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
        server.commitAndUndo(host);
        Machine second = company.bootHost("web-2");
        steps.addHostWithoutKey(second);
        steps.startRelay(second);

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

        private void startRelay(Machine relay) throws IOException {
            ManualSection manual = ManualSection.read("docs/operate/relays.md", "Set up a relay");
            String token = server.machine().run(manual.line("myrctl token") + " 2>/dev/null");
            relay.write("/etc/myriarch/relay-token", token);
            relay.write("/etc/relay-ca.crt", server.machine().run("cat /etc/myriarch/ca.crt"));
            relay.write(
                    "/etc/myriarch/relay.yaml",
                    manual.replacing(
                                    "fleet.example.com/v1/opamp",
                                    LabServer.NAME + "/v1/opamp\n     caFile: /etc/relay-ca.crt")
                            .blocks("yaml")
                            .getFirst());
            relay.run(
                    "chmod 600 /etc/myriarch/relay-token; cd /check/bundle\n"
                            + manual.blocks("sh").getLast());
            server.await(
                    "curl -sS --cacert /etc/myriarch/ca.crt -H \"Authorization: Bearer $(cat /etc/myriarch/secrets/api-token)\" %s/api/v1/relays | tr -d ' '"
                            .formatted(PackagedServer.URL),
                    "\"online\":true");
            passed("the relay's unit starts a relay");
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
