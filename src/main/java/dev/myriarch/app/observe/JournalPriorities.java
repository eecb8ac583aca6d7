package dev.myriarch.app.observe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.Collectors;

/**
 * Gives lines on standard error their priority in systemd's journal, by a prefix that journald
 * removes (sd-daemon(3)). Immutable.
 *
 * @param isConnected whether standard error goes to the journal
 */
public record JournalPriorities(boolean isConnected) {
    public static final JournalPriorities OF_PROCESS =
            of(System.getenv(), Path.of("/proc/self/fd/2"));

    /** A child process inherits the variable, even if its output is redirected. */
    static JournalPriorities of(Map<String, String> variables, Path standardError) {
        String stream = variables.get("JOURNAL_STREAM");
        if (stream == null) {
            return new JournalPriorities(false);
        }
        try {
            Map<String, Object> file = Files.readAttributes(standardError, "unix:dev,ino");
            return new JournalPriorities(stream.equals(file.get("dev") + ":" + file.get("ino")));
        } catch (IOException | UnsupportedOperationException unknown) {
            return new JournalPriorities(false);
        }
    }

    /** Prefixes each line, because journald stores each as an entry. Keeps a final line break. */
    public String withPriority(Level level, String text) {
        if (!isConnected) {
            return text;
        }
        String prefix =
                switch (TextLogFormatter.level(level)) {
                    case "ERROR" -> "<3>";
                    case "WARN" -> "<4>";
                    case "INFO" -> "<6>";
                    default -> "<7>";
                };
        return text.lines()
                .collect(
                        Collectors.joining("\n" + prefix, prefix, text.endsWith("\n") ? "\n" : ""));
    }

    /** Adds the priority to the entries of another formatter. */
    static final class PriorityFormatter extends Formatter {
        private final JournalPriorities journal;
        private final Formatter entries;

        PriorityFormatter(JournalPriorities journal, Formatter entries) {
            this.journal = journal;
            this.entries = entries;
        }

        Formatter entries() {
            return entries;
        }

        @Override
        public String format(LogRecord entry) {
            return journal.withPriority(entry.getLevel(), entries.format(entry));
        }
    }
}
