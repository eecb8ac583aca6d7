package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What mask does on a real collector when it cannot search a record, or has no key. */
final class MaskingLimitsScenarioTest {
    private static final String NAN = "{\"key\":\"ratio\",\"value\":{\"doubleValue\":\"NaN\"}}";

    @TempDir private Path folder;

    static Stream<String> collectors() {
        return MaskingPropertyScenarioTest.collectors();
    }

    @BeforeEach
    void requireCollector() {
        Skip.unless(
                Supervisor.folder().isPresent(),
                MaskingLimitsScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with the real collector; scripts/tools/peers builds it");
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void withholdsWhatItCannotSearchAndDeliversTheNeighbours(String binary) throws Exception {
        List<String> withheld =
                List.of(
                        log("password=hunter2", NAN),
                        log("{\"secret\":[[[[[\"hunter2\"]]]]],\"n\":1}", ""),
                        log("[\"password=hunter2\"%s]".formatted(",1".repeat(10_000)), ""));
        List<String> others =
                List.of(
                        log("plain", NAN),
                        log("{\"msg\":\"token=hunter2\",\"msg\":\"ok\",\"id\":1.10}", ""),
                        log("{\"next_page_token\":null, \"secret\":false, \"password\":\"\"}", ""));

        try (MaskingCollector collector = start(binary, "k3y")) {
            assertThat(collector.awaitStart()).contains("Everything is ready");
            List<Value> records =
                    send(collector, Stream.concat(withheld.stream(), others.stream()).toList());

            assertThat(records)
                    .map(MaskingLimitsScenarioTest::body)
                    .containsExactly(
                            "****",
                            "****",
                            "****",
                            "plain",
                            "{\"msg\":\"token=****\",\"msg\":\"ok\",\"id\":1.10}",
                            "{\"next_page_token\":null, \"secret\":false, \"password\":\"\"}");
            assertThat(records.subList(0, withheld.size()))
                    .map(each -> each.at("attributes"))
                    .containsOnly(
                            Json.read(
                                    "[{\"key\":\"myriarch.withheld\",\"value\":{\"boolValue\":true}}]"));
            assertThat(records.get(withheld.size()).at("attributes"))
                    .isEqualTo(Json.read("[" + NAN + "]"));
            assertThat(collector.log()).doesNotContain("hunter2");
        }
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void masksAResourceWithAnyNumberOfScopes(String binary) throws Exception {
        String attributes =
                "\"attributes\":[{\"key\":\"%s\",\"value\":{\"stringValue\":\"hunter2\"}},{\"key\":\"n\",\"value\":{\"intValue\":\"1\"}}]";
        String resource = "\"resource\":{%s}".formatted(attributes.formatted("password"));
        String scope = "{\"scope\":{%s},\"logRecords\":[{}]}";
        String secret = scope.formatted(attributes.formatted("token"));
        String withheld =
                scope.formatted(attributes.formatted("token").replace("]", "," + NAN + "]"));

        try (MaskingCollector collector = start(binary, "k3y")) {
            assertThat(collector.awaitStart()).contains("Everything is ready");
            List<Value> exported =
                    collector
                            .send(
                                    0,
                                    "logs",
                                    List.of(
                                            "{%s,\"scopeLogs\":[%s,%s,%2$s]}"
                                                    .formatted(resource, secret, withheld),
                                            "{%s}".formatted(resource)))
                            .masked();

            Value first = exported.getFirst();
            assertThat(labels(first.at("resource"))).containsOnly("password=****", "n=1");
            assertThat(first.at("scopeLogs").elementsOrEmpty())
                    .map(each -> String.join(" ", labels(each.at("scope"))))
                    .containsExactly("n=1 token=****", "myriarch.withheld=true", "n=1 token=****");
            assertThat(labels(exported.getLast().at("resource"))).isEmpty();
        }
    }

    private static List<String> labels(Value owner) {
        return owner.at("attributes").elementsOrEmpty().stream()
                .map(each ->
                        ParameterValues.text(each.at("key"))
                                + "="
                                + ParameterValues.text(
                                        each.at("value")
                                                .entriesOrEmpty()
                                                .values()
                                                .iterator()
                                                .next()))
                .sorted()
                .toList();
    }

    /** The manual's table cannot hold line breaks and colors, or say what stays beside a mask. */
    @ParameterizedTest
    @MethodSource("collectors")
    void masksTheWholeValueAndKeepsItsNeighbours(String binary) throws Exception {
        Map<String, String> expected = new LinkedHashMap<>();
        expected.put("password: |\n  one\n  two\nuser: ada", "password: ****\nuser: ada");
        expected.put("\033[32mpassword\033[0m=one n=1", "\033[32mpassword\033[0m=**** n=1");
        expected.put(
                "a=\"[\\\"password:\\\",\\\"x\\\"]\" token=one",
                "a=\"[\\\"password:\\\",\\\"x\\\"]\" token=****");
        expected.put("authorization=one user=ada", "authorization=**** user=ada");
        expected.put("{Authorization=[Basic one], n=[1]}", "{Authorization=**** n=[1]}");
        expected.put("open /etc/passwd: not permitted", "open /etc/passwd: not permitted");
        expected.put(
                "{\"user.name\":true,\"secret\":true}", "{\"user.name\":\"****\",\"secret\":true}");
        expected.put(
                "{\"ssn\":\"one\",\"a\":{\"ssn2\":[2]},\"b\":\"ssn\",\"n\":1}",
                "{\"****\":\"****\",\"a\":{\"****\":\"****\"},\"b\":\"****\",\"n\":1}");
        expected.put(
                "- name: DB_PASSWORD\n  value: one\n- name: A",
                "- name: DB_PASSWORD\n  value: ****\n- name: A");
        expected.put("password: one two\nuser: ada", "password: ****\nuser: ada");
        expected.put("secret: token: one n=1", "secret: **** **** n=1");
        expected.put("password=`one two` n=1", "password=`****` n=1");
        expected.put("{\"type\":\"token\",\"id\":\"a1\"}", "{\"type\":\"token\",\"id\":\"a1\"}");
        expected.put(
                "{\"cookie_banner\":{\"token\":\"one\",\"n\":1},\"my_cookie_banner\":\"two\"}",
                "{\"cookie_banner\":{\"token\":\"****\",\"n\":1},\"my_cookie_banner\":\"****\"}");
        expected.put("token=one at (Secrets.java:42)", "token=**** at (Secrets.java:42)");

        try (MaskingCollector collector =
                start(binary, "k3y", "patterns=ssn\\S*", "keep=cookie_banner")) {
            assertThat(collector.awaitStart()).contains("Everything is ready");

            assertThat(
                            send(
                                    collector,
                                    expected.keySet().stream().map(line -> log(line, "")).toList()))
                    .map(MaskingLimitsScenarioTest::body)
                    .containsExactlyElementsOf(expected.values());
        }
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void masksAFieldWhoseNameStartsLikeThatOfASecret(String binary) throws Exception {
        List<String> lines =
                List.of(
                        "{\"token-id\":\"one\"}",
                        "token-id=one",
                        "pwd-hash=one",
                        "token.id=one",
                        "{\"a\":[{\"token.id\":\"one\"}]}");
        List<List<String>> steps =
                List.of(
                        List.of(
                                "mask",
                                "--name=" + MaskingPipeline.NAME,
                                "find=secrets",
                                "fields=token-id,pwd-hash,token.id"));

        try (MaskingCollector collector = start(binary, "", steps)) {
            assertThat(collector.awaitStart()).contains("Everything is ready");

            assertThat(send(collector, lines.stream().map(line -> log(line, "")).toList()))
                    .map(MaskingLimitsScenarioTest::body)
                    .containsExactlyElementsOf(
                            lines.stream().map(line -> line.replace("one", "****")).toList());
        }
    }

    /** A record with a NaN is withheld if it is searched. */
    @ParameterizedTest
    @MethodSource("collectors")
    void searchesForAPatternOnlyWhereItCanMatch(String binary) throws Exception {
        List<List<String>> steps =
                List.of(
                        List.of(
                                "mask",
                                "--name=" + MaskingPipeline.NAME,
                                "find=",
                                "patterns=ORD-\\d+,a=b"));

        try (MaskingCollector collector = start(binary, "", steps)) {
            assertThat(collector.awaitStart()).contains("Everything is ready");

            assertThat(
                            send(
                                    collector,
                                    List.of(
                                            log("plain", NAN),
                                            log("ORD-1", NAN),
                                            log("{\"n\":\"a\\u003db\"}", ""))))
                    .map(MaskingLimitsScenarioTest::body)
                    .containsExactly("plain", "****", "{\"n\":\"****\"}");
        }
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void anchorsOfAPatternAreTheEndsOfAValue(String binary) throws Exception {
        try (MaskingCollector collector = start(binary, "k3y", "patterns=^ORD-\\d+$")) {
            assertThat(collector.awaitStart()).contains("Everything is ready");

            assertThat(send(collector, List.of(log("{\"a\":\"ORD-1\",\"b\":\"x ORD-2\"}", ""))))
                    .map(MaskingLimitsScenarioTest::body)
                    .containsExactly("{\"a\":\"****\",\"b\":\"x ORD-2\"}");
        }
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void doesNotSearchARecordThatHasOnlyTheLastNameOfAField(String binary) throws Exception {
        String fileName = "{\"key\":\"log.file.name\",\"value\":{\"stringValue\":\"a.log\"}}";

        try (MaskingCollector collector = start(binary, "k3y")) {
            assertThat(collector.awaitStart()).contains("Everything is ready");

            assertThat(
                            send(
                                    collector,
                                    List.of(
                                            log("plain", fileName + "," + NAN),
                                            log("user.name=ada", NAN))))
                    .map(MaskingLimitsScenarioTest::body)
                    .containsExactly("plain", "****");
        }
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void masksAHeaderWithSpacesAfterParseLogfmt(String binary) throws Exception {
        List<String> mask = List.of("mask", "--name=" + MaskingPipeline.NAME);
        List<String> logs =
                Stream.of(
                                "http.Cookie=a=hunter2; b=hunter2; c=hunter2 user=ada",
                                "user=ada cookie=a=hunter2; b=hunter2",
                                "cookie=a=hunter2; user=\"ada\"",
                                "authorization=Basic hunter2== user=ada",
                                "authorization=hunter2 user=ada",
                                "note=a; user=ada")
                        .map(line -> log(line, ""))
                        .toList();

        try (MaskingCollector collector =
                start(binary, "", List.of(mask, List.of("parse-logfmt")))) {
            assertThat(collector.awaitStart()).contains("Everything is ready");

            assertThat(send(collector, logs))
                    .hasSameSizeAs(logs)
                    .allSatisfy(each ->
                            assertThat(Json.write(each))
                                    .contains(
                                            "{\"key\":\"user\",\"value\":{\"stringValue\":\"ada\"}}")
                                    .doesNotContain("hunter2"));
        }
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void doesNotStartWithoutTheKeyForMetrics(String binary) throws IOException {
        try (MaskingCollector collector = start(binary, "")) {
            assertThat(collector.awaitStart())
                    .contains("Error: ", "missing argument to repetition operator");
        }
    }

    private MaskingCollector start(String binary, String key, String... parameters)
            throws IOException {
        List<String> mask =
                Stream.concat(
                                Stream.of(
                                        "mask",
                                        "--name=" + MaskingPipeline.NAME,
                                        "metrics=true",
                                        "fields=user.name"),
                                Stream.of(parameters))
                        .toList();
        return start(binary, key, List.of(mask));
    }

    private MaskingCollector start(String binary, String key, List<List<String>> steps)
            throws IOException {
        Value rendered =
                new MaskingPipeline(steps.getFirst(), List.of(), steps, false)
                        .render(folder.resolve("repository"));
        return new MaskingCollector(
                Supervisor.folder().orElseThrow().resolve(binary), folder, List.of(rendered), key);
    }

    static List<Value> send(MaskingCollector collector, List<String> logs) throws Exception {
        return collector.send(0, "logs", logs).masked().stream()
                .map(each -> each.at("scopeLogs").elementsOrEmpty().getFirst())
                .map(each -> each.at("logRecords").elementsOrEmpty().getFirst())
                .toList();
    }

    static String body(Value record) {
        return ParameterValues.text(record.at("body").at("stringValue"));
    }

    static String log(String line, String attribute) {
        return "{\"scopeLogs\":[{\"logRecords\":[{\"body\":{\"stringValue\":%s},\"attributes\":[%s]}]}]}"
                .formatted(Json.write(Value.of(line)), attribute);
    }
}
