package dev.myriarch.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditChainPg;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerAuditCommandPgTest {
    @Test
    void aChangedLogIsAnExitCodeOfItsOwn(@TempDir Path folder) throws IOException {
        try (TestDatabase database = TestDatabase.create()) {
            String config =
                    Files.writeString(
                                    folder.resolve("myriarchd.yaml"),
                                    "database: {dsn: \"%s\"}\n"
                                            .formatted(MigrateCommandPgTest.dsn(database.url())))
                            .toString();
            assertThat(CommandRun.of("audit", "verify", "--config", config).out().getFirst())
                    .startsWith("nothing was checked");
            new AuditLogPg(database.database())
                    .record(
                            AuditAction.LOGIN.event(
                                    Instant.EPOCH, "system", "", true, Value.emptyMapping()));
            assertThat(new AuditChainPg(database.database()).extend(Instant.now())).isOne();

            CommandRun whole = CommandRun.of("audit", "verify", "--config", config);
            assertThat(whole.code()).as(whole.err()).isZero();
            assertThat(whole.out().getFirst()).isEqualTo("OK: intact entries: 1");
            assertThat(whole.out().getLast()).matches("end: 1:[0-9a-f]{64}");
            String end = whole.out().getLast().substring("end: ".length());
            assertThat(CommandRun.of("audit", "verify", "--config", config, "--end", end).code())
                    .isZero();

            assertThat(
                            database.database()
                                    .update(
                                            "UPDATE audit_events SET action = 'x'",
                                            Jdbc.Binder.NONE))
                    .isOne();
            CommandRun changed = CommandRun.of("audit", "verify", "--config", config);
            assertThat(changed.code()).isEqualTo(3);
            assertThat(changed.out().getFirst()).startsWith("entry 1 (1970-01-01");
            assertThat(CommandRun.of("audit", "verify", "--config", config, "--end", "1").err())
                    .contains("--end must be what an earlier check printed");
        }
    }
}
