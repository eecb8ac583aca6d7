package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit declares a factor for an exporter that has only queued since its collector started. */
final class FactorInOutagePgTest {
    @Test
    void statusSaysThatWaitingWillNotConfirmItAndItsPromoteWorks(@TempDir Path directory) {
        try (WeekDatabase database = WeekDatabase.create();
                World world = new World(directory, database.emptied(), _ -> {})) {
            Week week = new Week(world, "");
            List.of(
                            "start all.storedQueue=on",
                            "outage",
                            "wait 4",
                            "push pay-staging.batch=v1",
                            "wait 10")
                    .forEach(week::run);
            List.of("push pay.filter=v2-halves", "wait 10", "recover", "wait 14")
                    .forEach(week::run);

            assertThat(world.leader().myrctl(List.of("status", "pay-production")).out())
                    .contains("sent no logs before the change", "more data will not confirm it");

            List<NextStep.Answer> answers =
                    Views.read(world.leader()).next(FleetId.of("pay-production")).answers();
            assertThat(answers).extracting(NextStep.Answer::kind).containsExactly("fix", "promote");
            String command = answers.getLast().advice().command();
            assertThat(command).startsWith("myrctl commit promote " + world.git.head().shortSha());
            world.leader().myrctl(List.of(command.substring("myrctl ".length()).split(" ", -1)));
            week.run("until pay-production.filter=v2-halves");
        }
    }
}
