package dev.myriarch.delivery.hostsecret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.hostpackage.HostPackageRollouts;
import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.delivery.hostsecret.SecretOverview.Status;
import dev.myriarch.delivery.hostsecret.io.HostSecretFiles;
import dev.myriarch.delivery.hostsecret.pg.SecretUsagePg;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.ReusedDatabase;
import dev.myriarch.testing.SettableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two replicas, each with its own copy of the file {@code key}, which fleet {@code web} gets. */
class HostSecretsPgTest {
    private static final String FIRST = "first-Value-71";
    private static final String SECOND = "second-Value-72";
    private static final String KEY = "k".repeat(32);

    @TempDir private Path folder;
    private final ReusedDatabase database = ReusedDatabase.acquire();
    private final SettableClock clock = new SettableClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final SecretUsage usage = new SecretUsagePg(database.database());
    private final Map<String, HostSecrets> replicas = new TreeMap<>();
    private final Map<String, SecretPublisher> publishers = new TreeMap<>();
    private final Set<String> rolledBack = new HashSet<>();
    private final HostPackageRollouts rollouts =
            new HostPackageRollouts() {
                @Override
                public boolean isInDoubt(String fleet, String version) {
                    return rolledBack.contains(version);
                }

                @Override
                public boolean awaitsNewerVersionApproval(String fleet, String version) {
                    return false;
                }

                @Override
                public Set<String> recentVersions(String fleet) {
                    return rolledBack;
                }
            };
    private String leader = "a";

    @BeforeEach
    void publishTheFirstValue() throws IOException {
        for (String replica : List.of("a", "b")) {
            write(replica, FIRST);
            start(replica, KEY, "web");
        }
        pass(12);
    }

    @AfterEach
    void close() {
        database.close();
    }

    /** As Kubernetes does: a new directory, then one link is replaced. */
    private void write(String replica, String value) throws IOException {
        Path mount = Files.createDirectories(folder.resolve(replica));
        Path data = Files.createTempDirectory(mount, "data");
        Files.writeString(data.resolve("key"), value);
        Files.move(
                Files.createSymbolicLink(mount.resolve("..data_tmp"), data),
                mount.resolve("..data"),
                StandardCopyOption.ATOMIC_MOVE);
        if (!Files.isSymbolicLink(mount.resolve("key"))) {
            Files.createSymbolicLink(mount.resolve("key"), Path.of("..data/key"));
        }
    }

    private void writeBoth(String value) throws IOException {
        write("a", value);
        write("b", value);
    }

    /** Without fleets, the secret is not in the replica's settings. */
    private void start(String replica, String key, String... fleets) {
        List<SecretGrant> grants =
                fleets.length == 0
                        ? List.of()
                        : List.of(
                                new SecretGrant(
                                        "key", folder.resolve(replica + "/key"), List.of(fleets)));
        HostSecrets secrets =
                new HostSecrets(
                        new HostSecrets.Settings(
                                replica, grants, Optional.of(new FingerprintKey(new Secret(key)))),
                        HostSecretFiles::read,
                        new KeyValueStorePg(database.database(), clock),
                        () -> Instant.EPOCH);
        secrets.refresh();
        replicas.put(replica, secrets);
        publishers.put(
                replica,
                new SecretPublisher(
                        secrets,
                        this::live,
                        database.database()
                                .transactions(each ->
                                        new SecretPublisher.Stores(
                                                new KeyValueStorePg(each, clock),
                                                new AuditLogPg(each))),
                        Duration.ofSeconds(10)));
    }

