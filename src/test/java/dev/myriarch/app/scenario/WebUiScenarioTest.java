package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.NodePackages;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A headless Chromium walks through the UI of a running server; web/e2e has the walk. */
class WebUiScenarioTest {

    /** One wave for everybody, which a person has to let begin. */
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              waves: [{name: all, percent: 100, requireApproval: true}]
              healthWait: 30m
            """;

    /** Both match one host, with the same priority. */
    private static final String TWINS =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: twin-a}
            spec:
              selector: {matchAttributes: {host.name: twin-host}}
              priority: 7
              blueprint: linux-host
              parameters: {gatewayEndpoint: "gateway.example.com:4317"}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: twin-b}
            spec:
              selector: {matchAttributes: {host.name: twin-host}}
              priority: 7
              blueprint: linux-host
              parameters: {gatewayEndpoint: "gateway.example.com:4317"}
            """;

    @TempDir Path folder;

    @Test
    @Timeout(value = 25, unit = TimeUnit.MINUTES) // longer than the limit of the walk
    void everyPageWorksInABrowserAndIsAccessible() throws IOException {
        Browser.skipUnlessAvailable(getClass());
        NodePackages.install(WebUiScenarioTest.class);
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        try (DevServer server = DevServer.start(repository.folder(), folder.resolve("state"), 0);
                ProcessUnderTest agent = agent(server, "browser-test-host");
                ProcessUnderTest _ = agent(server, "twin-host")) {
            changeConfigurations(repository);
            Browser.run(
                    server,
                    "ui.mjs",
                    Map.of("ROLLOUT", "linux-hosts", "TWINS", "twin-a,twin-b"),
                    Duration.ofMinutes(20));
            assertThat(agent.process().isAlive()).isTrue();
        }
    }

    /** Begins a rollout for the host, which the walk steers. */
    private static void changeConfigurations(QuickstartCopy repository) {
        repository.write("fleets/twins.yaml", TWINS);
        repository.write("policies/default.yaml", POLICY);
        repository.replace(
                "fleets/fleets.yaml",
                "blueprint: linux-host\n  parameters:\n    gatewayEndpoint: gateway.example.com",
                "blueprint: linux-host\n  parameters:\n    gatewayEndpoint: gateway.example.net");
    }

    private static ProcessUnderTest agent(DevServer server, String host) {
        ProcessUnderTest agent =
                NodePackages.run(
                        "opamp-client.mjs",
                        Map.of(
                                "ENDPOINT",
                                server.url().resolve("/v1/opamp").toString(),
                                "TOKEN",
                                server.enrollmentToken(),
                                "HOST_NAME",
                                host));
        agent.awaitLine("{\"event\":\"config\",", Duration.ofSeconds(30));
        return agent;
    }
}
