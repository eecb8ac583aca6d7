package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/**
 * Compares the verdicts of init and config validate with what the service does.
 *
 * @param live certbot's directory with the server's certificate
 */
record ServiceSettingsChecks(PackagedServer server, String live) {
    private static final String CREDENTIALS = "/run/credentials/myriarchd.service/";
    private static final String VALIDATE = "myriarchd config validate -c " + LabServer.SETTINGS;
    private static final List<String> CHECKS = List.of("myriarchd init", VALIDATE);

    void beforeTheFirstStart() {
        requireValid();
        passed("config validate accepts the settings of a stopped server");
    }

    /** The server logs its empty repository as an error. */
    void journalHasPriorities() {
        server.await("journalctl -u myriarchd -o cat -p warning", "the repository is empty");
        assertThat(run("journalctl -u myriarchd -o cat -p warning")).doesNotContain("INFO");
        assertThat(run("journalctl -u myriarchd -o cat -p info..info"))
                .contains("INFO")
                .doesNotContain("\"WARN\"", "\"ERROR\"", "<6>");
        passed("journalctl -p warning shows the server's warnings and errors");
    }

    void unreadableFilesFailAsTheServiceDoes() {
        run("cp -a /etc/myriarch saved; systemctl stop myriarchd");
        requireRejected(
                "ln -sf %s/fullchain.pem /etc/myriarch/secrets/tls.crt".formatted(live),
                "server.tls.certFile",
                "secrets_tls.crt",
                "/etc/myriarch/secrets/tls.crt is a symbolic link");
        requireRejected(
                "sed -i 's|%ssecrets_tls.key|%s/privkey.pem|' %s"
                        .formatted(CREDENTIALS, live, LabServer.SETTINGS),
                "server.tls.keyFile",
                "privkey.pem",
                "root can read it");
        requireRejected(
                "sed -i 's|^outbound:|&\\n  caFile: /root/acme-ca.crt|' " + LabServer.SETTINGS,
                "outbound.caFile",
                "outbound.caFile",
                "root can read it");
        server.start();
        passed(
                "both checks reject a link, certbot's key and a file in /root, with which the service fails");
    }

    private void requireRejected(String mistake, String setting, String logged, String advice) {
        run(mistake);
        for (String check : CHECKS) {
            Shell.Result result = server.machine().attempt(check);
            assertThat(result.output()).contains(setting, advice).doesNotContain("OK:");
            assertThat(result.status()).isEqualTo(1);
        }
        run("systemctl start myriarchd");
        server.await("journalctl -o cat -p err -n 1 _SYSTEMD_UNIT=myriarchd.service", logged);
        run(
                "systemctl stop myriarchd; systemctl reset-failed; rm -r /etc/myriarch; cp -a saved /etc/myriarch");
    }

    /** A model of the packaged unit would reject both files of the drop-in. */
    void addedSecretsAndDropInsCount() {
        server.machine()
                .write(
                        "/etc/systemd/system/myriarchd.service.d/own.conf",
                        """
                        [Service]
                        LoadCredential=own-token:/root/git-token
                        SupplementaryGroups=adm
                        Environment=OWN_CA=/etc/own-ca.crt
                        """);
        run(
                """
                systemctl daemon-reload
                install -m 640 -g adm acme-ca.crt /etc/own-ca.crt
                (umask 077; openssl rand -hex 32 >/etc/myriarch/secrets/webhook)
                sed -i -e 's|^gitops:|&\\n  webhookSecretFile: %ssecrets_webhook|' -e 's|secrets_git-token|own-token|' \\
                  -e 's|^outbound:|&\\n  caFile: ${OWN_CA}|' %s
                """
                        .formatted(CREDENTIALS, LabServer.SETTINGS));
        String pid = server.machine().mainPid("myriarchd");

        requireValid();

        assertThat(server.machine().mainPid("myriarchd")).isEqualTo(pid);
        assertThat(run("ls /run /run/systemd/system; systemctl --failed"))
                .doesNotContain("myriarchd-check");
        run("systemctl restart myriarchd");
        server.awaitReady();
        passed(
                "both checks accept a new secret and the files of a drop-in, and the service restarts");
    }

    private void requireValid() {
        CHECKS.forEach(check -> assertThat(run(check)).contains("OK:").doesNotContain("WARNING"));
    }

    private String run(String script) {
        return server.machine().run(script);
    }
}
