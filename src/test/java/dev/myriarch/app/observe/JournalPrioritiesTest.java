package dev.myriarch.app.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JournalPrioritiesTest {
    private static final JournalPriorities JOURNAL = new JournalPriorities(true);

    @Test
    void eachLevelHasItsSyslogPriority() {
        assertThat(JOURNAL.withPriority(Level.SEVERE, "text")).isEqualTo("<3>text");
        assertThat(JOURNAL.withPriority(Level.WARNING, "text\n")).isEqualTo("<4>text\n");
        assertThat(JOURNAL.withPriority(Level.INFO, "text\n")).isEqualTo("<6>text\n");
        assertThat(JOURNAL.withPriority(Level.FINE, "text\n")).isEqualTo("<7>text\n");
        assertThat(new JournalPriorities(false).withPriority(Level.SEVERE, "text\n"))
                .isEqualTo("text\n");
    }

    @Test
    void stackTraceHasThePriorityOfItsEntry() {
        LogRecord entry = new LogRecord(Level.SEVERE, "failed");
        entry.setThrown(new IllegalStateException("first\n<7>second"));

        String text =
                new JournalPriorities.PriorityFormatter(JOURNAL, new TextLogFormatter())
                        .format(entry);

        assertThat(text.lines()).hasSizeGreaterThan(3).allMatch(line -> line.startsWith("<3>"));
    }

    @Test
    void inheritedVariableDoesNotCountForARedirectedStream(@TempDir Path folder)
            throws IOException {
        Path stream = Files.createFile(folder.resolve("stream"));
        Map<String, String> variables =
                Map.of(
                        "JOURNAL_STREAM",
                        Files.getAttribute(stream, "unix:dev")
                                + ":"
                                + Files.getAttribute(stream, "unix:ino"));

        assertThat(JournalPriorities.of(variables, stream).isConnected()).isTrue();
        assertThat(
                        JournalPriorities.of(variables, Files.createFile(folder.resolve("log")))
                                .isConnected())
                .isFalse();
        assertThat(JournalPriorities.of(Map.of(), stream).isConnected()).isFalse();
    }
}
