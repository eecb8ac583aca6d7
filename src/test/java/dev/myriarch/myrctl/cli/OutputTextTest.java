package dev.myriarch.myrctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutputTextTest {
    /**
     * Hosts choose their names, and U+009B begins a command of a terminal as Escape with [ does.
     */
    @Test
    void whatHostsSendSteersNoTerminal() {
        assertThat(OutputText.plain("a\u001B[2J\u009B2J\u202Eb\u2066c\r\n\u2028ü漢"))
                .isEqualTo("a?[2J?2J?b?c???ü漢");
    }
}
