package dev.myriarch.released;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.platform.auth.token.Tokens;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the restore runbook with {@code pg_dump}, {@code pg_restore} and a production server. */
final class RestoreServerTest {
    private static final String OBJECTS =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: base}
            spec:
              config:
                receivers: {nop: {}}
                exporters: {nop: {}}
                service: {pipelines: {logs: {receivers: [nop], exporters: [nop]}}}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: payments}
            spec: {blueprint: base, selector: {matchAttributes: {site.type: payments}}}
            """;

    private final TestDatabase restored = TestDatabase.createEmpty();
    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, RestoredHost> hosts = new TreeMap<>();
    @TempDir private Path work;

    @AfterEach
    void close() {
        client.shutdownNow();
        restored.close();
    }

    @Test
    void hostsReturnWithoutALoginAndRevokedOnesStayOut() throws IOException {
        ServerRecording.write(work.resolve(ServerProcess.OBJECTS), OBJECTS);
        try (TestDatabase lost = TestDatabase.create();
                ServerProcess server = start(lost)) {
            beforeBackup(server);
            run(
                    "pg_dump",
                    "--format=custom",
                    "--no-unlogged-table-data",
                    "--file=backup",
                    Build.dsn(lost));
            afterBackup(server);
        }
        run(
                "pg_restore",
                "--single-transaction",
                "--no-owner",
                "--no-privileges",
                "--dbname=" + Build.dsn(restored),
                "backup");
        assertUnsignedTextNeedsTheBackupsConfirmation();

        try (ServerProcess server = start(restored)) {
            assertThat(
                            myriarchd(
                                    "review-restore",
                                    "--log",
                                    work.resolve("log").toString(),
                                    "--complete",
                                    "yes"))
                    .contains(
                            "collector of stolen: revoked",
                            "updater of retired: decommissioned",
                            "payments: cleared the connection request",
                            "agent of sharing: revoked",
                            "revoked the agent " + host("late").collector().id(),
                            "enrollment token pods has its earlier fleet limit (payments)",
                            "myrctl agent credential " + host("unlogged").collector().id(),
                            "ended the hold")
                    .doesNotContain("forgiven", "agent of stolen");
            server.await(
                    "the replica has left the hold",
                    () -> host("unchanged").secretsStatus(server) == 401);
            assertThat(myrctl(server, 0, "agent credential unlogged --fleet web"))
                    .contains("fleet limit: web");
            assertListed(server);
            admitInBulk(server);
            admitById(server);
            assertThat(myriarchd("drop-old-offers")).startsWith("dropped offers");
            myrctl(server, 0, "system allow-changes");
            assertThat(server.api().get("/connections").at("requests").elementsOrEmpty()).isEmpty();
            assertThat(
                            List.of(
                                    "stolen",
                                    "retired",
                                    "short-lived",
                                    "unlogged",
                                    "invented",
                                    "earlier-copy"))
                    .allSatisfy(
                            name -> assertThat(host(name).secretsStatus(server)).isEqualTo(401));
            reenroll(server);
            assertThat(
                            DatabaseDump.rows(restored).toString()
                                    + server.log()
                                    + Files.readString(work.resolve("log")))
                    .contains("host_credential.admit")
                    .doesNotContain(hosts.values().stream().map(RestoredHost::credential).toList());
            server.stop();
        }
    }

    @ParameterizedTest
    @CsvSource({"waiting_approval, superseded", "rolling_back, aborted"})
    void aSecretsRolloutInTheBackupOfAReleaseDoesNotContinue(String status, String end)
            throws Exception {
        Release release =
                Release.all().stream()
                        .filter(each -> ServerRecording.all(each).size() > 1)
                        .findFirst()
                        .orElseThrow();
        ServerRecording.ofPromotion(release).restore(restored, Duration.ZERO);
        myriarchd("migrate");
        RolloutStorePg rollouts = new RolloutStorePg(restored.database());
        UUID id = rollouts.findLive("payments", RolloutKind.SECRETS).orElseThrow().id().uuid();
        restored.database()
                .update(
                        "UPDATE rollouts SET status = ? WHERE id = ?",
                        parameters -> parameters.text(status).uuid(id));

        assertThat(myriarchd("review-restore", "--no-log")).contains(end + " the secrets rollout");

        assertThat(rollouts.findLive("payments", RolloutKind.SECRETS)).isEmpty();
    }

    private void assertUnsignedTextNeedsTheBackupsConfirmation() throws IOException {
        String line =
                "12:00:00.000 INFO app: revocation of credential %.16s: revoked, collector %s";
        Path log =
                Files.write(
                        work.resolve("text-log"),
                        List.of(
                                line.formatted(
                                        Tokens.hash(host("stolen").credential()),
                                        host("stolen").collector().id()),
                                line.formatted(
                                        "0".repeat(16), host("unchanged").collector().id())));
        assertThat(myriarchd("review-restore", "--dry-run", "--log", log.toString()))
                .contains(
                        "collector of stolen: revoked",
                        "myrctl agent revoke " + host("unchanged").collector().id())
                .doesNotContain("collector of unchanged");
    }

    private void beforeBackup(ServerProcess server) {
        String first = token(server, "first --fleet payments");
        String other = token(server, "other --fleet payments");
        Stream.of("renewed-1", "renewed-2", "retired")
                .forEach(name -> add(RestoredHost.install(server, name, first)));
        Stream.of("unchanged", "stolen", "unlogged")
                .forEach(name -> add(RestoredHost.install(server, name, other)));
        Stream.of("upgraded", "sharing", "forgiven")
                .forEach(name -> add(RestoredHost.onToken(server, name, other)));
        myrctl(server, 0, "agent revoke forgiven");
        myrctl(server, 0, "agent reenroll forgiven");
        add(RestoredHost.onToken(server, "pod", token(server, "pods --fleet payments")));
        myrctl(server, 0, "connection change --all --credential --reason old --yes");
    }

    private void afterBackup(ServerProcess server) throws IOException {
        String second = token(server, "second --replaces first");
        hosts.put("earlier-copy", host("renewed-1"));
        Stream.of("renewed-1", "renewed-2", "retired")
                .forEach(name -> add(host(name).renew(server, second)));
        Stream.of("new", "short-lived")
                .forEach(name -> add(RestoredHost.install(server, name, second)));
        add(host("upgraded").renew(server, host("upgraded").credential()));
        add(host("pod").with(token(server, "pods-2 --replaces pods")).connect(server));
        myrctl(server, 0, "token revoke first --enrollment");
        add(RestoredHost.onToken(server, "late", host("sharing").credential()));
        myrctl(server, 0, "agent revoke sharing");
        myrctl(server, 0, "agent revoke late");
        myrctl(server, 0, "agent credential unlogged --fleet web");
        myrctl(server, 0, "token update pods --fleet web");
        myrctl(server, 0, "agent revoke stolen");
        myrctl(server, 0, "host decommission retired --yes");
        myrctl(server, 0, "host decommission short-lived --yes");
        List<String> last =
                Stream.of("decommissioned, collector ", "agent_revoked id=")
                        .map(text -> text + host("short-lived").collector().id())
                        .toList();
        server.await(
                "the revocations are logged",
                () -> last.stream().allMatch(server.log().toString()::contains));
        Files.write(work.resolve("log"), server.log());
        myrctl(server, 0, "host decommission unlogged --yes");
        awaitRefused(server, "unlogged decommissioned never");
        hosts.put("invented", host("stolen").with("myre_" + "x".repeat(32)));
    }

    private void assertListed(ServerProcess server) {
        awaitRefused(
                server,
                "unchanged restored ready",
                "renewed-1 unknown ready",
                "renewed-2 unknown ready",
                "upgraded unknown ready",
                "new unknown review",
                "stolen revoked never",
                "retired decommissioned never");
        assertThat(host("unchanged").secretsStatus(server)).isEqualTo(401);
        assertThat(host("unchanged").describe(server))
                .contains(
                        "offline: refused, its credential awaits admission", "myrctl host refused");
        assertThat(myrctl(server, 0, "get agents -o wide"))
                .containsPattern("renewed-1 .*refused")
                .doesNotContain("connection lost");
        assertThat(myrctl(server, 0, "host refused"))
                .containsPattern("renewed-2 +payments +127.0.0.1 +unknown +ready");
    }

    private void admitInBulk(ServerProcess server) {
        assertThat(myrctl(server, 1, "host admit --all --yes"))
                .contains("its token first is revoked", "--replaces");
        assertThat(host("unchanged").isAccepted(server)).isFalse();
        token(server, "second --replaces first");
        assertThat(myrctl(server, 0, "host admit --all --yes"))
                .contains("admitted 4 credentials", "left out: 3");
        for (String name : List.of("unchanged", "renewed-1", "renewed-2", "upgraded")) {
            assertThat(host(name).describe(server)).doesNotContain("offline: refused");
            assertThat(host(name).connect(server).secretsStatus(server)).isEqualTo(200);
        }
        assertThat(myrctl(server, 0, "agent credential renewed-1"))
                .contains("token: second", "fleet limit: payments");
    }

    private void admitById(ServerProcess server) {
        server.await(
                () -> "the later peers are listed: " + refused(server),
                () -> {
                    Stream.of("invented", "short-lived", "unlogged", "pod")
                            .map(this::host)
                            .forEach(host -> host.attempt(server, client, host.collector()));
                    return refused(server)
                            .keySet()
                            .containsAll(
                                    List.of(
                                            "stolen unknown never",
                                            "short-lived decommissioned never",
                                            "unlogged restored ready",
                                            "pod unknown ready"));
                });
        Map<String, String> ids = refused(server);
        ids.forEach((entry, id) -> {
            if (entry.endsWith("never")) {
                assertThat(myrctl(server, 1, "host admit --yes --token second " + id))
                        .contains("cannot admit");
            }
        });
        String admitNew = "host admit --yes " + ids.get("new unknown review");
        assertThat(myrctl(server, 1, admitNew)).contains("(--token)");
        myrctl(server, 0, admitNew + " --token second");
        assertThat(host("new").connect(server).secretsStatus(server)).isEqualTo(200);

        myrctl(
                server,
                0,
                "host admit --yes --as-token --token pods " + ids.get("pod unknown ready"));
        RestoredHost.onToken(server, "pod-2", host("pod").connect(server).credential());
        Value other =
                server.items("/enrollment-tokens").stream()
                        .filter(each -> text(each, "name").equals("other"))
                        .findFirst()
                        .orElseThrow();
        assertThat(myrctl(server, 0, "token list --enrollment"))
                .containsPattern(text(other, "id") + " +payments +awaits admission");
        assertThat(myrctl(server, 2, "host admit --yes unlogged"))
                .contains("no enrollment token named");
        myrctl(server, 0, "host admit --yes other");
    }

    /** The repair with a login. The first command ends the link between the two agents. */
    private void reenroll(ServerProcess server) {
        String unrelated = token(server, "unrelated");
        myrctl(server, 0, "agent reenroll renewed-2");
        for (String name : List.of("renewed-2", "unchanged", "stolen")) {
            myrctl(server, 0, "agent reenroll --whole-host " + name);
            host(name).with(unrelated).renew(server, unrelated);
        }
    }

    /** Each entry starts with the name of a host, whose updater keeps trying. */
    private void awaitRefused(ServerProcess server, String... entries) {
        server.await(
                () -> "the hosts are listed: " + refused(server),
                () -> {
                    Set<String> listed = refused(server).keySet();
                    Stream.of(entries)
                            .filter(entry -> !listed.contains(entry))
                            .map(entry -> host(entry.substring(0, entry.indexOf(' '))))
                            .forEach(host -> host.attempt(server, client, host.updater()));
                    return listed.equals(Set.of(entries));
                });
    }

    /** The IDs by host name, cause and admission. */
    private static Map<String, String> refused(ServerProcess server) {
        Map<String, String> ids = new TreeMap<>();
        server.items("/refused-hosts")
                .forEach(each ->
                        ids.put(
                                String.join(
                                        " ",
                                        text(each, "hostName"),
                                        text(each, "cause"),
                                        text(each, "admission")),
                                text(each, "id")));
        return ids;
    }

    private void add(RestoredHost host) {
        hosts.put(host.name(), host);
    }

    private RestoredHost host(String name) {
        return Objects.requireNonNull(hosts.get(name), name);
    }

    private Path settings(TestDatabase database) throws IOException {
        return ServerFiles.write(work, work + "/", Build.dsn(database));
    }

    private ServerProcess start(TestDatabase database) throws IOException {
        Files.writeString(
                settings(database), "opamp: {connectRatePerIp: 1000}\n", StandardOpenOption.APPEND);
        ServerProcess server = ServerProcess.start(Build.CURRENT, work, database);
        server.awaitReady();
        server.await("the revision is applied", () -> server.appliedSyncs() > 0);
        return server;
    }

    private String token(ServerProcess server, String arguments) {
        return myrctl(server, 0, "token create --enrollment " + arguments)
                .lines()
                .findFirst()
                .orElseThrow();
    }

    private String myrctl(ServerProcess server, int code, String arguments) {
        CommandRun run =
                CommandRun.in(
                        work,
                        Map.of(
                                "MYRCTL_SERVER",
                                server.url().toString(),
                                "MYRCTL_TOKEN",
                                ServerFiles.ADMIN_TOKEN),
                        arguments.split(" ", -1));
        assertThat(run.exitCode())
                .as(
                        "%s %s",
                        run.transcript(),
                        server.log().stream().filter(line -> line.contains("ERROR")).toList())
                .isEqualTo(code);
        return run.out() + run.err();
    }

    private String myriarchd(String... arguments) throws IOException {
        var run =
                dev.myriarch.app.cli.CommandRun.of(
                        Stream.concat(
                                        Stream.of(arguments),
                                        Stream.of("-c", settings(restored).toString()))
                                .toArray(String[]::new));
        assertThat(run.code()).as("%s", run).isZero();
        return String.join("\n", run.out());
    }

    private void run(String... command) {
        try (ProcessUnderTest process = ProcessUnderTest.start(List.of(command), work, Map.of())) {
            assertThat(process.awaitEnd(Build.TIMEOUT)).as("%s", process.errors()).isZero();
        }
    }
}
