package dev.myriarch.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.system.ReadOnlySwitch;
import dev.myriarch.platform.system.pg.ReadOnlyStorePg;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StopChangesCommandPgTest {
    @Test
    void theFirstReplicaStartsWithChangesStopped(@TempDir Path folder) throws IOException {
        try (TestDatabase database = TestDatabase.create()) {
            String config =
                    Files.writeString(
                                    folder.resolve("myriarchd.yaml"),
                                    "database: {dsn: \"%s\"}\n"
                                            .formatted(MigrateCommandPgTest.dsn(database.url())))
                            .toString();

            CommandRun run =
                    CommandRun.of("stop-changes", "--config", config, "--reason", "restore");

            assertThat(run.code()).as(run.err()).isZero();
            ReadOnlySwitch started =
                    new ReadOnlySwitch(
                            new ReadOnlyStorePg(database.database(), InstantSource.system()),
                            Optional::empty);
            assertThat(started.isOn()).isTrue();
            assertThat(started.current().reason()).isEqualTo("restore");
        }
    }
}
