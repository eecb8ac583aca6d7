package dev.myriarch.sim;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.sim.connection.Target;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

/** Asks the API of the server how many agents match a filter. Thread-safe. */
final class AgentCounts {
    private final HttpClient client;
    private final URI server;
    private final Secret token;

    AgentCounts(Target target, Secret apiToken) {
        client = HttpClient.newBuilder().sslContext(target.tls()).build();
        server = URI.create(target.endpoint().replaceFirst("ws", "http"));
        token = apiToken;
    }

    /**
     * @throws IOException when there is no answer that says it
     * @throws SimException when asking again does not help
     */
    int count(String filter) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(server.resolve("/api/v1/agents?limit=1&" + filter))
                        .timeout(Duration.ofSeconds(10))
                        .header("Authorization", "Bearer " + token.reveal())
                        .build();
        HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
        switch (answer.statusCode()) {
            case 200 -> {
                // Read below.
            }
            case 400 ->
                    throw new SimException(
                            "the server rejected the filter %s: %s"
                                    .formatted(filter, detail(answer.body())));
            case 401, 403 ->
                    throw new SimException(
                            "the server rejected the API token (%d): put a valid one in MYRIARCH_API_TOKEN"
                                    .formatted(answer.statusCode()));
            default -> throw new IOException("the API returned " + answer.statusCode());
        }
        try {
            if (Json.read(answer.body()) instanceof Value.Mapping(Map<String, Value> page)
                    && page.get("total") instanceof Value.Int(BigInteger total)) {
                return total.intValueExact();
            }
        } catch (JsonException | ArithmeticException noNumber) {
            throw new IOException("the API returned an unexpected response", noNumber);
        }
        throw new IOException("the API returned no total");
    }

    private static String detail(String problem) {
        try {
            if (Json.read(problem) instanceof Value.Mapping(Map<String, Value> fields)
                    && fields.get("detail") instanceof Value.Text(String detail)) {
                return detail;
            }
        } catch (JsonException noProblem) {
            // Something between this program and the server answered.
        }
        return "it returned 400";
    }
}
