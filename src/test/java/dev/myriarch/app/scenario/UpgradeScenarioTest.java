package dev.myriarch.app.scenario;

import static dev.myriarch.app.scenario.ClusterUnderTest.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.fleet.blueprint.expansion.ReferenceBlueprints;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.sim.Population;
import dev.myriarch.sim.Profiles;
import dev.myriarch.sim.SimOptions;
import dev.myriarch.sim.Simulation;
import dev.myriarch.sim.connection.Target;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.TcpProxy;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the upgrade runbook and docs/operate/backup-restore.md promise. The release before has made
 * the database and serves a simulated fleet, which connects to the oldest replica that is there.
 */
class UpgradeScenarioTest {
    private static final String FLEET = "linux-hosts";
    private static final String BROKEN_HOST = "ber-pos-01";
    private static final String PREVIOUS =
            System.getenv().getOrDefault("MYRIARCH_TEST_PREVIOUS", "");
    private static final String CURRENT = System.getProperty("java.class.path");
    private static final Pattern COMMANDS = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    @TempDir private Path folder;

    private final List<Replica> replicas = new ArrayList<>();
    private final List<AutoCloseable> open = new ArrayList<>();
    private TestDatabase database;
    private ClusterUnderTest cluster;
    private TcpProxy entrance;
    private int started;

