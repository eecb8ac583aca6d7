package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.NginxStatus;
import dev.myriarch.testing.PrometheusServer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two hosts with the blueprint of {@code myrctl init} and every source of metrics send through one
 * gateway to a real Prometheus with default settings, which must keep their series apart.
 */
final class PrometheusSeriesScenarioTest {
    private static final List<String> REAL_RECEIVERS =
            List.of("host-metrics", "prometheus", "nginx");
    private static final String SCOPE =
            "github.com/open-telemetry/opentelemetry-collector-contrib/receiver/";

    /**
     * A receiver that the test collector lacks. OTLP supplies the resources that it would report.
     *
     * @param resources each as KEY=VALUE, separated by commas; HOST stands for the host's name
     */
    private record StandIn(String entry, String id, List<String> resources) {
        static StandIn of(String entry, String id, String... resources) {
            return new StandIn(entry, id, List.of(resources));
        }

        String name() {
            return id.substring(id.indexOf('/') + 1);
        }

        /** Also the name of its metric. */
        String type() {
            return id.split("/", 2)[0].replace("_", "");
        }
    }

    private static final List<StandIn> STAND_INS =
            List.of(
                    StandIn.of(
                            "postgresql",
                            "postgresql",
                            "postgresql.database.name=shop",
                            "postgresql.database.name=billing",
                            "postgresql.database.name=shop,postgresql.table.name=orders",
                            "postgresql.database.name=shop,postgresql.table.name=orders,postgresql.index.name=id"),
                    StandIn.of(
                            "haproxy",
                            "haproxy",
                            "haproxy.proxy_name=web,haproxy.service_name=BACKEND",
                            "haproxy.proxy_name=web,haproxy.service_name=s1",
                            "haproxy.proxy_name=api,haproxy.service_name=s1"),
                    StandIn.of("mysql", "mysql", "mysql.instance.endpoint=127.0.0.1:3306"),
                    StandIn.of("mysql", "mysql/replica", "mysql.instance.endpoint=127.0.0.1:3307"),
                    StandIn.of("redis", "redis", "redis.version=7"),
                    StandIn.of("redis", "redis/cache", "redis.version=7"),
                    StandIn.of(
                            "docker",
                            "docker_stats/docker",
                            "container.name=a",
                            "container.name=b"),
                    StandIn.of(
                            "kubelet",
                            "kubeletstats/kubelet",
                            "k8s.node.name=HOST",
                            "k8s.pod.name=cart-HOST,k8s.container.name=app",
                            "k8s.pod.name=cart-HOST,k8s.container.name=proxy"),
                    StandIn.of(
                            "kubernetes-cluster",
                            "k8s_cluster/kubernetes-cluster",
                            "k8s.node.name=HOST",
                            "k8s.deployment.name=HOST"));

    @Test
    void coversEverySourceOfMetrics() {
        assertThat(Catalogue.bundled().entries())
                .filteredOn(entry ->
                        entry.category() == CatalogueEntry.Category.SOURCE
                                && entry.signals().contains("metrics"))
                .extracting(CatalogueEntry::name)
                .hasSameElementsAs(
                        Stream.concat(
                                        REAL_RECEIVERS.stream(),
                                        STAND_INS.stream().map(StandIn::entry))
                                .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"otlp-http", "prometheus-remote-write"})
    void hostsAndDatabasesStaySeparateSeries(String destination, @TempDir Path folder)
            throws Exception {
        Path collector = CatalogueScenarioTest.largeCollector(destination);
        try (PrometheusServer prometheus =
                        PrometheusServer.start(folder, PrometheusServer.DEFAULT_SETTINGS);
                CatalogueHost gateway =
                        CatalogueHost.ofStarter(
                                folder.resolve("gateway"),
                                collector,
                                "gateway",
                                ListenPorts.next())) {
            gateway.add(
                    destination,
                    "endpoint=" + prometheus.endpointFor(destination),
                    "--pipeline=metrics");
            gateway.start();
            int nginx = ListenPorts.next();
            gateway.own(NginxStatus.start(folder.resolve("nginx"), nginx, getClass()));
            for (String name : List.of("web-1", "web-2")) {
                CatalogueHost host =
                        gateway.own(
                                CatalogueHost.ofStarter(
                                        folder.resolve(name), collector, name, gateway.grpcPort()));
                host.add("host-metrics", "interval=3s");
                host.add("prometheus", "interval=5s", "targets=" + prometheus.address());
                host.add("nginx", "interval=3s", "endpoint=http://127.0.0.1:" + nginx + "/status");
                startAndReport(host, name);
            }

            for (String query :
                    List.of(
                            "{__name__=~'system_cpu_load_average_1m.*'}",
                            "prometheus_build_info",
                            "{__name__=~'nginx_requests.*',job='nginx',server_port='%d'}"
                                    .formatted(nginx))) {
                assertThat(prometheus.await(query, 2))
                        .extracting(series -> series.at("metric").at("host_name"))
                        .containsExactlyInAnyOrder(Value.of("web-1"), Value.of("web-2"));
            }
            STAND_INS.stream()
                    .collect(
                            Collectors.groupingBy(
                                    StandIn::type,
                                    Collectors.summingInt(each -> 2 * each.resources().size())))
                    .forEach((metric, series) ->
                            assertThat(prometheus.await(metric, series)).hasSize(series));
            assertThat(prometheus.await("orders{job='shop',instance=~'web-.'}", 2)).hasSize(2);
            assertThat(prometheus.query("orders{container_name='shop'}"))
                    .hasSize(destination.equals("otlp-http") ? 0 : 2);
            assertThat(prometheus.query("{process_command_line!=''} or {redis_version!=''}"))
                    .extracting(series -> series.at("metric").at("__name__"))
                    .containsOnly(Value.of("target_info"));
        }
    }

    private static void startAndReport(CatalogueHost host, String name) throws Exception {
        Map<StandIn, Integer> ports = new HashMap<>();
        for (StandIn source : STAND_INS) {
            host.paste(source.entry(), "--name=" + source.name());
            ports.put(source, host.replaceReceiver(source.id()));
        }
        host.start();
        for (var each : ports.entrySet()) {
            String type = each.getKey().type();
            for (String resource : each.getKey().resources()) {
                CatalogueHost.send(
                        each.getValue(),
                        "metrics",
                        gauge(type, SCOPE + type + "receiver", resource.replace("HOST", name)));
            }
        }
        host.send(
                "metrics",
                gauge(
                        "orders",
                        "shop",
                        "service.name=shop,container.name=shop,process.command_line=java -jar shop.jar"));
    }

    private static String gauge(String metric, String scope, String resource) {
        String attributes =
                Stream.of(resource.split(",", -1))
                        .map(pair ->
                                pair.replaceFirst(
                                        "(.*)=(.*)",
                                        "{\"key\": \"$1\", \"value\": {\"stringValue\": \"$2\"}}"))
                        .collect(Collectors.joining(","));
        return """
        {"resourceMetrics": [{"resource": {"attributes": [%s]}, "scopeMetrics": [{"scope": {"name": "%s"},
          "metrics": [{"name": "%s", "gauge": {"dataPoints": [{"asInt": 1, "timeUnixNano": "%d000000"}]}}]}]}]}
        """
                .formatted(attributes, scope, metric, System.currentTimeMillis());
    }
}
