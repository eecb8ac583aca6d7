package dev.myriarch.app.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.testing.FakeRequest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownSecretsFilterTest {
    /** A committer can write any of these as a password. */
    private static final KnownSecrets KNOWN =
            KnownSecrets.of(
                    List.of(
                            "019b69c4",
                            "2026-05-02T",
                            "8e1fb794e83a",
                            "ada@example.com",
                            "Kettle\"71"));

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            textBlock =
                    """
                    id => 019b69c4-7a10-7c3e-9f21-5d0e8a7b6c41 => 019b69c4-7a10-7c3e-9f21-5d0e8a7b6c41
                    createdAt => 2026-05-02T02:01:00.000Z => 2026-05-02T02:01:00.000Z
                    gitCommit => 8e1fb794e83a987c => 8e1fb794e83a987c
                    desiredConfigHash => 008e1fb794e83a => 008e1fb794e83a
                    toRef => 8e1fb794e83a => 8e1fb794e83a
                    approvedByName => ada@example.com => ada@example.com
                    id => Kettle"71 => [REDACTED]
                    clientId => 8e1fb794e83a => [REDACTED]
                    message => key 8e1fb794e83a of ada@example.com => key [REDACTED] of [REDACTED]
                    """)
    void leavesWhatIdentifiesAnObjectAPersonOrATime(String field, String value, String shown)
            throws IOException {
        String json = response(field, value);

        assertThat(KnownSecretsFilter.redactJson(json, KNOWN)).isEqualTo(response(field, shown));
        assertThat(filtered(Json.read(json))).isEqualTo(Json.read(response(field, shown)));
        assertThat(KNOWN.removeFromFields(Json.read(json)))
                .as("in a signed report")
                .isEqualTo(Json.read(response(field, shown)));
    }

    @Test
    void doesNotCopyAResponseWithoutSecrets() throws IOException {
        Value body = Json.read(response("message", "the collector has started"));

        assertThat(filtered(body)).isSameAs(body);
    }

    private static Value filtered(Value body) throws IOException {
        var request = new FakeRequest(new Route("GET", "/fleets", "listFleets", "fleets:read"));
        ApiResponse response =
                new KnownSecretsFilter(() -> KNOWN).filter(request, _ -> ApiResponse.json(body));
        return ((ApiResponse.Document) response).body();
    }

    private static String response(String field, String value) {
        return "{\"items\":[{\"%s\":%s}]}".formatted(field, Json.write(Value.of(value)));
    }
}
