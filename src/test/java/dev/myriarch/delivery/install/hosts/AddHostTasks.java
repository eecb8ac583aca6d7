package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostLab.LONG;
import static dev.myriarch.delivery.install.hosts.HostTasks.passed;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Installs a host with the command that a browser copies from the page, updates it, and uninstalls
 * it. It uses a development server, which serves the unsigned archive of this build.
 */
final class AddHostTasks implements HostTasks {
    private static final String OLD = HostLab.VERSION;
    private static final String NEW = "0.164.1";

    @Override
    public void run(HostLab lab) throws Exception {
        Path work = lab.shared();
        lab.releases().publish(NEW);
        declare(work, OLD);
        Machine machine = lab.machines().create("web-1");
        machine.start();
        try (DevServer server =
                DevServer.start(
                        work.resolve("repository"),
                        work.resolve("state"),
                        0,
                        Map.of(
                                "MYRIARCH_ARTIFACTS_SOURCE_BASE_URL",
                                lab.mirrorUrl(),
                                "MYRIARCH_ARTIFACTS_VERIFY_TRUSTED_ROOT_FILE",
                                work.resolve("root.json").toString(),
                                "MYRIARCH_OUTBOUND_ALLOWED_CIDRS",
                                "127.0.0.0/8",
                                "MYRIARCH_RELEASES_ENABLED",
                                "true",
                                "MYRIARCH_RELEASES_FIXTURE_DIR",
                                work.resolve("releases").toString(),
                                "MYRIARCH_DEV_INSTALL_BUNDLE_DIR",
                                work.resolve("archives").toString()))) {
            new Steps(work, server, machine).run();
        }
    }

    private record Steps(Path work, DevServer server, Machine machine) {
        private void run() throws IOException {
            String before = machine.files();

            String command = addHost();

            require(
                    machine.run(command).contains("nothing to change"),
                    "the second installation changes something");
            passed("the same command again changes nothing");

            declare(work, NEW);
            Await.patiently(() -> "a rollout that waits", LONG, () -> !waitingRollout().isEmpty());
            // Into an empty folder, which is a new host to the installer.
            machine.run(withOptions(command, "--root /var/tmp/newcomer --credential own"));
            require(
                    machine.run(
                                    "/var/tmp/newcomer/opt/myriarch/collector/current/otelcol-contrib --version")
                            .contains(OLD),
                    "a new host is ahead of the rollout");
            passed("a host that comes during a rollout gets the version before it");

            int approved =
                    server.api()
                            .post(
                                    "/rollouts/" + waitingRollout() + "/actions/approve",
                                    "{\"wave\": 0}");
            require(approved == 200, "the approval is answered with " + approved);
            awaitWell(NEW);
            Await.patiently(
                    () -> "the updater ends its work",
                    LONG,
                    () ->
                            machine.run("cat /var/lib/myriarch-updater/*.json")
                                    .contains("succeeded"));
            require(
                    machine.run("/opt/myriarch/updater/bin/myriarch-updater status")
                            .contains("v" + NEW),
                    "the updater does not know what it installed");
            passed(
                    "the updater, as a service, brings the version that Git asks for; the supervisor was away for %d ms"
                            .formatted(
                                    (supervisorMicros("ActiveEnter")
                                                    - supervisorMicros("ActiveExit"))
                                            / 1000));

            // Else the updater would bring it back at once.
            declare(work, "");
            byHand(OLD);
            awaitWell(OLD);
            passed("by hand, another version takes its place");

            machine.run("echo >>/check/token; cat /etc/myriarch/enrollment-token >>/check/token");
            require(
                    machine.run(
                                    // The pattern comes from a file, or this command would be found
                                    // too.
                                    "setpriv --reuid 65534 --regid 65534 --clear-groups grep -rlsF"
                                            + " -f /check/token /etc /opt /var /run /proc/[0-9]*/cmdline"
                                            + " /proc/[0-9]*/environ || true")
                            .isBlank(),
                    "others can read the token or the credential");
            passed("nobody else can read the token");

            for (String name : List.of("LICENSE", "THIRD_PARTY_NOTICES", "sbom.cdx.json")) {
                machine.run(
                        "cmp /check/bundle/%1$s /opt/myriarch/updater/current/%1$s"
                                .formatted(name));
            }
            passed("the host has the updater's licence, notices and SBOM");

            machine.run("sh /etc/myriarch/uninstall.sh");
            require(
                    machine.run(
                                    "ls /opt /etc/systemd/system; pgrep -l 'opamp|otelcol|myriarch' || true")
                            .lines()
                            .noneMatch(line -> line.matches(".*(myriarch|otelcol|opamp).*")),
                    "programs or services are left");
            machine.run("sh /etc/myriarch/uninstall.sh --purge");
            String after = machine.files();
            require(after.equals(before), "something is left:\n" + difference(before, after));
            passed("after its own uninstaller, the host is as it was");
        }