    @BeforeEach
    void startTheReleaseBefore() {
        Skip.unless(
                !PREVIOUS.isEmpty(),
                getClass(),
                "scripts/checks/upgrade builds the release before and runs it");
        database = opened(TestDatabase.createEmpty());
        cluster = opened(new ClusterUnderTest(folder, database.url(), "10s"));
        cluster.policy(
                """
                healthWait: 10s, waves: [{name: few, percent: 20},
                  {name: more, percent: 60, requireApproval: true},
                  {name: rest, percent: 100, requireApproval: true}]\
                """);
        start(PREVIOUS);
        entrance = opened(TcpProxy.to(replicas.getFirst().url().getPort()));
        Value made = api().answer("/enrollment-tokens", "{\"name\": \"fleet\"}");
        Target target =
                Target.withoutVerification(
                        URI.create("ws://127.0.0.1:" + entrance.port() + "/v1/opamp"),
                        new Secret(ApiClient.text(made, "secret")));
        opened(
                Simulation.start(
                        SimOptions.of(target, Population.of(Profiles.find("quickstart"), 24))));
        awaitFleetInSync();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    @Test
    void aRolloutGoesOnThroughAnUpgradeAndItsRollback() {
        start(PREVIOUS);
        cluster.change("1234ms");
        Value begun = rollouts().awaitApplied(FLEET, 0);
        List<String> before = records();

        replaceOldest(CURRENT);
        assertThat(command("migrate", "--check")).contains("status: current");
        // This one prepared its statements before the schema changed.
        approve(1);
        replaceOldest(CURRENT);

        approve(2);
        replaceOldest(PREVIOUS);
        replaceOldest(PREVIOUS);
        assertCompleted(begun);

        cluster.change("2345ms");
        approve(1);
        approve(2);
        assertCompleted(rollouts().latest(FLEET).orElseThrow());
        assertThat(records()).containsAll(before);
        stopOldest();
        stopOldest();
    }

    @Test
    void aRevisionWithReferencesWaitsForTheLastReplicaOfTheReleaseBefore() {
        replaceOldest(CURRENT);
        start(PREVIOUS);

        cluster.fleets(
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Blueprint
                metadata: {name: shop}
                spec:
                """
                        + ReferenceBlueprints.SHOP.indent(2));

        Await.until(
                "the revision to wait",
                SOON,
                () -> Json.write(api().get("/gitops/status")).contains("replica_outdated"));
        assertThat(api().find("/blueprints/shop")).isEmpty();
        ProcessUnderTest previous = replicas.removeLast().process();
        previous.signal("TERM");
        assertThat(previous.awaitEnd(SOON)).isZero();
        Await.until(
                "the revision to be applied",
                SOON,
                () -> api().find("/blueprints/shop").isPresent());
    }

    @Test
    void theReleaseBeforeRevertsAFleetByAPlanOfThisBuild() {
        start(CURRENT);
        cluster.change("1234ms");
        Value _ = rollouts().await(FLEET, "waiting_approval");
        String fleet = "/fleets/" + FLEET;
        String planId =
                Await.present(
                        "this build plans a revert",
                        SOON,
                        () ->
                                Optional.of(
                                                ApiClient.text(
                                                        replicas.getLast()
                                                                .api()
                                                                .get(fleet + "/revert-plan"),
                                                        "plan.planId"))
                                        .filter(id -> !id.isEmpty()));

        String request = "{\"reason\": \"test\", \"expedite\": true, \"planId\": \"%s\"}";
        assertThat(api().post(fleet + "/actions/revert", request.formatted("0"))).isEqualTo(409);
        assertThat(api().post(fleet + "/actions/revert", request.formatted(planId)))
                .isBetween(200, 299);

        Value _ = rollouts().await(FLEET, "completed");
        stopOldest();
        stopOldest();
    }

    @Test
    void aRolloutGoesOnFromABackupThatIsBehindItsAgents() throws IOException {
        cluster.change("1234ms");
        Value begun = rollouts().await(FLEET, "waiting_approval");
        List<String> before = records();
        follow("pg_dump");
        approve(1);
        stopOldest();

        database = TestDatabase.createEmpty();
        open.addFirst(database);
        follow("pg_restore");
        Files.writeString(folder.resolve("dsn"), MigrateCommandPgTest.dsn(database.url()));
        start(CURRENT);
        entrance.setTarget(replicas.getFirst().url().getPort());
        assertThat(areChangesStopped()).isTrue();
        // Without admission, as after a restore that the server cannot detect.
        command("review-restore", "--planned-move", "--accept-lost-changes");
        Await.until("the hold ends", SOON, () -> !areChangesStopped());

        approve(1);
        approve(2);
        assertCompleted(begun);
        assertThat(records()).containsAll(before).anyMatch(each -> each.endsWith("audit.continue"));
        stopOldest();
    }

    private boolean areChangesStopped() {
        return api().get("/system/info").at("readOnly").at("enabled").equals(Value.of(true));
    }

    private <T extends AutoCloseable> T opened(T resource) {
        open.add(resource);
        return resource;
    }

    private ApiClient api() {
        return replicas.getFirst().api();
    }

    private RolloutApiClient rollouts() {
        return new RolloutApiClient(api());
    }

    private void start(String build) {
        cluster.runFrom(build);
        replicas.add(cluster.start("replica-" + ++started));
    }

    private void replaceOldest(String build) {
        start(build);
        entrance.setTarget(replicas.get(1).url().getPort());
        stopOldest();
    }

    private void stopOldest() {
        ProcessUnderTest process = replicas.removeFirst().process();
        process.signal("TERM");
        assertThat(process.awaitEnd(SOON)).isZero();
        // Errors of PostgreSQL have this word too, at whatever level they are logged.
        assertThat(process.errors())
                .isNotEmpty()
                .filteredOn(line -> line.contains("ERROR"))
                .isEmpty();
    }

    /** Returns while the wave is under way. */
    private void approve(int wave) {
        Value waiting = rollouts().await(FLEET, "waiting_approval");
        assertThat(rollouts().act(waiting, "approve", "{\"wave\": %d}".formatted(wave)))
                .isEqualTo(200);
        Value _ = rollouts().awaitApplied(FLEET, RolloutApiClient.count(waiting, "succeeded"));
    }

    private void assertCompleted(Value begun) {
        Value done = rollouts().await(FLEET, "completed");
        assertThat(RolloutApiClient.id(done)).isEqualTo(RolloutApiClient.id(begun));
        assertThat(RolloutApiClient.count(done, "failed")).isZero();
        Await.until(
                "all but the broken host have succeeded, also those that were between two replicas",
                SOON,
                () ->
                        rollouts().targets(done).entrySet().stream()
                                .filter(target -> !target.getValue().equals("succeeded"))
                                .toList()
                                .equals(List.of(Map.entry(BROKEN_HOST, "skipped"))));
        assertThat(command("audit", "verify")).anyMatch(line -> line.startsWith("end: "));
    }

    private void awaitFleetInSync() {
        Await.until(
                "all but the broken host have their configuration",
                SOON,
                () ->
                        ApiClient.at(api().get("/agents?configSync=in_sync"), "total")
                                .orElseThrow()
                                .equals(new Value.Int(BigInteger.valueOf(23))));
    }

    /** What must never get lost. */
    private List<String> records() {
        return database.database()
                .list(
                        """
                        SELECT concat_ws(' ', id, created_at) AS line FROM agents
                        UNION ALL SELECT concat_ws(' ', id, type) FROM agent_events
                        UNION ALL SELECT concat_ws(' ', id, action) FROM audit_events
                        """,
                        Jdbc.Binder.NONE,
                        row -> row.text("line"));
    }

    private List<String> command(String... arguments) {
        List<String> words = new ArrayList<>(List.of(arguments));
        words.addAll(List.of("--config", cluster.config().toString()));
        CommandRun run = CommandRun.of(words.toArray(String[]::new));
        assertThat(run.code()).as(run.out() + run.err()).isZero();
        return run.out();
    }

    /** Runs the commands of the page that have this program among them. */
    private void follow(String program) throws IOException {
        String commands =
                COMMANDS.matcher(Files.readString(Path.of("docs/operate/backup-restore.md")))
                        .results()
                        .map(block -> block.group(1))
                        .filter(block -> block.contains(program))
                        .findFirst()
                        .orElseThrow();
        Map<String, String> environment = Map.of("DSN", MigrateCommandPgTest.dsn(database.url()));
        try (ProcessUnderTest shell =
                ProcessUnderTest.start(List.of("sh", "-ec", commands), folder, environment)) {
            assertThat(shell.awaitEnd(SOON)).as("%s", shell.errors()).isZero();
        }
    }
}
