package dev.myriarch.delivery.catalogue.backends;

import static dev.myriarch.delivery.catalogue.backends.StarterHost.awaitSame;
import static dev.myriarch.delivery.catalogue.backends.StoredLog.orders;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The entry opensearch against a real OpenSearch. */
final class OpenSearchScenarioTest {
    private static final String EXPORTER = "opensearch";
    private static final StarterHost.Collector COLLECTOR =
            new StarterHost.Collector("otelcol-opensearch", "0.149.0");

    @TempDir Path folder;

    /** Apart from the other folder, because its owner changes. */
    @TempDir Path home;

    @SuppressWarnings("NullAway.Init")
    private OpenSearchNode node;

    private String entry() {
        return "opensearch inOutage=lose-data endpoint=" + node.url();
    }

    @BeforeEach
    void startOpenSearch() throws IOException {
        node = OpenSearchNode.in(home, BackendProcess.installed("opensearch", getClass()));
        node.process().start();
    }

    @AfterEach
    void stopOpenSearch() {
        if (node != null) {
            node.process().close();
        }
    }

    @Test
    void storesTheStartersLogsWithTheManualsTemplateAndLosesSomeAtAWriteBlock() throws IOException {
        // The mapping is as an application wrote it before its field pin was masked.
        String template =
                """
                {"index_patterns": ["ss4o_logs-*"], "template": {"settings": %s,
                  "mappings": {"properties": {"attributes": {"properties": {"pin": {"type": "long"}}}}}}}
                """
                        .formatted(manualsSettings());
        node.request("PUT", "/_index_template/logs", template);
        Instant started = Instant.now();
        try (StarterHost host =
                StarterHost.with(
                        folder,
                        COLLECTOR,
                        entry(),
                        entry() + " --name=errors dataset=errors minSeverity=ERROR")) {
            host.start();
            StoredLog.send(host);

            awaitSame(() -> orders(search("*")), host::linesAtGateway);
            awaitSame(() -> orders(node.search("errors", "*")), () -> StoredLog.declined(host));
            await("the records of payments", () -> search("body:request").size() == 2);
            StoredLog.assertComplete(search("*"), started);
            assertThat(orders(search("@timestamp:>now-2h resource.service.name:shop declined")))
                    .isEqualTo(StoredLog.declined(host));
            assertThat(orders(search("severity.number:>=17"))).isEqualTo(StoredLog.declined(host));
            assertThat(orders(search("traceId:" + Shop.traceId(20)))).containsExactly(20);
            assertThat(orders(search("attributes.order:30 attributes.bytes:>100000000")))
                    .containsExactly(30);
            assertThat(search("attributes.request.size:123456789")).hasSize(2);
            assertThat(orders(search("_ignored:attributes.pin"))).isEqualTo(host.linesAtGateway());

            assertMaskedMapIsRejected(host);
            assertWriteBlockLosesRecords(host);
        }
    }

    /** The template does not help where the index has an object. */
    private void assertMaskedMapIsRejected(StarterHost host) {
        String object = "{\"properties\": {\"attributes.credentials\": {\"type\": \"object\"}}}";
        node.request("PUT", "/ss4o_logs-default-*/_mapping", object);
        host.writeLines("{\"level\":\"warn\",\"msg\":\"login\",\"credentials\":{\"a\":\"b\"}}\n");
        host.awaitLog(EXPORTER, "found a concrete value");
        assertThat(search("login")).isEmpty();
    }

    /** OpenSearch sets this block when its disk is nearly full. */
    private void assertWriteBlockLosesRecords(StarterHost host) {
        String block = "{\"index.blocks.read_only_allow_delete\": %s}";
        node.request("PUT", "/ss4o_logs-default-*/_settings", block.formatted(true));
        host.writeOrders(Shop.DURING_OUTAGE);
        host.awaitLog(EXPORTER, "Will retry");
        node.request("PUT", "/ss4o_logs-default-*/_settings", block.formatted("null"));

        await("the retried record", () -> !search("attributes.order:>100").isEmpty());
        host.writeOrders(new Shop.Orders(210, 210));
        await("a later record", () -> !search("attributes.order:210").isEmpty());
        assertThat(orders(search("*"))).hasSizeLessThan(host.linesAtGateway().size() - 10);
    }

    private static String manualsSettings() throws IOException {
        return Pattern.compile("\"settings\": (\\{[^}]*})")
                .matcher(Files.readString(Path.of("docs/operate/backends.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private List<StoredLog> search(String query) {
        return node.search("default", query);
    }

    private static void await(String what, BooleanSupplier condition) {
        Await.patiently(
                () -> what,
                BackendProcess.LIMIT,
                () -> Await.attempt(condition::getAsBoolean).get().orElse(false));
    }
}
