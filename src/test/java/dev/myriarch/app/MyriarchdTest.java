package dev.myriarch.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.HelpOptions;
import org.junit.jupiter.api.Test;

final class MyriarchdTest {
    @Test
    void everyCommandHasHelp() {
        assertThat(HelpOptions.missing(Myriarchd.commandLine())).isEmpty();
    }

    @Test
    void onlyTheFirstArgumentNarrowsTheCommands() {
        assertThat(Myriarchd.commandLine("serve", "--help").getSubcommands())
                .containsOnlyKeys("serve");
        assertThat(Myriarchd.commandLine("--help", "serve").getSubcommands())
                .containsKeys("serve", "migrate");
    }
}
