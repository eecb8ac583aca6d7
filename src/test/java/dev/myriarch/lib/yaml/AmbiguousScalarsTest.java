package dev.myriarch.lib.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.TextFaults;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AmbiguousScalarsTest {
    private static List<YamlNode> read(String yaml) {
        return YamlReader.read(yaml.getBytes(UTF_8), YamlLimits.defaults());
    }

    private static List<String> warnings(String value) {
        List<String> found = new ArrayList<>();
        AmbiguousScalars.forEachScalar(
                read("key: " + value).getFirst(),
                "",
                (_, scalar) ->
                        AmbiguousScalars.number(scalar)
                                .or(() -> AmbiguousScalars.text(scalar))
                                .ifPresent(found::add));
        return found;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "D:\\temp",
                "c:\\new",
                "C:\\Program Files",
                "C:\\\\logs\\new.log",
                "\\\\files\\reports",
                "%TEMP%\\run.log",
                "${env:ProgramData}\\app",
                "--file=E:\\test"
            })
    void windowsPathIsNamedInDoubleQuotesOnly(String path) {
        assertThat(warnings('"' + path + '"'))
                .singleElement()
                .asString()
                .contains("Windows path", "single quotes");
        assertThat(warnings("'" + path + "'")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"C:\\\\temp\\\\new\"",
                "\"one:\\ntwo\"",
                "\"\\t\"",
                "\"^\\\\d+\\t\"",
                "\"${x}\\nend\"",
                "0",
                "0.5",
                "10",
                "0o755",
                "0x1F",
                "'025'",
                "Köln",
                "\"Zürich\u00A0Süd\""
            })
    void intendedValuesHaveNoWarning(String value) {
        assertThat(warnings(value)).isEmpty();
    }

    @Test
    void warningsSayWhatWasRead() {
        assertThat(warnings("025"))
                .singleElement()
                .asString()
                .startsWith("025 is read as 21 (octal);");
        assertThat(warnings("080")).singleElement().asString().startsWith("080 is read as 80.0");
        assertThat(warnings("edge\u200B"))
                .singleElement()
                .asString()
                .contains("U+200B")
                .doesNotContain("edge");
        assertThat(warnings("“edge”")).singleElement().asString().contains("curly quotes");
    }

    @Test
    void syntaxErrorsNameTheirHiddenCause() {
        assertThatThrownBy(() -> read("a:\u00A01\nb: 2\n"))
                .hasMessageContaining("U+00A0 (no-break space)");
        assertThatThrownBy(() -> read("a: 1\nb:\u00A02\nc: 3\n")).hasMessageContaining("U+00A0");
        assertThatThrownBy(() -> read("a: 1\n<<<<<<< HEAD\nb: 1\n=======\nb: 2\n>>>>>>> topic\n"))
                .isInstanceOfSatisfying(
                        YamlException.class,
                        e ->
                                assertThat(e.located())
                                        .isEqualTo("line 2, column 1: " + TextFaults.CONFLICT));
        for (String path : List.of("C:\\Users\\hunter2", "C:\\data")) {
            assertThatThrownBy(() -> read("a: \"" + path + '"'))
                    .hasMessageContaining("Windows path")
                    .hasMessageNotContaining("hun");
        }
    }

    @Test
    void filesWithByteOrderMarksCanBeJoined() {
        assertThat(read("\uFEFFa: 1\r\n---\r\n\uFEFFa: 1\n\uFEFF---\na: 1\n"))
                .extracting(YamlNode::toValue)
                .hasSize(3)
                .containsOnly(read("a: 1").getFirst().toValue());
    }
}