        private static String difference(String before, String after) {
            return after.lines().filter(line -> !before.contains(line)).toList().toString();
        }

        private static void require(boolean condition, String problem) {
            if (!condition) {
                throw new AssertionError(problem);
            }
        }

        /** Pastes what a browser has copied from the page “Add a host”, and returns it. */
        private String addHost() throws IOException {
            Await.patiently(
                    () -> "the server knows the releases",
                    LONG,
                    () -> server.api().get("/releases").toString().contains(NEW));
            Path copied = work.resolve("command");
            Map<String, String> environment =
                    Map.of(
                            "BASE_URL", server.url().toString(),
                            "USERNAME", server.username(),
                            "PASSWORD", server.password(),
                            "COMMAND_FILE", copied.toString(),
                            "HOST_NAME", machine.run("uname -n").strip());
            try (ProcessUnderTest browser =
                    ProcessUnderTest.start(
                            List.of("node", "e2e/add-host.mjs"), Path.of("web"), environment)) {
                browser.awaitLine("copied", LONG);
                // The machine has no sudo, and the releases are signed by an authority of this
                // check.
                String command =
                        withOptions(
                                Files.readString(copied).replaceFirst("sudo ", ""),
                                "--trusted-root /check/root.json");
                Files.writeString(work.resolve("token"), command.split("'")[1]);
                long start = System.nanoTime();
                machine.run(command);
                long installed = System.nanoTime();
                awaitWell(OLD);
                passed(
                        "the command of the page: installed after %d s, healthy with the configuration of its fleet after %d s"
                                .formatted(
                                        Duration.ofNanos(installed - start).toSeconds(),
                                        Duration.ofNanos(System.nanoTime() - start).toSeconds()));
                require(browser.awaitEnd(LONG) == 0, "the page: " + browser.errors());
                passed("the page shows the host by its name");
                return command;
            }
        }

        private static String withOptions(String command, String options) {
            return command.strip() + " " + options;
        }

        /** Its id; empty when there is none. */
        private String waitingRollout() {
            return ApiClient.text(
                    server.api().get("/rollouts?status=waiting_approval"), "items.0.id");
        }

        /** When systemd last saw the service do that. */
        private long supervisorMicros(String event) {
            return Long.parseLong(
                    machine.run(
                                    "systemctl show --value -p %sTimestampMonotonic otelcol-supervisor"
                                            .formatted(event))
                            .strip());
        }

        /** From the files of a mirror. */
        private void byHand(String version) {
            machine.run(
                    "sh /check/bundle/deploy/scripts/install-linux.sh --insecure --token-file /check/token"
                            + " --site-type edge --site-id 0042 --trusted-root /check/root.json"
                            + " --opamp-endpoint ws://127.0.0.1:%d/v1/opamp"
                                    .formatted(server.port())
                            + " --release-base-url file:///check/mirror --with-updater"
                            + " --collector-version "
                            + version);
        }

        /** The collector runs this version with the configuration of its fleet. */
        private void awaitWell(String version) {
            Await.patiently(
                    () -> "a collector that is well with " + version + ", now: " + collector(),
                    LONG,
                    () -> {
                        Value agent = collector();
                        return ApiClient.text(agent, "version").equals(version)
                                && ApiClient.text(agent, "state").equals("ok")
                                && ApiClient.text(agent, "configSync").equals("in_sync")
                                && ApiClient.text(agent, "health").equals("healthy");
                    });
        }

        private Value collector() {
            return ApiClient.at(server.api().get("/agents?kind=collector"), "items.0")
                    .orElse(new Value.Text("none"));
        }
    }

    /** Writes the repository; an empty version asks for none. */
    private static void declare(Path work, String version) throws IOException {
        Files.writeString(
                Files.createDirectories(work.resolve("repository")).resolve("all.yaml"),
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: hosts}
                spec:
                  selector: {matchAttributes: {site.type: edge}}
                  blueprint: small
                  %s
                  update: {executor: updater}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: default}
                spec:
                  healthWait: 2s
                  applyTimeout: 120s
                  onFailure: pause
                  waves: [{name: all, percent: 100, requireApproval: true}]
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: Blueprint
                metadata: {name: small}
                spec:
                  config:
                    receivers: {nop: {}}
                    exporters: {nop: {}}
                    service:
                      telemetry: {metrics: {level: none}}
                      pipelines: {logs: {receivers: [nop], exporters: [nop]}}
                """
                        .formatted(
                                version.isEmpty() ? "" : "collector: {version: " + version + "}"));
    }
}
