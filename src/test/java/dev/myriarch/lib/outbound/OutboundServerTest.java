package dev.myriarch.lib.outbound;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.HttpCall.Limits;
import dev.myriarch.lib.outbound.OutboundException.Kind;
import dev.myriarch.testing.RawServer;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OutboundServerTest {
    private static final Limits LIMITS = new Limits(Duration.ofSeconds(20), 1000, 5);

    @TempDir private Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<String> received = Collections.synchronizedList(new ArrayList<>());

    /** Addresses in the order in which they are given; the last one stays. */
    private final Deque<String> addresses = new ArrayDeque<>(List.of("127.0.0.1"));

    private final List<String> lookedUp = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    private List<InetAddress> resolve(String host) throws UnknownHostException {
        lookedUp.add(host);
        if (host.equals("unknown.test")) {
            throw new UnknownHostException(host);
        }
        String next = addresses.size() > 1 ? addresses.removeFirst() : addresses.getFirst();
        return List.of(next.split(" ")).stream().map(InetAddress::ofLiteral).toList();
    }

    /** May call 127.0.0.1 and no other address of this machine. */
    private HttpCaller caller(Optional<Path> caFile, Optional<URI> proxy) {
        List<Cidr> allowed = List.of(Cidr.parse("127.0.0.1"));
        return new Outbound(new Outbound.Settings(allowed, caFile, proxy), this::resolve).http();
    }

    private HttpCaller caller() {
        return caller(Optional.empty(), Optional.empty());
    }

    private HttpServer server(String address, int port) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(address), port), 0);
        serve(server, address);
        return server;
    }

    /** Answers with its name; below /to/ it leads to what follows. */
    private void serve(HttpServer server, String name) {
        server.createContext(
                "/",
                exchange -> {
                    received.add(
                            name
                                    + " "
                                    + exchange.getRequestMethod()
                                    + " "
                                    + exchange.getRequestURI()
                                    + " "
                                    + exchange.getRequestHeaders()
                                            .getOrDefault("Authorization", List.of("-"))
                                            .getFirst()
                                    + " "
                                    + new String(
                                            exchange.getRequestBody().readAllBytes(), US_ASCII));
                    String path = exchange.getRequestURI().toString();
                    boolean leads = path.startsWith("/to/");
                    if (leads) {
                        exchange.getResponseHeaders().set("Location", path.substring(4));
                    }
                    byte[] body = name.getBytes(US_ASCII);
                    exchange.sendResponseHeaders(leads ? 302 : 200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        open.add(() -> server.stop(0));
    }

    private static HttpCall get(String uri) {
        return HttpCall.get(URI.create(uri), Map.of("Authorization", "secret"), LIMITS);
    }

    private static void assertFails(Kind kind, String message, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        OutboundException.class, e -> assertThat(e.kind()).isEqualTo(kind))
                .hasMessageContaining(message);
    }

    @Test
    void aNameThatChangesItsAddressReachesNothingElse() throws Exception {
        int port = server("127.0.0.1", 0).getAddress().getPort();
        server("127.0.0.2", port);
        addresses.addLast("127.0.0.2");
        String uri = "http://rebinding.test:" + port + "/";

        assertThat(caller().send(get(uri)).body()).asString().isEqualTo("127.0.0.1");
        assertThat(lookedUp).containsExactly("rebinding.test");

        assertFails(
                Kind.REFUSED,
                "rebinding.test is blocked: its address 127.0.0.2 is not public",
                () -> caller().send(get(uri)));
        assertThat(received).containsExactly("127.0.0.1 GET / secret ");
    }

    @Test
    void aRedirectIsCheckedLikeAnyOtherCall() throws Exception {
        int port = server("127.0.0.1", 0).getAddress().getPort();
        server("127.0.0.2", port);
        addresses.addLast("127.0.0.2");
        String inner = "http://inner.test:" + port + "/";

        assertFails(
                Kind.REFUSED,
                "inner.test is blocked",
                () -> caller().send(get("http://outer.test:" + port + "/to/" + inner)));
        assertThat(received).hasSize(1);
    }

    @Test
    void ofSeveralAddressesOnlyTheAllowedOnesAreUsed() throws Exception {
        int port = server("127.0.0.1", 0).getAddress().getPort();
        addresses.addFirst("127.0.0.2 127.0.0.1");

        assertThat(caller().send(get("http://two.test:" + port + "/")).body())
                .asString()
                .isEqualTo("127.0.0.1");
    }

    @Test
    void otherProtocolsAreGivenAnAddressByTheSameRules() throws Exception {
        addresses.addLast("127.0.0.2");
        Outbound outbound =
                new Outbound(
                        new Outbound.Settings(
                                List.of(Cidr.parse("127.0.0.1")),
                                Optional.empty(),
                                Optional.empty()),
                        this::resolve);

        assertThat(outbound.address("git.test", Duration.ofSeconds(20)).getHostAddress())
                .isEqualTo("127.0.0.1");
        assertFails(
                Kind.REFUSED,
                "git.test is blocked",
                () -> outbound.address("git.test", Duration.ofSeconds(20)));
    }

    @Test
    void credentialsStayWithTheHostThatTheyAreFor() throws Exception {
        int port = server("127.0.0.1", 0).getAddress().getPort();
        String other = "http://other.test:" + port + "/";

        caller().send(get("http://one.test:" + port + "/to//same"));
        caller().send(get("http://one.test:" + port + "/to/" + other));

        assertThat(received)
                .containsExactly(
                        "127.0.0.1 GET /to//same secret ",
                        "127.0.0.1 GET /same secret ",
                        "127.0.0.1 GET /to/" + other + " secret ",
                        "127.0.0.1 GET / - ");
    }

    @Test
    void whatIsSentIsNotSentOnAndRedirectsAreBounded() throws Exception {
        int port = server("127.0.0.1", 0).getAddress().getPort();
        String base = "http://one.test:" + port;
        HttpCall post =
                HttpCall.post(
                        URI.create(base + "/to//x"), Map.of(), "text".getBytes(US_ASCII), LIMITS);

        assertThat(caller().send(post).status()).isEqualTo(302);
        assertThat(received).containsExactly("127.0.0.1 POST /to//x - text");

        assertThat(caller().send(get(base + "/to/" + "/to/".repeat(10))).status()).isEqualTo(302);
        assertThat(received).hasSize(7);
    }

    @Test
    void theCertificateMustBeOfAKnownAuthorityAndNameTheHost() throws Exception {
        TestCertificate authority = TestCertificate.authority("authority");
        Optional<Path> known = Optional.of(authority.writeCertificate(folder, "authority"));
        int port = secure(authority.issue("server"));
        int late = secure(authority.issueExpired("late"));

        assertThat(
                        caller(known, Optional.empty())
                                .send(get("https://localhost:" + port + "/"))
                                .body())
                .asString()
                .isEqualTo("secure");
        assertFails(
                Kind.UNTRUSTED,
                "signed by an unknown authority",
                () -> caller().send(get("https://localhost:" + port + "/")));
        assertFails(
                Kind.UNTRUSTED,
                "the certificate is not valid for other.test",
                () ->
                        caller(known, Optional.empty())
                                .send(get("https://other.test:" + port + "/")));
        assertFails(
                Kind.UNTRUSTED,
                "the certificate of localhost has expired",
                () -> caller(known, Optional.empty()).send(get("https://localhost:" + late + "/")));
        assertFails(
                Kind.REFUSED,
                "redirects from https to http",
                () ->
                        caller(known, Optional.empty())
                                .send(get("https://localhost:" + port + "/to/http://a.test/")));
    }

    private int secure(TestCertificate certificate) throws IOException {
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.serverContext()));
        serve(server, "secure");
        return server.getAddress().getPort();
    }

    private String raw(RawServer.Talk talk) {
        RawServer server = new RawServer(talk);
        open.add(server);
        return "http://raw.test:" + server.port() + "/";
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(US_ASCII));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 1001\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3e9\r\n",
                "HTTP/1.1 200 OK\r\n\r\n"
            })
    void anAnswerHasABound(String head) {
        String uri =
                raw(socket -> {
                    RawServer.head(socket);
                    write(socket, head + "x".repeat(1001));
                });

        assertFails(
                Kind.TOO_LARGE,
                "the response from raw.test is too large",
                () -> caller().send(get(uri)));
    }

    /** Each byte comes before any timeout of a socket. */
    @Test
    void whoDribblesIsCutOffAtTheDeadline() {
        String uri =
                raw(socket -> {
                    RawServer.head(socket);
                    write(socket, "HTTP/1.1 200 OK\r\n\r\n");
                    while (true) {
                        write(socket, "x");
                        Thread.sleep(20);
                    }
                });
        Limits hurried = new Limits(Duration.ofMillis(400), 1 << 20, 0);

        assertFails(
                Kind.TIMEOUT,
                "raw.test did not send a complete response within 400 ms",
                () -> caller().send(HttpCall.get(URI.create(uri), Map.of(), hurried)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "SSH-2.0-x\r\n", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nx"})
    void anAnswerThatEndsEarlyOrIsNoneIsAFailure(String answer) {
        String uri =
                raw(socket -> {
                    RawServer.head(socket);
                    write(socket, answer);
                });

        assertFails(
                Kind.BROKEN, "the connection to raw.test closed", () -> caller().send(get(uri)));
    }

    @Test
    void whatCannotBeReachedSaysWhy() throws Exception {
        int free;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = server.getLocalPort();
        }

        assertFails(
                Kind.UNREACHABLE,
                "gone.test is not accepting connections on port " + free,
                () -> caller().send(get("http://gone.test:" + free + "/")));
        assertFails(
                Kind.UNREACHABLE,
                "unknown host unknown.test",
                () -> caller().send(get("http://unknown.test/")));
        assertFails(Kind.REFUSED, "http and https", () -> caller().send(get("file:///etc/passwd")));
        assertFails(
                Kind.REFUSED,
                "neither a user nor a fragment",
                () -> caller().send(get("http://user:secret@a.test/")));
        assertThat(lookedUp).containsExactly("gone.test", "unknown.test");
    }

    /** Whoever sets a header from outside cannot begin a request of his own. */
    @Test
    void aHeaderCannotEndTheRequest() {
        assertFails(
                Kind.REFUSED,
                "a header that cannot be sent: X",
                () ->
                        caller().send(
                                        HttpCall.get(
                                                URI.create("http://a.test/"),
                                                Map.of("X", "a\r\nHost: b"),
                                                LIMITS)));
        assertThat(lookedUp).isEmpty();
    }

    @Test
    void theProxyIsAskedForPublicAndUnknownHostsOnly() throws Exception {
        TestCertificate authority = TestCertificate.authority("authority");
        Optional<Path> known = Optional.of(authority.writeCertificate(folder, "authority"));
        int target = secure(authority.issue("server"));
        int plain = server("127.0.0.1", 0).getAddress().getPort();
        List<String> asked = Collections.synchronizedList(new ArrayList<>());
        RawServer proxy =
                new RawServer(socket -> {
                    String line = RawServer.head(socket).lines().findFirst().orElseThrow();
                    asked.add(line);
                    if (!line.startsWith("CONNECT")) {
                        write(socket, "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nproxy");
                        return;
                    }
                    try (Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
                        write(socket, "HTTP/1.1 200 Connected\r\n\r\n");
                        Thread back = Thread.ofVirtual().start(() -> copy(server, socket));
                        copy(socket, server);
                        back.join();
                    }
                });
        open.add(proxy);
        Outbound outbound =
                new Outbound(
                        new Outbound.Settings(
                                List.of(Cidr.parse("127.0.0.1")),
                                known,
                                Optional.of(URI.create("http://127.0.0.1:" + proxy.port()))),
                        host ->
                                switch (host) {
                                    case "public.test" -> List.of(InetAddress.ofLiteral("8.8.8.8"));
                                    case "inner.test" -> List.of(InetAddress.ofLiteral("10.0.0.1"));
                                    case "127.0.0.1", "named.test" ->
                                            List.of(InetAddress.ofLiteral("127.0.0.1"));
                                    default -> throw new UnknownHostException(host);
                                });

        assertThat(outbound.http().send(get("http://public.test/a")).body())
                .asString()
                .isEqualTo("proxy");
        // Only the proxy knows this name.
        assertThat(outbound.http().send(get("https://localhost/b")).body())
                .asString()
                .isEqualTo("secure");
        assertThat(outbound.http().send(get("http://named.test:" + plain + "/c")).body())
                .asString()
                .isEqualTo("127.0.0.1");
        assertFails(
                Kind.REFUSED,
                "inner.test is blocked",
                () -> outbound.http().send(get("http://inner.test/")));
        assertThat(asked)
                .containsExactly(
                        "GET http://public.test/a HTTP/1.1", "CONNECT localhost:443 HTTP/1.1");
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException ended) {
            // One side is gone.
        }
    }
}
