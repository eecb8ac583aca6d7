package dev.myriarch.delivery.catalogue.backends;

import static dev.myriarch.delivery.catalogue.backends.StoredLog.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A single node of OpenSearch on loopback, without the security plugin. */
record OpenSearchNode(String url, BackendProcess process) {
    /** Copies the installation, because OpenSearch writes into it and refuses to run as root. */
    static OpenSearchNode in(Path folder, Path installation) throws IOException {
        int port = ListenPorts.next();
        run(folder, "cp", "-RL", installation + "/.", ".");
        Files.createDirectories(folder.resolve("plugins"));
        Files.writeString(
                folder.resolve("config/opensearch.yml"),
                """
                discovery.type: single-node
                network.host: 127.0.0.1
                http.port: %d
                transport.port: %d
                cluster.routing.allocation.disk.threshold_enabled: false
                """
                        .formatted(port, ListenPorts.next()));
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            run(folder, "chown", "-R", "65534:65534", ".");
            command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        command.addAll(
                List.of(
                        "env",
                        "OPENSEARCH_JAVA_HOME=" + System.getProperty("java.home"),
                        "OPENSEARCH_JAVA_OPTS=-Xms512m -Xmx512m -XX:TieredStopAtLevel=1",
                        "OPENSEARCH_TMPDIR=" + folder.resolve("logs"),
                        "bin/opensearch"));
        String url = "http://127.0.0.1:" + port;
        return new OpenSearchNode(
                url,
                new BackendProcess(
                        command,
                        folder,
                        () -> BackendProcess.get(url + "/_cluster/health?wait_for_status=yellow")));
    }

    private static void run(Path folder, String... command) {
        try (ProcessUnderTest process =
                ProcessUnderTest.start(List.of(command), folder, Map.of())) {
            assertThat(process.awaitEnd(BackendProcess.LIMIT)).as("%s", process.errors()).isZero();
        }
    }

    void request(String method, String path, String json) {
        BackendProcess.request(method, url + path, json);
    }

    /**
     * @param query in the syntax of the search bar
     */
    List<StoredLog> search(String dataset, String query) {
        String response =
                BackendProcess.get(
                        "%s/ss4o_logs-%s-*/_search?size=1000&default_operator=AND&q=%s"
                                .formatted(
                                        url,
                                        dataset,
                                        URLEncoder.encode(query, StandardCharsets.UTF_8)));
        return Json.read(response).at("hits").at("hits").elementsOrEmpty().stream()
                .map(hit -> log(hit.at("_source")))
                .toList();
    }

    private static StoredLog log(Value document) {
        Value severity = document.at("severity");
        return new StoredLog(
                text(document.at("body")),
                Instant.parse(text(document.at("@timestamp"))),
                text(severity.at("text")) + " " + text(severity.at("number")),
                text(document.at("traceId")) + "-" + text(document.at("spanId")),
                StoredLog.flatten(document.at("resource"), document.at("attributes")));
    }
}
