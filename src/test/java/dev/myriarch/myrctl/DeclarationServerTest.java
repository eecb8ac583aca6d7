package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.QuickstartCopy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeclarationServerTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String BLUEPRINT = "blueprints/linux-host.yaml";

    @Test
    void whatPlanPrintsAddWritesAndTheRolloutShows(@TempDir Path folder) throws Exception {
        QuickstartCopy served = QuickstartCopy.unchanged(folder.resolve("main"));
        QuickstartCopy next = QuickstartCopy.unchanged(folder.resolve("gitops"));
        next.replace(BLUEPRINT, "interval: 30s", "interval: 60s");
        try (DevServer server = DevServer.withFleet(served.folder(), folder.resolve("state"), 6)) {
            Map<String, String> access =
                    Map.of(
                            "MYRCTL_SERVER",
                            server.url().toString(),
                            "MYRCTL_TOKEN",
                            server.apiToken());
            Function<String, String> myrctl =
                    line -> CommandRun.in(folder, access, line.split(" ", -1)).transcript();
            Await.until(
                    "a host runs its configuration",
                    SOON,
                    () ->
                            ResponseFields.number(
                                            server.api()
                                                    .get(
                                                            "/agents?fleet=linux-hosts&configSync=in_sync"),
                                            "total")
                                    > 0);

            assertThat(myrctl.apply("plan"))
                    .contains("kind: Change", "signal: metrics, factor: 0.5}");
            assertThat(myrctl.apply("plan -o markdown")).contains("```yaml\n# changes/");
            String path =
                    myrctl.apply("add change --base main")
                            .replaceFirst("(?s).*(changes/\\S+).*", "$1");
            assertThat(myrctl.apply("plan")).doesNotContain("kind: Change", path);
            String declaration = Files.readString(next.folder().resolve(path));
            next.replace(path, "factor: 0.5", "factor: 50");
            assertThat(myrctl.apply("plan"))
                    .contains(path + ":7: the settings give another factor");

            // One file, so that the server reads both in the same revision.
            served.write(
                    BLUEPRINT,
                    Files.readString(next.folder().resolve(BLUEPRINT)) + "---\n" + declaration);
            Await.until(
                    "the rollout has its declaration",
                    SOON,
                    () -> myrctl.apply("rollout show linux-hosts").contains("Declared effects"));
            assertThat(myrctl.apply("rollout show linux-hosts"))
                    .containsPattern("metrics +factor 0.5 +" + BLUEPRINT);
        }
    }
}
