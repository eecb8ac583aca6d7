package dev.myriarch.bench.steps;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.bench.steps.LogLines.Planted;
import dev.myriarch.lib.proto.Otlp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/** Receives the records of one run, and checks them once it has ended. Thread-safe. */
final class CheckingBackend implements AutoCloseable {
    private final StepsCase expected;
    private final int[] kept;
    private final HttpServer server;
    private final List<ByteString> records = new ArrayList<>();

    CheckingBackend(StepsCase expected, int lines) throws IOException {
        this.expected = expected;
        kept = IntStream.range(0, lines).filter(expected::keeps).toArray();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/v1/logs",
                exchange -> {
                    try (exchange) {
                        add(
                                Otlp.ExportRequest.parseFrom(
                                        new GZIPInputStream(exchange.getRequestBody())
                                                .readAllBytes()));
                        exchange.sendResponseHeaders(200, -1);
                    }
                });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private synchronized void add(Otlp.ExportRequest request) throws IOException {
        for (ByteString resource : request.getResourcesList()) {
            for (ByteString scope : Otlp.ResourceRecords.parseFrom(resource).getScopesList()) {
                records.addAll(Otlp.ScopeRecords.parseFrom(scope).getRecordsList());
            }
        }
    }

    synchronized boolean hasAll() {
        return records.size() >= kept.length;
    }

    synchronized void check() throws IOException {
        List<String> texts = records.stream().map(each -> each.toString(ISO_8859_1)).toList();
        assertThat(texts.stream().mapToInt(CheckingBackend::lineNumber).sorted().toArray())
                .as("%s: the lines that arrived", expected.name())
                .isEqualTo(kept);
        for (Planted kind : Planted.values()) {
            assertThat(texts.stream().noneMatch(each -> each.contains(kind.text)))
                    .as("%s: whether %s is gone", expected.name(), kind)
                    .isEqualTo(expected.removes(kind));
        }
        int parsed = 0;
        for (ByteString each : records) {
            Otlp.LogRecord record = Otlp.LogRecord.parseFrom(each);
            parsed += record.getSeverityNumber() > 0 && !record.getBody().hasStringValue() ? 1 : 0;
        }
        assertThat(parsed)
                .as("%s: parsed records", expected.name())
                .isEqualTo(expected.parses() ? kept.length : 0);
    }

    /** -1 for a withheld record. */
    private static int lineNumber(String record) {
        int from = record.indexOf(LogLines.ID) + LogLines.ID.length();
        return from < LogLines.ID.length() ? -1 : Integer.parseInt(record, from, from + 8, 10);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
