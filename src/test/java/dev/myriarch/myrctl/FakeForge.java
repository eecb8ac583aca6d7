package dev.myriarch.myrctl;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the label and the comments of one merge request, as the APIs of GitHub and GitLab do. A
 * fake: GitHub is not to be had here, and GitLab takes more memory than everything else together.
 */
final class FakeForge implements AutoCloseable {
    static final String TOKEN = "token-of-the-forge";

    private static final Pattern ONE =
            Pattern.compile(
                    "(?:PATCH /repos/platform/fleet/issues/comments"
                            + "|PUT /projects/5/merge_requests/7/notes)/(\\d+)");

    private final HttpServer server;
    private final Map<Integer, String> comments = new LinkedHashMap<>();
    private int last;
    private String label = "bug";

    FakeForge() {
        try {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::answer);
        server.start();
        clear();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Those that nobody wrote by hand. */
    synchronized List<String> comments() {
        return comments.values().stream().skip(1).toList();
    }

    synchronized void label(String name) {
        label = name;
    }

    /** Leaves what a person wrote before the first push. */
    synchronized void clear() {
        comments.clear();
        comments.put(++last, "Is this urgent?");
    }

    private synchronized void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String body =
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            boolean isLabels = path.equals("/repos/platform/fleet/issues/7/labels");
            boolean isList =
                    isLabels
                            || path.equals("/repos/platform/fleet/issues/7/comments")
                            || path.equals("/projects/5/merge_requests/7/notes");
            boolean isKnown =
                    ("Bearer " + TOKEN)
                                    .equals(exchange.getRequestHeaders().getFirst("Authorization"))
                            || TOKEN.equals(exchange.getRequestHeaders().getFirst("PRIVATE-TOKEN"));
            int status = isKnown ? change(exchange.getRequestMethod(), path, isList, body) : 401;
            Value labels = new Value.Sequence(List.of(Value.ofTexts(Map.of("name", label))));
            byte[] all = Json.write(isLabels ? labels : list()).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, all.length);
            exchange.getResponseBody().write(all);
        }
    }

    /** The status of the answer. */
    private int change(String method, String path, boolean isList, String body) {
        if (isList && method.equals("GET")) {
            return 200;
        }
        String text = ResponseFields.text(Json.read(body), "body");
        if (isList && method.equals("POST")) {
            comments.put(++last, text);
            return 201;
        }
        Matcher one = ONE.matcher(method + " " + path);
        return one.matches() && comments.replace(Integer.valueOf(one.group(1)), text) != null
                ? 200
                : 404;
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private Value list() {
        List<Value> list = new ArrayList<>();
        comments.forEach((id, body) ->
                list.add(
                        new Value.Mapping(
                                Map.of(
                                        "id", Value.of(id),
                                        "body", Value.of(body),
                                        "user", Value.ofTexts(Map.of("type", "Bot"))))));
        return new Value.Sequence(list);
    }
}
