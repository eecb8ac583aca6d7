package dev.myriarch.myrctl.edit.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Seeds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ContainerLinesTest {
    private static final String NOW = "2026-01-05T12:00:00.000000000Z";

    private static String written(String text, String format) {
        return ContainerLines.of(text, Value.ofTexts(Map.of("format", format)), Instant.parse(NOW))
                .text();
    }

    @Test
    void aPlainLineIsWrappedOnceAndKeepsItsText() {
        List<String> parts =
                List.of(" ", "\t", "\"", "\\", "é", "{\"stream\":\"stdout\"}", "stdout F ", NOW);
        Random random = Seeds.random();
        for (int round = 0; round < 500; round++) {
            String line =
                    parts.get(round % 7)
                            + "a"
                            + random.ints(4, 0, parts.size())
                                    .mapToObj(parts::get)
                                    .collect(Collectors.joining());

            String cri = written(line + "\r\n", "");
            String docker = written(line, "docker");

            assertThat(cri).isEqualTo(NOW + " stdout F " + line + "\n");
            assertThat(Json.read(docker).at("log")).isEqualTo(Value.of(line + "\n"));
            assertThat(written(cri + docker, "")).isEqualTo(cri + docker);
        }
    }

    @Test
    void onlyTheTimeOfKubectlIsTakenFromTheLine() {
        assertThat(written("2025-03-04T05:06:07.123456789+01:00 a", ""))
                .isEqualTo("2025-03-04T04:06:07.123456789Z stdout F a\n");
        assertThat(written("2025-03-04T05:06:07.123Z a", ""))
                .endsWith(" F 2025-03-04T05:06:07.123Z a\n");
    }

    @Test
    void prefixedLinesAndInvalidNamesAreRefused() {
        assertThatThrownBy(() -> written("[pod/cart-0/cart] a", ""))
                .hasMessageContaining("without --prefix");
        assertThatThrownBy(
                        () -> new PodNames(Optional.of("a_b"), Optional.empty(), Optional.empty()))
                .hasMessageContaining("the namespace is not");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /var/log/pods/*/*/*.log                  | /var/log/pods/default_app-0_UID/app/0.log
                    /host/pods/**/*.log                      | /host/pods/default_app-0_UID/app/0.log
                    /var/log/pods/{shop,b}_web-*/cart/*.log  | /var/log/pods/shop_web-cart-0_UID/cart/0.log
                    /var/lib/docker/containers/*/*.log       | none
                    """)
    void thePathWithoutNamesMatchesTheReceiversGlob(String glob, String path) {
        assertThat(
                        PodNames.NONE
                                .path(Json.read("{\"include\": [\"" + glob + "\"]}"))
                                .orElse("none"))
                .isEqualTo(path.replace("UID", "00000000-0000-0000-0000-000000000000"));
    }
}
