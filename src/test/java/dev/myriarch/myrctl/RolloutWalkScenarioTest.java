package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.QuickstartCopy;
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
        Browser.skipUnlessAvailable(getClass());
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        repository.write("policies/default.yaml", POLICY);
        try (DevServer server =
                DevServer.withFleet(repository.folder(), folder.resolve("state"), 24)) {
            Map<String, String> environment = new HashMap<>();

            environment.put("FLEET", "linux-hosts");
            environment.put("REPOSITORY", repository.folder().toString());
            environment.put("MYRCTL_SERVER", server.url().toString());
            environment.put("MYRCTL_TOKEN", server.apiToken());
            environment.put(
                    "MYRCTL",
                    Json.write(Value.ofTexts(JavaCommand.of(JavaCommand.MYRCTL, List.of()))));
            assertThat(Browser.run(server, "walk.mjs", environment, Duration.ofMinutes(8)))
                    .anyMatch(line -> line.contains("linux-hosts: aborted"));
        }
    }
}
