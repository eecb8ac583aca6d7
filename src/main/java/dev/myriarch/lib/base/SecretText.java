package dev.myriarch.lib.base;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Reads a secret from the content of a file. The encoding, the line ends, and white space or
 * invisible characters around the secret do not change it.
 */
public final class SecretText {
    private static final int MAX_BYTES = 64 * 1024;

    private SecretText() {}

    /**
     * Reads a file or standard input, which the caller closes.
     *
     * @throws TextException when it exceeds 64 KiB, is UTF-16 without a byte order mark, or has an
     *     invisible character or a merge conflict
     */
    public static Secret read(InputStream in) throws IOException {
        byte[] content = in.readNBytes(MAX_BYTES + 1);
        if (content.length > MAX_BYTES) {
            throw new TextException(
                    "it is larger than %d bytes; keep only the secret".formatted(MAX_BYTES));
        }
        return read(content);
    }

    /**
     * A key may be random bytes. Those are not UTF-8, and have an odd length or lack the zero bytes
     * that make up a quarter of UTF-16 that is half ASCII. Stored data is encrypted with the
     * result, so a file must never give another one.
     */
    static Secret read(byte[] content) {
        String asUtf8 = new String(content, StandardCharsets.UTF_8);
        if (Arrays.equals(asUtf8.getBytes(StandardCharsets.UTF_8), content)) {
            return read(TextDecoder.decode(content));
        }
        int withoutMark = content.length - 2;
        if (content.length % 2 == 1
                || asUtf8.chars().filter(c -> c == 0).count() * 4 < withoutMark) {
            return new Secret(asUtf8.strip());
        }
        String text = TextDecoder.decode(content);
        if (text.chars().filter(c -> c < 0x80).count() * 4 < withoutMark) {
            throw new TextException(
                    "the secret could be text or random bytes; save the file as UTF-8");
        }
        return read(text);
    }

    /** As {@link #read(InputStream)}, for a value that was pasted, such as that of a variable. */
    public static Secret read(String pasted) {
        String text = strip(pasted).replace("\r\n", "\n");
        TextFaults.conflict(text)
                .ifPresent(index -> {
                    throw new TextException(TextFaults.CONFLICT, text, index);
                });
        if (TextFaults.strayInvisible(text).isPresent()) {
            reject(text, TextFaults::isInvisible);
        }
        return new Secret(text);
    }

    /**
     * The secret, if it can be sent as a bearer token.
     *
     * @throws TextException when it is not one word of visible ASCII characters
     */
    public static Secret requireToken(Secret secret) {
        reject(secret.reveal(), c -> c <= ' ' || c >= 0x7F);
        return secret;
    }

    private static void reject(String text, IntPredicate forbidden) {
        for (int i = 0; i < text.length(); i++) {
            if (forbidden.test(text.charAt(i))) {
                throw new TextException(reason(text.charAt(i)), text, i);
            }
        }
    }

    private static String reason(char c) {
        if (TextFaults.isInvisible(c)) {
            return "the secret contains the invisible character %s; remove it"
                    .formatted(TextFaults.name(c));
        }
        return "the token contains %s; keep only the token itself"
                .formatted(
                        switch (c) {
                            case '\n', '\r' -> "a line break";
                            case ' ', '\t' -> "a space";
                            default -> "a character that is not printable ASCII";
                        });
    }

    private static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isPadding(text.charAt(start))) {
            start++;
        }
        while (start < end && isPadding(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    private static boolean isPadding(char c) {
        return Character.isWhitespace(c) || TextFaults.isInvisible(c);
    }
}
