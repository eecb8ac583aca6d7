package dev.myriarch.delivery.opamp.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.AnyValue;
import dev.myriarch.lib.proto.ArrayValue;
import dev.myriarch.lib.proto.KeyValue;
import dev.myriarch.lib.proto.KeyValueList;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.testing.TestRedactor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AttributeTextTest {
    private static final SecretRedactor REDACTOR = TestRedactor.create();

    private static AnyValue text(String value) {
        return AnyValue.newBuilder().setStringValue(value).build();
    }

    private static KeyValue attribute(String key, AnyValue value) {
        return KeyValue.newBuilder().setKey(key).setValue(value).build();
    }

    @Test
    void everyKindOfValueHasItsText() {
        assertThat(AttributeText.of(text("a b"))).isEqualTo("a b");
        assertThat(AttributeText.of(AnyValue.newBuilder().setBoolValue(true).build()))
                .isEqualTo("true");
        assertThat(AttributeText.of(AnyValue.newBuilder().setIntValue(-42).build()))
                .isEqualTo("-42");
        assertThat(AttributeText.of(AnyValue.newBuilder().setDoubleValue(0.5).build()))
                .isEqualTo("0.5");
        assertThat(AttributeText.of(AnyValue.newBuilder().setDoubleValue(3).build()))
                .isEqualTo("3");
        assertThat(
                        AttributeText.of(
                                AnyValue.newBuilder()
                                        .setBytesValue(ByteString.copyFrom(new byte[] {1, 2}))
                                        .build()))
                .isEqualTo("AQI=");
        assertThat(AttributeText.of(AnyValue.getDefaultInstance())).isEmpty();
    }

    @Test
    void listsAndMapsAreJson() {
        AnyValue list =
                AnyValue.newBuilder()
                        .setArrayValue(
                                ArrayValue.newBuilder()
                                        .addValues(text("x\"y"))
                                        .addValues(AnyValue.newBuilder().setIntValue(1))
                                        .addValues(AnyValue.getDefaultInstance()))
                        .build();
        assertThat(AttributeText.of(list)).isEqualTo("[\"x\\\"y\",1,null]");
        AnyValue map =
                AnyValue.newBuilder()
                        .setKvlistValue(
                                KeyValueList.newBuilder()
                                        .addValues(attribute("b", list))
                                        .addValues(
                                                attribute(
                                                        "a",
                                                        AnyValue.newBuilder()
                                                                .setDoubleValue(Double.NaN)
                                                                .build())))
                        .build();
        assertThat(AttributeText.of(map)).isEqualTo("{\"a\":\"NaN\",\"b\":[\"x\\\"y\",1,null]}");
    }

    @Test
    void secretsInValuesAreGoneAndWhatIsSelectedByStays() {
        KeptAttributes kept =
                AttributeText.keep(
                        List.of(
                                attribute("host.name", text("http://u:pw@h")),
                                attribute("api_key", text("plain-key")),
                                attribute("note", text("api_key=plain-key")),
                                attribute("k8s.secret.name", text("mine")),
                                attribute("site_key", text("lab-1")),
                                attribute("write_key", text("Zq07Mark8f3kLw9x")),
                                attribute("empty.token", text(""))),
                        REDACTOR);
        String key = REDACTOR.redactValue("plain-key");
        assertThat(kept.cut()).isEmpty();
        assertThat(kept.leftOut()).isEmpty();
        assertThat(kept.texts())
                .isEqualTo(
                        Map.of(
                                "host.name",
                                "http://" + REDACTOR.redactValue("u:pw") + "@h",
                                "api_key",
                                key,
                                "note",
                                "api_key=" + key,
                                "k8s.secret.name",
                                "mine",
                                "site_key",
                                "lab-1",
                                "write_key",
                                REDACTOR.redactValue("Zq07Mark8f3kLw9x"),
                                "empty.token",
                                ""));
    }

    @Test
    void halfASecretAtTheEndOfWhatIsReadIsLeftOut() {
        String pem = "-----BEGIN A KEY-----" + "x".repeat(65_400) + "-----END A KEY-----";
        String redacted =
                AttributeText.redacted(pem + " https://user:" + "p".repeat(1000), REDACTOR);
        assertThat(redacted).doesNotContain("ppp").startsWith("[REDACTED:");
    }

    @Test
    void whatFleetsSelectByStaysWhenOtherAttributesAreLarge() {
        List<KeyValue> attributes = new ArrayList<>();
        for (int i = 0; i < 17; i++) {
            attributes.add(attribute("annotation%02d".formatted(i), text("z".repeat(4000))));
        }
        attributes.add(attribute("host.name", text("h".repeat(4050))));
        attributes.add(attribute("os.type", text("linux")));
        attributes.add(attribute("team", text("core")));
        KeptAttributes kept = AttributeText.keep(attributes, REDACTOR);
        assertThat(kept.texts()).containsKeys("host.name", "os.type", "team", "annotation00");
        assertThat(kept.leftOut()).containsExactly("annotation15", "annotation16");
    }

    @Test
    void keysAndValuesAreBounded() {
        KeptAttributes kept =
                AttributeText.keep(
                        List.of(
                                attribute("k".repeat(AttributeText.MAX_KEY + 1), text("x")),
                                attribute("", text("x")),
                                attribute("long", text("y".repeat(AttributeText.MAX_VALUE + 1))),
                                attribute(
                                        "emoji",
                                        text(
                                                "z".repeat(AttributeText.MAX_VALUE - 2)
                                                        + "\uD83D\uDE00a")),
                                attribute("twice", text("first")),
                                attribute("twice", text("last"))),
                        REDACTOR);
        assertThat(kept.cut()).containsExactly("emoji", "long");
        assertThat(kept.leftOut()).containsExactly("k".repeat(AttributeText.MAX_KEY + 1));
        Map<String, String> texts = kept.texts();
        assertThat(texts).containsOnlyKeys("long", "emoji", "twice").containsEntry("twice", "last");
        assertThat(texts.getOrDefault("long", "")).hasSize(AttributeText.MAX_VALUE).endsWith("y…");
        assertThat(texts.getOrDefault("emoji", "")).endsWith("z…");

        List<KeyValue> many = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            many.add(attribute("key%04d".formatted(i), text("v")));
        }
        KeptAttributes first = AttributeText.keep(many, REDACTOR);
        assertThat(first.leftOut())
                .hasSize(1000 - AttributeText.MAX_ATTRIBUTES)
                .contains("key0999");
        assertThat(first.texts()).hasSize(AttributeText.MAX_ATTRIBUTES).containsKey("key0000");

        List<KeyValue> large = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            large.add(attribute("key%04d".formatted(i), text("v".repeat(4000))));
        }
        assertThat(AttributeText.keep(large, REDACTOR).texts())
                .hasSize(AttributeText.MAX_TOTAL / 4007);
    }
}
