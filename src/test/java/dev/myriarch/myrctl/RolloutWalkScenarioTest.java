package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.Skip;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Steers rollouts from a terminal and a browser at once; web/e2e/walk.mjs has the walk. It leaves
 * pictures in the folder of {@code -Dscreenshots}; walk.png and walk-rollback.png are those of
 * docs/images.
 */
class RolloutWalkScenarioTest {
    private static final Path WEB = Path.of("web").toAbsolutePath();

    /** Long enough for a look at each state. */
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              waves:
                - {name: canary, count: 1}
                - {name: all, percent: 100, requireApproval: true}
              maxConcurrent: 2
              healthWait: 5s
            """;

    @TempDir private Path folder;

    @Test
    void aChangeIsWatchedApprovedAbortedAndAnotherOneRolledBack() {
        String browser = System.getenv("CHROMIUM");
        Skip.unless(
                browser != null && Files.exists(WEB.resolve("dist/index.html")),
                RolloutWalkScenarioTest.class,
                "needs CHROMIUM (path of a browser) and a built UI; scripts/check sets up both");
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        repository.write("policies/default.yaml", POLICY);
        try (DevServer server =
                DevServer.withFleet(repository.folder(), folder.resolve("state"), 24)) {
            Map<String, String> environment = new HashMap<>();
            environment.put("BASE_URL", server.url().toString());
            environment.put("USERNAME", server.username());
            environment.put("PASSWORD", server.password());
            environment.put("CHROMIUM", String.valueOf(browser));
            environment.put("FLEET", "linux-hosts");
            environment.put("REPOSITORY", repository.folder().toString());
            environment.put("MYRCTL_SERVER", server.url().toString());
            environment.put("MYRCTL_TOKEN", server.apiToken());
            environment.put("MYRCTL", Json.write(Value.ofTexts(myrctl())));
            environment.put(
                    "SCREENSHOTS",
                    Path.of(System.getProperty("screenshots", "target/screenshots"))
                            .toAbsolutePath()
                            .toString());
            try (ProcessUnderTest walk =
                    ProcessUnderTest.start(List.of("node", "e2e/walk.mjs"), WEB, environment)) {
                int code = walk.awaitExit(Duration.ofMinutes(8));
                assertThat(code).as("walk: %s %s", walk.output(), walk.errors()).isZero();
                assertThat(walk.output()).anyMatch(line -> line.contains("linux-hosts: aborted"));
            }
        }
    }

    private static List<String> myrctl() {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.myriarch.myrctl.Myrctl");
    }
}
