package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.Secret;
import java.util.random.RandomGenerator;

/**
 * A password that can be compared and not read. New ones are made with {@link Pbkdf2}; those that
 * other programs made with bcrypt ({@link BcryptHash}) are understood. Immutable.
 */
public final class PasswordHash {
    private static final int MOST_CHARACTERS = 1024;

    private final PasswordScheme scheme;

    private PasswordHash(PasswordScheme scheme) {
        this.scheme = scheme;
    }

    /**
     * Hashes a password of 1 to 1024 characters.
     *
     * @param random a secure source
     */
    public static PasswordHash create(Secret password, RandomGenerator random) {
        String text = password.reveal();
        if (text.isEmpty() || text.length() > MOST_CHARACTERS) {
            throw new IllegalArgumentException(
                    "a password must have 1 to %d characters".formatted(MOST_CHARACTERS));
        }
        return new PasswordHash(Pbkdf2.create(text, random));
    }

    /**
     * @throws IllegalArgumentException with a message that does not repeat the text
     */
    public static PasswordHash parse(String text) {
        return new PasswordHash(
                text.startsWith("$2") ? BcryptHash.parse(text) : Pbkdf2.parse(text));
    }

    /** Takes long on purpose, whatever the password is. */
    public boolean matches(Secret password) {
        String text = password.reveal();
        boolean possible = !text.isEmpty() && text.length() <= MOST_CHARACTERS;
        return scheme.matches(possible ? text : "-") && possible;
    }

    /** For a file; whoever has it can try passwords. */
    public String text() {
        return scheme.text();
    }

    @Override
    public String toString() {
        return "***";
    }
}
