package dev.myriarch.app.scenario;

import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent says scripts wherever it can say something, and people read it in a real browser. */
final class HostileTextsScenarioTest {

    @Test
    void noTextOfAnAgentRunsInABrowser(@TempDir Path folder) throws IOException {
        Browser.skipUnlessAvailable(getClass());
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        try (DevServer server = DevServer.start(repository.folder(), folder.resolve("state"), 0);
                TestAgent agent =
                        TestAgent.connect(
                                URI.create("ws://" + server.url().getAuthority() + "/v1/opamp"),
                                server.enrollmentToken(),
                                HostileTexts.TEXT)) {
            agent.say(HostileTexts.report());
            Await.until(
                    "its texts are stored",
                    Duration.ofSeconds(30),
                    () ->
                            server.api().status("/agents/" + agent.id()) == 200
                                    && ApiClient.text(
                                                    server.api().get("/agents/" + agent.id()),
                                                    "agent.health.lastError")
                                            .contains("data-attack"));
            Browser.run(
                    server,
                    "attack.mjs",
                    Map.of("AGENT", agent.id().toString()),
                    Duration.ofMinutes(5));
        }
    }
}
