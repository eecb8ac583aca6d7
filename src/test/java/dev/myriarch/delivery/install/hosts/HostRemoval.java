package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * The steps of {@link LifecycleTasks} that must keep a host out.
 *
 * @param witness stays in the fleet, and shows that the server does send what the host must not get
 */
record HostRemoval(LifecycleLab life, Machine host, Machine witness) {
    private static String commands(String heading) throws IOException {
        return ManualSection.read("docs/operate/host-credentials.md", heading)
                .blocks("sh")
                .getFirst();
    }

    void revoke(Machine stolen) throws IOException {
        life.follow("myrctl token update previous --expire");
        life.follow(commands("Revoke a host").replace("web-1", stolen.name()));

        assertThat(text(RestoreRunbook.awaitRefused(life.lab(), stolen), "cause"))
                .isEqualTo("revoked");
        new HostDisk(stolen).requireNoAccess();
        life.awaitCount(2, 2);
        stolen.kill();
        passed("a revoked host is refused, and no longer counts");
    }

    void revokeThenRotate() throws IOException {
        life.records(host).stop();
        host.run("cat /check/first.token >>.bash_history");
        new HostDisk(host).requireAccess();

        life.follow(commands("Lock out a stolen host"));

        requireLockedOut(5);
        passed("revoke, then rotate: neither its credential nor a copy of its token gets the key");
    }

    /** Gives the host a valid credential, without which the decommissioning would prove nothing. */
    void admitAgain() throws IOException {
        life.follow(commands("Admit a revoked host again"));
        life.guide().giveToken(host, "again", InstallationGuide.SECOND_FLEET);
        life.guide().install(host, InstallationGuide.hostStep().blocks("sh").getFirst());
        life.awaitCount(2, 2);
        life.records(host).start();
        life.finishRotation(5, List.of(host));
        passed("admitted again, it gets the current key");
    }

    void decommission() throws IOException {
        life.records(host).stop();
        new HostDisk(host).requireAccess();

        life.follow(commands("Decommission a host"));

        requireLockedOut(6);
        assertThat(life.follow("myrctl get agents; myrctl get hosts"))
                .contains(witness.name())
                .doesNotContain(host.name());
        passed(
                "decommissioned after %d records, all delivered; nothing on its disk gets a secret or a configuration"
                        .formatted(life.records(host).acknowledged()));
    }

    private void requireLockedOut(int newKey) throws IOException {
        life.startRotation(newKey);
        host.run("systemctl restart otelcol-supervisor myriarch-updater");
        life.finishRotation(newKey, List.of(witness));
        life.awaitCount(1, 1);
        new HostDisk(host).requireNoAccess();
        assertThat(new HostDisk(host).filesWith(LifecycleLab.key(newKey))).isEmpty();
    }
}
