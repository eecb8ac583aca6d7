package dev.myriarch.delivery.install.hosts;

import static dev.myriarch.delivery.install.hosts.HostTasks.passed;
import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Follows docs/operate/rotate-a-key.md, against a backend that checks the key. */
final class SecretsTasks implements HostTasks {
    private static final String MANUAL = "docs/operate/rotate-a-key.md";
    private static final String FIRST = "Amber-Kettle-41";
    private static final String SECOND = "Olive-Teapot-72";
    private static final String WRONG = "Coral-Saucer-93";
    private static final Duration ROLLOUT = Duration.ofMinutes(8);

    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              healthWait: 15s
              applyTimeout: 300s
              onFailure: rollback
              waves: [{name: canary, count: 1}, {name: all, percent: 100}]
            """;

    @Override
    public void run(HostLab lab) throws Exception {
        try (KeyCheckingBackend backend = KeyCheckingBackend.start(FIRST)) {
            giveTheFleetASecret(lab);
            List<Machine> hosts = List.of(hostWithoutTheSecret(lab), newHost(lab));
            hosts.forEach(SecretsTasks::startTraffic);
            awaitData(lab, backend, hosts, FIRST);

            rotate(lab, WRONG, "rolled_back");
            assertThat(backend.senders(WRONG)).as("only the canary sent the wrong key").hasSize(1);
            backend.accept(FIRST);
            awaitData(lab, backend, hosts, FIRST);
            hosts.forEach(lab::awaitHealthy);
            passed("a wrong key stops at the canary, and data flows again with the old one");

            backend.accept(FIRST, SECOND);
            rotate(lab, SECOND, "completed");
            backend.accept(SECOND);
            awaitData(lab, backend, hosts, SECOND);
            System.out.println(lab.server().myrctl("get host-secrets"));
            assertThat(secret(lab).at("current")).isEqualTo(Value.of(2));
            passed("a new key reaches both hosts in waves, and the old one can be revoked");

            requireNoValueIsStored(lab, hosts);
            passed("no key is in the database files or in the logs of server and updaters");
        }
    }

    private static void giveTheFleetASecret(HostLab lab) throws IOException {
        ManualSection manual = ManualSection.read(MANUAL, "Give a fleet a secret");
        LabServer server = lab.server();
        server.machine().write("/root/backend.key", FIRST + "\n");
        server.machine().run(manual.blocks("sh").getFirst());
        server.configure(manual.blocks("yaml").getFirst());
        server.machine().run(manual.commands(2).getFirst());
        server.awaitReady();
        lab.repository().commit("policy.yaml", POLICY);
        String headers = manual.blocks("yaml").get(1).indent(8).stripTrailing();
        lab.awaitCommit(lab.repository().commit("fleet.yaml", objects(headers)));
        lab.await("the secret is published", () -> text(secret(lab), "status").equals("published"));
        server.myrctl("token create edge --enrollment --fleet edge --ttl 1h >/check/limited-token");
    }

    /** Its token is limited to the fleet only after its installation. */
    private static Machine hostWithoutTheSecret(HostLab lab) throws IOException {
        Machine host = lab.boot("web-1");
        assertThat(host.attempt(lab.installCommand(host) + " --allow secrets").output())
                .contains("not limited to a fleet");
        lab.await(
                "its configuration waits",
                () -> text(lab.collector(host), "cause").contains("waits for the host secret"));
        lab.await("its updater connects", () -> text(lab.updater(host), "status").equals("online"));
        assertThat(host.run("ls /etc/myriarch/collector-secrets/current/")).isBlank();
        passed("a host whose credential is not limited to the fleet gets no secret");

        ManualSection manual = ManualSection.read(MANUAL, "Give a fleet a secret");
        lab.server().machine().run(manual.replacing("TOKEN", "first").commands(3).getFirst());
        lab.awaitHealthy(host);
        passed("once it is, the host gets the secret and runs its configuration");
        return host;
    }

    private static Machine newHost(HostLab lab) throws IOException {
        Machine host = lab.boot("web-2");
        lab.install(host, "--allow secrets --token-file /check/limited-token");
        assertThat(
                        host.run(
                                "stat -c '%a %U:%G' /etc/myriarch/collector-secrets/current/gateway-token"))
                .contains("640 root:otelcol");
        lab.awaitHealthy(host);
        passed("a new host has the secret before its first configuration");
        return host;
    }

    private static void startTraffic(Machine host) {
        host.write(
                "/root/traffic.sh",
                """
                while sleep 1; do
                  curl -s -m 5 -H 'Content-Type: application/json' http://127.0.0.1:4318/v1/logs \\
                    -d '{"resourceLogs":[{"scopeLogs":[{"logRecords":[%s]}]}]}' >/dev/null
                done
                """
                        .formatted(
                                ("{\"body\":{\"stringValue\":\"from " + host.name() + "\"}},")
                                                .repeat(20)
                                        + "{}"));
        host.run("systemd-run --quiet sh /root/traffic.sh");
    }

    private static void awaitData(
            HostLab lab, KeyCheckingBackend backend, List<Machine> hosts, String key) {
        List<String> names = hosts.stream().map(Machine::name).toList();
        lab.await(
                "data of all hosts arrives with the key",
                () -> backend.senders(key).containsAll(names));
    }

    private static void rotate(HostLab lab, String key, String outcome) throws IOException {
        LabServer server = lab.server();
        Await.patiently(
                () -> "no rollout is live: " + server.myrctl("get rollouts"),
                ROLLOUT,
                () ->
                        server.api()
                                .get("/rollouts?includeHostPackages=true&active=true")
                                .at("items")
                                .elementsOrEmpty()
                                .isEmpty());
        String before = text(rollout(lab), "id");
        server.machine().write("/root/backend.key", key + "\n");
        server.machine().run(ManualSection.read(MANUAL, "Rotate the key").blocks("sh").getFirst());
        server.awaitReady();
        Await.patiently(
                () -> "the rollout ends: " + rollout(lab),
                ROLLOUT,
                () -> {
                    Value rollout = rollout(lab);
                    return !text(rollout, "id").equals(before)
                            && List.of("completed", "rolled_back", "paused")
                                    .contains(text(rollout, "status"));
                });
        System.out.println(server.myrctl("describe rollout " + text(rollout(lab), "id")));
        assertThat(text(rollout(lab), "status")).isEqualTo(outcome);
    }

    private static void requireNoValueIsStored(HostLab lab, List<Machine> hosts)
            throws IOException {
        String database = lab.shared().resolveSibling("postgres").toString();
        String search = "grep -rlaF -e %s -e %s -e %s ".formatted(FIRST, SECOND, WRONG);
        assertThat(Shell.run("grep -rlaF 'unknown key [REDACTED]' " + database)).isNotBlank();
        assertThat(Shell.run(search + database + " || [ $? = 1 ]")).isBlank();
        assertThat(lab.server().machine().run("journalctl -u myriarchd"))
                .contains("host secrets changed")
                .doesNotContain(FIRST, SECOND, WRONG);
        for (Machine host : hosts) {
            assertThat(host.run("journalctl -u myriarch-updater"))
                    .doesNotContain(FIRST, SECOND, WRONG);
            assertThat(host.run(search + "/var/lib/myriarch-updater || [ $? = 1 ]")).isBlank();
        }
    }

    private static Value secret(HostLab lab) {
        return first(lab, "/host-secrets");
    }

    private static Value rollout(HostLab lab) {
        return first(lab, "/rollouts?hostPackage=secrets");
    }

    private static Value first(HostLab lab, String path) {
        try {
            return lab.server().api().get(path).at("items").elementsOrEmpty().stream()
                    .findFirst()
                    .orElse(Value.emptyMapping());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String objects(String headers) {
        return """
        apiVersion: myriarch.dev/v1alpha1
        kind: Fleet
        metadata: {name: edge}
        spec:
          selector: {matchAttributes: {site.type: edge}}
          blueprint: edge
          collector: {version: %s}
          update: {executor: updater}
          selfTelemetry: {enabled: true, interval: 5s}
        ---
        apiVersion: myriarch.dev/v1alpha1
        kind: Blueprint
        metadata: {name: edge}
        spec:
          config:
            receivers: {otlp: {protocols: {http: {endpoint: "127.0.0.1:4318"}}}}
            processors:
              # A collector reports this setting without masking it.
              attributes: {actions: [{key: "${file:/etc/myriarch/collector-secrets/current/gateway-token}", action: delete}]}
            exporters:
              otlp_http:
                endpoint: %s
                compression: none
        %s
            service: {pipelines: {logs: {receivers: [otlp], processors: [attributes], exporters: [otlp_http]}}}
        """
                .formatted(HostLab.VERSION, KeyCheckingBackend.URL, headers);
    }
}
