package dev.myriarch.delivery.catalogue.backends;

import static dev.myriarch.delivery.catalogue.backends.StarterHost.awaitSame;
import static dev.myriarch.delivery.catalogue.backends.StoredLog.orders;
import static dev.myriarch.delivery.catalogue.backends.StoredLog.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ListenPorts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The entry victorialogs against a real VictoriaLogs, queried with LogsQL. */
final class VictoriaLogsScenarioTest {
    private static final String ERRORS_TENANT = "7";

    private final String address = "127.0.0.1:" + ListenPorts.next();

    @Test
    void storesTheStartersLogsAndLosesNoneInAnOutage(@TempDir Path folder) throws IOException {
        Path program = BackendProcess.installed("victorialogs", getClass());
        String entry = "victorialogs endpoint=http://%s/insert/opentelemetry".formatted(address);
        Instant started = Instant.now();
        try (BackendProcess backend =
                        new BackendProcess(
                                List.of(program.toString(), "-httpListenAddr=" + address),
                                folder,
                                () -> query("*"));
                StarterHost host =
                        StarterHost.with(
                                folder.resolve("host"),
                                StarterHost.Collector.DEFAULT,
                                entry,
                                entry
                                        + " --name=errors minSeverity=ERROR accountId="
                                        + ERRORS_TENANT)) {
            backend.start();
            host.start();
            StoredLog.send(host);
            awaitBothTenants(host);

            host.outage(
                    backend, "otlp_http/victorialogs", () -> host.writeOrders(Shop.DURING_OUTAGE));

            awaitBothTenants(host);
            StoredLog.assertComplete(query("*"), started);
            assertUsersFindRecords(host);
            assertOldRecordIsDiscarded(host);
        }
    }

    private void awaitBothTenants(StarterHost host) {
        awaitSame(() -> orders(query("*")), host::linesAtGateway);
        awaitSame(() -> orders(query("*", ERRORS_TENANT)), () -> StoredLog.declined(host));
    }

    private void assertUsersFindRecords(StarterHost host) {
        assertThat(orders(query("_time:2h {service.name=\"shop\"} declined")))
                .isEqualTo(StoredLog.declined(host));
        assertThat(orders(query("severity_number:>=17"))).isEqualTo(StoredLog.declined(host));
        assertThat(orders(query("trace_id:=" + Shop.traceId(20)))).containsExactly(20);
        assertThat(orders(query("order:=30 user.id:=42 bytes:>100000000"))).containsExactly(30);
        assertThat(query("request.size:=123456789"))
                .extracting(StoredLog::message)
                .containsOnly("masked request", "harmless request");
    }

    /** The loss that the entry names. */
    private void assertOldRecordIsDiscarded(StarterHost host) {
        host.writeLines(
                "{\"time\":\"%s\",\"level\":\"warn\",\"msg\":\"ancient\"}\n"
                        .formatted(Instant.now().minus(Duration.ofDays(9))));
        Await.patiently(
                () -> "VictoriaLogs counts a dropped row",
                BackendProcess.LIMIT,
                () ->
                        BackendProcess.get("http://" + address + "/metrics")
                                .contains(
                                        "vl_rows_dropped_total{reason=\"too_small_timestamp\"} 1"));
        assertThat(query("ancient")).isEmpty();
    }

    private List<StoredLog> query(String logsQl) {
        return query(logsQl, "0");
    }

    private List<StoredLog> query(String logsQl, String tenant) {
        String url =
                "http://%s/select/logsql/query?query=%s"
                        .formatted(address, URLEncoder.encode(logsQl, StandardCharsets.UTF_8));
        return BackendProcess.get(url, "AccountID", tenant)
                .lines()
                .map(Json::read)
                .map(VictoriaLogsScenarioTest::log)
                .toList();
    }

    private static StoredLog log(Value row) {
        return new StoredLog(
                text(row.at("_msg")),
                Instant.parse(text(row.at("_time"))),
                text(row.at("severity_text")) + " " + text(row.at("severity_number")),
                text(row.at("trace_id")) + "-" + text(row.at("span_id")),
                StoredLog.flatten(row));
    }
}
