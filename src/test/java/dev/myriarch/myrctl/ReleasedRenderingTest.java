package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A repository renders to the bytes that release 5a68ec60 rendered. The expected files are not
 * golden files: {@code -Dgolden.update} does not rewrite them.
 */
final class ReleasedRenderingTest {
    private static final Path DATA = Path.of("src/test/resources/rendering").toAbsolutePath();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "layers-defaults",
                "layers-attributes",
                "layers-inventory",
                "layers-priority",
                "templates",
                "forms",
                "windows"
            })
    void rendersTheBytesOfTheRelease(String sample) throws IOException {
        CommandRun run = CommandRun.in(DATA, "render", "repository", "--sample", sample);

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out())
                .isEqualTo(Files.readString(DATA.resolve("5a68ec60").resolve(sample + ".yaml")));
    }
}
