package dev.myriarch.app.hold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.hold.DatabasePosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PositionFileTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {"", "a b c", "0-0-0-0-1 yesterday 3", "0-0-0-0-1 1970-01-01T00:00:00Z x"})
    void aDamagedFileIsNoEvidenceAndIsReplaced(String content) throws IOException {
        Files.writeString(directory.resolve("database-position"), content);
        assertThat(new PositionFile(directory).read()).isEmpty();

        var position =
                new DatabasePosition(
                        Optional.of(new UUID(1, 2)),
                        Instant.parse("2026-06-01T12:00:00.123456Z"),
                        7);
        new PositionFile(directory).write(position);

        assertThat(new PositionFile(directory).read()).contains(position);
    }
}
