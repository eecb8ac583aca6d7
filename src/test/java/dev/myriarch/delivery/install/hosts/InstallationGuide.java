package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * The fleet of docs/operate/own-server.md, with manually installed hosts, on the lab's server. A
 * mirror stands in for GitHub; hosts have its CA only in the system's bundle file.
 */
final class InstallationGuide implements AutoCloseable {
    static final String FLEET = "linux-hosts";
    static final String SECOND_FLEET = "payments";

    private static final String PAGE = "docs/operate/own-server.md";
    private static final String HOST_PAGE = "docs/reference/manual-setup.md";

    /** The lab's backend and application use OTLP over HTTP, and its rollouts are shorter. */
    private static final String ADAPTATIONS =
            """
            sed -i 's/otlp_grpc:/&\\n        compression: none/; s/otlp_grpc/otlp_http/; s/ grpc:/ http:/; s/:4317/:4318/' blueprints/*
            sed -i 's|otlp.example.com:4317|%s|; s/enabled: true/&, interval: 5s/' fleets/*
            sed -i 's/healthWait: .*/healthWait: 15s\\n  offlineGracePeriod: 90s/' policies/default.yaml
            sed 's/name: linux-host/name: payments/; s/gateway-token/payments-token/' blueprints/linux-host.yaml >blueprints/payments.yaml
            """
                    .formatted(KeyCheckingBackend.URL);

    private final HostLab lab;
    private final LabServer server;
    private final TestCertificate publicAuthority = TestCertificate.authority("Public CA");
    private final HttpsServer mirror;

    InstallationGuide(HostLab lab) throws IOException {
        this.lab = lab;
        server = lab.server();
        mirror = HttpsServer.create(new InetSocketAddress(Machines.GATEWAY, 0), 0);
        mirror.setHttpsConfigurator(
                new HttpsConfigurator(
                        publicAuthority.issueFor("backend.example.com").serverContext()));
        mirror.createContext(
                "/", SimpleFileServer.createFileHandler(lab.shared().resolve("mirror")));
        mirror.start();
    }

    /** The second fleet has the same blueprint with another secret. */
    void setUpFleets(String key, String secondKey) throws IOException {
        server.configure(
                """
                hosts:
                  credentialIdleExpiry: 720h
                  secretsKeyFile: %s
                  secrets:
                    - {name: gateway-token, file: %s, fleets: [linux-hosts]}
                    - {name: payments-token, file: %s, fleets: [payments]}
                """
                        .formatted(
                                server.putSecret("host-secrets-key", "0123456789abcdef".repeat(4)),
                                server.putSecret("gateway-token", key),
                                server.putSecret("payments-token", secondKey)));
        server.restart();
        // The guide's token has the name of the lab's.
        server.myrctl("token revoke first --enrollment");

        ManualSection fleet = ManualSection.read(PAGE, "3. Push a first fleet");
        server.machine()
                .run(
                        String.join(
                                "\n",
                                fleet.line("myrctl init")
                                        .replaceFirst(" --collector-version \\S+", ""),
                                fleet.line("myrctl add"),
                                "cd fleet/gitops",
                                ADAPTATIONS));
        Shell.run(
                "cd %s; rm fleet.yaml policy.yaml; cp -R %s/* ."
                        .formatted(
                                lab.repository().git("rev-parse", "--show-toplevel"),
                                server.machine().file("/root/fleet/gitops")));
        selectForSecondFleet("web-2, web-3");
        lab.await(
                "the secrets are published",
                () ->
                        lab.api().get("/host-secrets").at("items").elementsOrEmpty().stream()
                                        .filter(secret ->
                                                text(secret, "status").equals("published"))
                                        .count()
                                == 2);
    }

    void selectForSecondFleet(String hostNames) throws IOException {
        lab.awaitCommit(commitSecondFleet(hostNames));
    }

    /** Returns the commit, without waiting for the server. */
    String commitSecondFleet(String hostNames) throws IOException {
        String fleet =
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: payments}
                spec:
                  priority: 10
                  selector: {matchExpressions: [{key: host.name, operator: In, values: [%s]}]}
                  blueprint: payments
                  parameters: {gatewayEndpoint: "%s"}
                  selfTelemetry: {enabled: true, interval: 5s}
                """
                        .formatted(hostNames, KeyCheckingBackend.URL);
        return lab.repository().commit("fleets/payments.yaml", fleet);
    }

    void editPolicy(String old, String now) throws IOException {
        String policy = lab.repository().git("show", "HEAD:policies/default.yaml");
        assertThat(policy).contains(old);
        lab.awaitCommit(lab.repository().commit("policies/default.yaml", policy.replace(old, now)));
    }

    /** Creates a token, copies it to the host and to {@code /check/NAME.token}, and returns it. */
    String giveToken(Machine host, String name, String fleet) throws IOException {
        String command =
                ManualSection.read(HOST_PAGE, "Create a token")
                        .replacing("create first", "create " + name)
                        .replacing(FLEET, fleet)
                        .line("token create");
        assertThat(server.machine().run(command)).contains("it expires at");
        String token =
                server.machine().run("tee /check/%s.token <enrollment-token".formatted(name));
        host.write("/root/enrollment-token", token);
        return token.strip();
    }

    /** A running machine with the CA and the updater's archive. */
    Machine boot(String name) {
        Machine host = lab.boot(name);
        host.run(
                "cp /check/ca.crt .; ln -s /check/archives/* myriarch-updater_VERSION_linux_amd64.tar.gz");
        host.run("echo '%s' >>/etc/ssl/certs/ca-certificates.crt".formatted(publicAuthority.pem()));
        return host;
    }

    static ManualSection hostStep() throws IOException {
        return ManualSection.read(HOST_PAGE, "On a Linux host");
    }

    /** Runs commands that end with the installer, and returns what they printed. */
    String install(Machine host, String commands) {
        return host.run(
                commands
                        + " --trusted-root /check/root.json --release-base-url https://backend.example.com:"
                        + mirror.getAddress().getPort());
    }

    /** That installer does not trust the system's CAs beside --ca-file, so it gets a directory. */
    static void installPreviousRelease(Machine host) throws IOException {
        ManualSection step =
                hostStep()
                        .replacing("installer/deploy", "/check/previous/deploy")
                        .replacing(" --delete-token-file", "");
        host.run(
                step.blocks("sh").getFirst()
                        + " --trusted-root /check/root.json --release-base-url file:///check/mirror");
    }

    @Override
    public void close() {
        mirror.stop(0);
    }
}
