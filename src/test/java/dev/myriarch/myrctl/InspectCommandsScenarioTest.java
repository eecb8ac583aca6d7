package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.QuickstartCopy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code get}, {@code describe} and actions on a selection, with a server and simulated agents. */
class InspectCommandsScenarioTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String FLEET = "linux-hosts";
    private static final int AGENTS = 8;
    private static final String FROZEN =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              freezes:
                - {name: audit, from: "2020-01-01T00:00", to: "2099-01-01T00:00"}
            """;

    @TempDir private static Path folder;
    private static DevServer server;
    private static String host;
    private static String id;

    @BeforeAll
    static void start() {
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        repository.write("policies/default.yaml", FROZEN);
        server = DevServer.withFleet(repository.folder(), folder.resolve("state"), AGENTS);
        Await.until("all agents", LIMIT, () -> ids("kind=collector").size() >= AGENTS);
        String search = "fleet=" + FLEET + " health=healthy sync=in_sync";
        id = Await.present("a healthy agent", LIMIT, () -> ids(search).stream().findFirst());
        host =
                ResponseFields.text(
                        Json.read(done("get", "agent", id, "-o=json")), "agent.hostname");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Map<String, String> environment() {
        return Map.of("MYRCTL_SERVER", server.url().toString(), "MYRCTL_TOKEN", server.apiToken());
    }

    private static CommandRun run(String... args) {
        return CommandRun.in(folder, environment(), args);
    }

    private static String done(String... args) {
        CommandRun run = run(args);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.out();
    }

    private static void fails(int exitCode, String message, String... args) {
        CommandRun run = run(args);
        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(exitCode);
        assertThat(run.err()).contains(message);
    }

    private static List<String> ids(String search) {
        return done("get", "agents", "--all", "-o=name", "-q", search).lines().toList();
    }

    @Test
    void findsAnAgentByHostInAnyCaseAndByShortId() {
        String shortId = id.substring(28);
        for (String name :
                List.of(
                        host,
                        host.toUpperCase(Locale.ROOT),
                        shortId,
                        shortId.toUpperCase(Locale.ROOT),
                        id)) {
            assertThat(done("get", "agent", name, "-o=name")).as(name).isEqualTo(id + "\n");
        }
        assertThat(done("get", "agents/" + host).lines())
                .satisfiesExactly(
                        titles ->
                                assertThat(titles)
                                        .matches(
                                                "HOST +FLEET +VERSION +STATUS +HEALTH +SYNC +ID +KIND +GIT"),
                        row ->
                                assertThat(row)
                                        .matches(
                                                host
                                                        + " +"
                                                        + FLEET
                                                        + " .* online +healthy +in sync +"
                                                        + shortId
                                                        + " +collector( +runs .*)?"));
        fails(1, "no agent on host", "get", "agent", host.substring(0, host.length() - 1) + "*");
        fails(1, "no agent on host", "get", "agent", host.substring(1));
    }

    @Test
    void printsTheSameFieldsAsYamlAndAsJson() {
        Value json = Json.read(done("get", "blueprint", "linux-host", "-o", "json"));

        assertThat(ResponseFields.text(json, "blueprint.name")).isEqualTo("linux-host");
        assertThat(
                        YamlReader.read(
                                        done("get", "blueprint", "linux-host", "-o", "yaml"),
                                        YamlLimits.defaults())
                                .getFirst()
                                .toValue())
                .isEqualTo(json);
    }

    @Test
    void csvKeepsItsReleasedColumnsAndValues() {
        assertThat(done("get", "agent", host, "-o=csv"))
                .startsWith("HOST,FLEET,VERSION,STATUS,HEALTH,CONFIG,KIND,OS,ID,CAUSE\r\n")
                .contains(",online,healthy,in_sync,collector,linux," + id + ",");
        assertThat(done("get", "fleets", "-o=csv"))
                .startsWith(
                        "NAME,AGENTS,ONLINE,IN SYNC,FAILED,VERSION,BLUEPRINT,PRIORITY,POLICY\r\n");
    }

    @Test
    void describesEachKind() {
        assertThat(done("describe", "agent", host))
                .containsPattern("Health: +healthy")
                .containsPattern("Sync: +in sync")
                .contains("os.type=linux", "Events:");
        assertThat(done("describe", "fleet/" + FLEET))
                .containsPattern("Sync: .*\\d+ in sync")
                .containsPattern("Source: +fleets/fleets.yaml:\\d+")
                .containsPattern("Waves:\n.*\n  all +100 %");
        assertThat(done("describe", "blueprint", "linux-host"))
                .containsPattern("Extends: +base")
                .contains("gatewayEndpoint");
        done("token", "create", "ci", "--role=viewer");
        assertThat(done("describe", "api-token", "ci")).containsPattern("Role: +viewer");
        fails(1, "nosuch", "describe", "fleet", "nosuch");
        fails(1, "there is no channel \"nosuch\"", "get", "channel", "nosuch");
    }

    @Test
    void searchesAsTheWebUiDoes() {
        assertThat(ids("blueprint=base version<9.0.0 host=" + host.substring(0, 3) + "*"))
                .contains(id);
        assertThat(ids("host=nosuch OR host=" + host)).containsExactly(id);
        assertThat(
                        done(
                                "get",
                                "agents",
                                "-o=name",
                                "-f",
                                "host=nosuch",
                                "-f",
                                "host=" + host,
                                "-f",
                                "status=online"))
                .isEqualTo(id + "\n");
        assertThat(
                        done(
                                "get",
                                "agents",
                                "-o=name",
                                "-q",
                                "host=" + host + " OR host=nosuch",
                                "-f",
                                "status=config_failed"))
                .isEmpty();
        CommandRun unknownKey = run("get", "agents", "-o=name", "-q", "-compnent=nginx");
        assertThat(unknownKey.exitCode()).isZero();
        assertThat(unknownKey.out()).isNotEmpty().doesNotContain("warning");
        assertThat(unknownKey.err())
                .contains("warning: unknown search key compnent; did you mean component?");
        fails(2, "did you mean component", "agent", "restart", "-q", "-compnent=nginx", "--yes");
        CommandRun misspelt = run("get", "agents", "-q", "component=ngnix");
        assertThat(misspelt.exitCode()).isZero();
        assertThat(misspelt.err()).contains("no agents match", "exact type");
    }

    @Test
    void actsOnASelectionOnlyAfterConfirmation() {
        String search = "fleet=" + FLEET;
        List<String> selected = ids(search);
        assertThat(selected).hasSizeGreaterThan(1);

        fails(2, "add --yes", "agent", "resync", "-q", search);
        CommandRun declined =
                CommandRun.typing(folder, environment(), "n\n", "agent", "resync", "-q", search);
        assertThat(declined.exitCode()).isEqualTo(1);
        assertThat(declined.err())
                .contains(
                        "resync %d agents at once (".formatted(selected.size()),
                        "nothing was done");
        assertThat(resynced()).isEmpty();

        Value results = Json.read(done("agent", "resync", "-q", search, "--yes", "-o=json"));
        assertThat(ResponseFields.list(results, "items"))
                .map(each -> ResponseFields.text(each, "id"))
                .containsExactlyInAnyOrderElementsOf(selected);
        Await.until("the audit entries", LIMIT, () -> resynced().size() >= selected.size());
        assertThat(resynced()).containsExactlyInAnyOrderElementsOf(selected);
    }

    @Test
    void bulkRestartNamesTheFreezeBeforeItAsks() {
        String search = "fleet=" + FLEET;
        String warning = "warning: this ignores the freeze \"audit\" of fleet " + FLEET;

        assertThat(
                        CommandRun.typing(
                                        folder,
                                        environment(),
                                        "n\n",
                                        "agent",
                                        "restart",
                                        "-q",
                                        search)
                                .err())
                .startsWith(warning)
                .containsOnlyOnce("warning")
                .contains("nothing was done");
        assertThat(
                        CommandRun.typing(
                                        folder,
                                        environment(),
                                        "n\n",
                                        "agent",
                                        "resync",
                                        "-q",
                                        search)
                                .err())
                .doesNotContain("freeze");
    }

    private static List<String> resynced() {
        return ResponseFields.list(server.api().get("/audit?action=agent.resync"), "items").stream()
                .map(each -> ResponseFields.text(each, "targetId"))
                .toList();
    }

    @Test
    void continuesAfterARejectedAgentAndExitsWithOne() {
        String search = "fleet=" + FLEET + " status=online";
        List<String> selected = ids(search);

        CommandRun run = run("agent", "delete", "-q", search, "--yes");

        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(1);
        assertThat(run.out().lines().skip(1))
                .hasSameSizeAs(selected)
                .allMatch(line -> line.contains(" rejected "));
        fails(1, "no agent matches", "agent", "restart", "-q", "host=nosuch", "--yes");
    }
}
