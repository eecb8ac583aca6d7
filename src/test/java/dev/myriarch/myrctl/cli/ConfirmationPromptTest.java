package dev.myriarch.myrctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfirmationPromptTest {
    private final StringWriter shown = new StringWriter();

    private void answer(String typed) {
        new ConfirmationPrompt()
                .ask(
                        new CliContext(
                                new PrintWriter(new StringWriter()),
                                new PrintWriter(shown),
                                new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)),
                                true,
                                Path.of(""),
                                Map.of()),
                        "abort linux-hosts: running");
    }

    @Test
    void onlyAYesLetsAnActionHappen() {
        assertThatCode(() -> answer("y\n")).doesNotThrowAnyException();
        assertThatCode(() -> answer("Yes\r\n")).doesNotThrowAnyException();
        assertThat(shown.toString()).startsWith("abort linux-hosts: running? [y/N] ");
        for (String other : new String[] {"", "\n", "n\n", "yesterday\n"}) {
            assertThatThrownBy(() -> answer(other)).hasMessageContaining("nothing was done");
        }
    }
}
