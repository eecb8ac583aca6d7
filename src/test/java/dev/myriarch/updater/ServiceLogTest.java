package dev.myriarch.updater;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceLogTest {
    @Test
    void itKeepsTheNewestLinesAndDoesNotFillTheDisk(@TempDir Path folder) {
        try (PrintStream log = ServiceLog.beside(folder.resolve("updater.yaml"))) {
            log.writeBytes(new byte[ServiceLog.MOST_BYTES]);
            log.writeBytes(new byte[ServiceLog.MOST_BYTES]);
            log.print("the last word");
        }
        assertThat(folder.resolve("updater.log")).hasContent("the last word");
        assertThat(folder.resolve("updater.log.old")).hasSize(ServiceLog.MOST_BYTES);
    }
}
