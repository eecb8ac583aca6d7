package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static dev.myriarch.delivery.install.hosts.LifecycleLab.key;
import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import java.io.IOException;
import java.util.List;

/**
 * Restores one backup three times: as a planned move, with the review, and with the server's files.
 * After the backup, web-3 was decommissioned, two tokens on its disk were revoked, and the fleet's
 * key was rotated.
 */
final class RestoreTasks implements HostTasks {
    private static final String PAGE = "docs/operate/backup-restore.md";
    private static final int CURRENT_KEY = 3;

    /** Of ten a second. A server without the hold sends the key within a minute. */
    private static final int RECORDS_DURING_HOLD = 750;

    @Override
    public void run(HostLab lab) throws Exception {
        try (KeyCheckingBackend backend = KeyCheckingBackend.start(key(2));
                InstallationGuide guide = new InstallationGuide(lab)) {
            LifecycleLab life = new LifecycleLab(lab, lab.server(), guide, backend);
            // As myriarchd init sets it.
            life.server().configure("artifacts: {dir: /var/lib/myriarch/artifacts}");
            guide.setUpFleets(key(1), key(2));
            guide.selectForSecondFleet("web-1, web-2, web-3");
            List<Machine> kept = List.of(install(life, "web-1"), install(life, "web-2"));
            Machine removed = install(life, "web-3");
            kept.forEach(host -> life.records(host).start());
            leakTokens(life, removed);

            RestoreRunbook.backup(lab);
            life.follow(ManualSection.read(PAGE, "Backup").line("tar "));
            life.follow("myrctl host decommission web-3 --yes; myrctl token revoke leaked");
            life.startRotation(CURRENT_KEY);
            life.finishRotation(CURRENT_KEY, kept);

            restoreWithoutReview(life, kept, removed);
            restoreWithReview(life, kept, removed);
            replaceLostMachine(life, kept, removed);
        }
    }

    private static Machine install(LifecycleLab life, String name) throws IOException {
        Machine host = life.guide().boot(name);
        life.guide().giveToken(host, "for-" + name, InstallationGuide.SECOND_FLEET);
        life.guide().install(host, InstallationGuide.hostStep().blocks("sh").getFirst());
        return host;
    }

    /** Gives the host an administrator's API token, and an enrollment token that it created. */
    private static void leakTokens(LifecycleLab life, Machine host) {
        life.follow("myrctl token create leaked --role admin >/check/leaked.token");
        assertThat(createEnrollmentToken(host, "created.json")).isEqualTo("201");
        assertStatuses(host, "200", "101");
    }

    /** Returns the HTTP status. */
    private static String createEnrollmentToken(Machine host, String responseFile) {
        return host.run(
                        """
                        curl -s -o %s -w '%%{http_code}' --cacert ca.crt -H "Authorization: Bearer $(cat /check/leaked.token)" \\
                          -H 'Content-Type: application/json' -d '{"name": "created", "fleet": "payments"}' %s/api/v1/enrollment-tokens
                        """
                                .formatted(responseFile, LabServer.URL))
                .strip();
    }

    /** For the host's credential and for the enrollment token. */
    private static void assertStatuses(Machine host, String secrets, String socket) {
        HostDisk disk = new HostDisk(host);
        assertThat(disk.credentials().stream().map(disk::statuses))
                .hasSize(2)
                .containsOnly(List.of(secrets, socket));
    }

    private static void restoreWithoutReview(LifecycleLab life, List<Machine> kept, Machine removed)
            throws IOException {
        RestoreRunbook.load(life.lab(), "unreviewed");
        assertPlannedMoveIsRefused(life, "The server ran after this copy");
        life.server().restart();
        removed.run("systemctl restart otelcol-supervisor myriarch-updater");

        awaitRecords(life, kept);

        assertPlannedMoveIsRefused(life, "The server ran after this copy");
        assertThat(text(life.lab().api().get("/stats/overview"), "server.readOnly.reason"))
                .contains("myriarchd review-restore");
        assertThat(createEnrollmentToken(removed, "refusal.json")).isEqualTo("409");
        assertStatuses(removed, "503", "503");
        assertOutcome(life, kept, removed);
        passed(
                "a stale dump is no planned move, and the server holds: no removed host or revoked token gets the key, and no record is lost");
    }

