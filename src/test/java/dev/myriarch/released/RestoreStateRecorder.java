package dev.myriarch.released;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Records the position file of a replica that ran on after the first dump, and the hold that the
 * release stores when it finds that file beside the dump.
 */
record RestoreStateRecorder(Release release, Build build, Path work) {
    /** In the server's working directory. */
    static final String POSITION = "artifacts/database-position";

    static Path positionFile(Release release) {
        return release.directory().resolve("restore/database-position");
    }

    /** Statements for the first dump, in the release's schema. */
    static Path holdFile(Release release) {
        return release.directory().resolve("restore/hold.sql");
    }

    static boolean isHeld(ServerProcess server) {
        return server.api()
                .get("/stats/overview")
                .at("server")
                .at("readOnly")
                .at("restoreHold")
                .equals(Value.of(true));
    }

    void record() throws IOException, SQLException {
        try (TestDatabase database = TestDatabase.createEmpty();
                ServerProcess server = start(database)) {
            server.awaitReady();
            database.database()
                    .update("UPDATE restore_state SET ticks = 1234000", Jdbc.Binder.NONE);
            server.await(
                    "the position is on disk",
                    () ->
                            Await.attempt(() -> Files.readString(work.resolve(POSITION)))
                                    .get()
                                    .orElse("")
                                    .contains(" 1234"));
            server.stop();
        }
        ServerRecording.write(positionFile(release), Files.readString(work.resolve(POSITION)));
        Files.delete(work.resolve(ServerFiles.SETTINGS));
        try (TestDatabase database = TestDatabase.createEmpty();
                ServerProcess server = start(database)) {
            server.awaitReady();
            server.await("the hold", () -> isHeld(server));
            String row =
                    DatabaseDump.dump(database)
                            .lines()
                            .filter(line -> line.startsWith("INSERT INTO public.restore_state "))
                            .findFirst()
                            .orElseThrow();
            Files.writeString(
                    holdFile(release), "DELETE FROM public.restore_state;\n" + row + "\n");
        }
    }

    private ServerProcess start(TestDatabase database) throws IOException, SQLException {
        ServerRecording.of(release).restore(database, Duration.ZERO);
        return start(release, build, Files.createDirectories(work), database);
    }

    /** With the first recording's settings, and a directory for {@link #POSITION}. */
    static ServerProcess start(Release release, Build build, Path work, TestDatabase database)
            throws IOException {
        ServerRecording.of(release).writeServerFiles(work, database);
        Files.writeString(
                work.resolve(ServerFiles.SETTINGS),
                "artifacts: {dir: artifacts}\n",
                StandardOpenOption.APPEND);
        return ServerProcess.start(build, work, database);
    }
}
