package dev.myriarch.platform.auth.token;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The validated properties of an enrollment token that is to be created.
 *
 * @param name 1 to 100 characters
 * @param labels up to 64, with keys of 1 to 63 characters without spaces, and values of up to 255
 * @param multiplex true when one connection may speak for many agents
 */
public record EnrollmentTokenRequest(
        String name, Map<String, String> labels, boolean multiplex, Optional<Instant> expiresAt) {
    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_LABELS = 64;
    private static final int MAX_KEY_LENGTH = 63;
    private static final int MAX_VALUE_LENGTH = 255;

    public EnrollmentTokenRequest {
        labels = Map.copyOf(labels);
        Objects.requireNonNull(expiresAt, "expiresAt");
        require(
                !name.isBlank() && name.length() <= MAX_NAME_LENGTH,
                "the name must have 1 to 100 characters");
        require(labels.size() <= MAX_LABELS, "a token can have at most 64 labels");
        labels.forEach((key, value) -> {
            require(
                    !key.isEmpty()
                            && key.length() <= MAX_KEY_LENGTH
                            && key.chars().noneMatch(Character::isWhitespace),
                    "a label key must have 1 to 63 characters without spaces");
            require(
                    value.length() <= MAX_VALUE_LENGTH,
                    "a label value can have at most 255 characters");
        });
    }

    private static void require(boolean right, String message) {
        if (!right) {
            throw new IllegalArgumentException(message);
        }
    }
}
