package dev.myriarch.testing;

import dev.myriarch.lib.db.Migrations;
import dev.myriarch.lib.db.embedded.EmbeddedPostgres;
import dev.myriarch.lib.files.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of an embedded PostgreSQL with all migrations and without fsync. They are created once
 * per JVM, so they always match its migrations. Thread-safe.
 */
final class PreparedDatabase {
    private static @Nullable Path template;

    private PreparedDatabase() {}

    /** Puts a copy where {@code myriarchd dev --state} looks for its database. */
    static void copyTo(Path state) throws IOException {
        Path source = template();
        Path target = Files.createDirectories(state).resolve("postgres");
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                // PostgreSQL checks the owner and the mode of its files.
                Files.copy(
                        file,
                        target.resolve(source.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static synchronized Path template() throws IOException {
        if (template == null) {
            template = create();
        }
        return template;
    }

    private static Path create() throws IOException {
        Path directory = Files.createTempDirectory("myriarch-prepared-database-");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory)));
        // As root, PostgreSQL runs as nobody.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        try (EmbeddedPostgres postgres =
                EmbeddedPostgres.persistent(directory, System.getenv(), 0)) {
            new Migrations(postgres.url(), InstantSource.system()).prepare(true);
        }
        Files.writeString(
                directory.resolve("data/postgresql.conf"),
                "fsync = off\nfull_page_writes = off\n",
                StandardOpenOption.APPEND);
        return directory;
    }

    private static void delete(Path directory) {
        try {
            FileTrees.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
