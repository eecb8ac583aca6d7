package dev.myriarch.myrctl.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class OtlpSinkServerTest {
    @Test
    void recordsRequestsWithAndWithoutContentLength() throws IOException {
        try (OtlpSink sink = OtlpSink.start()) {
            assertThat(post(sink, "/0/v1/logs", "Content-Length: 2\r\n\r\nab")).contains("200");
            assertThat(
                            post(
                                    sink,
                                    "/12/v1/traces",
                                    "Transfer-Encoding: chunked\r\n\r\n1\r\nc\r\n1\r\nd\r\n0\r\n\r\n"))
                    .contains("200");
            assertThat(post(sink, "/other", "Content-Length: 0\r\n\r\n")).contains("404");

            assertThat(sink.received())
                    .extracting(
                            OtlpSink.Export::exporter,
                            each -> new String(each.body(), StandardCharsets.UTF_8))
                    .containsExactly(tuple(0, "ab"), tuple(12, "cd"));
        }
    }

    @Test
    void truncatedRequestFailsTheRecording() throws IOException {
        try (OtlpSink sink = OtlpSink.start()) {
            post(sink, "/0/v1/logs", "Content-Length: 9\r\n\r\nab");

            assertThatThrownBy(sink::received).hasMessageContaining("output was not recorded");
        }
    }

    @Test
    void moreThan16MibInTotalFailsTheRecording() throws IOException {
        try (OtlpSink sink = OtlpSink.start()) {
            String half = "Content-Length: %d\r\n\r\n%s".formatted(8 << 20, "a".repeat(8 << 20));
            assertThat(post(sink, "/0/v1/logs", half)).contains("200");
            assertThat(post(sink, "/1/v1/logs", half)).contains("200");
            assertThat(sink.received()).hasSize(2);

            assertThat(post(sink, "/0/v1/logs", "Content-Length: 1\r\n\r\na")).contains("413");
            assertThatThrownBy(sink::received).hasMessageContaining("larger than 16 MiB");
        }
    }

    /** Returns the status line. */
    private static String post(OtlpSink sink, String path, String headersAndBody)
            throws IOException {
        try (Socket socket =
                new Socket(InetAddress.ofLiteral("127.0.0.1"), URI.create(sink.url()).getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(
                            ("POST " + path + " HTTP/1.1\r\nHost: sink\r\n" + headersAndBody)
                                    .getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return String.valueOf(
                    new BufferedReader(
                                    new InputStreamReader(
                                            socket.getInputStream(), StandardCharsets.UTF_8))
                            .readLine());
        }
    }
}
