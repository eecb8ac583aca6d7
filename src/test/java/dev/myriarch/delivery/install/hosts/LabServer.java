package dev.myriarch.delivery.install.hosts;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestCertificate;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A production server under the packaged unit, on a machine that is set up as
 * docs/operate/own-server.md describes. The machine has this build's jar and this process's Java.
 */
final class LabServer {
    static final String NAME = "myriarch.example.com";
    static final String SECOND_NAME = "fleet.example.com";
    static final int PORT = 8443;
    static final String URL = "https://" + NAME + ":" + PORT;
    static final String SETTINGS = "/etc/myriarch/myriarch.yaml";
    static final Path CURRENT_JAR = Path.of("target/myriarch.jar");

    private final Machine machine;
    private final TestCertificate authority = TestCertificate.authority("Lab CA");
    private final List<TestCertificate> trusted = new ArrayList<>();
    private final String apiToken =
            "myra_" + (UUID.randomUUID().toString() + UUID.randomUUID()).replace("-", "");
    private Value settings = new Value.Mapping(Map.of());
    private HttpClient client = HttpClient.newHttpClient();

    /** Writes its files; {@link #start} boots it. */
    LabServer(Machines machines, String dsn) {
        machine =
                machines.create(
                        "server", "--bind-ro=" + System.getProperty("java.home") + ":/opt/java");
        Shell.run(
                """
                install -d %1$s/opt/myriarch/bin
                cp deploy/systemd/myriarchd*.service %1$s/etc/systemd/system
                install -d -m 700 %1$s/etc/myriarch/secrets
                """
                        .formatted(machine.file("/")));
        useBuild(CURRENT_JAR);
        launcher("myriarchd", "dev.myriarch.app.Myriarchd", "");
        launcher(
                "myrctl",
                "dev.myriarch.myrctl.Myrctl",
                "export MYRCTL_SERVER=%s MYRCTL_TOKEN_FILE=/etc/myriarch/secrets/api-token"
                                .formatted(URL)
                        + " MYRCTL_CA_FILE=/etc/myriarch/ca.crt");
        useCertificate(authority, NAME, SECOND_NAME);
        configure(
                """
                server:
                  listenAddr: ":%d"
                  publicUrl: %s
                  shutdownTimeout: 5s
                  accessLog: false
                  tls: {certFile: %s, keyFile: %s}
                database: {dsnFile: %s}
                auth:
                  bootstrapAdmin: {enabled: true, tokenFile: %s, apiTokenFile: %s}
                outbound: {allowedCidrs: [127.0.0.0/8], caFile: /etc/myriarch/ca.crt}
                rollouts: {tickInterval: 2s}
                telemetry: {logFormat: text}
                """
                        .formatted(
                                PORT,
                                URL,
                                credential("tls.crt"),
                                credential("tls.key"),
                                putSecret("dsn", dsn),
                                putSecret("sign-in-token", UUID.randomUUID().toString()),
                                putSecret("api-token", apiToken)));
    }

    /** Installs a jar, with the directory {@code lib} beside it, for the next start. */
    void useBuild(Path jar) {
        Shell.run(
                "rm -rf %1$s; install -d %1$s; cp -RL %2$s %3$s deploy/systemd/list-credentials.sh %1$s; chmod -R a+rX %1$s"
                        .formatted(
                                machine.file("/opt/myriarch/lib"), jar, jar.resolveSibling("lib")));
    }

    private void launcher(String name, String mainClass, String environment) {
        String path = "/opt/myriarch/bin/" + name;
        machine.write(
                path,
                """
                #!/bin/sh
                %s
                exec /opt/java/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx384m \\
                  --enable-native-access=ALL-UNNAMED -cp /opt/myriarch/lib/myriarch.jar %s "$@"
                """
                        .formatted(environment, mainClass));
        Shell.run(
                "chmod 755 %s; ln -s %s %s"
                        .formatted(machine.file(path), path, machine.file("/usr/local/bin")));
    }

    void start() {
        machine.start();
        restart();
    }

    /** Applies the settings, secrets and certificate, and waits until the server is ready. */
    void restart() {
        machine.run("systemctl restart myriarchd");
        awaitReady();
    }

    void awaitReady() {
        Await.patiently(
                () -> "the server is ready",
                Duration.ofMinutes(3),
                () -> {
                    if (!machine.run("systemctl show --value -p NRestarts myriarchd")
                            .strip()
                            .equals("0")) {
                        throw new AssertionError("the server does not start");
                    }
                    return machine.attempt("curl -fs http://127.0.0.1:9090/readyz").status() == 0;
                });
    }

    /** Merges YAML into the settings file; a null value removes a key. */
    void configure(String yaml) {
        settings =
                merged(settings, YamlReader.read(yaml, YamlLimits.defaults()).getFirst().toValue());
        machine.write(SETTINGS, Json.write(settings));
    }

    private static Value merged(Value base, Value change) {
        if (!(base instanceof Value.Mapping(var old) && change instanceof Value.Mapping(var now))) {
            return change;
        }
        Map<String, Value> entries = new LinkedHashMap<>(old);
        now.forEach((key, value) -> entries.merge(key, value, LabServer::merged));
        entries.values().removeIf(value -> value instanceof Value.Null);
        return new Value.Mapping(entries);
    }

    /** Stores a file that systemd passes to the server at its start; returns its path there. */
    String putSecret(String name, String text) {
        machine.write("/etc/myriarch/secrets/" + name, text);
        return credential(name);
    }

    private static String credential(String name) {
        return "/run/credentials/myriarchd.service/secrets_" + name;
    }

    /** Stores a new certificate for the next start. {@link #api} and myrctl trust its issuer. */
    void useCertificate(TestCertificate issuer, String... names) {
        TestCertificate certificate = issuer.issueFor(names);
        putSecret("tls.crt", certificate.pem());
        putSecret("tls.key", certificate.keyPem());
        trust(issuer);
    }

    /** Adds a CA to those of {@link #api}, of myrctl and of the server's own requests. */
    void trust(TestCertificate issuer) {
        trusted.add(issuer);
        machine.write(
                "/etc/myriarch/ca.crt",
                String.join("", trusted.stream().map(TestCertificate::pem).toList()));
        client = HttpClient.newBuilder().sslContext(TestCertificate.trusting(trusted)).build();
    }

    /** The CA of its first certificate. */
    TestCertificate authority() {
        return authority;
    }

    Machine machine() {
        return machine;
    }

    /** Runs myrctl as the administrator; the shell splits the arguments. */
    String myrctl(String arguments) {
        return machine.run("myrctl " + arguments);
    }

    /** As the administrator. */
    ApiClient api() {
        return new ApiClient(
                URI.create("https://localhost:" + PORT), apiToken, client, Duration.ofMinutes(1));
    }
}
