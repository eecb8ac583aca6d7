package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An urgent fix that is pushed while another team's file is invalid. */
final class BlockedHotfixPgTest {
    @Test
    void isPromotedByItsOwnHashAfterTheRepair(@TempDir Path directory) {
        try (WeekDatabase database = WeekDatabase.create();
                World world = new World(directory, database.emptied(), _ -> {})) {
            Week week = new Week(world, "");
            week.start();
            week.run("push web.batch=v1-rejected");
            week.run("push pay.typo=v2");
            week.run("push web-production.queue=v3");
            String fix = world.git.head().shortSha();
            List<String> promote =
                    List.of("fleet", "promote", "web-production", "--only", fix, "--reason=test");
            assertThat(world.leader().myrctl(promote).exitCode()).isEqualTo(1);

            week.run("push pay.typo=");

            CommandRun run = world.leader().myrctl(promote);
            assertThat(run.out()).as(run.transcript()).contains("+ " + fix + " without waiting");
        }
    }
}
