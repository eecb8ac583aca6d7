package dev.myriarch.lib.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Files as people write them for charts, overlays and manifests; « and » stand around the value.
 */
class WrittenScalarTest {
    record Sample(String path, String marked) {}

    private static Sample sample(String path, String marked) {
        return new Sample(path, marked);
    }

    static List<Sample> samples() {
        return List.of(
                sample(
                        "image.tag",
                        "image:\n  repository: a/b\n  tag: «0.149.0»\n  pullPolicy: x\n"),
                sample("image.tag", "image:\n  # tag: 1\n  tag: \"«0.149.0»\" # the newest\n"),
                sample("image.tag", "image:\n    tag:   '«v0.149.0»'   \n\n\n# end"),
                sample("image.tag", "image:\r\n  tag: «0.149.0»\r\n  digest: \"\"\r\n"),
                sample("image.tag", "\uFEFFimage: {repository: a/b, tag: «0.149.0»}\n"),
                sample("image.tag", "image: {\"tag\":\"«0.149.0»\",\"x\":[1, 2]}"),
                sample("image.tag", "image:\n  tag: \"«»\"\n"),
                sample("image.tag", "other:\n  tag: 0.149.0\nimage:\n  tag: «0.149.0»\n"),
                sample("image.tag", "image:\n  tag: &tag «0.149.0»\nagain: *tag\n"),
                sample("image.tag", "image:\n  tag: !!str «0.149.0»\n"),
                sample(
                        "image.tag",
                        "# Grüße, 𝄞 und 漢字\nimage: {a: \"𝄞\", tag: «0.149.0»} # 𝄞\n"),
                sample("image.tag", "x: |\n  image:\n    tag: 1\nimage:\n  tag: «0.149.0»\n"),
                sample("image", "image: «ghcr.io/a/b:0.149.0»\n"),
                sample("image", "image:\n  «localhost:5000/b:0.149.0»\n"),
                sample("image", "image: «a/b:0.149.0» # {\"$policy\": \"flux-system:b\"}\n"),
                sample("spec.image", "kind: A\n---\nkind: B\nspec:\n  image: «a:0.149.0»\n...\n"),
                sample(
                        "images[1].newTag",
                        "images:\n- name: a\n  newTag: 1\n- newTag: «0.149.0»\n"),
                sample("images[0].newTag", "images:\n  -   name: a\n      newTag: «0.149.0»\n"),
                sample(
                        "spec.template.spec.containers[0].image",
                        """
                        spec:
                          template:
                            spec:
                              containers:
                                - name: c
                                  image: «a/b:0.149.0»
                                  args: ["--config=/x"]
                        """),
                sample(
                        "opentelemetry-collector.image.tag",
                        "opentelemetry-collector:\n  image:\n    tag: «0.149.0»"),
                sample("a[0][1]", "a: [[x, «0.149.0», y], [1, 2]]\n"),
                sample("tag", "path: \"C:\\Left\"\ntag: «0.149.0»\n".replace("\\L", "\\\\L")),
                sample("tag", "defaults: &d {x: 1}\n<<: *d\ntag: «0.149.0»\n"));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void onlyTheValueChanges(Sample sample) {
        String file = sample.marked().replaceAll("[«»]", "");
        WrittenScalar scalar = WrittenScalar.find(bytes(file), sample.path());
        assertThat(scalar.value()).isEqualTo(sample.marked().replaceAll("(?s).*«|».*", ""));

        String changed = new String(scalar.with("0.150.0-rc.1"), StandardCharsets.UTF_8);
        assertThat(changed).isEqualTo(sample.marked().replaceAll("«[^»]*»", "0.150.0-rc.1"));
        assertThat(WrittenScalar.find(bytes(changed), sample.path()).value())
                .isEqualTo("0.150.0-rc.1");
    }

    /** Charts say so that they take their own version. */
    @ParameterizedTest
    @CsvSource({
        "'tag:\r\nx: 1', 'tag: 1.2.3\r\nx: 1'",
        "'tag:  # of the chart', 'tag: 1.2.3  # of the chart'",
        "'tag: ~', 'tag: 1.2.3'",
        "'tag: null # x', 'tag: 1.2.3 # x'",
        "'{tag: , x: 1}', '{tag: 1.2.3 , x: 1}'"
    })
    void nullGetsAValue(String before, String after) {
        WrittenScalar tag = WrittenScalar.find(bytes(before), "tag");

        assertThat(tag.value()).isEmpty();
        assertThat(tag.with("1.2.3")).asString().isEqualTo(after);
    }

    @Test
    void whatStandsBesideItIsKnown() {
        WrittenScalar tag =
                WrittenScalar.find(
                        bytes("a: {x: 1}\nb: {tag: '1', digest: d, c: {e: 2}}"), "b.tag");
        assertThat(tag.beside("digest")).contains("d");
        assertThat(tag.beside("x")).isEmpty();
        assertThat(tag.beside("e")).isEmpty();
    }

    @Test
    void whatCannotBeChangedSafelyIsRefusedWithTheReason() {
        refused("image: {tag: 1}", "image.tags", "no value at image.tags");
        refused("image: {tag: {x: 1}}", "image.tag", "no value at image.tag");
        refused("image: [1]", "image[1]", "no value at image[1]");
        refused("image: {tag}", "image.tag", "has no value");
        refused("tag: !!null ~", "tag", "has no value");
        refused("tag: |\n  0.149.0\n", "tag", "multi-line");
        refused("tag: \"0.149\\u002e0\"\n", "tag", "written with escapes");
        refused("tag: a\n  b\n", "tag", "several lines");
        refused("a: &a 0.149.0\ntag: *a\n", "tag", "is an alias");
        refused("a: &a {tag: 0.149.0}\nb:\n  <<: *a\n", "b.tag", "is an alias");
        refused("tag: 1\n---\ntag: 2\n", "tag", "several documents");
        refused("tag: 1", "a..b", "not a path");
        refused("{{ .Values.x }}: [", "tag", "");
    }

    private static void refused(String file, String path, String reason) {
        assertThatThrownBy(() -> WrittenScalar.find(bytes(file), path))
                .isInstanceOf(YamlException.class)
                .hasMessageContaining(reason);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
