package dev.myriarch.lib.redaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownSecretsTest {
    private static final String SECRET = "Blue \"Kettle\" 7&1/'?";
    private static final KnownSecrets KNOWN = KnownSecrets.of(List.of(SECRET));

    @Test
    void removesASecretInEachOfItsEncodings() {
        for (String form :
                List.of(
                        SECRET,
                        URLEncoder.encode(SECRET, UTF_8),
                        "Blue%20%22Kettle%22%207&1%2F%27%3F",
                        "Blue \\\"Kettle\\\" 7&1/'?",
                        "Blue \\\"Kettle\\\" 7\\u00261/'?",
                        "Blue \"Kettle\" 7&1/''?")) {
            assertThat(KNOWN.removeFrom("invalid key " + form + "."))
                    .isEqualTo("invalid key [REDACTED].");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a:", "ab:", "abc:"})
    void removesASecretFromBase64AfterAnyUserName(String user) {
        String encoded = Base64.getEncoder().encodeToString((user + SECRET).getBytes(UTF_8));

        assertThat(KNOWN.removeFrom(encoded)).matches("\\w{0,6}\\[REDACTED]\\w?=*");
    }

    /** A search echoes its text, so a viewer could extend a known start letter by letter. */
    @ParameterizedTest
    @ValueSource(strings = {"…", "..."})
    void doesNotConfirmAGuessedStartOfASecret(String ellipsis) {
        String secret = "sk_live_51HqZx7Lw9x2Kp4Rt8v";
        KnownSecrets known = KnownSecrets.of(List.of(secret));

        for (int length = 1; length < secret.length(); length++) {
            String guess = secret.substring(0, length) + ellipsis;
            assertThat(known.removeFrom(guess)).isEqualTo(guess);
        }
    }

    @Test
    void removesTheStartOfASecretThatAMessageCutOff() {
        KnownSecrets known = KNOWN.withCutCopies();

        assertThat(known.removeFrom("not \"Blue \"Kettle…\"")).isEqualTo("not \"[REDACTED]…\"");
        assertThat(known.removeFrom("Blue \"Kettle is a name"))
                .isEqualTo("Blue \"Kettle is a name");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "otlp",
                "hunter2",
                "postgres",
                "Password",
                "CHANGEME",
                "elasticsearch",
                "otel-collector",
                "12345678",
                "127.0.0.1",
                "2026-01-01",
                "00000000-0000"
            })
    void leavesAValueThatCouldBeAnOrdinaryWord(String value) {
        assertThat(KnownSecrets.of(List.of(value)).removeFrom("a " + value))
                .isEqualTo("a " + value);
    }

    /** Three letters make many secrets overlap and start with one another. */
    @Test
    void removesExactlyWhatANaiveSearchFinds() {
        Random random = Seeds.random();
        for (int round = 0; round < 500; round++) {
            List<String> secrets = new ArrayList<>();
            StringBuilder text = new StringBuilder();
            for (int index = 0; index < 12; index++) {
                String start = index % 2 == 0 ? "#1!#1!#" : secrets.get(random.nextInt(index));
                secrets.add(start + letters(random, 1 + random.nextInt(4)));
                String part = secrets.get(random.nextInt(index + 1));
                text.append(part, 0, part.length() - random.nextInt(3)).append(letters(random, 2));
            }
            BitSet covered = new BitSet();
            for (String secret : secrets) {
                for (int at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) {
                    covered.set(at, at + secret.length());
                }
            }
            StringBuilder expected = new StringBuilder(text);
            covered.stream().forEach(at -> expected.setCharAt(at, '_'));

            assertThat(
                            KnownSecrets.of(secrets)
                                    .removeFrom(
                                            text.toString(), found -> "_".repeat(found.length())))
                    .isEqualTo(expected.toString());
        }
    }

    private static String letters(Random random, int length) {
        StringBuilder letters = new StringBuilder();
        random.ints(length, 0, 3).forEach(each -> letters.append("#1!".charAt(each)));
        return letters.toString();
    }

    @Test
    void dropsEncodingsBeforeValuesAtTheLimit() {
        String padding = "x".repeat(1_000);
        List<String> secrets =
                IntStream.range(0, KnownSecrets.MAX_CHARACTERS / 2_000)
                        .mapToObj(each -> each + "-" + padding)
                        .toList();
        KnownSecrets known = KnownSecrets.of(secrets);

        assertThat(known.isComplete()).isFalse();
        assertThat(known.removeFrom(secrets.getLast())).isEqualTo("[REDACTED]");
        assertThat(KNOWN.isComplete()).isTrue();
    }
}
