package dev.myriarch.delivery.rollout.senders;

import static dev.myriarch.fleet.dataflow.FlowReports.EXPORTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.redaction.ConfigText;
import dev.myriarch.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GatewayTest {
    private static final HostNames SENDER =
            HostNames.of("web-1", "192.0.2.200", List.of("127.0.0.1"));
    private static final List<String> FORMS =
            List.of(
                    "%s:%d",
                    "http://%s:%d",
                    "HTTPS://user:***@%s:%d/v1/logs?a=b:1",
                    "dns:///%s:%d",
                    "dns://192.0.2.53:53/%s:%d");

    private static ConfiguredEndpoints read(String config) {
        return ConfiguredEndpoints.of(ConfigText.parse(config).orElseThrow());
    }

    private static boolean receives(Gateway gateway, String endpoint, HostNames sender) {
        return Destination.parse(endpoint, 0)
                .filter(destination -> gateway.receives(destination, sender))
                .isPresent();
    }

    private static List<String> spellings(int host) {
        return List.of(
                "gw-" + host,
                "GW-" + host + ".Example.com",
                "gw-" + host + ".example.com.",
                "198.51.100." + host,
                "[2001:db8::" + host + "]",
                "[2001:0DB8:0:0:0:0:0:" + host + "]");
    }

    @Test
    void everySpellingMatchesExactlyItsHostAndPort() {
        Random random = Seeds.random();
        List<Integer> hosts = List.of(1, 2, 10, 11, 100);
        for (int i = 0; i < 2000; i++) {
            int own = hosts.get(random.nextInt(hosts.size()));
            int addressed = hosts.get(random.nextInt(hosts.size()));
            int port = 4317 + random.nextInt(3);
            Gateway gateway =
                    new Gateway(
                            HostNames.of(
                                    spellings(own).get(random.nextInt(3)),
                                    "198.51.100." + own,
                                    List.of("2001:db8::" + own)),
                            Set.of(4317, 4318));
            String endpoint =
                    FORMS.get(random.nextInt(FORMS.size()))
                            .formatted(spellings(addressed).get(random.nextInt(6)), port);
            assertThat(receives(gateway, endpoint, SENDER))
                    .as("%s at %s", endpoint, gateway)
                    .isEqualTo(own == addressed && port != 4319);
        }
    }

    @Test
    void anyTextIsADestinationOrNone() {
        Random random = Seeds.random();
        List<String> parts =
                List.of(
                        "http",
                        "dns",
                        ":",
                        "/",
                        "://",
                        "[",
                        "]",
                        "@",
                        ".",
                        "1",
                        "999",
                        "f",
                        "::",
                        "${env:A}",
                        "%",
                        "ä");
        for (int i = 0; i < 5000; i++) {
            String text =
                    String.join(
                            "",
                            random.ints(1 + random.nextInt(8), 0, parts.size())
                                    .mapToObj(parts::get)
                                    .toList());
            Destination.parse(text, 0)
                    .ifPresent(destination ->
                            assertThat(destination.host()).as(text).doesNotContain("/", "@", "$"));
        }
    }

    @Test
    void hostOfAnotherDomainDoesNotMatch() {
        Gateway gateway =
                new Gateway(HostNames.of("gw.eu.example.com", "10.0.0.1", List.of()), Set.of(443));
        assertThat(receives(gateway, "https://gw.eu.example.com", SENDER)).isTrue();
        assertThat(receives(gateway, "https://gw.us.example.com", SENDER)).isFalse();
    }

    @Test
    void loopbackMatchesOnlyOnTheSameHost() {
        Gateway gateway =
                new Gateway(HostNames.of("gw", "192.0.2.200", List.of("::1")), Set.of(4317));
        assertThat(receives(gateway, "localhost:4317", SENDER)).isFalse();
        assertThat(receives(gateway, "127.0.0.1:4317", HostNames.of("gw", "", List.of()))).isTrue();
    }

    @Test
    void readsListenersButNotScrapedEndpoints() {
        assertThat(
                        read("""
                        receivers:
                          otlp: {protocols: {grpc: , http: {endpoint: "${env:POD_IP}:${env:PORT:-14318}"}}}
                          syslog: {tcp: {listen_address: "[::]:514"}}
                          nginx: {endpoint: "http://localhost:8080"}
                        """)
                                .ports())
                .containsExactlyInAnyOrder(4317, 14318, 514);
    }

    @Test
    void readsTheDestinationsOfASignal() {
        assertThat(
                        read("exporters: {otlp: {endpoint: 'a:1', logs_endpoint: 'http://b/v1/logs'}}")
                                .destinations(EXPORTER))
                .containsExactly(new Destination("b", 80));
        assertThat(
                        read("exporters: {otlp: {endpoint: 'a:1', logs_endpoint: '', traces_endpoint: 'b:2'}}")
                                .destinations(EXPORTER))
                .containsExactly(new Destination("a", 1));
        assertThat(
                        read("exporters: {otlp: {resolver: {static: {hostnames: [a, 'b:2']}}}}")
                                .destinations(EXPORTER))
                .containsExactly(new Destination("a", 4317), new Destination("b", 2));
        assertThat(
                        read("exporters: {otlp: {endpoint: '${env:GATEWAY}:4317'}}")
                                .destinations(EXPORTER))
                .isEmpty();
    }
}
