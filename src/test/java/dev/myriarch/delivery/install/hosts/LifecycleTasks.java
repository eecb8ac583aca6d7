package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static dev.myriarch.delivery.install.hosts.LifecycleLab.key;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * Follows the host web-1 from its installation to its decommissioning, with the commands of the
 * manual. Beside it, web-2 comes from an image, and web-3 has the previous release.
 */
final class LifecycleTasks implements HostTasks {
    @Override
    public void run(HostLab lab) throws Exception {
        try (KeyCheckingBackend backend = KeyCheckingBackend.start(key(1));
                InstallationGuide guide = new InstallationGuide(lab)) {
            LifecycleLab life = new LifecycleLab(lab, lab.server(), guide, backend);
            guide.setUpFleets(key(1), key(2));
            Machine host = install(life);
            move(life, host);
            Machine image = buildImage(life);
            Machine old = rotate(life, host);
            bootImage(life, image);
            missARotation(life, host, List.of(image, old));
            new DiskRecovery(life, host).run();
            HostRemoval removal = new HostRemoval(life, host, old);
            removal.revoke(image);
            removal.revokeThenRotate();
            removal.admitAgain();
            removal.decommission();
        }
    }

    private static Machine install(LifecycleLab life) throws IOException {
        Machine host = life.guide().boot("web-1");
        String token = life.guide().giveToken(host, "first", InstallationGuide.FLEET);
        life.records(host).start();

        String output =
                life.guide().install(host, InstallationGuide.hostStep().blocks("sh").getFirst());

        // This lab's updater is not signed.
        assertThat(output.replace("WARNING: this host has no key", ""))
                .contains("the server confirms")
                .doesNotContain("WARNING");
        assertThat(new HostDisk(host).credentials()).hasSize(1).doesNotContain(token);
        life.records(host).requireNoLoss();
        passed("the guide's host delivers with the server's key, and has no enrollment token");
        return host;
    }

    private static void move(LifecycleLab life, Machine host) throws IOException {
        life.backend().accept(key(1), key(2));
        List<String> steps =
                ManualSection.read(LifecycleLab.KEYS_PAGE, "Move a host to another fleet")
                        .blocks("sh");
        life.follow(steps.getFirst());
        String commit = life.guide().commitSecondFleet("web-1, web-2, web-3");
        HostLab lab = life.lab();
        lab.await(
                "the move awaits approval",
                () -> lab.api().get("/gitops/status").toString().contains("move_approval_needed"));
        life.follow(steps.get(1).replace("$(git rev-parse HEAD)", commit));

        life.finishRotation(2, List.of(host));

        life.lab()
                .await(
                        "the host deletes the old fleet's key",
                        () ->
                                host.attempt("grep -rqF %s /etc/myriarch".formatted(key(1)))
                                                .status()
                                        == 1);
        assertThat(new HostDisk(host).filesWith(key(1))).isEmpty();
        passed("it moves to a fleet with another secret, loses nothing, and deletes the old key");
    }

    private static List<String> imageCommands() throws IOException {
        return ManualSection.read("docs/reference/manual-setup.md", "Machine images").blocks("sh");
    }

    private static Machine buildImage(LifecycleLab life) throws IOException {
        Machine image = life.guide().boot("web-2");
        life.guide().giveToken(image, "image", InstallationGuide.SECOND_FLEET);
        ManualSection step = InstallationGuide.hostStep();
        life.guide()
                .install(
                        image,
                        String.join(
                                "\n",
                                step.line("install -d"),
                                step.line("tar "),
                                imageCommands().getFirst()));
        assertThat(new HostDisk(image).filesWith(key(2))).isNotEmpty();
        image.kill();
        life.follow(imageCommands().get(1));
        return image;
    }

    /** Returns the host that was installed meanwhile. */
    private static Machine rotate(LifecycleLab life, Machine host) throws IOException {
        PreviousRelease.unpack(life.lab());
        Machine old = life.guide().boot("web-3");
        life.guide().giveToken(old, "previous", InstallationGuide.SECOND_FLEET);
        life.records(old).start();

        // So that the rollout outlasts the installation on any machine.
        life.guide().editPolicy("count: 1}", "count: 1, requireApproval: true}");
        String rollout = life.startRotation(3);
        life.guide().editPolicy(", requireApproval: true", "");
        InstallationGuide.installPreviousRelease(old);
        life.records(old).requireNoLoss();
        assertThat(
                        life.lab()
                                .api()
                                .post("/rollouts/" + rollout + "/actions/approve", "{\"wave\": 0}"))
                .isEqualTo(200);

        life.finishRotation(3, List.of(host, old));
        life.awaitCount(2, 2);
        passed("a rotation loses nothing, and a host that is installed during it delivers at once");
        return old;
    }

    private static void bootImage(LifecycleLab life, Machine image) throws IOException {
        image.start();
        life.records(image).start();
        life.guide().giveToken(image, "boot", InstallationGuide.SECOND_FLEET);

        assertThat(life.guide().install(image, imageCommands().get(2)))
                .contains("the server confirms");

        life.records(image).requireNoLoss();
        assertThat(life.backend().senders(key(2))).isEmpty();
        life.awaitCount(3, 3);
        passed("a host from an image that predates the rotation never sends the revoked key");
    }

    /** The backend answers the revoked key with 503, as the manual advises. */
    private static void missARotation(LifecycleLab life, Machine host, List<Machine> others)
            throws IOException {
        life.backend().defer(key(3));
        Shell.run("ip -n web-1 link set eth0 down");
        // Otherwise the restarted server expects it back, and can give it a wave of its own, after
        // which the next wave awaits an approval.
        life.lab().awaitOffline(host);
        life.startRotation(4);
        life.finishRotation(4, others);
        life.awaitCount(2, 3);
        passed("a host of the previous release takes a new key");
        assertThat(life.backend().has(host.name(), life.records(host).acknowledged())).isFalse();

        Shell.run("ip -n web-1 link set eth0 up");

        life.finishRotation(4, List.of(host));
        life.awaitCount(3, 3);
        passed("it returns after a rotation, gets the new key, and delivers its whole queue");
    }
}
