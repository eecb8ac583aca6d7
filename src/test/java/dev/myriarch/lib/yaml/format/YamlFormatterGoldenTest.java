package dev.myriarch.lib.yaml.format;

import dev.myriarch.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class YamlFormatterGoldenTest {
    @Test
    void oneFormWithCommentsAndInOrder() throws IOException {
        byte[] rough =
                Files.readAllBytes(Path.of("src/test/resources/golden/yaml/format/rough.yaml"));

        GoldenFiles.check(
                "yaml/format/formatted.yaml", YamlFormatter.format(rough, YamlFormatterTest.ORDER));
    }
}
