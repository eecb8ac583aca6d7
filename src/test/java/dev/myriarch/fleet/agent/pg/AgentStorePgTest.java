package dev.myriarch.fleet.agent.pg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.platform.domain.Severity;
import dev.myriarch.testing.AgentEvents;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestDatabase;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class AgentStorePgTest {
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentStorePg STORE = new AgentStorePg(DATABASE.database());

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    private static Description description(Map<String, String> labels) {
        return new Description(
                Map.of("service.name", "otelcol", "service.version", "v0.149.0"),
                Map.of("host.name", "edge-1", "os.type", "linux"),
                labels,
                labels,
                0x8000_0000_0000_7d47L);
    }

    private static AgentId registered() {
        AgentId id = new AgentId(UuidV7.create(NOW));
        AgentReports.describe(
                STORE, id, AgentKind.COLLECTOR, description(Map.of("site", "a")), "token:1", NOW);
        return id;
    }

    private static Agent read(AgentId id) {
        return STORE.find(id).orElseThrow();
    }

    @Test
    void aFirstDescriptionInsertsAndALaterOneKeepsLabelsAndCredential() {
        AgentId id = new AgentId(UuidV7.create(NOW));
        Description first = description(Map.of("site", "a"));
        assertThat(AgentReports.describe(STORE, id, AgentKind.COLLECTOR, first, "token:1", NOW))
                .isTrue();
        Description second =
                new Description(
                        Map.of("service.version", "nightly"),
                        Map.of(),
                        Map.of("site", "b"),
                        Map.of(),
                        1);
        assertThat(
                        AgentReports.describe(
                                STORE,
                                id,
                                AgentKind.UNKNOWN,
                                second,
                                "token:2",
                                NOW.plusSeconds(1)))
                .isTrue();

        Agent agent = read(id);
        assertThat(agent.kind()).isEqualTo(AgentKind.UNKNOWN);
        assertThat(agent.description().identifying())
                .isEqualTo(Map.of("service.version", "nightly"));
        assertThat(agent.description().tokenLabels()).isEqualTo(Map.of("site", "a"));
        assertThat(agent.description().labels()).isEqualTo(Map.of("site", "a"));
        assertThat(agent.description().capabilities()).isEqualTo(1);
        assertThat(agent.credential()).isEqualTo("token:1");
        assertThat(agent.createdAt()).isEqualTo(NOW);
    }

    @Test
    void aReleasedCredentialIsBoundByTheNextDescription() {
        AgentId id = registered();
        DATABASE.database()
                .update(
                        "UPDATE agents SET credential = '' WHERE id = ?",
                        parameters -> parameters.uuid(id.uuid()));
        AgentReports.describe(
                STORE, id, AgentKind.COLLECTOR, description(Map.of()), "token:9", NOW);
        assertThat(read(id).credential()).isEqualTo("token:9");
    }

    @Test
    void unknownCapabilityBitsSurvive() {
        assertThat(read(registered()).description().capabilities())
                .isEqualTo(0x8000_0000_0000_7d47L);
    }

    @Test
    void anyTextIsStoredAndNulIsReplaced() {
        AgentId id = new AgentId(UuidV7.create(NOW));
        Map<String, String> odd =
                Map.of("a'\"%_\\", "\uD83D\uDE00 'x' \"y\" \\ %", "nul\u0000key", "v\u0000");
        AgentReports.describe(
                STORE, id, AgentKind.UNKNOWN, new Description(odd, odd, odd, odd, 0), "none", NOW);
        assertThat(read(id).description().identifying())
                .isEqualTo(
                        Map.of(
                                "a'\"%_\\",
                                "\uD83D\uDE00 'x' \"y\" \\ %", "nul\uFFFDkey", "v\uFFFD"));
        STORE.addEvent(
                new AgentEvent(
                        id,
                        NOW,
                        "odd",
                        "info",
                        "t\u0000\uD800",
                        Value.ofTexts(Map.of("k", "\u0000"))));
        assertThat(AgentEvents.latest(STORE, id, 1).getFirst().text()).isEqualTo("t\uFFFD\uFFFD");
    }

    @Test
    void aNameTooLongForAnIndexIsCutInItsColumnOnly() {
        AgentId id = new AgentId(UuidV7.create(NOW));
        // Random enough that compression does not make it fit.
        StringBuilder host = new StringBuilder();
        for (int i = 0; i < 900; i++) {
            host.append(Integer.toHexString((i * 0x9E3779B1) ^ 0x5BD1E995));
        }
        AgentReports.describe(
                STORE,
                id,
                AgentKind.UNKNOWN,
                new Description(
                        Map.of("host.name", host.toString()), Map.of(), Map.of(), Map.of(), 0),
                "none",
                NOW);
        assertThat(read(id).description().hostName()).isEqualTo(host.toString());
    }

    @Test
    void onlyTheReplicaThatHoldsAnAgentTakesItOffline() {
        AgentId id = registered();
        assertThat(AgentReports.online(STORE, id, "r1", "websocket", "10.0.0.1", NOW)).isTrue();
        assertThat(AgentReports.offline(STORE, id, "r2", DisconnectCause.NETWORK, NOW)).isFalse();
        assertThat(read(id).connection().online()).isTrue();

        Instant end = NOW.plusSeconds(5);
        assertThat(AgentReports.offline(STORE, id, "r1", DisconnectCause.AGENT, end)).isTrue();
        assertThat(AgentReports.offline(STORE, id, "r1", DisconnectCause.AGENT, end)).isFalse();
        assertThat(read(id).connection().cause()).contains(DisconnectCause.AGENT);
        assertThat(read(id).connection().disconnectedAt()).contains(end);

        AgentReports.online(STORE, id, "r2", "http", "10.0.0.2", end.plusSeconds(1));
        assertThat(read(id).connection().cause()).isEmpty();
        assertThat(read(id).connection().replica()).contains("r2");
    }

    private static AgentEvent event(AgentId id, String type) {
        return new AgentEvent(id, NOW, type, "info", type, Value.emptyMapping());
    }

    private static AgentStore.Disconnection lost(AgentId id, Instant seen) {
        return new AgentStore.Disconnection(
                DisconnectCause.NETWORK,
                "its token was revoked",
                Optional.of(seen),
                List.of(event(id, "disconnected")),
                Optional.empty());
    }

    @Test
    void anAgentBelongsToItsConnection() {
        AgentId id = registered();
        Optional<UUID> older = Optional.of(new UUID(7, 1));
        Optional<UUID> newer = Optional.of(new UUID(7, 2));
        for (Optional<UUID> connection : List.of(older, newer)) {
            AgentWrite online = new AgentWrite.Online("r1", "websocket", "10.0.0.1", connection);
            assertThat(STORE.write(id, List.of(online), NOW)).isTrue();
        }
        List<AgentWrite> report =
                List.of(
                        new AgentWrite.Describe(
                                AgentKind.COLLECTOR,
                                description(Map.of()),
                                "token:1",
                                Optional.empty()),
                        new AgentWrite.Capabilities(7),
                        new AgentWrite.Health(true, Value.ofTexts(Map.of())),
                        new AgentWrite.Event(event(id, "health_changed")));
        Agent before = read(id);
        assertThat(STORE.write(id, older, report, NOW.plusSeconds(1))).isFalse();
        assertThat(read(id)).isEqualTo(before);
        assertThat(AgentEvents.latest(STORE, id, 10)).isEmpty();
        assertThat(STORE.disconnect(id, new AgentStore.Holder("r1", older), lost(id, NOW), NOW))
                .isFalse();

        assertThat(STORE.write(id, newer, report, NOW.plusSeconds(1))).isTrue();
        assertThat(read(id).description().capabilities()).isEqualTo(7);
        assertThat(AgentEvents.latest(STORE, id, 10)).hasSize(1);
        assertThat(STORE.disconnect(id, new AgentStore.Holder("r1", newer), lost(id, NOW), NOW))
                .isTrue();
        assertThat(read(id).connection().reason()).isEqualTo("its token was revoked");
    }

    @Test
    void theEndOfAConnectionIsToldByTheReplicaThatHoldsTheAgent() {
        AgentId id = registered();
        assertThat(AgentReports.online(STORE, id, "r1", "websocket", "10.0.0.1", NOW)).isTrue();
        Instant seen = NOW.plusSeconds(7);
        Instant end = NOW.plusSeconds(9);
        assertThat(
                        STORE.disconnect(
                                id,
                                new AgentStore.Holder("r2", Optional.empty()),
                                lost(id, seen),
                                end))
                .isFalse();
        assertThat(AgentEvents.latest(STORE, id, 10)).isEmpty();
        assertThat(read(id).connection().lastSeenAt()).contains(NOW);

        assertThat(
                        STORE.disconnect(
                                id,
                                new AgentStore.Holder("r1", Optional.empty()),
                                lost(id, seen),
                                end))
                .isTrue();
        assertThat(AgentEvents.latest(STORE, id, 10))
                .extracting(AgentEvent::type)
                .containsExactly("disconnected");
        assertThat(read(id).connection().online()).isFalse();
        assertThat(read(id).connection().lastSeenAt()).contains(seen);
    }

    @Test
    void changesOfAnAgentAreStoredTogetherOrNotAtAll() {
        AgentId id = new AgentId(UuidV7.create(NOW));
        Description description =
                new Description(Map.of("host.name", "h"), Map.of(), Map.of(), Map.of(), 5);
        AgentWrite describe =
                new AgentWrite.Describe(
                        AgentKind.COLLECTOR,
                        description,
                        "none",
                        Optional.of(
                                new AgentWrite.Online(
                                        "r1", "websocket", "10.0.0.1", Optional.empty())));
        AgentWrite health = new AgentWrite.Health(true, Value.emptyMapping());
        AgentWrite wrong =
                new AgentWrite.Event(
                        new AgentEvent(id, NOW, "t", "no severity", "t", Value.emptyMapping()));
        assertThatThrownBy(() -> STORE.write(id, List.of(describe, health, wrong), NOW))
                .isInstanceOf(DatabaseException.class);
        assertThat(STORE.find(id)).isEmpty();

        AgentWrite right = new AgentWrite.Event(event(id, "registered"));
        assertThat(STORE.write(id, List.of(describe, right, health), NOW)).isTrue();
        assertThat(read(id).connection().online()).isTrue();
        assertThat(read(id).connection().replica()).contains("r1");
        assertThat(read(id).reported().healthy()).contains(true);
        assertThat(AgentEvents.latest(STORE, id, 10)).hasSize(1);
        // How it is connected belongs to its first description only.
        assertThat(AgentReports.offline(STORE, id, "r1", DisconnectCause.AGENT, NOW)).isTrue();
        assertThat(STORE.write(id, List.of(describe), NOW)).isTrue();
        assertThat(read(id).connection().online()).isFalse();
    }

    @Test
    void changesOfAnAgentThatIsGoneAreNoHit() {
        AgentId id = new AgentId(UuidV7.create(NOW));
        assertThat(
                        STORE.write(
                                id,
                                List.of(
                                        new AgentWrite.Event(event(id, "t")),
                                        new AgentWrite.Capabilities(3)),
                                NOW))
                .isFalse();
        assertThat(STORE.write(id, List.of(), NOW)).isTrue();
        assertThat(STORE.find(id)).isEmpty();
        assertThat(AgentEvents.latest(STORE, id, 10)).isEmpty();
    }

    @Test
    void aReplicaThatStopsTakesItsAgentsOffline() {
        AgentId mine = registered();
        AgentId other = registered();
        AgentReports.online(STORE, mine, "stopping", "websocket", "10.0.0.1", NOW);
        AgentReports.online(STORE, other, "staying", "websocket", "10.0.0.1", NOW);
        assertThat(STORE.markReplicaOffline("stopping", DisconnectCause.REPLICA_STOPPED, NOW))
                .containsExactly(mine);
        assertThat(read(mine).connection().cause()).contains(DisconnectCause.REPLICA_STOPPED);
        assertThat(read(other).connection().online()).isTrue();
    }

    @Test
    void silentAgentsBecomeStaleAndAreBackWhenTheyWereHeardSince() {
        AgentId silent = registered();
        AgentId talking = registered();
        AgentReports.online(STORE, silent, "stale-test", "websocket", "10.0.0.1", NOW);
        AgentReports.online(STORE, talking, "stale-test", "websocket", "10.0.0.1", NOW);
        STORE.touchLastSeen(Map.of(talking, NOW.plusSeconds(80)));

        Instant swept = NOW.plusSeconds(100);
        List<AgentId> stale =
                STORE.markStaleOffline(
                        NOW.plusSeconds(10),
                        swept,
                        id ->
                                AgentEventType.DISCONNECTED.event(
                                        id, swept, Severity.WARNING, "silent", Map.of()));
        assertThat(stale).contains(silent).doesNotContain(talking);
        assertThat(read(silent).connection().cause()).contains(DisconnectCause.NETWORK);

        STORE.touchLastSeen(Map.of(silent, NOW.plusSeconds(90)));
        assertThat(read(silent).connection().online()).isFalse();
        STORE.touchLastSeen(Map.of(silent, swept.plusSeconds(1)));
        assertThat(read(silent).connection().online()).isTrue();
        assertThat(read(silent).connection().lastSeenAt()).contains(swept.plusSeconds(1));
    }

    private static AgentId online(String replica) {
        AgentId id = registered();
        AgentReports.online(STORE, id, replica, "websocket", "10.0.0.1", NOW);
        return id;
    }

    /** What a replica of the version before reads. */
    private static Instant lastSeenInRow(AgentId id) {
        return DATABASE.database()
                .one(
                        "SELECT last_seen_at FROM agents WHERE id = ?",
                        parameters -> parameters.uuid(id.uuid()),
                        row -> row.instant("last_seen_at"))
                .orElseThrow();
    }

    @Test
    void aHeartbeatLeavesTheRowAloneUntilTheAgentGoesOfflineInAnyWay() {
        AgentId leaves = online("aside-1");
        AgentId losesItsReplica = online("aside-2");
        AgentId fallsSilent = online("aside-3");
        List<AgentId> all = List.of(leaves, losesItsReplica, fallsSilent);
        Instant seen = NOW.plusSeconds(5);
        for (AgentId id : all) {
            assertThat(STORE.touchLastSeen(Map.of(id, seen))).isEmpty();
            assertThat(STORE.touchLastSeen(Map.of(id, NOW))).isEmpty();
            assertThat(read(id).connection().lastSeenAt()).contains(seen);
            assertThat(lastSeenInRow(id)).isEqualTo(NOW);
        }

        Instant end = NOW.plusSeconds(100);
        assertThat(AgentReports.offline(STORE, leaves, "aside-1", DisconnectCause.AGENT, end))
                .isTrue();
        assertThat(STORE.markReplicaOffline("aside-2", DisconnectCause.REPLICA_LOST, end))
                .containsExactly(losesItsReplica);
        assertThat(STORE.markStaleOffline(seen.plusSeconds(1), end, id -> event(id, "silent")))
                .contains(fallsSilent);

        assertThat(all).map(AgentStorePgTest::lastSeenInRow).containsOnly(seen);
    }

    @Test
    void aHeartbeatIsKeptWhenAnyStatementTakesItsAgentOffline() {
        AgentId id = online("reaped");
        STORE.touchLastSeen(Map.of(id, NOW.plusSeconds(5)));

        int _ =
                DATABASE.database()
                        .update(
                                "UPDATE agents SET online = FALSE WHERE replica = 'reaped'",
                                Jdbc.Binder.NONE);

        assertThat(lastSeenInRow(id)).isEqualTo(NOW.plusSeconds(5));
    }

    @Test
    void anAgentThatIsHeardWhileTheSweepWaitsStaysOnline() {
        List<AgentId> both =
                Stream.of(online("swept"), online("swept"))
                        .sorted(Comparator.comparing(AgentId::toString))
                        .toList();
        AgentId silent = both.getFirst();
        AgentId heard = both.getLast();
        Instant now = NOW.plusSeconds(100);
        Supplier<List<AgentId>> sweep =
                () -> STORE.markStaleOffline(NOW.plusSeconds(10), now, id -> event(id, "silent"));

        CompletableFuture<List<AgentId>> stale =
                whileLocked(
                        "SELECT FROM agents WHERE id = '%s' FOR UPDATE".formatted(silent),
                        () -> {
                            CompletableFuture<List<AgentId>> begun =
                                    CompletableFuture.supplyAsync(
                                            sweep, Thread::startVirtualThread);
                            Await.until(
                                    "the sweep waits",
                                    Duration.ofSeconds(30),
                                    AgentStorePgTest::somebodyWaitsForALock);
                            assertThat(STORE.touchLastSeen(Map.of(heard, now))).isEmpty();
                            return begun;
                        });

        assertThat(stale.join()).contains(silent).doesNotContain(heard);
    }

    private static boolean somebodyWaitsForALock() {
        return DATABASE.database()
                .one(
                        "SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock' LIMIT 1",
                        Jdbc.Binder.NONE,
                        _ -> true)
                .isPresent();
    }

    @Test
    void theListIsSortedByHeartbeatsToo() {
        AgentId early = online("sorted");
        AgentId late = online("sorted");
        Instant latest = NOW.plus(Duration.ofDays(9_000));
        STORE.touchLastSeen(Map.of(early, latest.minusSeconds(2), late, latest));
        AgentId offline = registered();
        STORE.touchLastSeen(Map.of(offline, latest.minusSeconds(1)));

        for (AgentQuery query :
                List.of(AgentQuery.all(), AgentQuery.ofKinds(List.of("collector")))) {
            assertThat(STORE.list(query.page("-lastSeenAt", 3, 0)).items())
                    .map(Agent::id)
                    .containsExactly(late, offline, early);
        }
    }

    @Test
    void aHeartbeatWaitsForNobodyWhoTakesItsAgentOffline() {
        AgentId busy = online("locked");
        AgentId other = online("locked");
        Instant seen = NOW.plusSeconds(9);

        assertThat(
                        whileLocked(
                                "UPDATE agents SET online = FALSE WHERE id = '%s' RETURNING id"
                                        .formatted(busy),
                                () -> STORE.touchLastSeen(Map.of(busy, seen, other, seen))))
                .containsExactly(busy);
        assertThat(read(other).connection().lastSeenAt()).contains(seen);
    }

    @Test
    void lastSeenNeverGoesBackAndUnknownAgentsAreIgnored() {
        AgentId id = registered();
        STORE.touchLastSeen(Map.of(id, NOW.plusSeconds(9)));
        STORE.touchLastSeen(Map.of(id, NOW, new AgentId(UuidV7.create(NOW)), NOW));
        assertThat(read(id).connection().lastSeenAt()).contains(NOW.plusSeconds(9));
    }

    @Test
    void healthIsReadBackAsItWasStored() {
        AgentId id = registered();
        Value tree = Value.ofTexts(Map.of("status", "StatusOK"));
        assertThat(read(id).reported().healthy()).isEmpty();
        assertThat(AgentReports.health(STORE, id, true, tree, NOW)).isTrue();
        assertThat(read(id).reported().healthy()).contains(true);
        assertThat(read(id).reported().health()).contains(tree);
        assertThat(AgentReports.health(STORE, new AgentId(UuidV7.create(NOW)), true, tree, NOW))
                .isFalse();
    }

    @Test
    void effectiveConfigurationsAreSharedByHash() {
        byte[] body = "receivers: {}\n".getBytes(StandardCharsets.UTF_8);
        ConfigHash hash = ConfigHash.of(body);
        AgentId one = registered();
        AgentId other = registered();
        assertThat(AgentReports.effectiveConfig(STORE, one, hash, body, "text/yaml", NOW)).isTrue();
        assertThat(AgentReports.effectiveConfig(STORE, other, hash, body, "text/yaml", NOW))
                .isTrue();
        assertThat(STORE.effectiveConfig(hash).orElseThrow().body()).isEqualTo(body);
        assertThat(read(other).reported().effectiveConfig()).contains(hash);
        assertThat(STORE.effectiveConfig(ConfigHash.of(new byte[0]))).isEmpty();
    }

    @Test
    void findsTheAgentsWhoseEffectiveConfigurationContainsAText() {
        AgentId moved = registered();
        AgentId waiting = registered();
        report(moved, "endpoint: https://new.test/otlp");
        report(waiting, "endpoint: https://old.test/otlp");
        report(registered(), "endpoint: https://new.test/otlp");

        assertThat(
                        STORE.withEffectiveText(
                                List.of(moved, waiting, registered()), "https://new.test/otlp"))
                .containsExactly(moved);
    }

    private static ConfigHash report(AgentId id, String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        ConfigHash hash = ConfigHash.of(body);
        assertThat(AgentReports.effectiveConfig(STORE, id, hash, body, "", NOW)).isTrue();
        return hash;
    }

    /** Else one agent could fill the database with a new configuration in each message. */
    @Test
    void whatAnAgentReportedBeforeIsGoneUnlessAnotherOneHasIt() {
        AgentId one = registered();
        AgentId other = registered();
        ConfigHash own = report(one, "own: 1");
        ConfigHash shared = report(one, "shared: 1");
        assertThat(report(other, "shared: 1")).isEqualTo(shared);
        assertThat(STORE.effectiveConfig(own)).isEmpty();

        report(one, "own: 2");
        assertThat(STORE.effectiveConfig(shared)).isPresent();
        report(other, "own: 3");
        assertThat(STORE.effectiveConfig(shared)).isEmpty();

        ConfigHash first = components(one, "otlp");
        ConfigHash second = components(one, "hostmetrics");
        assertThat(STORE.components(first)).isEmpty();
        assertThat(STORE.components(second)).isPresent();
    }

    private static ConfigHash components(AgentId id, String receiver) {
        AgentReports.components(
                STORE, id, ConfigHash.of(new byte[0]), Map.of("receivers", List.of(receiver)), NOW);
        return read(id).reported().components().orElseThrow().set();
    }

    @Test
    void whatACrowdReportsIsNeitherLockedNorDeleted() {
        ConfigHash common = report(registered(), "of: everybody");
        AgentId last = registered();
        int _ =
                DATABASE.database()
                        .update(
                                "UPDATE effective_configs SET times_stored = ? WHERE hash = ?",
                                parameters ->
                                        parameters
                                                .integer(ReplacedContent.COMMON)
                                                .text(common.hex()));

        ConfigHash again =
                whileLocked(
                        "SELECT FROM effective_configs FOR UPDATE",
                        () -> report(last, "of: everybody"));
        int _ =
                DATABASE.database()
                        .update(
                                "DELETE FROM agents WHERE effective_config_hash = ? AND id <> ?",
                                parameters -> parameters.text(common.hex()).uuid(last.uuid()));
        report(last, "of: one");

        assertThat(STORE.effectiveConfig(again)).isPresent();
    }

    @Test
    void aReportCountsAsHeardWithoutAFlush() {
        AgentId id = registered();
        Instant later = NOW.plusSeconds(80);

        assertThat(AgentReports.health(STORE, id, true, Value.emptyMapping(), later)).isTrue();

        assertThat(read(id).connection().lastSeenAt()).contains(later);
    }

    @Test
    void lastSeenTimesWaitForNobody() {
        AgentId busy = registered();
        AgentId other = registered();
        Instant seen = NOW.plusSeconds(9);

        assertThat(
                        whileLocked(
                                "SELECT FROM agents WHERE id = '%s' FOR UPDATE".formatted(busy),
                                () -> STORE.touchLastSeen(Map.of(busy, seen, other, seen))))
                .containsExactly(busy);
        assertThat(read(other).connection().lastSeenAt()).contains(seen);
    }

    private static <T> T whileLocked(String lock, Supplier<T> work) {
        return DATABASE.database()
                .inTransaction(transaction -> {
                    assertThat(transaction.list(lock, Jdbc.Binder.NONE, _ -> true)).isNotEmpty();
                    return CompletableFuture.supplyAsync(work).join();
                });
    }

    /** A report of the same at this moment is waited for by nobody, and wins. */
    @Test
    void whatAnotherAgentReportsAtThisMomentStays() {
        AgentId one = registered();
        AgentId other = registered();
        ConfigHash hash = report(one, "at: once");
        ConfigHash next =
                DATABASE.database()
                        .inTransaction(transaction -> {
                            byte[] body = "at: once".getBytes(StandardCharsets.UTF_8);
                            AgentReports.effectiveConfig(
                                    new AgentStorePg(transaction), other, hash, body, "", NOW);
                            return CompletableFuture.supplyAsync(
                                            () -> report(one, "something: else"))
                                    .orTimeout(1, TimeUnit.MINUTES)
                                    .join();
                        });
        assertThat(STORE.effectiveConfig(next)).isPresent();
        assertThat(STORE.effectiveConfig(hash)).isPresent();
    }

    @Test
    void aBridgeKeepsNoEffectiveConfiguration() {
        byte[] body = "bridge: {}\n".getBytes(StandardCharsets.UTF_8);
        AgentId id = registered();
        AgentReports.effectiveConfig(STORE, id, ConfigHash.of(body), body, "text/yaml", NOW);
        AgentReports.describe(STORE, id, AgentKind.BRIDGE, description(Map.of()), "token:1", NOW);
        assertThat(read(id).reported().effectiveConfig()).isEmpty();
        assertThat(
                        AgentReports.effectiveConfig(
                                STORE, id, ConfigHash.of(body), body, "text/yaml", NOW))
                .isFalse();
    }

    @Test
    void theSyncStateFollowsStatusAndFailedMark() {
        AgentId id = registered();
        ConfigHash hash = new ConfigHash("ab".repeat(32));
        desire(id, hash);
        assertThat(read(id).assignment().sync()).isEqualTo("pending");
        AgentReports.remoteConfig(
                STORE,
                id,
                new Reported.RemoteConfig(Optional.of(hash), RemoteConfigStatus.APPLIED, "", NOW));
        assertThat(read(id).assignment().sync()).isEqualTo("in_sync");
        assertThat(read(id).reported().remoteConfig())
                .contains(
                        new Reported.RemoteConfig(
                                Optional.of(hash), RemoteConfigStatus.APPLIED, "", NOW));

        AgentReports.failed(STORE, id, new ConfigHash("cd".repeat(32)));
        assertThat(read(id).assignment().sync()).isEqualTo("in_sync");
        AgentReports.failed(STORE, id, hash);
        assertThat(read(id).assignment().sync()).isEqualTo("failed");
        assertThat(STORE.requestResync(id, NOW)).isTrue();
        assertThat(read(id).assignment().sync()).isEqualTo("in_sync");
    }

    @Test
    void keepsErrorAndCauseOfTheFailedHashWhenTheSupervisorRollsBack() {
        AgentId id = registered();
        ConfigHash hash = new ConfigHash("ab".repeat(32));
        ConfigFailure failure = new ConfigFailure(hash, "Error: no disk", NOW);
        desire(id, hash);
        STORE.write(id, List.of(new AgentWrite.Failed(failure)), NOW);
        AgentReports.remoteConfig(
                STORE,
                id,
                new Reported.RemoteConfig(
                        Optional.of(new ConfigHash("cd".repeat(32))),
                        RemoteConfigStatus.APPLIED,
                        "",
                        NOW.plusSeconds(30)));

        assertThat(read(id).assignment().offer().failure()).contains(failure);
        assertThat(
                        DATABASE.database()
                                .list(
                                        "SELECT cause FROM agent_listing WHERE agent_id = ?",
                                        parameters -> parameters.uuid(id.uuid()),
                                        row -> row.text("cause")))
                .containsExactly("no disk");

        assertThat(STORE.requestResync(id, NOW)).isTrue();
        assertThat(read(id).assignment().offer().failure()).isEmpty();
    }

    @Test
    void aCollectorThatCrashesAgainAndAgainKeepsItsReasonWhileItStarts() {
        AgentId id = registered();
        String starts = "{\"healthy\":false,\"status\":\"StatusStarting\"}";

        assertThat(healthCause(id, false, starts)).isEqualTo("starting");
        assertThat(healthCause(id, false, "{\"healthy\":false,\"lastError\":\"no disk\"}"))
                .isEqualTo("no disk");
        assertThat(healthCause(id, false, starts)).isEqualTo("no disk");
        assertThat(healthCause(id, true, "{\"healthy\":true}")).isEmpty();
        assertThat(healthCause(id, false, starts)).isEqualTo("starting");
    }

    @Test
    void reportsThatAreWrittenTogetherLeaveTheSameReason() {
        AgentId id = registered();
        AgentWrite starts = health(false, "{\"healthy\":false,\"status\":\"StatusStarting\"}");
        AgentWrite crashes = health(false, "{\"healthy\":false,\"lastError\":\"no disk\"}");
        AgentWrite runs = health(true, "{\"healthy\":true}");

        assertThat(healthCause(id, List.of(crashes, starts))).isEqualTo("no disk");
        assertThat(healthCause(id, List.of(starts, starts))).isEqualTo("no disk");
        assertThat(healthCause(id, List.of(runs, starts))).isEqualTo("starting");
    }

    private static AgentWrite health(boolean healthy, String tree) {
        return new AgentWrite.Health(healthy, Json.read(tree));
    }

    private static String healthCause(AgentId id, boolean healthy, String tree) {
        return healthCause(id, List.of(health(healthy, tree)));
    }

    private static String healthCause(AgentId id, List<AgentWrite> reports) {
        assertThat(STORE.write(id, reports, NOW)).isTrue();
        return DATABASE.database()
                .one(
                        "SELECT health_cause FROM agents WHERE id = ?",
                        parameters -> parameters.uuid(id.uuid()),
                        row -> row.text("health_cause"))
                .orElseThrow();
    }

    private static void desire(AgentId id, ConfigHash hash) {
        DATABASE.database()
                .update(
                        """
                        UPDATE agents SET assigned_config_hash = ?, desired_config_hash = ?
                        WHERE id = ?
                        """,
                        parameters -> parameters.text(hash.hex()).text(hash.hex()).uuid(id.uuid()));
    }

    private static Reported.Components storeComponents(
            AgentId id, ConfigHash reported, Map<String, List<String>> components) {
        assertThat(AgentReports.components(STORE, id, reported, components, NOW)).isTrue();
        return read(id).reported().components().orElseThrow();
    }

    @Test
    void equalComponentSetsAreOneWhateverTheirAgentsCallThem() {
        Map<String, List<String>> set =
                Map.of("receivers", List.of("nop", "otlp"), "exporters", List.of("debug"));
        Map<String, List<String>> same =
                Map.of("exporters", List.of("debug"), "receivers", List.of("otlp", "nop"));

        Reported.Components one = storeComponents(registered(), new ConfigHash("0102"), set);
        Reported.Components other = storeComponents(registered(), new ConfigHash("0304"), same);

        assertThat(one.reported()).isEqualTo(new ConfigHash("0102"));
        assertThat(other.reported()).isEqualTo(new ConfigHash("0304"));
        assertThat(other.set()).isEqualTo(one.set());
        assertThat(STORE.components(one.set())).contains(set);
        assertThat(
                        AgentReports.components(
                                STORE,
                                new AgentId(UuidV7.create(NOW)),
                                new ConfigHash("0102"),
                                set,
                                NOW))
                .isFalse();
    }

    @Test
    void noAgentChangesTheComponentSetOfAnotherThatIsCalledTheSame() {
        ConfigHash name = new ConfigHash("aabb");
        Map<String, List<String>> wrong = Map.of("receivers", List.of("nop"));
        Map<String, List<String>> right = Map.of("receivers", List.of("nop", "otlp"));
        AgentId early = registered();
        AgentId honest = registered();
        AgentId late = registered();

        Reported.Components first = storeComponents(early, name, wrong);
        Reported.Components second = storeComponents(honest, name, right);
        storeComponents(late, name, wrong);
        // Nor is the name of a stored set a way to overwrite it.
        storeComponents(late, second.set(), wrong);

        assertThat(STORE.components(first.set())).contains(wrong);
        assertThat(read(honest).reported().components()).contains(second);
        assertThat(STORE.components(second.set())).contains(right);
        assertThat(STORE.components(name)).isEmpty();
    }

    @Test
    void eventsComeNewestFirstAndGoWithTheirAgent() {
        AgentId id = registered();
        for (String type : List.of("first", "second", "third")) {
            STORE.addEvent(new AgentEvent(id, NOW, type, "info", type, Value.emptyMapping()));
        }
        assertThat(AgentEvents.latest(STORE, id, 2))
                .extracting(AgentEvent::type)
                .containsExactly("third", "second");
        Optional<Long> second = Optional.of(STORE.events(id, Optional.empty(), 2).getLast().id());
        assertThat(STORE.events(id, second, 10))
                .extracting(stored -> stored.event().type())
                .containsExactly("first");
        assertThat(STORE.events(registered(), second, 10)).isEmpty();
        assertThat(STORE.delete(id)).isTrue();
        assertThat(STORE.delete(id)).isFalse();
        assertThat(AgentEvents.latest(STORE, id, 10)).isEmpty();
        STORE.addEvent(new AgentEvent(id, NOW, "late", "info", "late", Value.emptyMapping()));
        assertThat(AgentEvents.latest(STORE, id, 10)).isEmpty();
    }

    @Test
    void severalAgentsAreReadAtOnce() {
        AgentId one = registered();
        AgentId other = registered();
        assertThat(STORE.findAll(List.of(one, other, new AgentId(UuidV7.create(NOW)))))
                .extracting(Agent::id)
                .containsExactlyInAnyOrder(one, other);
        assertThat(STORE.findAll(List.of())).isEmpty();
    }
}
