package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.PastedCopy;
import dev.myriarch.testing.QuickstartCopy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan says what a revision will do; then the revision rules and does it. */
class PlanScenarioTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int AGENTS = 24;
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              waves: [{name: first, count: 1}, {name: half, percent: 50}]
              healthWait: 1s
              failureThreshold: {maxFailedPercent: 100}
            """;

    @TempDir private Path folder;

    @Test
    void whatAPlanSaysHappens() {
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        repository.write("policies/default.yaml", POLICY);
        QuickstartCopy next = QuickstartCopy.in(folder.resolve("next"));
        next.write("policies/default.yaml", POLICY);
        change(next);
        try (DevServer server =
                DevServer.withFleet(repository.folder(), folder.resolve("state"), AGENTS)) {
            ApiClient api = server.api();
            Await.until(
                    "all but one agent run their configuration",
                    SOON,
                    () -> count(api, "/agents?configSync=in_sync") == AGENTS - 1);
            // Larger than the body of any other request.
            next.write("notes.yaml", ("# " + "x".repeat(97) + "\n").repeat(15_000));
            Value plan = plan(server, next.folder(), 0);
            assertThat(ResponseFields.number(plan, "agents")).isEqualTo(AGENTS);
            assertThat(ResponseFields.list(plan, "losses")).isEmpty();
            Map<String, Value> fleets = byName(ResponseFields.list(plan, "fleets"));
            assertThat(fleets.keySet())
                    .containsExactly("k8s-gateways", "linux-hosts", "windows-hosts");

            change(repository);
            fleets.forEach((fleet, planned) -> {
                String id =
                        Await.present(
                                "the rollout of " + fleet,
                                SOON,
                                () ->
                                        ResponseFields.list(
                                                        api.get("/rollouts?fleet=" + fleet),
                                                        "items")
                                                .stream()
                                                .map(each -> ResponseFields.text(each, "id"))
                                                .findFirst());
                Value rollout = api.get("/rollouts/" + id);
                assertThat(waves(ResponseFields.list(rollout, "waves"), "counts.total"))
                        .as(fleet)
                        .isEqualTo(waves(ResponseFields.list(planned, "rollout.waves"), "agents"));
                assertThat(
                                changes(
                                        ResponseFields.list(
                                                api.get("/rollouts/" + id + "/changes"), "items")))
                        .as(fleet)
                        .isEqualTo(changes(ResponseFields.list(planned, "changes")));
            });

            saysWhoLosesTheFleet(server, next);
            next.write("broken.yaml", "kind: Fleet\n");
            assertThat(ResponseFields.list(plan(server, next.folder(), 1), "issues")).isNotEmpty();
        }
    }

    @Test
    void maskOfTheCatalogueIsShortAndItsPatternsAreReadable() {
        CommandRun.in(folder, "init", "now");
        CommandRun.in(folder, "init", "next");
        Path next = folder.resolve("next");
        PastedCopy.add(next, "linux-host", "remove-secrets", "textPatterns=secret=[a-z]+");
        try (DevServer server =
                DevServer.withFleet(folder.resolve("now/gitops"), folder.resolve("state"), 2)) {
            Await.until(
                    "an agent runs its configuration",
                    SOON,
                    () -> count(server.api(), "/agents?configSync=in_sync") > 0);
            String files = next.resolve("gitops").toString();

            assertThat(run(server, "plan", files, "--output=markdown").out())
                    .contains(
                            "- secret=[a-z]+\n",
                            "- redaction/remove-secrets\n",
                            "myrctl plan --full")
                    .hasSizeLessThan(25_000);
            for (String whole : List.of("--full", "--output=json")) {
                assertThat(run(server, "plan", files, whole).out())
                        .doesNotContain("REDACTED", "more items")
                        .hasSizeGreaterThan(50_000);
            }
        }
    }

    private static void change(QuickstartCopy repository) {
        repository.replace("blueprints/base.yaml", "default: 5s", "default: 6s");
    }

    private void saysWhoLosesTheFleet(DevServer server, QuickstartCopy next) {
        long members = count(server.api(), "/agents?fleet=windows-hosts");
        next.replace(
                "fleets/fleets.yaml",
                "matchAttributes: {os.type: windows}",
                "matchAttributes: {os.type: plan9}");
        Value plan = plan(server, next.folder(), 0);
        Value loss = ResponseFields.list(plan, "losses").getFirst();
        assertThat(ResponseFields.text(loss, "kind")).isEqualTo("no_fleet");
        assertThat(ResponseFields.text(loss, "fleet")).isEqualTo("windows-hosts");
        assertThat(ResponseFields.number(loss, "agents")).isEqualTo(members).isPositive();
        CommandRun text = run(server, "plan", next.folder().toString());
        assertThat(text.out())
                .startsWith("! " + members + " agents of windows-hosts keep their configuration")
                .doesNotContain("! info");
        assertThat(run(server, "plan", next.folder().toString(), "-o", "markdown").out())
                .startsWith("<!-- myrctl:plan -->\n");
    }

    private Value plan(DevServer server, Path revision, int exitCode) {
        CommandRun run = run(server, "plan", revision.toString(), "-o", "json");
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
        return Json.read(run.out());
    }

    private CommandRun run(DevServer server, String... args) {
        return CommandRun.in(
                folder,
                Map.of("MYRCTL_SERVER", server.url().toString(), "MYRCTL_TOKEN", server.apiToken()),
                args);
    }

    private static long count(ApiClient api, String address) {
        return ResponseFields.number(api.get(address), "total");
    }

    private static Map<String, Value> byName(List<Value> fleets) {
        Map<String, Value> byName = new TreeMap<>();
        fleets.forEach(fleet -> byName.put(ResponseFields.text(fleet, "name"), fleet));
        return byName;
    }

    private static List<String> waves(List<Value> waves, String agents) {
        return waves.stream()
                .map(wave ->
                        ResponseFields.text(wave, "name")
                                + " "
                                + ResponseFields.number(wave, agents))
                .toList();
    }

    private static Map<String, Long> changes(List<Value> changes) {
        return changes.stream()
                .collect(
                        Collectors.toMap(
                                each ->
                                        ResponseFields.text(each, "fromRef")
                                                + " to "
                                                + ResponseFields.text(each, "toRef"),
                                each -> ResponseFields.number(each, "agents")));
    }
}
