package dev.myriarch.myrctl.edit.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.TextPattern;
import dev.myriarch.fleet.blueprint.entry.ParameterSyntax;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.edit.search.SuspectValues.Suspect;
import dev.myriarch.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SuspectValuesTest {
    private static final String TOKEN = "FAKEq8Zr3LmX0pWv7TkN2bYd9HsG";

    private final Random random = Seeds.random();

    private static List<Suspect> search(String line) {
        return SuspectValues.in(List.of(Value.ofTexts(Map.of("body", line))), 10).most();
    }

    @Test
    void eachFormGetsOneValidOfferWithoutItsSecret() {
        for (int round = 0; round < 20; round++) {
            for (SecretLines.Line line : SecretLines.all(random)) {
                List<Suspect> found = search(line.text());

                assertThat(found).as(line.text()).hasSize(1);
                MaskOffer offer = found.getFirst().offer();
                assertThat(offer.element() + found.getFirst().fields())
                        .as(line.text())
                        .doesNotContain(line.secret().substring(2, 8));
                assertThat(found.getFirst().excerpt()).doesNotContain(line.secret());
                if (offer.parameter().equals(MaskOffer.PATTERNS)) {
                    assertThat(
                                    ParameterSyntax.VALUE_PATTERNS.problem(
                                            Value.ofTexts(List.of(offer.element())), Map.of()))
                            .isEmpty();
                    assertThat(line.text().startsWith("{") || covers(offer, line))
                            .as("%s in %s", offer, line.text())
                            .isTrue();
                }
            }
        }
    }

    @Test
    void noOfferHasTheWordsAtTheStartOfASecret() {
        for (String form :
                List.of(
                        "%s",
                        "using %s now", "seal=%s", "{\"msg\":\"%s\"}", "https://a.example/%s")) {
            for (String glue :
                    List.of("_", "-", ".", "/", "7_", "!", "#", "$", "@", "&", "!the=", "#the:")) {
                for (String words : List.of("summer", "summer-horse", "horse!summer")) {
                    String line = form.formatted(words + glue + TOKEN);

                    assertThat(search(line))
                            .as(line)
                            .isNotEmpty()
                            .allSatisfy(each ->
                                    assertThat(each.offer().element())
                                            .doesNotContain("summer", "horse", "the", "FAKE"));
                }
            }
        }
    }

    private static boolean covers(MaskOffer offer, SecretLines.Line line) {
        return TextPattern.compile(offer.element())
                .find(line.text())
                .filter(each ->
                        line.text().substring(each.start(), each.end()).contains(line.secret()))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    GET /a?seal=%s&b=1        | fields   | seal
                    {"a":{"voucher":"%s"}}    | fields   | voucher
                    {"msg":"%s"}              | patterns | [A-Za-z0-9]{28,}
                    using acme_%s             | patterns | using [\\w+/.%~=-]{16,}
                    https://a.example/b/%s    | patterns | a\\.example/[\\w+/.%~=-]{16,}
                    unsealed with %s          | patterns | with [\\w+/.%~=-]{16,}
                    """)
    void offersAFieldThenAHostThenTheWordBefore(String form, String parameter, String element) {
        assertThat(search(form.replace("%s", TOKEN)))
                .map(Suspect::offer)
                .containsExactly(new MaskOffer(parameter, element));
    }

    @ParameterizedTest
    @CsvSource({"20, 770", "24, 770", "32, 890", "40, 945", "64, 985"})
    void findsMostRandomStringsThatNothingNames(int length, int ofThousand) {
        long found =
                IntStream.range(0, 1000)
                        .filter(_ ->
                                RandomStrings.isRandom(
                                        SecretLines.text(random, SecretLines.BASE62, length)))
                        .count();
        assertThat(found).isGreaterThan(ofThousand);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "request <uuid> took 4 ms, session_id=<uuid> idempotency_key=<uuid>",
                "traceparent: 00-<hex>-00f067aa0ba902b7-01 trace_id=<hex>",
                "pulled registry.example.com/shop@sha256:<hex><hex> for cache key <hex>",
                "Accepted publickey for mia: ED25519 SHA256:<random>",
                "x-amz-request-id: <random> etag=\"<random>\" integrity sha512-<random>",
                "{\"requestId\":\"<random>\",\"nextPageToken\":\"<random>\",\"commit\":\"<hex>\"}",
                "open /var/lib/kubelet/pods/<uuid>/volumes/kubernetes.io~secret/default-token-x7k2p",
                "wrote /tmp/<random> and uploads/<random>.png",
                "at org.example.OAuth2AuthorizationCodeGrantFilter.doFilterInternal(X509V3Utils.java:12)",
                "secret \"shop-db-credentials-2\" not found for pod checkout-7d9f8b6c54-x2k9p",
                "Failed password for invalid user admin; password authentication failed",
                "password=**** token=[REDACTED] postgres://app:****@db password=${DB_PASSWORD}",
                "Established session 0x14ed93111f20005 with order 01ARZ3NDEKTSV4RRFFQ69G5FAV",
                "mysql -h db -p shop; ssh -p 2222 host; GET http://example.com:8080/a@b"
            })
    void staysQuietOnOrdinaryLines(String form) {
        for (int round = 0; round < 100; round++) {
            String line =
                    form.replace(
                                    "<uuid>",
                                    new UUID(random.nextLong(), random.nextLong()).toString())
                            .replace("<hex>", SecretLines.text(random, "0123456789abcdef", 32))
                            .replace("<random>", SecretLines.text(random, SecretLines.BASE62, 43));
            assertThat(search(line)).as(line).isEmpty();
        }
    }

    @Test
    void groupsRecordsByOfferAndSearchesOnlyWhatAMaskReaches() {
        Value span =
                Json.read(
                        """
                        {"signal": "traces", "scope": "%s", "attributes": {"seal": "%<s"},
                         "events": [{"name": "%<s", "attributes": {"seal": "%<s"}}]}
                        """
                                .formatted(TOKEN));

        SuspectValues.Result result =
                SuspectValues.in(List.of(span, Value.ofTexts(Map.of("body", "seal=" + TOKEN))), 1);

        assertThat(result.omitted()).as("the event's name, which is no field").isEqualTo(1);
        assertThat(result.most().getFirst().records()).isEqualTo(2);
        assertThat(result.most().getFirst().fields())
                .containsExactly("attributes.seal", "body", "events.attributes.seal");
    }

    @ParameterizedTest
    @Timeout(60)
    @ValueSource(strings = {"a", "aB3", "mysql -a ", "://a:@tcp(", "password ", "a1.", "login -"})
    void searchesALongRepetitiveLineWithoutBacktracking(String part) {
        assertThat(search(part.repeat(200_000 / part.length()))).hasSizeLessThan(3);
    }
}
