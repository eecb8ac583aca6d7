package dev.myriarch.auth;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * bcrypt, as Provos and Mazières describe it in “A Future-Adaptable Password Scheme” (1999): {@code
 * $2b$cost$salt-and-hash}. Only compares, because new hashes are made with what the JDK has.
 */
final class Bcrypt implements PasswordScheme {
    private static final Pattern FORM =
            Pattern.compile("\\$2[aby]\\$([0-9]{2})\\$([./A-Za-z0-9]{22})([./A-Za-z0-9]{31})");

    private static final int LEAST_COST = 10;

    /** Each step doubles the time; more would let one sign-in keep a core busy for seconds. */
    private static final int MOST_COST = 14;

    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 23;

    /** What comes behind these bytes of a password does not count. */
    private static final int KEY_BYTES = 72;

    private static final byte[] MESSAGE =
            "OrpheanBeholderScryDoubt".getBytes(StandardCharsets.US_ASCII);

    private static final String DIGITS =
            "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private final String text;
    private final int cost;
    private final byte[] salt;
    private final byte[] hash;

    private Bcrypt(String text, int cost, byte[] salt, byte[] hash) {
        this.text = text;
        this.cost = cost;
        this.salt = salt;
        this.hash = hash;
    }

    /**
     * @throws IllegalArgumentException with a message that does not repeat the text
     */
    static Bcrypt parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new IllegalArgumentException(
                    "is not a complete bcrypt hash of the form $2b$10$…");
        }
        int cost = Integer.parseInt(form.group(1));
        if (cost < LEAST_COST || cost > MOST_COST) {
            throw new IllegalArgumentException(
                    "has the cost %d instead of %d to %d".formatted(cost, LEAST_COST, MOST_COST));
        }
        return new Bcrypt(
                text, cost, decode(form.group(2), SALT_BYTES), decode(form.group(3), HASH_BYTES));
    }

    /** Base64 with digits in an order of its own. */
    private static byte[] decode(String text, int length) {
        byte[] bytes = new byte[length];
        int bits = 0;
        int held = 0;
        int at = 0;
        for (int i = 0; i < text.length() && at < length; i++) {
            bits = bits << 6 | DIGITS.indexOf(text.charAt(i));
            held += 6;
            if (held >= 8) {
                held -= 8;
                bytes[at++] = (byte) (bits >> held);
            }
        }
        return bytes;
    }

    @Override
    public boolean matches(String password) {
        return MessageDigest.isEqual(derive(password), hash);
    }

    private byte[] derive(String password) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        // A zero ends the text, and belongs to it where there is room.
        byte[] key = Arrays.copyOf(bytes, Math.min(bytes.length + 1, KEY_BYTES));
        Blowfish cipher = new Blowfish();
        cipher.expand(key, salt);
        byte[] nothing = new byte[SALT_BYTES];
        for (long round = 1L << cost; round > 0; round--) {
            cipher.expand(key, nothing);
            cipher.expand(salt, nothing);
        }
        ByteBuffer message = ByteBuffer.wrap(MESSAGE.clone());
        for (int at = 0; at < MESSAGE.length; at += Long.BYTES) {
            long block = message.getLong(at);
            for (int i = 0; i < 64; i++) {
                block = cipher.encrypt(block);
            }
            message.putLong(at, block);
        }
        return Arrays.copyOf(message.array(), HASH_BYTES);
    }

    @Override
    public String text() {
        return text;
    }
}
