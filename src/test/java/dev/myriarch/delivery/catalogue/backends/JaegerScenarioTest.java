package dev.myriarch.delivery.catalogue.backends;

import static dev.myriarch.delivery.catalogue.backends.StarterHost.awaitSame;
import static dev.myriarch.delivery.catalogue.backends.StoredLog.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ListenPorts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The entry jaeger against a real Jaeger, queried through the API that its UI uses. */
final class JaegerScenarioTest {
    /** One process of Jaeger, with its data in a folder of its own. */
    private record Jaeger(String otlp, String api) {
        static Jaeger onFreePorts() {
            return new Jaeger("127.0.0.1:" + ListenPorts.next(), "127.0.0.1:" + ListenPorts.next());
        }

        BackendProcess process(Path program, Path folder) throws IOException {
            Files.writeString(
                    Files.createDirectories(folder).resolve("jaeger.yaml"),
                    """
                    extensions:
                      jaeger_storage:
                        backends:
                          disk: {badger: {ephemeral: false, directories: {keys: keys, values: values}}}
                      jaeger_query:
                        storage: {traces: disk}
                        http: {endpoint: "%s"}
                        grpc: {endpoint: "127.0.0.1:%d"}
                    receivers:
                      otlp: {protocols: {grpc: {endpoint: "%s"}}}
                    exporters:
                      jaeger_storage_exporter: {trace_storage: disk}
                    service:
                      extensions: [jaeger_storage, jaeger_query]
                      telemetry: {metrics: {level: none}}
                      pipelines:
                        traces: {receivers: [otlp], exporters: [jaeger_storage_exporter]}
                    """
                            .formatted(api, ListenPorts.next(), otlp));
            // Jaeger would otherwise send traces of its own queries to the default OTLP port.
            return new BackendProcess(
                    List.of(
                            "env",
                            "OTEL_TRACES_SAMPLER=always_off",
                            "OTEL_EXPORTER_OTLP_ENDPOINT=http://" + otlp,
                            program.toString(),
                            "--config=jaeger.yaml"),
                    folder,
                    () -> get("services"));
        }

        Value get(String path) {
            return Json.read(BackendProcess.get("http://" + api + "/api/" + path)).at("data");
        }

        /** The orders whose trace a search finds, with all the spans that it should have. */
        Set<Integer> search(String service, String tags, int spans) {
            return get(
                            "traces?limit=1000&service=%s&tags=%s"
                                    .formatted(
                                            service,
                                            URLEncoder.encode(tags, StandardCharsets.UTF_8)))
                    .elementsOrEmpty()
                    .stream()
                    .filter(trace -> trace.at("spans").elementsOrEmpty().size() == spans)
                    .map(trace -> tags(span(trace, "checkout").at("tags")).get("order.id"))
                    .map(Integer::valueOf)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    @Test
    void storesTheStartersTracesAndLosesNoneInAnOutage(@TempDir Path folder) throws IOException {
        Path program = BackendProcess.installed("jaeger", getClass());
        Jaeger all = Jaeger.onFreePorts();
        Jaeger team = Jaeger.onFreePorts();
        try (BackendProcess backend = all.process(program, folder.resolve("all"));
                BackendProcess second = team.process(program, folder.resolve("team"));
                StarterHost host =
                        StarterHost.with(
                                folder.resolve("host"),
                                StarterHost.Collector.DEFAULT,
                                "jaeger tls=false endpoint=" + all.otlp,
                                "jaeger --name=team where=service.name=shop tls=false endpoint="
                                        + team.otlp)) {
            backend.start();
            second.start();
            host.start();
            host.sendTraces(Shop.BEFORE_OUTAGE);
            awaitSame(() -> all.search("shop", "{}", 2), host::tracesAtGateway);

            host.outage(backend, "otlp_grpc/jaeger", () -> host.sendTraces(Shop.DURING_OUTAGE));

            awaitSame(() -> all.search("shop", "{}", 2), host::tracesAtGateway);
            awaitSame(() -> team.search("shop", "{}", 1), host::tracesAtGateway);
            Set<Integer> kept = host.tracesAtGateway();
            assertThat(kept).hasSizeBetween(70, 130);
            assertThat(all.get("services").textsOrEmpty()).containsOnly("shop", "payments");
            assertThat(team.get("services").textsOrEmpty()).containsOnly("shop");
            assertThat(all.search("shop", "{\"error\":\"true\"}", 2))
                    .isNotEmpty()
                    .containsExactlyElementsOf(kept.stream().filter(Shop::isDeclined).toList());
            for (int order : kept) {
                assertTrace(all.get("traces/" + Shop.traceId(order)).elementsOrEmpty(), order);
            }
            int last = kept.stream().max(Integer::compare).orElseThrow();
            assertThat(all.search("shop", "{\"order.id\":\"%d\"}".formatted(last), 2))
                    .containsExactly(last);
        }
    }

    /** The trace is looked up by the ID in the order's log line. */
    private static void assertTrace(List<Value> traces, int order) {
        Value trace = traces.getFirst();
        Value checkout = span(trace, "checkout");
        Value charge = span(trace, "charge");
        assertThat(Json.write(trace)).doesNotContain(Shop.SECRETS);
        assertThat(text(checkout.at("spanID"))).isEqualTo(Shop.spanId(order));
        assertThat(checkout.at("startTime"))
                .isEqualTo(Value.of(Shop.nanos(Shop.time(order)) / 1000));
        assertThat(checkout.at("duration")).isEqualTo(Value.of(250_000));
        assertThat(tags(checkout.at("tags")))
                .containsEntry("span.kind", "server")
                .containsEntry("pin", "****")
                .containsEntry("url.full", "/pay?token=****&page=2");
        assertThat(references(checkout)).containsExactly("FOLLOWS_FROM " + link(order - 1));
        assertThat(references(charge)).containsExactly("CHILD_OF " + link(order));
        assertThat(tags(charge.at("logs").elementsOrEmpty().getFirst().at("fields")))
                .containsEntry("event", "receipt")
                .containsEntry("to", "****");
        Value process = trace.at("processes").at(text(charge.at("processID")));
        assertThat(text(process.at("serviceName"))).isEqualTo("payments");
        assertThat(tags(process.at("tags"))).containsEntry("host.name", StarterHost.NAME);
    }

    private static String link(int order) {
        return Shop.traceId(order) + " " + Shop.spanId(order);
    }

    private static List<String> references(Value span) {
        return span.at("references").elementsOrEmpty().stream()
                .map(each ->
                        String.join(
                                " ",
                                text(each.at("refType")),
                                text(each.at("traceID")),
                                text(each.at("spanID"))))
                .toList();
    }

    private static Value span(Value trace, String name) {
        return trace.at("spans").elementsOrEmpty().stream()
                .filter(span -> text(span.at("operationName")).equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, String> tags(Value list) {
        return list.elementsOrEmpty().stream()
                .collect(
                        Collectors.toMap(tag -> text(tag.at("key")), tag -> text(tag.at("value"))));
    }
}
