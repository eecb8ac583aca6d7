package dev.myriarch.lib.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheDirectoryTest {
    @TempDir private Path root;

    /** A pipe is a file whose end comes when the test says so. */
    @Test
    void aFileIsFoundWhileAnotherOneIsStillRead() throws Exception {
        CacheDirectory directory = CacheDirectory.open(Optional.of(root));
        byte[] content = "a collector".getBytes(StandardCharsets.UTF_8);
        CacheDirectory.Kept small = directory.copy(new ByteArrayInputStream(content));
        String large = "0".repeat(64);
        Path pipe = root.resolve("sha256").resolve(large);
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();

        CompletableFuture<Optional<Path>> slow =
                CompletableFuture.supplyAsync(() -> {
                    try {
                        return directory.find(large);
                    } catch (IOException e) {
                        return Optional.empty();
                    }
                });
        // Opens only when the other end is open, too: it is being read now.
        try (var _ = Files.newOutputStream(pipe)) {
            assertThat(directory.find(small.sha256())).isPresent();
            assertThat(slow).isNotDone();
        }

        assertThat(slow.join()).isEmpty();
    }
}
