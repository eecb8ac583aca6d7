package dev.myriarch.released;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.testing.TestDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases 0.3.0 to 0.7.0 store repository files in UTF-16 without a byte order mark. */
class StoredUtf16PgTest {
    private static final String KEPT =
            """
            SELECT r.revision || ' ' || file.path AS name, f.body
            FROM kept_revisions r, unnest(r.paths, r.hashes) AS file (path, hash)
            JOIN kept_files f ON f.hash = file.hash AND f.hash = sha256(f.body)
            UNION ALL SELECT path, body FROM gitops_files ORDER BY name
            """;

    private final TestDatabase test = TestDatabase.createEmpty();
    private final Database database = test.database();
    private final ServerRecording recording = ServerRecording.ofHistory(new Release("81a52f59"));

    @TempDir private Path directory;

    @BeforeEach
    void restore() throws Exception {
        recording.restore(test, Duration.ZERO);
    }

    @AfterEach
    void dropDatabase() {
        test.close();
    }

    @Test
    void promotedRevisionsAndHotfixesRenderTheSame() throws Exception {
        keptBodies().forEach(this::storeAsUtf16);
        recording.writeServerFiles(directory, test);

        try (ServerProcess server = ServerProcess.start(Build.CURRENT, directory, test)) {
            server.awaitReady();
            PollingHosts hosts = new PollingHosts(server, recording.agents(), recording.values());
            FailureAndHotfix promotions = new FailureAndHotfix(server, hosts);
            int rollouts = server.items(PollingHosts.ROLLOUTS).size();
            promotions.rejectTheChange();
            hosts.pollAll();

            promotions.assertState();
            hosts.assertNewHostsGetTheSameConfig(List.of("production", "offices"));
            assertThat(server.items(PollingHosts.ROLLOUTS)).hasSize(rollouts);
            server.stop();
        }
    }

    @Test
    void everyFileKeepsItsTextAndIsFoundByItsHash() {
        List<String> before = texts();
        List<byte[]> bodies = keptBodies();
        bodies.subList(1, bodies.size()).forEach(this::storeAsUtf16);
        // Another revision can have the same file with its mark.
        database.update(
                "INSERT INTO kept_files VALUES (sha256(?), ?)",
                parameters -> {
                    byte[] marked = utf16("\uFEFF", bodies.getLast());
                    parameters.bytes(marked).bytes(marked);
                });

        migrate();

        assertThat(texts()).hasSizeGreaterThan(4).isEqualTo(before);
    }

    @Test
    void fileThatAnOlderReplicaAppliesAfterTheMigrationGetsItsMark() {
        List<String> before = texts();
        migrate();

        for (byte[] body : keptBodies()) {
            storeApplied(body);
        }

        assertThat(texts()).isEqualTo(before);
        assertThat(
                        database.list(
                                "SELECT body FROM gitops_files",
                                Jdbc.Binder.NONE,
                                row -> TextDecoder.charset(row.bytes("body"))))
                .isNotEmpty()
                .doesNotContain(UTF_8);
    }

    private void migrate() {
        new Migrations(test.url(), InstantSource.system()).prepare(true);
    }

    private List<String> texts() {
        return database.list(
                KEPT,
                Jdbc.Binder.NONE,
                row -> row.text("name") + "\n" + TextDecoder.decode(row.bytes("body")));
    }

    private List<byte[]> keptBodies() {
        return database.list(
                "SELECT body FROM kept_files ORDER BY hash",
                Jdbc.Binder.NONE,
                row -> row.bytes("body"));
    }

    /** The length chooses the byte order, so that both occur. */
    private static byte[] utf16(String mark, byte[] body) {
        return (mark + new String(body, UTF_8))
                .getBytes(body.length % 2 == 0 ? UTF_16LE : UTF_16BE);
    }

    private void storeAsUtf16(byte[] body) {
        byte[] unmarked = utf16("", body);
        storeApplied(body);
        database.update(
                "UPDATE kept_files SET hash = sha256(?), body = ? WHERE body = ?",
                parameters -> parameters.bytes(unmarked).bytes(unmarked).bytes(body));
        database.update(
                "UPDATE kept_revisions SET hashes = array_replace(hashes, sha256(?), sha256(?))",
                parameters -> parameters.bytes(body).bytes(unmarked));
    }

    private void storeApplied(byte[] body) {
        database.update(
                "UPDATE gitops_files SET body = ? WHERE body = ?",
                parameters -> parameters.bytes(utf16("", body)).bytes(body));
    }
}
