package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static dev.myriarch.delivery.install.hosts.LifecycleLab.key;
import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * Restores one backup twice, without and with the review. After the backup, web-3 was
 * decommissioned, two tokens on its disk were revoked, and the fleet's key was rotated.
 */
final class RestoreTasks implements HostTasks {
    private static final int CURRENT_KEY = 3;

    /** Of ten a second. A server without the hold sends the key within a minute. */
    private static final int RECORDS_DURING_HOLD = 750;

    @Override
    public void run(HostLab lab) throws Exception {
        try (KeyCheckingBackend backend = KeyCheckingBackend.start(key(2));
                InstallationGuide guide = new InstallationGuide(lab)) {
            LifecycleLab life = new LifecycleLab(lab, lab.server(), guide, backend);
            guide.setUpFleets(key(1), key(2));
            guide.selectForSecondFleet("web-1, web-2, web-3");
            List<Machine> kept = List.of(install(life, "web-1"), install(life, "web-2"));
            Machine removed = install(life, "web-3");
            kept.forEach(host -> life.records(host).start());
            leakTokens(life, removed);

            RestoreRunbook.backup(lab);
            life.follow("myrctl host decommission web-3 --yes; myrctl token revoke leaked");
            life.startRotation(CURRENT_KEY);
            life.finishRotation(CURRENT_KEY, kept);

            restoreWithoutReview(life, kept, removed);
            restoreWithReview(life, kept, removed);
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
        life.server().restart();
        removed.run("systemctl restart otelcol-supervisor myriarch-updater");

        NumberedRecords records = life.records(kept.getFirst());
        int enough = records.acknowledged() + RECORDS_DURING_HOLD;
        life.lab()
                .await(
                        "the collectors run during the hold",
                        () -> records.acknowledged() >= enough);

        assertThat(text(life.lab().api().get("/stats/overview"), "server.readOnly.reason"))
                .contains("myriarchd review-restore");
        assertThat(createEnrollmentToken(removed, "refusal.json")).isEqualTo("409");
        assertStatuses(removed, "503", "503");
        assertOutcome(life, kept, removed);
        passed(
                "without the review the server holds: no removed host or revoked token gets the key, and no record is lost");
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

    private static void assertOutcome(LifecycleLab life, List<Machine> kept, Machine removed) {
        assertThat(new HostDisk(removed).filesWith(key(CURRENT_KEY - 1))).isNotEmpty();
        assertThat(new HostDisk(removed).filesWith(key(CURRENT_KEY))).isEmpty();
        kept.forEach(host -> life.records(host).requireNoLoss());
    }
}
