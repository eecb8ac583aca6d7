package dev.myriarch.fleet.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The descriptions of components are made by a program; both must be of one state. */
final class ComponentDescriptionsTest {
    private static final Path GENERATOR = Path.of("scripts/tools/component-fields");
    private static final Path DESCRIPTIONS =
            Path.of("src/main/resources/dev/myriarch/fleet/blueprint/collector/components");

    @Test
    void descriptionsAreMadeByTheProgramAsItIs() throws IOException {
        List<String> versions = Files.readAllLines(DESCRIPTIONS.resolve("index.txt"));

        assertThat(versions).isNotEmpty();
        for (String version : versions) {
            String text = Files.readString(DESCRIPTIONS.resolve(version + ".json"));
            assertThat(JsonObject.readStored(text, version).text("generator"))
                    .as("stale: run scripts/tools/describe-components " + version)
                    .isEqualTo(stamp());
        }
    }

    @Test
    void operatorsAreDescribedWhereAReceiverHasThem() throws IOException {
        String state =
                Sha256.hex(
                        Files.readString(GENERATOR.resolve("fields.go"))
                                + Files.readString(
                                        Path.of("scripts/tools/operator-fields/main.go")));
        for (String version : Files.readAllLines(DESCRIPTIONS.resolve("index.txt"))) {
            if (Files.readString(DESCRIPTIONS.resolve(version + ".json"))
                    .contains("\"operators\":")) {
                assertThat(DESCRIPTIONS.resolve("operators", version + ".json"))
                        .as("stale: run scripts/tools/describe-operators " + version)
                        .content()
                        .contains(state);
            }
        }
    }

    /** As stamp.go does it: without blank lines and lines of comments. */
    private static String stamp() throws IOException {
        StringBuilder lines = new StringBuilder();
        try (Stream<Path> files = Files.list(GENERATOR)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".go")).sorted().toList()) {
                Files.readString(file)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !line.startsWith("//"))
                        .forEach(line -> lines.append(line).append('\n'));
            }
        }
        return Sha256.hex(lines.toString().getBytes(StandardCharsets.UTF_8));
    }
}
