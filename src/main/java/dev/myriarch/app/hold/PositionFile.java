package dev.myriarch.app.hold;

import dev.myriarch.lib.base.FailureLog;
import dev.myriarch.lib.files.AtomicFile;
import dev.myriarch.platform.hold.DatabasePosition;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps the database's position on the replica's disk, which a restore of the database does not
 * change. A file that cannot be used only costs that evidence. Confined to one thread at a time.
 */
public final class PositionFile {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
    private static final int MAX_BYTES = 200;

    private final Path file;
    private final FailureLog failures = new FailureLog(LOG);
    private String written = "";

    public PositionFile(Path directory) {
        file = directory.resolve("database-position");
    }

    public Optional<DatabasePosition> read() {
        try (InputStream content = Files.newInputStream(file)) {
            String[] fields =
                    new String(content.readNBytes(MAX_BYTES), StandardCharsets.UTF_8)
                            .strip()
                            .split(" ", -1);
            if (fields.length != 3) {
                throw new IOException("expected three fields");
            }
            return Optional.of(
                    new DatabasePosition(
                            Optional.of(UUID.fromString(fields[0])),
                            Instant.parse(fields[1]),
                            Long.parseLong(fields[2])));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException | DateTimeParseException e) {
            failures.warn(file.toString(), "cannot be read, so a restore may go undetected", e);
            return Optional.empty();
        }
    }

    void write(DatabasePosition position) {
        String text =
                position.installation()
                        .map(id -> id + " " + position.reviewedAt() + " " + position.ticks() + "\n")
                        .orElse(written);
        if (text.equals(written)) {
            return;
        }
        try {
            AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8));
            written = text;
        } catch (IOException e) {
            failures.warn(file.toString(), "cannot be written, so a restore may go undetected", e);
        }
    }
}
