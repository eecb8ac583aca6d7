package dev.myriarch.delivery.rollout;

import java.util.Objects;
import java.util.Optional;

/**
 * Who asks for an action.
 *
 * @param reference of the principal
 * @param email verified by whoever signed the person in; empty when nobody did
 */
public record Person(String reference, Optional<String> email) {
    public Person {
        Objects.requireNonNull(reference, "reference");
        Objects.requireNonNull(email, "email");
    }
}
