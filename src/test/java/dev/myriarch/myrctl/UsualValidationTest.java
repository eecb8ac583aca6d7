package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command lines that are read without picocli mean what they mean with it. */
final class UsualValidationTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "validate, true",
        "validate r, true",
        "validate --strict ./r -o json --output junit=out.xml, true",
        "validate missing -o json, true",
        "validate r -o nonsense, true",
        "validate r r, false",
        "validate r -o, false",
        "validate r -o --strict, false",
        "validate r --strict --strict, false",
        "validate @words, false",
        "validate --help, false"
    })
    void bothWaysAgree(String line, boolean usual) {
        // It has a warning, so --strict makes a difference.
        CommandRun.object(
                folder,
                "r/samples/agents/s.yaml",
                "SampleAgent",
                "s",
                "attributes: {os.type: linux}");
        String[] args = line.split(" ", -1);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Surroundings surroundings =
                new Surroundings(
                        new PrintWriter(out),
                        new PrintWriter(err),
                        InputStream.nullInputStream(),
                        false,
                        folder,
                        Map.of());

        int exitCode = Myrctl.parseAndRun(surroundings, args);

        assertThat(ValidateCommand.ofUsual(surroundings, args).isPresent()).isEqualTo(usual);
        assertThat(CommandRun.in(folder, args))
                .isEqualTo(new CommandRun(exitCode, out.toString(), err.toString()));
    }

    @Test
    void aMisspeltChoiceGetsAHint() {
        CommandRun.object(folder, "e.yaml", "Executor", "e", "type: webhok");

        assertThat(CommandRun.in(folder, "validate").out()).contains("did you mean webhook?");
    }
}
