package dev.myriarch.platform.gen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;

/** Reading and writing of generated records, with the real ones. */
final class RecordTest {
    @Test
    void readingAndWritingAreInverse() {
        Value value =
                object(
                        "id", Value.of(7),
                        "at", Value.of("2026-01-31T12:00:00.123Z"),
                        "result", Value.of("applied"),
                        "changedObjects", Value.ofTexts(List.of("Fleet/a", "Fleet/b")),
                        "errors", Value.of(0),
                        "warnings", Value.of(2),
                        "message", Value.of(""));

        GitOpsSyncDto sync = GitOpsSyncDto.read(value);

        assertThat(sync.at()).isEqualTo(Instant.parse("2026-01-31T12:00:00.123Z"));
        assertThat(sync.warnings()).isEqualTo(2);
        assertThat(sync.toValue()).isEqualTo(value);
    }

    @Test
    void absentFieldsAreLeftOutAndTimesHaveMilliseconds() {
        AgentHealthDto health =
                new AgentHealthDto(
                        true,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Value.emptyMapping()),
                        Instant.parse("2026-01-31T12:00:00Z"));
        AgentConnectionDto connection =
                new AgentConnectionDto(
                        "offline",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());

        assertThat(Json.write(health.toValue()))
                .isEqualTo(
                        "{\"healthy\":true,\"components\":{},\"updatedAt\":\"2026-01-31T12:00:00.000Z\"}");
        assertThat(Json.write(connection.toValue())).isEqualTo("{\"status\":\"offline\"}");
    }

    @Test
    void anUnknownOrMistypedFieldIsABadRequest() {
        refused(
                        object(
                                "username", Value.of("dev"),
                                "password", Value.of("x"),
                                "totp", Value.of("1")),
                        ErrorCode.BAD_REQUEST)
                .hasMessage("field totp is unknown; known here: username, password");
        refused(object("username", Value.of(1), "password", Value.of("x")), ErrorCode.BAD_REQUEST)
                .hasMessage("field username must be a string, not an integer");
        refused(Value.emptySequence(), ErrorCode.BAD_REQUEST)
                .hasMessage("the body must be an object, not a list");
    }

    @Test
    void aMissingValueOrOneOutOfBoundsFailsTheValidation() {
        refused(object("username", Value.of("dev")), ErrorCode.VALIDATION_FAILED)
                .hasMessage("field password is required");
        refused(
                        object("username", Value.ofNull(), "password", Value.of("x")),
                        ErrorCode.VALIDATION_FAILED)
                .hasMessage("field username is required");
        refused(
                        object(
                                "username", Value.of("d".repeat(201)),
                                "password", Value.of("x")),
                        ErrorCode.VALIDATION_FAILED)
                .hasMessage("field username must have at most 200 characters");
        assertThatThrownBy(() -> RemoteConfigStateDto.read(object("status", Value.of("hopeful"))))
                .hasMessage("field status must be one of unset, applied, applying, failed");
        Value tooBig =
                new Value.Sequence(
                        List.of(object("id", new Value.Int(java.math.BigInteger.TWO.pow(64)))));
        assertThatThrownBy(() -> AgentEventListDto.read(object("items", tooBig)))
                .hasMessageStartingWith("field items[0].id must be between ");
    }

    @Test
    void passwordsAreNeverPrinted() {
        DevLoginRequestDto login =
                DevLoginRequestDto.read(
                        object("username", Value.of("dev"), "password", Value.of("hunter2")));

        assertThat(login.toString()).doesNotContain("hunter2");
        assertThat(login.password().reveal()).isEqualTo("hunter2");
    }

    @Test
    void theServerCannotAnswerWithAValueOutsideTheContract() {
        assertThatThrownBy(() ->
                        new RemoteConfigStateDto(
                                "hopeful", Optional.empty(), Optional.empty(), Optional.empty()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("status is none of");
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> refused(
            Value body, ErrorCode code) {
        return assertThatThrownBy(() -> DevLoginRequestDto.read(body))
                .isInstanceOfSatisfying(
                        MyriarchException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static Value.Mapping object(Object... keysAndValues) {
        Map<String, Value> entries = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            entries.put(
                    (String) Objects.requireNonNull(keysAndValues[i]),
                    (Value) Objects.requireNonNull(keysAndValues[i + 1]));
        }
        return new Value.Mapping(entries);
    }
}
