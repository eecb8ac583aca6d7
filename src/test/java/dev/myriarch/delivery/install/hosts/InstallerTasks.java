package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.TestCertificate;
import dev.myriarch.testing.TunnelProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** A host with a client certificate that reaches the server only through a proxy. */
final class InstallerTasks implements HostTasks {
    private static final String SUPERVISOR = "otelcol-supervisor";
    private static final String UPDATER = "myriarch-updater";
    private static final String PROXY = "--proxy http://proxy.example.com:3128";
    private static final String CERTIFICATE =
            " --client-cert /check/%1$s.crt --client-key /check/%1$s.key";

    @Override
    public void run(HostLab lab) throws Exception {
        requireCertificates(lab);
        Machine host = lab.boot("web-1");
        refusesBesideAnotherCollector(lab, host);

        try (TunnelProxy proxy = new TunnelProxy(LabServer.PORT)) {
            lab.server()
                    .machine()
                    .run(
                            "systemd-run --socket-property=ListenStream=%s:3128 /lib/systemd/systemd-socket-proxyd %s"
                                    .formatted(Machines.GATEWAY, proxy.uri().getAuthority()));
            host.run("sed -i 's/ %s//' /etc/hosts".formatted(LabServer.NAME));

            String options = PROXY + " --allow all" + CERTIFICATE.formatted("host");
            System.out.println(confirmed(lab.install(host, options)));
            assertThat(host.run("cat /etc/myriarch/enrollment-token"))
                    .isNotEqualTo(Files.readString(lab.shared().resolve("token")));
            lab.awaitHealthy(host);
            passed(
                    "with a client certificate and a proxy, the host connects with its own credential");

            lab.sendLog(host, "a record");
            lab.await(
                    "the exporter calls its backend directly",
                    () ->
                            host.run("cat /var/lib/otelcol/supervisor/agent.log")
                                    .contains(
                                            Machines.GATEWAY + ":9: connect: connection refused"));
            assertThat(proxy.asked()).allMatch(line -> line.contains(LabServer.NAME));
            passed("exporters do not use the proxy unasked");

            runsAgain(lab, host);
            purgesBesideAServer(host);
        }
    }

    private static void requireCertificates(HostLab lab) throws IOException {
        LabServer server = lab.server();
        TestCertificate authority = TestCertificate.authority("Hosts CA");
        write(lab, "host", authority.issue("web-1"));
        write(lab, "wrong", TestCertificate.authority("Another CA").issue("web-1"));
        server.configure(
                "{server: {tls: {clientCaFile: %s}}, opamp: {requireClientCert: true}}"
                        .formatted(server.putSecret("clients.crt", authority.pem())));
        server.restart();
        lab.declare(
                "selfTelemetry: {enabled: true, interval: 5s, certFile: /etc/myriarch/client.crt, keyFile: /etc/myriarch/client.key}",
                """
                receivers: {otlp: {protocols: {http: {endpoint: "127.0.0.1:4318"}}}}
                exporters: {otlp_http: {endpoint: "https://backend.example.com:9"}}
                service:
                  pipelines: {logs: {receivers: [otlp], exporters: [otlp_http]}}
                """);
    }

    private static void write(HostLab lab, String name, TestCertificate certificate) {
        certificate.writeCertificate(lab.shared(), name);
        certificate.writeKey(lab.shared(), name);
    }

    private static void refusesBesideAnotherCollector(HostLab lab, Machine host)
            throws IOException {
        host.write(
                "/etc/other.yaml",
                "{receivers: {nop: {}}, exporters: {nop: {}}, service: {pipelines: {logs: {receivers: [nop], exporters: [nop]}}}}");
        String collector =
                "/check/content-%s/otelcol-contrib --config /etc/other.yaml"
                        .formatted(HostLab.VERSION);
        host.write("/etc/systemd/system/telemetry.service", "[Service]\nExecStart=" + collector);
        host.run("systemctl daemon-reload; systemctl start telemetry");
        assertFails(host.attempt(lab.installCommand(host)), 17, "telemetry.service");

        host.run("systemctl stop telemetry; systemd-run --unit by-hand " + collector);
        host.run("curl -fs --retry 30 --retry-delay 1 --retry-all-errors localhost:8888/metrics");
        assertFails(host.attempt(lab.installCommand(host)), 17, "port 8888");
        host.run("systemctl stop by-hand");
        passed("another collector is found by its service, and by its port");
    }

    private static void runsAgain(HostLab lab, Machine host) throws IOException {
        List<String> before = List.of(host.mainPid(SUPERVISOR), host.mainPid(UPDATER));
        assertThat(lab.install(host, "--connect-wait 0")).contains("nothing to change");
        assertFails(
                host.attempt(HostLab.INSTALLER + CERTIFICATE.formatted("wrong")),
                44,
                "nothing was changed");
        assertThat(List.of(host.mainPid(SUPERVISOR), host.mainPid(UPDATER))).isEqualTo(before);
        lab.awaitHealthy(host);
        passed(
                "a second run keeps every setting and restarts nothing, also with a wrong certificate");

        assertThat(isReporting(lab, host)).as("self-telemetry without the proxy").isFalse();
        confirmed(host.run(HostLab.INSTALLER + " --collector-no-proxy backend.example.com"));
        assertThat(host.mainPid(SUPERVISOR)).isNotEqualTo(before.getFirst());
        assertThat(host.mainPid(UPDATER)).isEqualTo(before.getLast());
        lab.await("self-telemetry arrives", () -> isReporting(lab, host));
        passed("self-telemetry arrives with the client certificate, through the proxy");
    }

    private static void purgesBesideAServer(Machine host) throws IOException {
        host.write(
                "/etc/myriarch/myriarch.yaml",
                "artifacts: {verify: {trustedRootFile: /etc/myriarch/trusted_root.json}}");
        host.write("/etc/myriarch/distribution.pub", "a key of the server");

        host.run("sh /etc/myriarch/uninstall.sh --purge");

        assertThat(host.run("ls /etc/myriarch").lines())
                .containsExactly("distribution.pub", "myriarch.yaml", "trusted_root.json");
        passed(
                "a purge keeps the files that a server uses, and those that the installer did not write");
    }

    private static boolean isReporting(HostLab lab, Machine host) {
        return lab.api()
                .find("/agents/" + ApiClient.text(lab.collector(host), "id") + "/flow")
                .filter(flow -> flow.at("reporting").equals(Value.of(true)))
                .isPresent();
    }

    private static String confirmed(String output) {
        assertThat(output).contains("the server confirms: connected, healthy");
        return output;
    }

    private static void assertFails(Shell.Result result, int status, String text) {
        assertThat(result.output()).contains(text);
        assertThat(result.status()).isEqualTo(status);
    }
}
