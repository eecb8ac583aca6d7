package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReferencesServerTest {
    private static final String BLUEPRINT = "blueprints/linux-host.yaml";
    private static final String EXTENDS = "  extends: base\n";
    private static final String PASSWORD = "Zq7Lw9x2Kp4Rt8vB";

    private static final String ARCHIVE =
            """
              destinations:
                - use: otlp-http
                  name: archive
                  pipelines: [metrics]
                  with: {endpoint: "https://user:%s@archive.example.com", queueMiB: 64}
            """
                    .formatted(PASSWORD);

    @TempDir private Path folder;

    @Test
    void showsADestinationFromItsPlanToItsUndoWithoutItsPassword() throws Exception {
        try (QuickstartInGit fleet = new QuickstartInGit(folder, ReferencesServerTest.class)) {
            ApiClient api = fleet.api();
            fleet.edit(BLUEPRINT, EXTENDS, EXTENDS + ARCHIVE);
            assertThat(myrctl(fleet, "plan served/fleet"))
                    .contains(
                            "+ destinations: archive\n+   use: otlp-http\n+   pipelines: [metrics]\n",
                            "+   queueMiB: 64\n");

            String commit = fleet.commit("Archive the metrics");
            fleet.awaitApprovals(1);

            String rollout =
                    ApiClient.text(api.get("/rollouts?status=waiting_approval"), "items.0.id");
            Value changes = api.get("/rollouts/" + rollout + "/changes");
            assertThat(ApiClient.text(changes, "items.0.steps.0.role")).isEqualTo("destination");
            assertThat(ApiClient.text(changes, "items.0.steps.0.use")).isEqualTo("otlp-http");
            Value blueprint = api.get("/blueprints/linux-host");
            Value layer = blueprint.at("chain").elementsOrEmpty().getLast();
            assertThat(layer.at("references").elementsOrEmpty())
                    .map(each -> ApiClient.text(each, "name"))
                    .endsWith("archive");
            assertThat(Json.write(layer.at("fragments"))).doesNotContain("archive");
            assertThat(Json.write(blueprint.at("parameters"))).contains("archiveQueueMiB");
            assertThat(ApiClient.text(blueprint, "yaml")).contains("archive.example.com");
            assertThat(List.of(changes, blueprint, api.get("/commits/" + commit)))
                    .map(Json::write)
                    .noneMatch(each -> each.contains(PASSWORD));
            assertThat(myrctl(fleet, "describe blueprint linux-host"))
                    .containsPattern("destination +archive +otlp-http +metrics");
            assertThat(myrctl(fleet, "commit undo --dry-run " + commit))
                    .contains("- destinations: archive\n");
        }
    }

    private static String myrctl(QuickstartInGit fleet, String arguments) {
        CommandRun run = fleet.myrctl(arguments);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run.transcript()).doesNotContain(PASSWORD);
        return run.out();
    }
}
