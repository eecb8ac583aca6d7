package dev.myriarch.app.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class RedactingLogFilterTest {
    @Test
    void removesASecretFromParametersAndCauses() {
        LogRecord entry = new LogRecord(Level.WARNING, "sync failed: {0}");
        entry.setParameters(new Object[] {"invalid Blue-Kettle-71"});
        entry.setThrown(new IllegalStateException("outer", new RuntimeException("Blue-Kettle-71")));

        assertThat(
                        new RedactingLogFilter(null, text -> text.replace("Blue-Kettle-71", "#"))
                                .isLoggable(entry))
                .isTrue();
        assertThat(new TextLogFormatter().format(entry))
                .contains("sync failed: invalid #", "RuntimeException: #")
                .doesNotContain("Kettle");
    }
}
