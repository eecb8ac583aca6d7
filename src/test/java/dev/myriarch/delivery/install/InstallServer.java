package dev.myriarch.delivery.install;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ProblemDocuments;
import dev.myriarch.lib.http.rest.ProblemIssue;
import dev.myriarch.testing.DistributionSite;
import dev.myriarch.testing.ReleaseMirror;
import dev.myriarch.testing.SigningAuthority;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * What an installer sees of a server: the plan and the files that it names, over HTTPS. It is a
 * fake, because a real server keeps the rules that the installer must not depend on.
 */
final class InstallServer implements AutoCloseable {
    static final String VERSION = "0.162.0";
    static final String TOKEN = "myre_" + "t".repeat(40);
    static final String COLLECTOR_GRANT = "myrd_" + "c".repeat(110);
    static final String SUPERVISOR_GRANT = "myrd_" + "s".repeat(110);

    /** Answers one request for the plan. */
    interface Answer {
        void send(HttpExchange exchange) throws IOException;
    }

    private final TestCertificate authority = TestCertificate.authority("authority");
    private final SigningAuthority signer = new SigningAuthority();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();
    private final Deque<Answer> answers = new ArrayDeque<>();
    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final HttpsServer server;

    /**
     * What the status route says of each credential; it refuses others. Empty: an earlier release.
     */
    final Map<String, String> credentials = new ConcurrentHashMap<>(Map.of(TOKEN, "shared"));

    /** The lines of the status route about the agents. */
    volatile String agents = "";

    /** The response of the route for host secrets. */
    volatile String secrets = "none\n";

    /** The status for a file that does not exist. */
    volatile int missingFileStatus = 404;

