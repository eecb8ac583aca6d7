package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VectorsTest {
    private static final Path FILES = Path.of("src/test/resources/vectors");

    /** A file that no test reads would prove nothing. */
    @Test
    void everyFileIsReadByATest() throws IOException {
        List<String> names = list(FILES, "json");
        String tests;
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            tests =
                    files.filter(file -> file.toString().endsWith("Test.java"))
                            .map(VectorsTest::read)
                            .collect(Collectors.joining());
        }

        assertThat(names).hasSizeGreaterThanOrEqualTo(9);
        assertThat(names).allSatisfy(name -> assertThat(tests).contains('"' + name + '"'));
    }

    @Test
    void aNamedDirectoryReplacesFilesAndMayHaveNoOthers(@TempDir Path named) throws IOException {
        Files.writeString(named.resolve("globs.jsonl"), "{}");
        assertThat(Vectors.content("globs.jsonl", named.toString())).isEqualTo("{}");

        Files.writeString(named.resolve("unknown.jsonl"), "{}");
        assertThatThrownBy(() -> Vectors.content("globs.jsonl", named.toString()))
                .hasMessage("no test reads " + named.resolve("unknown.jsonl"));
    }

    private static List<String> list(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith("." + ending) || name.endsWith(".jsonl"))
                    .sorted()
                    .toList();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
