package dev.myriarch.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SigningKeyCommandPgTest {
    @Test
    void anotherKeySignsAndTheAuditLogSaysSo(@TempDir Path folder) throws IOException {
        try (TestDatabase database = TestDatabase.create()) {
            String config =
                    Files.writeString(
                                    folder.resolve("myriarchd.yaml"),
                                    "database: {dsn: \"%s\"}\n"
                                            .formatted(MigrateCommandPgTest.dsn(database.url())))
                            .toString();

            CommandRun run = CommandRun.of("signing-key", "rotate", "--config", config);

            assertThat(run.code()).as(run.err()).isZero();
            assertThat(run.out()).filteredOn("-----BEGIN PUBLIC KEY-----"::equals).hasSize(2);
            assertThat(
                            database.database()
                                    .list(
                                            "SELECT target_id FROM audit_events WHERE action ="
                                                    + " 'signing_key.rotate'",
                                            Jdbc.Binder.NONE,
                                            row -> row.text("target_id")))
                    .singleElement()
                    .satisfies(id -> assertThat(run.out().getFirst()).endsWith("id " + id));
        }
    }
}
