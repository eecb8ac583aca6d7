package dev.myriarch.app.serverconfig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every YAML example of the manual parses, and the server accepts those that are its settings. */
final class SettingsExamplesTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```yaml\n(.*?)^ *```");
    private static final Path DEFAULTS =
            Path.of("src/main/resources/dev/myriarch/app/serverconfig/myriarchd.yaml");

    /** Its examples are mistakes on purpose. */
    private static final Path ISSUE_CODES = Path.of("docs/reference/issue-codes.md");

    @Test
    void everyExampleParsesAndTheServerAcceptsItsSettings() throws IOException {
        Set<String> sections = parse(Files.readString(DEFAULTS)).entriesOrEmpty().keySet();
        int loaded = 0;
        for (Path page : pages()) {
            for (MatchResult block : BLOCK.matcher(Files.readString(page)).results().toList()) {
                String text = block.group(1).stripTrailing().stripIndent() + "\n";
                assertThatCode(() -> parse(text))
                        .as("%s:%n%s", page, text)
                        .doesNotThrowAnyException();
                if (isSettings(parse(text), sections)) {
                    loaded++;
                    assertThatCode(() -> new ConfigLoader(Mode.DEVELOPMENT, Map.of()).load(text))
                            .as("%s:%n%s", page, text)
                            .doesNotThrowAnyException();
                }
            }
        }
        assertThat(loaded).as("examples of settings").isGreaterThan(20);
    }

    /** Supervisors and updaters have a section {@code server} too, with an endpoint. */
    private static boolean isSettings(Value example, Set<String> sections) {
        return example.entriesOrEmpty().keySet().stream().anyMatch(sections::contains)
                && !example.at("server").entriesOrEmpty().containsKey("endpoint");
    }

    private static Value parse(String text) {
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("docs"))) {
            return files.filter(
                            file -> file.toString().endsWith(".md") && !file.equals(ISSUE_CODES))
                    .toList();
        }
    }
}
