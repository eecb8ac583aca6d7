package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.gitops.model.Executor.ValueFormat;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageTagTest {
    @ParameterizedTest
    @CsvSource({
        "0.149.0, 0.149.0, 0.150.0",
        "v0.149.0, 0.149.0, v0.150.0",
        "0.149.0-amd64, 0.149.0, 0.150.0-amd64",
        "0.149.0-rc.1, 0.149.0-rc.1, 0.150.0",
        "0.149.0-rc.1-alpine, 0.149.0-rc.1, 0.150.0-alpine",
        "otel/contrib:0.149.0, 0.149.0, otel/contrib:0.150.0",
        "localhost:5000/contrib:v0.149.0, 0.149.0, localhost:5000/contrib:v0.150.0",
    })
    void theVersionIsFoundAndChanged(String before, String version, String after) {
        ImageTag tag = read("x: \"%s\"".formatted(before), Optional.empty());
        assertThat(tag.version()).isEqualTo(version);
        assertThat(tag.with("0.150.0")).asString().isEqualTo("x: \"%s\"".formatted(after));
    }

    @Test
    void aChartWithoutATagGetsOne() {
        assertThat(read("x: ''", Optional.of(ValueFormat.TAG)).with("0.150.0"))
                .asString()
                .isEqualTo("x: '0.150.0'");
    }

    /** Values files say in many ways that there is none. */
    @ParameterizedTest
    @ValueSource(strings = {"", "''", "~", "null", "!!null ''"})
    void noDigestIsNoPin(String digest) {
        String file = "x: 0.149.0\ndigest: " + digest;
        assertThat(read(file, Optional.empty()).version()).isEqualTo("0.149.0");
    }

    @ParameterizedTest
    @CsvSource({
        "x: latest, does not contain a version",
        "x: 0.149, does not contain a version",
        "x: otel/contrib, without a tag",
        "x: localhost:5000/contrib, without a tag",
        "x: otel/contrib:0.149.0@sha256:0123, pinned to a digest",
        "x: sha256:0123, pinned to a digest",
        "'{x: 0.149.0, digest: \"sha256:0123\"}', pinned to a digest",
        "y: 0.149.0, no value at x",
    })
    void whatNamesNoVersionIsRefused(String file, String reason) {
        assertThatThrownBy(() -> read(file, Optional.empty()))
                .isInstanceOf(LaunchException.class)
                .hasMessageContaining(reason);
    }

    private static ImageTag read(String file, Optional<ValueFormat> format) {
        return ImageTag.read(file.getBytes(StandardCharsets.UTF_8), "x", format);
    }
}
