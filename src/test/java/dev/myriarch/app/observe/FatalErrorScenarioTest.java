package dev.myriarch.app.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that cannot go on does not live on with an open port. */
class FatalErrorScenarioTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @ParameterizedTest
    @CsvSource({
        "/memory, myriarchd: the memory is exhausted",
        "/job, 'myriarchd: the job sweep ended unexpectedly, so the server ended itself'"
    })
    void aProcessThatCannotServeEndsWithAClearLastLine(String path, String words)
            throws IOException {
        List<String> command =
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xmx32m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FatalErrorServer.class.getName());
        try (ProcessUnderTest server =
                ProcessUnderTest.start(command, Path.of("").toAbsolutePath(), Map.of())) {
            int port = Integer.parseInt(server.awaitLine("port: ", SOON));
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream()
                        .write(
                                "GET %s HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                        .formatted(path)
                                        .getBytes(StandardCharsets.US_ASCII));
                assertThat(server.awaitEnd(SOON)).isEqualTo(FatalErrorHandler.EXIT_CODE);
            }
            // Other threads may still log while the process ends.
            assertThat(server.errors()).anyMatch(line -> line.startsWith(words));
        }
    }
}
