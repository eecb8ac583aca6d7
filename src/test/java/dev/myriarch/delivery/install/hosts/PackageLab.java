package dev.myriarch.delivery.install.hosts;

import dev.myriarch.testing.DebugBackend;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What a reader of docs/operate/own-server.md starts with: Debian machines with apt and sudo, an
 * empty Git repository and a backend. The machines trust the company's CA, which has issued the
 * certificates of the last two. They have no internet access, so a mirror stands in for GitHub.
 */
final class PackageLab {
    static final String COMPANY_CA = "/usr/local/share/ca-certificates/company.crt";
    static final String GIT_TOKEN = "Cedar-Lantern-73";
    static final String BACKEND_TOKEN = "Amber-Kettle-41";
    static final String SUDO_PASSWORD = "Maple-Harbor-19";

    private final HostLab lab;
    private final TestCertificate authority = TestCertificate.authority("Company CA");
    private final GitHttpServer git;
    private final KeyCheckingBackend logs;
    private final ProcessUnderTest gateway;

    PackageLab(HostLab lab) throws IOException {
        this.lab = lab;
        Path folder = lab.shared().resolveSibling("company");
        Shell.run(
                "cp -R %1$s/myriarch_*.deb %1$s/debian %2$s; git init -q --bare -b main %3$s/fleet.git"
                        .formatted(packages(), lab.shared(), folder));
        git = lab.closeLater(new GitHttpServer(folder, authority.issue("Git"), GIT_TOKEN));
        logs = lab.closeLater(KeyCheckingBackend.start(BACKEND_TOKEN));
        gateway = lab.closeLater(startGateway(folder, authority.issueFor("otlp.example.com")));
    }

    /** Filled by scripts/checks/hosts. */
    static Path packages() {
        return Path.of(Objects.requireNonNull(System.getenv("CHECK_PACKAGES")));
    }

    /** A real collector, which prints metrics with their sender's token, and forwards logs. */
    private ProcessUnderTest startGateway(Path folder, TestCertificate certificate)
            throws IOException {
        Files.writeString(
                folder.resolve("gateway.yaml"),
                """
                receivers:
                  otlp:
                    protocols:
                      grpc: {endpoint: "%s:4317", include_metadata: true, tls: {cert_file: %s, key_file: %s}}
                processors:
                  resource: {attributes: [{key: token, action: insert, from_context: metadata.authorization}]}
                exporters:
                  debug: {verbosity: normal}
                  otlp_http: {endpoint: "%s", compression: none, headers: {Authorization: Bearer %s}}
                service:
                  telemetry: {metrics: {level: none}}
                  pipelines:
                    metrics: {receivers: [otlp], processors: [resource], exporters: [debug]}
                    logs: {receivers: [otlp], exporters: [otlp_http]}
                """
                        .formatted(
                                Machines.GATEWAY,
                                certificate.writeCertificate(folder, "gateway"),
                                certificate.writeKey(folder, "gateway"),
                                KeyCheckingBackend.URL.replace(
                                        "backend.example.com", Machines.GATEWAY),
                                BACKEND_TOKEN));
        Path collector = lab.releases().peers().resolve("otelcol-" + HostLab.VERSION);
        return ProcessUnderTest.start(
                List.of(collector.toString(), "--config", "gateway.yaml"), folder, Map.of());
    }

    String repositoryUrl() {
        return git.url("fleet.git");
    }

    KeyCheckingBackend logs() {
        return logs;
    }

    void awaitMetricsOf(Machine host) {
        DebugBackend.await(
                gateway, "system.memory.usage", "host.name=" + host.name(), BACKEND_TOKEN);
    }

    /** Its root has a Git account, and the server's packages in the home directory. */
    Machine bootServer() {
        Machine server = lab.machines().create("server");
        server.start();
        prepare(server, "git");
        server.run(
                """
                ln -s /check/myriarch_*.deb .
                git config --global user.name Alice
                git config --global user.email alice@example.com
                git config --global credential.helper '!printf "username=myriarch\\npassword=%s\\n"; :'
                """
                        .formatted(GIT_TOKEN));
        server.write(
                "/etc/systemd/system/myriarchd.service.d/mirror.conf",
                """
                [Service]
                Environment=MYRIARCH_ARTIFACTS_SOURCE_BASE_URL=%s
                Environment=MYRIARCH_ARTIFACTS_ALLOW_INSECURE_SOURCE=true
                Environment=MYRIARCH_ARTIFACTS_VERIFY_TRUSTED_ROOT_FILE=/check/root.json
                Environment=MYRIARCH_RELEASES_FIXTURE_DIR=/check/releases
                """
                        .formatted(lab.mirrorUrl()));
        return server;
    }

    /** Its user alice may use sudo, with a password. */
    Machine bootHost(String name) {
        Machine host = lab.boot(name);
        prepare(host, "sudo");
        host.run(
                "useradd -m -G sudo -s /bin/bash alice; echo alice:%s | chpasswd"
                        .formatted(SUDO_PASSWORD));
        return host;
    }

    private void prepare(Machine machine, String debianPackage) {
        machine.write(COMPANY_CA, authority.pem());
        machine.write("/etc/apt/sources.list", "deb [trusted=yes] file:/check/debian ./\n");
        machine.run(
                """
                echo %s otlp.example.com >>/etc/hosts
                update-ca-certificates
                apt-get update
                apt-get install -y %s
                """
                        .formatted(Machines.GATEWAY, debianPackage));
    }
}
