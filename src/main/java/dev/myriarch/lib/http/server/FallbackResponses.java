package dev.myriarch.lib.http.server;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.protocol.ReasonPhrases;
import dev.myriarch.lib.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Responses that the server and its filters send when no handler does: plain text, or a problem
 * document for a malformed request head.
 */
public final class FallbackResponses {
    public static final String PROBLEM_TYPE = "application/problem+json";

    private FallbackResponses() {}

    /**
     * The problem document (RFC 9457) for a request whose head cannot be parsed. It has no request
     * id.
     */
    static byte[] problem(int status, String reason) {
        ErrorCode code =
                Arrays.stream(ErrorCode.values())
                        .filter(each -> each.status() == status)
                        .findFirst()
                        .orElse(ErrorCode.BAD_REQUEST);
        Map<String, Value> document = new LinkedHashMap<>();
        document.put("type", Value.of("urn:myriarch:problem:" + code.text()));
        document.put("title", Value.of(ReasonPhrases.of(status)));
        document.put("status", Value.of(status));
        document.put("detail", Value.of(reason));
        document.put("code", Value.of(code.text()));
        return (Json.write(new Value.Mapping(document)) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Answers what no context takes: {@code OPTIONS *}, else 404. */
    public static void answer(HttpExchange exchange) throws IOException {
        if ("*".equals(exchange.getRequestURI().getRawPath())) {
            exchange.sendResponseHeaders(204, -1);
        } else {
            text(exchange, 404, "there is nothing at this address");
        }
    }

    public static void text(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
