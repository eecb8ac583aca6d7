package dev.myriarch.testing;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.zip.GZIPInputStream;

/**
 * The HTTP server of Git itself, {@code git http-backend}, behind TLS and a token. A test can put a
 * fault in front of it.
 */
public final class GitHttpServer implements AutoCloseable {
    private final String token;

    private final HttpsServer server;
    private final Path folder;
    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private volatile Fault fault = (_, _) -> false;

    /** What happens in the place of Git; false: nothing. */
    @FunctionalInterface
    public interface Fault {
        boolean happen(HttpExchange exchange, byte[] body) throws IOException;
    }

    /**
     * @param folder with repositories
     */
    public GitHttpServer(Path folder, TestCertificate certificate) {
        this(folder, certificate, "token");
    }

    /** With a token that a test can search for. */
    public GitHttpServer(Path folder, TestCertificate certificate, String token) {
        this.token = token;
        this.folder = folder;
        try {
            server =
                    HttpsServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.serverContext()));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::answer);
        server.start();
    }

    /** The address of a repository of the folder. */
    public String url(String repository) {
        return "https://localhost:" + server.getAddress().getPort() + "/" + repository;
    }

    public String token() {
        return token;
    }

    /** Method, path and query of each request since the last call. */
    public List<String> takeRequests() {
        synchronized (requests) {
            List<String> taken = List.copyOf(requests);
            requests.clear();
            return taken;
        }
    }

    public void setFault(Fault next) {
        fault = next;
    }

    /** Answers every request with a status. */
    public void refuse(int status) {
        fault =
                (exchange, _) -> {
                    exchange.sendResponseHeaders(status, -1);
                    return true;
                };
    }

    public void mend() {
        fault = (_, _) -> false;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (fault.happen(exchange, plain(exchange, body))) {
                return;
            }
            String authorization = exchange.getRequestHeaders().getFirst("Authorization");
            String expected =
                    Base64.getEncoder()
                            .encodeToString(("myriarch:" + token).getBytes(StandardCharsets.UTF_8));
            if (!("Basic " + expected).equals(authorization)) {
                exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"Git\"");
                exchange.sendResponseHeaders(401, -1);
                return;
            }
            runBackend(exchange, body);
        }
    }

    private static byte[] plain(HttpExchange exchange, byte[] body) throws IOException {
        if (!"gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"))) {
            return body;
        }
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
            return in.readAllBytes();
        }
    }

    private void runBackend(HttpExchange exchange, byte[] body) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("git", "http-backend")
                        .redirectError(ProcessBuilder.Redirect.DISCARD);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("GIT_"));
        environment.put("GIT_PROJECT_ROOT", folder.toString());
        environment.put("GIT_HTTP_EXPORT_ALL", "1");
        environment.put("GIT_CONFIG_COUNT", "1");
        environment.put("GIT_CONFIG_KEY_0", "safe.directory");
        environment.put("GIT_CONFIG_VALUE_0", "*");
        environment.put("REQUEST_METHOD", exchange.getRequestMethod());
        environment.put("PATH_INFO", exchange.getRequestURI().getPath());
        environment.put("QUERY_STRING", text(exchange.getRequestURI().getQuery()));
        environment.put("CONTENT_LENGTH", Integer.toString(body.length));
        environment.put("REMOTE_USER", "myriarch");
        environment.put("REMOTE_ADDR", "127.0.0.1");
        exchange.getRequestHeaders()
                .forEach((name, values) ->
                        environment.put(
                                "HTTP_" + name.toUpperCase(Locale.ROOT).replace('-', '_'),
                                values.getFirst()));
        environment.put(
                "CONTENT_TYPE", text(exchange.getRequestHeaders().getFirst("Content-Type")));
        environment.put(
                "GIT_PROTOCOL", text(exchange.getRequestHeaders().getFirst("Git-Protocol")));
        Process process = builder.start();
        Thread writer = Thread.ofVirtual().start(() -> write(process, body));
        try (InputStream output = new BufferedInputStream(process.getInputStream())) {
            int status = 200;
            for (String line = line(output); !line.isEmpty(); line = line(output)) {
                String[] field = line.split(": ?", 2);
                if (field[0].equalsIgnoreCase("Status")) {
                    status = Integer.parseInt(field[1].substring(0, 3));
                } else {
                    exchange.getResponseHeaders().add(field[0], field[1]);
                }
            }
            exchange.sendResponseHeaders(status, 0);
            output.transferTo(exchange.getResponseBody());
        } finally {
            process.destroy();
            writer.interrupt();
        }
    }

    private static void write(Process process, byte[] body) {
        try (OutputStream input = process.getOutputStream()) {
            input.write(body);
        } catch (IOException ended) {
            // It did not want all of it.
        }
    }

    private static String text(String value) {
        return value == null ? "" : value;
    }

    private static String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            if (next != '\r') {
                line.write(next);
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
