package dev.myriarch.platform.auth;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/**
 * A bcrypt hash ({@code $2b$cost$salt-and-hash}) from another program, verified by Bouncy Castle.
 * Only the first 72 bytes of a password count. Immutable.
 */
final class BcryptHash implements PasswordScheme {
    private static final Pattern FORM =
            Pattern.compile("(\\$2[aby]\\$([0-9]{2})\\$)([./A-Za-z0-9]{22})([./A-Za-z0-9]{31})");

    private static final int MIN_COST = 10;

    /** Each step doubles the time; more would let one sign-in keep a core busy for seconds. */
    private static final int MAX_COST = 14;

    private static final String BASE64_ALPHABET =
            "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private final String text;
    private final String canonical;

    private BcryptHash(String text, String canonical) {
        this.text = text;
        this.canonical = canonical;
    }

    /**
     * @throws IllegalArgumentException with a message that does not repeat the text
     */
    static BcryptHash parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException(
                    "is not a complete bcrypt hash of the form $2b$10$…");
        }
        int cost = Integer.parseInt(form.group(2));
        if (cost < MIN_COST || cost > MAX_COST) {
            throw new IllegalArgumentException(
                    "has the cost %d instead of %d to %d".formatted(cost, MIN_COST, MAX_COST));
        }
        return new BcryptHash(
                text,
                form.group(1) + clearPaddingBits(form.group(3)) + clearPaddingBits(form.group(4)));
    }

    /**
     * The last Base64 character has bits that belong to no byte. Bouncy Castle compares hashes as
     * text, so a hash with one of these bits set would match no password.
     */
    private static String clearPaddingBits(String base64) {
        int paddingBits = base64.length() * 6 % Byte.SIZE;
        int last = base64.length() - 1;
        int value = BASE64_ALPHABET.indexOf(base64.charAt(last)) >> paddingBits << paddingBits;
        return base64.substring(0, last) + BASE64_ALPHABET.charAt(value);
    }

    @Override
    public boolean matches(String password) {
        // The overload for char[] throws on an unpaired surrogate.
        return OpenBSDBCrypt.checkPassword(canonical, password.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String text() {
        return text;
    }
}
