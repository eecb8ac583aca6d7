package dev.myriarch.lib.redaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The spellings that a secret gets in URLs, quoted texts and basic authentication. */
final class SecretEncodings {
    /** Go leaves these as they are in the user information of a URL. */
    private static final List<String> KEPT_IN_USER_INFO = List.of("$", "&", "+", ",", ";", "=");

    /** Code points after which an error of a rendering cuts off the value that it quotes. */
    private static final int QUOTED = 40;

    private SecretEncodings() {}

    static Set<String> of(String secret) {
        Set<String> forms = new LinkedHashSet<>();
        if (secret.codePointCount(0, secret.length()) > QUOTED) {
            forms.add(secret.substring(0, secret.offsetByCodePoints(0, QUOTED)) + "…");
        }
        for (int offset = 0; offset < 3; offset++) {
            String encoded = base64(secret, offset);
            forms.add(encoded);
            forms.add(encoded.replace('+', '-').replace('/', '_'));
        }
        if (secret.chars().allMatch(SecretEncodings::isNeverEscaped)) {
            return forms;
        }
        // Java and Go disagree on two characters.
        String byJava = URLEncoder.encode(secret, UTF_8);
        forms.add(byJava);
        String query = byJava.replace("*", "%2A").replace("%7E", "~");
        String path = query.replace("+", "%20");
        forms.add(query);
        forms.add(path);
        for (String kept : KEPT_IN_USER_INFO) {
            path = path.replace(URLEncoder.encode(kept, UTF_8), kept);
        }
        forms.add(path);
        String json = Json.write(Value.of(secret));
        String escaped = json.substring(1, json.length() - 1);
        forms.add(escaped);
        // Go's encoding/json.
        forms.add(escaped.replace("&", "\\u0026").replace("<", "\\u003c").replace(">", "\\u003e"));
        // YAML and CSV.
        forms.add(secret.replace("'", "''"));
        forms.add(secret.replace("\"", "\"\""));
        forms.remove(secret);
        return forms;
    }

    private static boolean isNeverEscaped(int character) {
        return character < 0x80
                && (Character.isLetterOrDigit(character) || "-_.".indexOf(character) >= 0);
    }

    /**
     * The base64 characters that depend on the secret alone.
     *
     * @param offset bytes before it, modulo three
     */
    private static String base64(String secret, int offset) {
        byte[] bytes = ("\0".repeat(offset) + secret).getBytes(UTF_8);
        return Base64.getEncoder()
                .encodeToString(bytes)
                .substring(Math.ceilDiv(offset * 4, 3), bytes.length * 4 / 3);
    }
}
