package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent says scripts wherever it can say something, and people read it in a real browser. */
final class HostileTextsScenarioTest {
    private static final Path WEB = Path.of("web").toAbsolutePath();

    @Test
    void noTextOfAnAgentRunsInABrowser(@TempDir Path folder) throws IOException {
        String browser = String.valueOf(System.getenv("CHROMIUM"));
        Skip.unless(
                Files.isExecutable(Path.of(browser))
                        && Files.exists(WEB.resolve("dist/index.html")),
                HostileTextsScenarioTest.class,
                "needs CHROMIUM (path of a browser) and a built UI; scripts/check sets up both");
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
            Map<String, String> environment =
                    Map.of(
                            "BASE_URL", server.url().toString(),
                            "USERNAME", server.username(),
                            "PASSWORD", server.password(),
                            "CHROMIUM", browser,
                            "AGENT", agent.id().toString());
            try (ProcessUnderTest walk =
                    ProcessUnderTest.start(List.of("node", "e2e/attack.mjs"), WEB, environment)) {
                int code = walk.awaitExit(Duration.ofMinutes(5));
                assertThat(code).as("walk: %s %s", walk.output(), walk.errors()).isZero();
            }
        }
    }
}
