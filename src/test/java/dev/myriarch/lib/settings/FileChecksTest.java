package dev.myriarch.lib.settings;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileChecksTest {
    private final FileChecks checks = new FileChecks();

    @Test
    void unreadableFileIsReportedOnceAndOtherProblemsStay(@TempDir Path folder) {
        checks.read(
                List.of(new SecretFile("tls.keyFile", folder.resolve("key"))),
                new SecretLocations(List.of(), List.of()));

        failWith(new NoSuchFileException("again"));
        failWith(new IOException("again", new AccessDeniedException("key")));
        failWith(new IOException("malformed"));

        assertThatThrownBy(checks::throwIfAny)
                .hasMessageContainingAll("tls.keyFile", "malformed")
                .hasMessageNotContaining("again");
    }

    @Test
    void fileThatOnlyALoaderReadsIsReported() {
        failWith(new AccessDeniedException("root.crt"));

        assertThatThrownBy(checks::throwIfAny).hasMessageContaining("root.crt");
    }

    private void failWith(IOException failure) {
        checks.load(
                "tls",
                () -> {
                    throw failure;
                });
    }
}