    private List<String> live() {
        return List.copyOf(replicas.keySet());
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second += 2) {
            clock.advance(Duration.ofSeconds(2));
            replicas.values().forEach(HostSecrets::refresh);
            Objects.requireNonNull(publishers.get(leader)).run(clock.instant());
        }
        replicas.values().forEach(HostSecrets::refresh);
    }

    private HostTarget target(String fleet) {
        return new SecretsSource(secretsOn(leader), usage, rollouts, _ -> Map.of()).target(fleet);
    }

    private String version() {
        return ((HostTarget.Wanted) target("web")).version();
    }

    private Value download(String replica, String version) {
        return new SecretDownloads(secretsOn(replica), rollouts, _ -> {}, InstantSource.system())
                .forUpdater(limitedTo(Optional.of("web")), Map.of(), "web", version)
                .at("secrets")
                .at("key");
    }

    private SecretOverview.Row row() {
        return new SecretOverview(secretsOn(leader), usage, rollouts, this::live, Map::of)
                .rows(List.of("web"), _ -> true)
                .getFirst();
    }

    private List<String> audited() {
        return database.database()
                .list(
                        "SELECT details ->> 'change' AS change FROM audit_events WHERE action = 'host_secret.change' ORDER BY at",
                        Jdbc.Binder.NONE,
                        row -> row.text("change"));
    }

    private HostSecrets secretsOn(String replica) {
        return Objects.requireNonNull(replicas.get(replica));
    }

    @Test
    void changeIsPublishedOnlyOnceAllReplicasHaveItAndANewLeaderDoesNotUndoIt() throws IOException {
        String first = version();
        write("a", SECOND);
        pass(30);
        leader = "b";
        pass(30);

        assertThat(version()).isEqualTo(first);
        assertThat(download("a", first)).isEqualTo(Value.of(FIRST));
        assertThat(row().status()).isEqualTo(Status.REPLICAS_DIFFER);
        assertThat(secretsOn("a").isUnpublished("key")).isTrue();

        write("b", SECOND);
        pass(12);
        write("b", FIRST);
        pass(30);

        assertThat(version()).isNotEqualTo(first);
        assertThat(download("b", version())).isEqualTo(Value.of(SECOND));
        assertThatThrownBy(() -> download("b", first))
                .hasMessageContaining("keeps no earlier values");
        assertThat(audited()).containsExactly("added", "value");
    }

    @Test
    void replicaThatStartsWithAnotherValueServesNothing() throws IOException {
        write("b", SECOND);
        start("b", KEY, "web");

        assertThatThrownBy(() -> download("b", version()))
                .hasMessageContaining("does not have the published value");
        leader = "b";
        assertThat(target("web")).isInstanceOf(HostTarget.Unavailable.class);
    }

    @Test
    void halfWrittenFileIsSkippedAndAFileThatIsChangedBackHasItsOldVersion() throws IOException {
        String first = version();
        writeBoth(SECOND.substring(0, 12));
        pass(8);
        assertThat(row().status()).isEqualTo(Status.CHANGING);
        writeBoth(SECOND);
        pass(8);
        assertThat(version()).isEqualTo(first);
        pass(4);
        assertThat(download("a", version())).isEqualTo(Value.of(SECOND));

        writeBoth(FIRST + "\n");
        pass(12);

        assertThat(version()).isEqualTo(first);
        assertThat(audited()).containsExactly("added", "value", "value");
    }

    @Test
    void unusableFileChangesNothingOnHostsAndIsReported() throws IOException {
        String first = version();
        writeBoth("");
        pass(30);

        assertThat(download("b", first)).isEqualTo(Value.of(FIRST));
        assertThat(secretsOn("b").isUnreadable("key")).isTrue();
        assertThat(row().problem().orElseThrow())
                .startsWith("on replica a, the file")
                .endsWith("is empty");
    }

    @Test
    void renamedFleetKeepsItsVersionAndARemovedSecretNeedsAllReplicas() {
        String first = version();
        start("a", KEY, "shop");
        start("b", KEY, "shop");
        pass(12);
        assertThat(((HostTarget.Wanted) target("shop")).version()).isEqualTo(first);
        assertThat(version()).isEqualTo("none");
        assertThat(row().status()).isEqualTo(Status.UNKNOWN_FLEET);

        start("b", KEY);
        pass(30);
        assertThat(audited()).containsExactly("added", "fleets");
        start("a", KEY);
        pass(12);

        assertThat(((HostTarget.Wanted) target("shop")).version()).isEqualTo("none");
        assertThat(audited()).containsExactly("added", "fleets", "removed");
    }

    @Test
    void onlyACredentialThatIsLimitedToTheFleetGetsItsSecrets() {
        SecretDownloads downloads =
                new SecretDownloads(secretsOn("a"), rollouts, _ -> {}, InstantSource.system());

        assertThatThrownBy(() ->
                        downloads.forUpdater(
                                limitedTo(Optional.empty()), Map.of(), "web", version()))
                .hasMessageContaining("not limited to a fleet");
        assertThatThrownBy(() ->
                        downloads.forUpdater(
                                limitedTo(Optional.of("db")), Map.of(), "web", version()))
                .hasMessageContaining("limited to fleet db");
        assertThatThrownBy(() -> downloads.forInstaller(limitedTo(Optional.empty())))
                .hasMessageContaining("not limited");
        assertThat(downloads.forInstaller(limitedTo(Optional.of("db")))).isEqualTo("none\n");
        assertThat(downloads.forInstaller(limitedTo(Optional.of("web"))))
                .isEqualTo(version() + "\nkey Zmlyc3QtVmFsdWUtNzE=\n");
    }

    @Test
    void newHostGetsNoValueWhoseRolloutFailedUntilTheFileIsCorrected() throws IOException {
        SecretDownloads downloads =
                new SecretDownloads(secretsOn("a"), rollouts, _ -> {}, InstantSource.system());
        String first = downloads.forInstaller(limitedTo(Optional.of("web")));
        writeBoth(SECOND);
        pass(12);
        rolledBack.add(version());

        assertThatThrownBy(() -> downloads.forInstaller(limitedTo(Optional.of("web"))))
                .hasMessageContaining("new hosts get none");
        assertThat(row().problem().orElseThrow()).contains("new hosts get none");
        assertThat(download("a", version())).as("for a retry").isEqualTo(Value.of(SECOND));

        writeBoth(FIRST);
        pass(12);

        assertThat(downloads.forInstaller(limitedTo(Optional.of("web")))).isEqualTo(first);
        assertThat(row().problem()).isEmpty();
    }

    @Test
    void configurationWaitsOnlyOnAHostWhoseVersionIsKnownToLackTheName() throws IOException {
        String first = version();
        writeBoth(SECOND);
        pass(12);

        assertThat(waits("none", "key")).isTrue();
        assertThat(waits(version(), "key")).isFalse();
        assertThat(waits(first, "key")).as("a rotation holds no configuration").isFalse();
        assertThat(waits(first, "other")).isTrue();
        assertThat(waits("0123456789abcdef", "key")).isFalse();
    }

    @Test
    void olderUpdaterWaitsOnlyForSecretsThatTheServerDeliversToIt() {
        assertThat(waits("none", "key", false, Optional.of("web"))).isTrue();
        assertThat(waits("none", "key", false, Optional.of("db"))).as("a move").isTrue();
        assertThat(waits("none", "key", false, Optional.empty())).isFalse();
        assertThat(waits(version(), "local", false, Optional.of("web"))).isFalse();
    }

    private boolean waits(String installed, String name) {
        return waits(installed, name, true, Optional.empty());
    }

    private boolean waits(String installed, String name, boolean retains, Optional<String> limit) {
        AgentId id = new AgentId(new UUID(1, 1));
        SecretNeeds needs =
                new SecretNeeds() {
                    @Override
                    public List<Need> of(Map<AgentId, ConfigHash> configs) {
                        return List.of(
                                new Need(
                                        id,
                                        "web",
                                        true,
                                        List.of(name),
                                        List.of(),
                                        new Updater(id, true, installed, retains, List.of())));
                    }

                    @Override
                    public Optional<List<String>> required(AgentId collector) {
                        return Optional.empty();
                    }
                };
        return new SecretGate(
                        secretsOn("b"),
                        needs,
                        _ -> limit.map(fleet -> Map.of(id, fleet)).orElse(Map.of()))
                .of(Map.of(id, new ConfigHash("00")))
                .containsKey(id);
    }

    @Test
    void versionDependsOnAKeyThatIsNotInTheDatabase() {
        String first = version();
        start("a", "x".repeat(32), "web");
        start("b", "x".repeat(32), "web");
        pass(12);

        assertThat(version()).isNotEqualTo(first);
        assertThat(download("b", version())).isEqualTo(Value.of(FIRST));
    }

    @Test
    void earlierAndRemovedValuesAreRedactedAfterARestart() throws IOException {
        writeBoth(SECOND);
        pass(12);
        start("a", KEY);
        start("b", KEY);
        pass(12);
        start("b", KEY);

        assertThat(secretsOn("b").fingerprints().removeFrom(FIRST + " or " + SECOND))
                .isEqualTo("[REDACTED] or [REDACTED]");
    }

    private static AgentAuthentication.Accepted limitedTo(Optional<String> fleet) {
        return new AgentAuthentication.Accepted(
                "token:a", Optional.empty(), Map.of(), false, Optional.empty(), fleet);
    }
}
