package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whoever looks up a code at night finds it. */
class StuckPageTest {
    private static String page() throws IOException {
        return Files.readString(Path.of("docs/operate/rollout-stuck.md"));
    }

    @ParameterizedTest
    @EnumSource
    void everythingThatIsWaitedForHasAnEntry(Waiting.Code code) throws IOException {
        assertThat(page()).contains("\n### " + code.text() + "\n");
    }

    @ParameterizedTest
    @EnumSource
    void everyEndOfATargetHasAnEntry(TargetReason reason) throws IOException {
        assertThat(page()).containsPattern("\\| [^|]*`" + reason.text() + "`[^|]* \\|");
    }

    @Test
    void noEntryIsLeftOver() throws IOException {
        assertThat(page().lines().filter(line -> line.startsWith("### ")).toList())
                .hasSize(Waiting.Code.values().length);
    }
}
