package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.TestCertificate;
import java.io.IOException;

/**
 * A server from the deb whose certificate certbot manages, with Pebble as the ACME CA: mistakes in
 * its settings, and a renewal through the hook that init prints.
 */
final class CertbotTasks implements HostTasks {
    private static final String LIVE = "/etc/letsencrypt/live/" + LabServer.NAME;
    private static final String SERVED =
            "openssl s_client -connect %s:443 </dev/null 2>/dev/null | openssl x509 -noout -serial"
                    .formatted(LabServer.NAME);

    @Override
    public void run(HostLab lab) throws Exception {
        PackageLab company = new PackageLab(lab);
        PackagedServer server = new PackagedServer(company.bootServer(), company);
        Machine machine = server.machine();
        server.install(PackageLab.OLD);
        machine.attempt("systemctl start myriarchd");
        server.await("journalctl -u myriarchd -p err", "run: myriarchd init");
        machine.run("systemctl stop myriarchd");
        passed("a start before init names init");

        startPebble(machine, company.authority().issueFor("localhost"));
        issue(machine, LabServer.NAME);
        String hook = init(server);
        ServiceSettingsChecks checks = new ServiceSettingsChecks(server, LIVE);
        checks.beforeTheFirstStart();
        server.start();
        checks.journalHasPriorities();
        checks.unreadableFilesFailAsTheServiceDoes();
        checks.addedSecretsAndDropInsCount();

        server.pushFirstFleet();
        Machine host = company.bootHost("web-1");
        server.installHost(host);
        company.awaitMetricsOf(host);
        passed("a host installs from a mirror whose CA only the system's store has");

        machine.run(hook);
        renew(server);
        server.commitAndUndo(host);
    }

    /** Pebble validates the name over HTTP, as Let's Encrypt does. */
    private static void startPebble(Machine machine, TestCertificate certificate) {
        machine.write("/root/pebble.crt", certificate.pem());
        machine.write("/root/pebble.key", certificate.keyPem());
        machine.write(
                "/root/pebble.json",
                """
                {"pebble": {"listenAddress": "127.0.0.1:14000", "managementListenAddress": "127.0.0.1:15000",
                 "certificate": "/root/pebble.crt", "privateKey": "/root/pebble.key", "httpPort": 80, "tlsPort": 5001}}
                """);
        machine.run(
                """
                apt-get install -y certbot pebble
                systemd-run -E PEBBLE_VA_NOSLEEP=1 -E PEBBLE_WFE_NONCEREJECT=0 pebble -config /root/pebble.json
                curl -fsS --retry 30 --retry-delay 1 --retry-connrefused -o acme-ca.crt https://localhost:15000/roots/0
                """);
    }

    private static void issue(Machine machine, String name) {
        machine.run(
                "certbot certonly -n --standalone --agree-tos --register-unsafely-without-email --server https://localhost:14000/dir -d "
                        + name);
    }

    /** Returns the commands that install the hook. */
    private static String init(PackagedServer server) throws IOException {
        String output =
                server.initWithOptions(
                        "--cert-file %1$s/fullchain.pem --key-file %1$s/privkey.pem --ca-file acme-ca.crt --mirror %2$s --trusted-root /check/root.json"
                                .formatted(LIVE, PackageLab.MIRROR));
        assertThat(output).contains("can list the collector releases", "loaded by the service");
        String hook = output.substring(output.indexOf("install -D"), output.indexOf("\nEND\n") + 4);
        assertThat(ManualSection.read("docs/operate/network.md", "Renew with certbot").blocks("sh"))
                .contains(hook);
        passed("init takes certbot's files, and prints the manual's hook");
        return hook + "\n";
    }

    private static void renew(PackagedServer server) {
        Machine machine = server.machine();
        String pid = machine.mainPid("myriarchd");
        String renew = "certbot renew -n --force-renewal --no-random-sleep-on-renew --cert-name ";
        issue(machine, LabServer.SECOND_NAME);
        machine.run(renew + LabServer.SECOND_NAME);
        assertThat(machine.mainPid("myriarchd")).isEqualTo(pid);
        passed("the renewal of another certificate leaves the server alone");

        String before = machine.run(SERVED);
        machine.run(renew + LabServer.NAME);
        server.awaitReady();
        assertThat(machine.run(SERVED))
                .isNotEqualTo(before)
                .isEqualTo(machine.run("openssl x509 -noout -serial -in " + LIVE + "/cert.pem"));
        passed("after certbot renew, the server has the new certificate");
    }
}
