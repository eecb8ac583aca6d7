package dev.myriarch.lib.base;

import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Keys and certificates as text (RFC 7468). A label is, for example, {@code PUBLIC KEY}. */
public final class Pem {
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private Pem() {}

    /** One block, ended by a line feed. */
    public static String write(String label, byte[] der) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, LINES.encodeToString(der), label);
    }

    /**
     * The content of each block with this label; all other text is ignored.
     *
     * @throws IllegalArgumentException when the base64 of such a block is damaged
     */
    public static List<byte[]> read(String label, String text) {
        return Pattern.compile(
                        "-----BEGIN %1$s-----([A-Za-z0-9+/=\\s]*+)-----END %1$s-----"
                                .formatted(Pattern.quote(label)))
                .matcher(text)
                .results()
                .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
                .toList();
    }
}
