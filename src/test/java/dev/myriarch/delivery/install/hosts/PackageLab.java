package dev.myriarch.delivery.install.hosts;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.myriarch.testing.DebugBackend;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a reader of docs/operate/own-server.md starts with: Debian machines with apt and sudo, an
 * empty Git repository and a backend. The machines trust the company's CA, which has issued the
 * certificates of the last two and of a mirror. They have no internet access, and GitHub's name
 * leads to the lab.
 */
final class PackageLab {
    /** scripts/checks/hosts builds debs with these two versions, and with one key. */
    static final String OLD = "9.0.0-SNAPSHOT.20270101000000";

    static final String NEW = "9.0.0-SNAPSHOT.20270102000000";

    static final String MIRROR = "https://mirror.example.com:8444";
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
                "cp -L %1$s/myriarch_*.deb %2$s; cp -R %1$s/debian-$CHECK_DEBIAN %2$s/debian; git init -q --bare -b main %3$s/fleet.git"
                        .formatted(packages(), lab.shared(), folder));
        git = lab.closeLater(new GitHttpServer(folder, authority.issue("Git"), GIT_TOKEN));
        logs = lab.closeLater(KeyCheckingBackend.start(BACKEND_TOKEN));
        gateway = lab.closeLater(startGateway(folder, authority.issueFor("otlp.example.com")));
        HttpsServer mirror = startMirror();
        lab.<AutoCloseable>closeLater(() -> mirror.stop(0));
    }

    private static boolean isDebian12() {
        return "12".equals(System.getenv("CHECK_DEBIAN"));
    }

    /** Serves the lab's releases at the paths of {@code myrctl mirror}. */
    private HttpsServer startMirror() throws IOException {
        HttpsServer mirror =
                HttpsServer.create(
                        new InetSocketAddress(Machines.GATEWAY, URI.create(MIRROR).getPort()), 0);
        mirror.setHttpsConfigurator(
                new HttpsConfigurator(
                        authority.issueFor(URI.create(MIRROR).getHost()).serverContext()));
        mirror.createContext(
                "/collectors",
                SimpleFileServer.createFileHandler(lab.shared().resolve("mirror").toRealPath()));
        mirror.createContext(
                "/github/repos/open-telemetry/opentelemetry-collector-releases/releases",
                HttpHandlers.of(
                        200,
                        new Headers(),
                        Files.readString(lab.shared().resolve("releases/releases.json"))));
        mirror.start();
        return mirror;
    }

    HostLab lab() {
        return lab;
    }

    TestCertificate authority() {
        return authority;
    }

    /** The company's PostgreSQL, for a system whose own is too old: Debian 11 has version 13. */
    Optional<String> createExternalDatabase() {
        return isDebian12() ? Optional.empty() : Optional.of(lab.createDatabase("myriarch"));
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
                echo %s otlp.example.com mirror.example.com api.github.com >>/etc/hosts
                update-ca-certificates
                apt-get update
                apt-get install -y %s
                """
                        .formatted(Machines.GATEWAY, debianPackage));
    }
}
