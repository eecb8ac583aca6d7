package dev.myriarch.app.dev;

import dev.myriarch.testing.Browser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit from Git to its approval in a browser; web/e2e/commit.mjs has the steps. */
final class CommitScenarioTest {

    @TempDir private Path folder;

    @Test
    void commitIsFoundInTheHistoryAndApprovedOnceForAllFleets() throws Exception {
        Browser.skipUnlessAvailable(getClass());
        try (QuickstartInGit fleet = new QuickstartInGit(folder, CommitScenarioTest.class)) {
            fleet.edit(
                    "inventory/sites.yaml",
                    "  entries:\n",
                    "  entries:\n    - {match: {os.type: windows, host.name: spare}, labels: {tier: spare}}\n");
            fleet.commit("Label the spare Windows host");
            fleet.edit(
                    "blueprints/base.yaml",
                    "check_interval: 1s",
                    "check_interval: 2s\n        min_gc_interval_when_hard_limited: 5");
            fleet.commit("Check memory less often\n\nOnce a second costs CPU at the edge.");
            fleet.awaitApprovals(3);
            Browser.run(fleet.server(), "commit.mjs", Map.of(), Duration.ofMinutes(6));
            fleet.awaitApprovals(0);
        }
    }
}
