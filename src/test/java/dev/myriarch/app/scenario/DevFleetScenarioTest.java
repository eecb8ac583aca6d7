package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What somebody sees who starts the development server with its fleet, and starts it again. */
class DevFleetScenarioTest {
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir private Path folder;

    @Test
    void theFleetIsThereAgainAfterASecondStartAndOneHostStillSaysWhyItFails() throws IOException {
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("quickstart"));
        for (String start : new String[] {"first", "second"}) {
            try (DevServer server =
                    DevServer.withFleet(repository.folder(), DevServer.emptyState(folder), 24)) {
                ApiClient api = server.api();
                Await.until(
                        "everybody online and in sync or failed at the " + start + " start",
                        SOON,
                        () ->
                                total(api, "status=online") == 24
                                        && total(api, "configSync=in_sync") == 23
                                        && total(api, "configSync=failed") == 1);
                assertThat(ApiClient.text(api.get("/agents?configSync=failed"), "items.0.cause"))
                        .contains(":4317: bind: address already in use");
                assertThat(server.process().output())
                        .contains("agents: 24 simulated; --agents 0 turns them off");
                if (start.equals("second")) {
                    updateAsTheManualSays(repository, api);
                }
            }
        }
    }

    private static void updateAsTheManualSays(QuickstartCopy repository, ApiClient api)
            throws IOException {
        String page = Files.readString(Path.of("docs/operate/development-server.md"));
        String lines = page.split("```yaml\n", -1)[1];
        String blueprint = "  blueprint: linux-host\n";
        String old = "fleet=linux-hosts&version=0.149.0";
        assertThat(total(api, old)).isEqualTo(10);
        repository.replace(
                "fleets/fleets.yaml",
                blueprint,
                blueprint + lines.substring(0, lines.indexOf("```")));
        Await.until("the new version on every Linux host", SOON, () -> total(api, old) == 0);
    }

    private static int total(ApiClient api, String filter) {
        Value total = ApiClient.at(api.get("/agents?" + filter), "total").orElseThrow();
        return ((Value.Int) total).value().intValueExact();
    }
}