    private static void restoreWithReview(LifecycleLab life, List<Machine> kept, Machine removed)
            throws IOException {
        RestoreRunbook.follow(life.lab(), kept);

        assertThat(text(RestoreRunbook.awaitRefused(life.lab(), removed), "cause"))
                .isEqualTo("decommissioned");
        life.awaitCount(2, 2);
        life.finishRotation(CURRENT_KEY, kept);
        assertThat(createEnrollmentToken(removed, "refusal.json")).isEqualTo("401");
        assertStatuses(removed, "401", "401");
        assertOutcome(life, kept, removed);
        passed("after the review they stay out, and the other hosts return without a lost record");
    }

    private static void replaceLostMachine(LifecycleLab life, List<Machine> kept, Machine removed)
            throws IOException {
        List<String> steps =
                ManualSection.read(PAGE, "Replace a lost machine")
                        .replacing("gateway-token", "payments-token")
                        .replacing("host admit", "host admit --yes")
                        .blocks("sh");
        life.follow("systemctl stop myriarchd; rm -r /etc/myriarch /var/lib/myriarch/*");
        life.follow(steps.get(0));
        // Instead of the second step, because the lab's PostgreSQL runs beside the machines.
        RestoreRunbook.load(life.lab(), "replaced");
        assertPlannedMoveIsRefused(life, "A replica was running when this copy");
        life.follow(steps.get(2));
        life.server().awaitReady();
        kept.forEach(host -> RestoreRunbook.awaitRefused(life.lab(), host));
        life.follow(steps.get(3));
        RestoreRunbook.awaitOnline(life.lab(), kept);
        life.follow(steps.get(4));

        life.lab()
                .await(
                        "the rollout of the retired key awaits approval",
                        () -> text(secretsRollout(life), "status").equals("waiting_approval"));
        awaitRecords(life, kept);
        assertThat(life.follow("myrctl get host-secrets"))
                .contains("2 hosts may have a newer value than the server");
        assertThat(life.follow("myrctl describe rollout " + text(secretsRollout(life), "id")))
                .contains("as after a restore");

        life.follow(steps.get(5));
        life.server().awaitReady();
        life.awaitCount(2, 2);
        life.awaitRollouts(
                "the waiting rollout ends",
                () -> text(secretsRollout(life), "status").equals("superseded"));
        assertThat(life.backend().senders(key(CURRENT_KEY - 1))).isEmpty();
        assertOutcome(life, kept, removed);
        passed("after the loss of the machine, no host goes back to the retired key");
    }

    private static Value secretsRollout(LifecycleLab life) {
        return RestoreRunbook.items(life.lab(), "/rollouts?hostPackage=secrets").stream()
                .findFirst()
                .orElse(Value.emptyMapping());
    }

    private static void assertPlannedMoveIsRefused(LifecycleLab life, String reason) {
        assertThat(life.follow("myriarchd review-restore --planned-move 2>&1 || echo status $?"))
                .contains(reason, "status 2");
    }

    /** Gives the server time to change a host. */
    private static void awaitRecords(LifecycleLab life, List<Machine> kept) {
        NumberedRecords records = life.records(kept.getFirst());
        int enough = records.acknowledged() + RECORDS_DURING_HOLD;
        life.lab().await("the collectors keep running", () -> records.acknowledged() >= enough);
    }

    private static void assertOutcome(LifecycleLab life, List<Machine> kept, Machine removed) {
        assertThat(new HostDisk(removed).filesWith(key(CURRENT_KEY - 1))).isNotEmpty();
        assertThat(new HostDisk(removed).filesWith(key(CURRENT_KEY))).isEmpty();
        kept.forEach(host -> life.records(host).requireNoLoss());
    }
}
