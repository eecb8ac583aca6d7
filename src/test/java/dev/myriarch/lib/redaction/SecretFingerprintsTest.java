package dev.myriarch.lib.redaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import dev.myriarch.testing.TestRedactor;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SecretFingerprintsTest {
    private static final byte[] KEY = "the key of this test".getBytes(UTF_8);
    private static final String VALUE = "Kettle/71+blue";

    private static SecretFingerprints of(String secret) {
        return new SecretFingerprints(KEY, SecretFingerprints.of(KEY, secret));
    }

    @Test
    void removesTheValueItsEncodingsAndTheTokenAfterAScheme() {
        SecretFingerprints fingerprints = of("Bearer " + VALUE);

        assertThat(fingerprints.removeFrom("sent Bearer " + VALUE + ", got 401"))
                .isEqualTo("sent [REDACTED], got 401");
        assertThat(fingerprints.removeFrom("invalid key " + VALUE))
                .isEqualTo("invalid key [REDACTED]");
        assertThat(fingerprints.removeFrom("?k=" + URLEncoder.encode(VALUE, UTF_8)))
                .isEqualTo("?k=[REDACTED]");
        assertThat(
                        fingerprints.removeFrom(
                                Base64.getEncoder()
                                        .encodeToString(("me:" + VALUE).getBytes(UTF_8))))
                .contains("[REDACTED]");
        assertThat(fingerprints.removeFrom("Bearer Kettle/71+bluf"))
                .isEqualTo("Bearer Kettle/71+bluf");
    }

    @Test
    void removesEachLineOfAPemBlockAndEachLongValueOfJson() {
        String line = "MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQC7";
        String pem = "-----BEGIN PRIVATE KEY-----\n" + line + "\n-----END PRIVATE KEY-----";
        String json =
                "{\"private_key\": \"" + pem.replace("\n", "\\n") + "\", \"type\": \"account\"}";

        assertThat(of(pem).removeFrom("    " + line + "\n")).isEqualTo("    [REDACTED]\n");
        assertThat(of(json).removeFrom("private_key: " + line))
                .isEqualTo("private_key: [REDACTED]");
    }

    @Test
    void findsNothingWithAnotherKey() {
        assertThat(
                        new SecretFingerprints(new byte[16], SecretFingerprints.of(KEY, VALUE))
                                .removeFrom(VALUE))
                .isEqualTo(VALUE);
    }

    @Test
    void removesAnyValueAtAnyPosition() {
        Random random = new Random(Seeds.random().nextLong());
        for (int round = 0; round < 300; round++) {
            String secret =
                    "k7" + text(random, 6 + random.nextInt(round % 10 == 0 ? 6000 : 40)) + "-Q";
            String before = text(random, random.nextInt(20)) + " ";

            assertThat(of(secret).removeFrom(before + secret + secret + " end"))
                    .startsWith(before)
                    .endsWith(" end")
                    .doesNotContain(secret.substring(2, 8));
        }
    }

    private static String text(Random random, int length) {
        return random.ints(length, '!', '~' + 1)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    /** A marker's digits are a hash whose key is in the database. */
    @Test
    void markersInAReportDoNotDependOnTheValue() {
        List<String> reports =
                List.of(VALUE, "Teapot/19+grey").stream()
                        .map(secret -> {
                            SecretRedactor redactor =
                                    TestRedactor.create().removing(() -> of(secret));
                            String config =
                                    """
                                    exporters:
                                      otlp: {headers: {Authorization: Bearer %1$s}, endpoint: "https://me:%1$s@host"}
                                    processors:
                                      resource: {attributes: [{key: tenant, value: %1$s}]}
                                    """
                                            .formatted(secret);
                            return redactor.redactConfig(config)
                                    + redactor.redactConfig("password: " + secret + "\n\t: [")
                                    + redactor.redactMessage("password=" + secret)
                                    + redactor.redactAttribute("api.token", secret);
                        })
                        .toList();

        assertThat(reports.getFirst()).isEqualTo(reports.getLast()).contains("value: '[REDACTED]'");
    }
}
