package dev.myriarch.delivery.install.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import java.io.IOException;
import java.util.List;

/** Revokes one host and then a token, with the commands of the manual. */
final class RevokeTasks implements HostTasks {
    private static final String PAGE = "docs/operate/host-credentials.md";

    @Override
    public void run(HostLab lab) throws Exception {
        Machine stolen = lab.boot("web-1");
        Machine other = lab.boot("web-2");
        for (Machine host : List.of(stolen, other)) {
            lab.install(host, "--allow all");
        }
        List.of(stolen, other).forEach(lab::awaitHealthy);
        Machine server = lab.server().machine();
        assertThat(lab.server().myrctl("agent credential web-1")).contains("credential: host");

        assertThat(server.attempt("myrctl agent revoke web-9").status()).isNotZero();
        assertThat(server.attempt("myrctl token revoke frist --enrollment").status()).isNotZero();
        assertOnline(lab, stolen);
        assertOnline(lab, other);
        HostTasks.passed("a wrong host or token name revokes nothing");

        String id = ApiClient.text(lab.collector(stolen), "id");
        runSection(server, "Revoke a host");
        lab.awaitOffline(stolen);
        stolen.run("systemctl restart otelcol-supervisor myriarch-updater");
        lab.sendLog(stolen, "the collector keeps running");
        assertThat(status(lab.collector(stolen))).isEqualTo("offline");
        assertOnline(lab, other);
        HostTasks.passed(
                "revoke one host: its agents stay offline, and the other host stays online");

        runSection(server, "Admit a revoked host again");
        lab.install(stolen, "--allow all");
        lab.awaitHealthy(stolen);
        assertThat(ApiClient.text(lab.collector(stolen), "id")).isEqualTo(id);
        awaitLinked(lab, stolen);
        HostTasks.passed("a revoked host is admitted again with its agents");

        server.run("(" + block("Replace a token") + ") >/check/second");
        assertThat(runSection(server, "Revoke a token"))
                .contains("would revoke first, which has 2 agents and 2 host credentials");
        lab.awaitOffline(stolen);
        lab.awaitOffline(other);
        lab.sendLog(other, "the collector keeps running");
        HostTasks.passed("revoke a token: all its hosts are offline");

        lab.install(other, "--token-file /check/second");
        lab.awaitHealthy(other);
        awaitLinked(lab, other);
        assertThat(lab.server().myrctl("agent credential web-2"))
                .contains("enrollment token: second");
        HostTasks.passed("a host returns with the successor, without a re-enroll");
    }

    private static String block(String heading) throws IOException {
        return ManualSection.read(PAGE, heading).blocks("sh").getFirst();
    }

    private static String runSection(Machine server, String heading) throws IOException {
        return server.run(block(heading));
    }

    private static String status(Value agent) {
        return ApiClient.text(agent, "status");
    }

    private static void assertOnline(HostLab lab, Machine host) {
        assertThat(List.of(lab.collector(host), lab.updater(host)))
                .allMatch(agent -> status(agent).equals("online"));
    }

    private static void awaitLinked(HostLab lab, Machine host) throws IOException {
        ApiClient api = lab.server().api();
        String path = "/agents/" + ApiClient.text(lab.collector(host), "id");
        lab.await(
                "the updater of " + host.name() + " is linked",
                () -> ApiClient.at(api.get(path), "linkedAgent").isPresent());
    }
}