    InstallServer() throws IOException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(authority.issue("server").serverContext()));
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        release(VERSION, "base-release", VERSION);
    }

    String url() {
        return "https://localhost:" + server.getAddress().getPort();
    }

    TestCertificate authority() {
        return authority;
    }

    SigningAuthority signer() {
        return signer;
    }

    /**
     * Puts the files of a release there.
     *
     * @param says what the collector answers when it is asked for its version
     * @param workflow that signs the collector for the version {@code tag}
     */
    void release(String says, String workflow, String tag) {
        publish(program(says, List.of("health_check", "opamp")), workflow, tag);
    }

    /** Publishes a collector that has only this extension. */
    void releaseWithExtension(String extension) {
        publish(program(VERSION, List.of(extension)), "base-release", VERSION);
    }

    private static String program(String version, List<String> extensions) {
        return """
        #!/bin/sh
        [ "$1" = components ] || exec echo otelcol-contrib version %s
        printf 'receivers:\\n    - name: opamp\\nextensions:\\n'
        printf '    - name: %%s\\n      module: example\\n' %s
        printf 'providers:\\n    - name: health_check\\n'
        """
                .formatted(version, String.join(" ", extensions));
    }

    private void publish(String program, String workflow, String tag) {
        byte[] archive = ReleaseMirror.archive("otelcol-contrib", bytes(program));
        put(collector(), archive, signer.sign(archive, workflow, tag));
        byte[] supervisor = bytes("#!/bin/sh\nexit 0\n");
        put(supervisor(), supervisor, signer.sign(supervisor, "base-binary-release", VERSION));
        put(
                forWindows(supervisor()),
                supervisor,
                signer.sign(supervisor, "base-binary-release", VERSION));
        byte[] other = ReleaseMirror.archive("otelcol-contrib.exe", bytes(program));
        put(forWindows(collector()), other, signer.sign(other, workflow, tag));
    }

    /**
     * Adds the distribution acme, whose binary is called collector, and returns the plan for it.
     */
    String releaseOwn(KeyPair key, boolean forWindows) throws GeneralSecurityException {
        byte[] archive =
                ReleaseMirror.archive(
                        forWindows ? "collector.exe" : "collector",
                        bytes("#!/bin/sh\necho acme version %s\n".formatted(VERSION)));
        String path = collector().replace("otelcol-contrib", "acme");
        put(forWindows ? forWindows(path) : path, archive, DistributionSite.sign(archive, key));
        String plan = plan().replace("otelcol-contrib", "acme");
        return forWindows ? forWindows(plan) : plan;
    }

    /** The same text with the names that the files have for Windows. */
    static String forWindows(String text) {
        return text.replaceAll("_linux_\\w+\\.tar", "_windows_amd64.tar")
                .replaceAll("_linux_\\w+", "_windows_amd64.exe");
    }

    private void put(String path, byte[] content, byte[] bundle) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        files.put(path, content);
        files.put(path + ".sha256", bytes(Sha256.hex(content) + "  " + name + "\n"));
        files.put(path + ".sigstore.json", bundle);
    }

    /** Replaces the bytes of a file, and neither its hash nor its signature. */
    void replace(String path, byte[] content) {
        files.put(path, content);
    }

    static String collector() {
        return "/api/v1/artifacts/1/content/otelcol-contrib_"
                + VERSION
                + "_linux_"
                + machine()
                + ".tar.gz";
    }

    static String supervisor() {
        return "/api/v1/artifacts/2/content/opampsupervisor_" + VERSION + "_linux_" + machine();
    }

    static String machine() {
        return System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
    }

    String plan() {
        return """
        format=1
        fleet=edge-linux
        version.source=git
        opamp.endpoint=%1$s/v1/opamp
        collector.version=%2$s
        collector.url=%3$s
        collector.grant=%4$s
        supervisor.version=%2$s
        supervisor.url=%5$s
        supervisor.grant=%6$s
        updater.install=true
        """
                .formatted(
                        url().replaceFirst("https", "wss"),
                        VERSION,
                        url() + collector(),
                        COLLECTOR_GRANT,
                        url() + supervisor(),
                        SUPERVISOR_GRANT);
    }

    /** The next requests for a plan are answered by these, and later ones by the plan. */
    void next(Answer... several) {
        synchronized (answers) {
            answers.clear();
            answers.addAll(List.of(several));
        }
    }

    static Answer text(String text) {
        return text(bytes(text));
    }

    static Answer text(byte[] text) {
        return exchange -> send(exchange, 200, text);
    }

    static Answer problem(int status, String code, String issue) {
        return exchange -> {
            exchange.getResponseHeaders().set("Retry-After", "1");
            send(
                    exchange,
                    status,
                    bytes(
                            """
                            {"type":"about:blank","title":"No","status":%d,"code":"%s","issues":[%s]}
                            """
                                    .formatted(
                                            status,
                                            code,
                                            issue.isEmpty()
                                                    ? ""
                                                    : "{\"path\":\"\",\"code\":\""
                                                            + issue
                                                            + "\",\"message\":\"\"}")));
        };
    }

    /** The refusal of a server whose release check fails, written as the server writes it. */
    static Answer withoutReleaseList(String cause) {
        ApiResponse response =
                ProblemDocuments.response(
                        ErrorCode.PRECONDITION_FAILED,
                        "no release",
                        List.of(
                                new ProblemIssue("unknown_version", "", "no release"),
                                new ProblemIssue("release_list_unavailable", "", cause)),
                        "1");
        return exchange -> send(exchange, 412, ((ApiResponse.Bytes) response).body());
    }

    static Answer redirect(String target) {
        return exchange -> {
            exchange.getResponseHeaders().set("Location", target);
            exchange.sendResponseHeaders(307, -1);
        };
    }

    /** Path and bearer of each request, and the body of one for a plan. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    void forget() {
        requests.clear();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().toString();
            String bearer = exchange.getRequestHeaders().getFirst("Authorization");
            requests.add(path + " " + bearer);
            String body =
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (path.startsWith("/v1/opamp/")) {
                answerHost(exchange, path, bearer.substring("Bearer ".length()));
                return;
            }
            if (exchange.getRequestMethod().equals("POST")) {
                requests.add(body);
                Answer answer;
                synchronized (answers) {
                    answer = answers.poll();
                }
                (answer == null
                                ? text(body.contains("\"windows\"") ? forWindows(plan()) : plan())
                                : answer)
                        .send(exchange);
                return;
            }
            byte[] content = files.get(path);
            send(
                    exchange,
                    content == null ? missingFileStatus : 200,
                    content == null ? new byte[1] : content);
        }
    }

    private void answerHost(HttpExchange exchange, String path, String bearer) throws IOException {
        String kind = credentials.get(bearer);
        if (credentials.isEmpty()) {
            send(exchange, 200, bytes("<!doctype html>"));
        } else if (kind == null) {
            send(
                    exchange,
                    401,
                    bytes("the token, host credential or client certificate is missing"));
        } else if (path.equals("/v1/opamp/host-secrets")) {
            send(exchange, 200, bytes(secrets));
        } else if (path.startsWith("/v1/opamp/status")) {
            send(exchange, 200, bytes("format=1\ncredential=" + kind + "\n" + agents));
        } else {
            String issued = "myre_" + "h".repeat(40) + requests.size();
            credentials.put(issued, "own");
            send(exchange, 201, bytes(issued + "\n"));
        }
    }

    private static void send(HttpExchange exchange, int status, byte[] content) throws IOException {
        exchange.sendResponseHeaders(status, content.length == 0 ? -1 : content.length);
        exchange.getResponseBody().write(content);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** For answers that never come. */
    static void hang(HttpExchange exchange) throws IOException {
        try {
            exchange.getRequestBody().readAllBytes();
            Thread.sleep(60_000);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
