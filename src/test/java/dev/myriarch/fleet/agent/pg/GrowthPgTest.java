package dev.myriarch.fleet.agent.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.notify.pg.OfflineAgentsPg;
import dev.myriarch.delivery.pipeline.pg.FleetSamplePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.delivery.version.pg.MemberVersionsPg;
import dev.myriarch.distribution.release.pg.ComponentGroupsPg;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentHeatmap;
import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.fleet.agent.AgentState;
import dev.myriarch.fleet.agent.ListPosition;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.token.EnrollmentToken;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.testing.RowsRead;
import dev.myriarch.testing.TestDatabase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * What pages and jobs ask all the time is right after any change, and reads few rows of a large
 * fleet.
 */
class GrowthPgTest {
    private static final int AGENTS = 2_000;
    private static final Instant LATER = Instant.parse("2027-01-01T00:00:00Z");
    private static final TestDatabase TEST = TestDatabase.create();
    private static final Database DATABASE = TEST.database();

    @BeforeAll
    static void fill() {
        execute(
                """
                INSERT INTO rendered_configs
                  (hash, body, components, fleet, blueprint, revision, layers, created_at, used_at)
                SELECT repeat(letter, 64), '', 'receiver/' || letter, '', '', '', '[]', now(), now()
                FROM unnest(ARRAY['a', 'b']) AS letter
                """);
        AgentPopulation.fill(DATABASE, AGENTS);
        List.of(
                        "UPDATE agents SET healthy = FALSE, health_cause = 'full' WHERE host_name ~ '[1-5]$'",
                        "UPDATE agents SET healthy = TRUE WHERE host_name LIKE '%01'",
                        "UPDATE agents SET online = (host_name NOT LIKE '%13') WHERE host_name ~ '(0|13)$'",
                        "UPDATE agents SET fleet_name = 'fleet-1' WHERE host_name LIKE '%17'",
                        "UPDATE agents SET fleet_name = NULL WHERE host_name LIKE '%16'",
                        "UPDATE agents SET assigned_config_hash = repeat('b', 64) WHERE host_name LIKE '%21'",
                        "UPDATE agents SET version = '0.170.0', credential = '' WHERE host_name LIKE '%26'",
                        "UPDATE agents SET kind = 'updater' WHERE host_name LIKE '%31'",
                        "DELETE FROM agents WHERE host_name ~ '(02|41)$'")
                .forEach(GrowthPgTest::execute);
        new AgentCountsPg(DATABASE).sumUp();
        execute("VACUUM (ANALYZE, INDEX_CLEANUP ON)");
    }

    @AfterAll
    static void close() {
        TEST.close();
    }

    private static void execute(String sql) {
        int _ = DATABASE.update(sql, Jdbc.Binder.NONE);
    }

    /** The slow way, a line for each row. */
    private static List<String> counted(String columns, String from) {
        List<String> lines =
                DATABASE.list(
                        "SELECT concat_ws(' ', %s) AS line FROM %s".formatted(columns, from),
                        Jdbc.Binder.NONE,
                        row -> row.text("line"));
        assertThat(lines).isNotEmpty();
        return lines;
    }

    private static String line(Object... values) {
        return Arrays.stream(values).map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static <T> List<T> cheaply(Function<Database, List<T>> question) {
        List<T> answer = new ArrayList<>();
        assertThat(RowsRead.during(DATABASE, each -> answer.addAll(question.apply(each))))
                .isBetween(1L, AGENTS / 6L);
        return answer;
    }

    @Test
    void troubles() {
        assertThat(cheaply(each -> new AgentStorePg(each).troubles(10, FleetScope.EVERYTHING)))
                .map(each ->
                        line(each.cause(), each.agents(), each.examples().getFirst().hostName()))
                .containsExactlyInAnyOrderElementsOf(
                        counted(
                                "cause, count(*), min(host_name)",
                                "agent_listing WHERE collector_is_troubled(kind, state) GROUP BY state, cause"));
        for (AgentState state : AgentState.values()) {
            assertThat(
                            counted(
                                    "troubled::text",
                                    "collector_is_troubled('collector', '%s') AS troubled"
                                            .formatted(state.text())))
                    .containsExactly(String.valueOf(state.isTrouble()));
        }
    }

    @Test
    void aTroubledCollectorIsWrittenOnlyWhenItsRowChanges() {
        String columns = "agent_id, state, cause, fleet, host_name";
        List<String> versions = counted("xmin", "troubled_collectors ORDER BY agent_id");

        execute("UPDATE agent_listing SET version = version WHERE host_name LIKE '%0003'");

        assertThat(counted("xmin", "troubled_collectors ORDER BY agent_id")).isEqualTo(versions);
        assertThat(counted(columns, "troubled_collectors ORDER BY agent_id"))
                .isEqualTo(
                        counted(
                                columns,
                                "agent_listing WHERE collector_is_unsettled(kind, state) ORDER BY agent_id"));
    }

    @Test
    void offlineCollectors() {
        assertThat(cheaply(each -> new OfflineAgentsPg(each).count(LATER)))
                .map(each -> line(each.name(), each.gone(), each.total()))
                .containsExactlyInAnyOrderElementsOf(
                        counted(
                                "fleet_name, count(*) FILTER (WHERE NOT online), count(*)",
                                "agents WHERE kind = 'collector' AND fleet_name <> '' GROUP BY fleet_name"));
    }

    @Test
    void whoIsOnlineIsListedAside() {
        assertThat(counted("agent_id", "online_agents"))
                .containsExactlyInAnyOrderElementsOf(counted("id", "agents WHERE online"));
    }

    @Test
    void theSweepReadsNoRowOfAnAgentThatWasHeard() {
        long online = Long.parseLong(counted("count(*)", "agents WHERE online").getFirst());

        assertThat(
                        RowsRead.by(
                                DATABASE,
                                AgentSql.STALE,
                                parameters ->
                                        parameters.instant(Instant.EPOCH).instant(Instant.EPOCH)))
                .isEqualTo(online);
    }

    /** Autovacuum does this once a minute; a new column or index would ask for 30,000 rows. */
    @Test
    void tablesThatChangeAllTheTimeAreAnalyzedBySmallSamples() {
        String busy =
                "ANY ('{agents, agent_listing, agent_events, agent_components, online_agents,"
                        + " troubled_collectors, rollout_targets}'::regclass[])";
        assertThat(
                        counted(
                                "attrelid::regclass, attname, CASE WHEN attstattarget BETWEEN 0 AND 20 THEN 'is small' END",
                                """
                                pg_attribute LEFT JOIN pg_index ON indexrelid = attrelid
                                WHERE attnum > 0 AND NOT attisdropped
                                  AND (attrelid = %1$s OR indrelid = %1$s AND indkey[attnum - 1] = 0)
                                """
                                        .formatted(busy)))
                .allSatisfy(column -> assertThat(column).endsWith("is small"));
    }

    @Test
    void agentsOfTokens() {
        UUID id = new UUID(0, 1);
        assertThat(
                        new EnrollmentTokenStorePg(DATABASE)
                                .insertIfAbsent(
                                        new EnrollmentToken(
                                                id,
                                                "myre_",
                                                "all",
                                                Map.of(),
                                                false,
                                                "",
                                                LATER,
                                                Optional.empty(),
                                                Optional.empty(),
                                                EnrollmentToken.Settings.NONE,
                                                Optional.empty()),
                                        "0".repeat(64)))
                .isTrue();
        execute("UPDATE agents SET credential = 'token:%s' WHERE host_name ~ '9.$'".formatted(id));
        new AgentCountsPg(DATABASE).sumUp();
        assertThat(cheaply(each -> new EnrollmentTokenStorePg(each).list()))
                .map(each -> line(each.agents()))
                .isEqualTo(
                        counted(
                                "count(*)",
                                "agents WHERE kind <> 'updater' AND host_name ~ '9.$'"));
    }

    @Test
    void components() {
        assertThat(cheaply(each -> new ComponentGroupsPg(each).all()))
                .map(each ->
                        line(
                                each.fleet(),
                                each.components().getFirst(),
                                each.agents(),
                                each.sample()))
                .containsExactlyInAnyOrderElementsOf(
                        counted(
                                "fleet_name, components, count(*), min(id::text)",
                                "agents JOIN rendered_configs ON hash = assigned_config_hash"
                                        + " WHERE fleet_name <> '' GROUP BY fleet_name, components"));
    }

    @Test
    void theSampleOfAFleetHasEachSetOfComponents() {
        String ids =
                cheaply(each -> new FleetSamplePg(each).of("fleet-1")).stream()
                        .map(id -> "'" + id + "'")
                        .collect(Collectors.joining(","));
        assertThat(counted("components", "agent_components WHERE agent_id IN (" + ids + ")"))
                .hasSizeLessThanOrEqualTo(10)
                .hasSameElementsAs(
                        counted("components", "agent_components WHERE fleet = 'fleet-1'"));
    }

    @Test
    void platforms() {
        assertThat(cheaply(each -> new MemberVersionsPg(each).members("fleet-1")))
                .map(each -> line(each.version(), each.agents()))
                .containsExactlyInAnyOrderElementsOf(
                        counted(
                                "version, count(*)",
                                "agents WHERE fleet_name = 'fleet-1' AND kind = 'collector'"
                                        + " GROUP BY version, os_type, non_identifying ->> 'host.arch'"));
    }

    @Test
    void anAttributeWithTheSameHashIsNotFound() {
        execute(
                "UPDATE agent_listing SET attribute_hashes = attribute_hashes"
                        + " || agent_attribute_hash('site.id', 'elsewhere') WHERE host_name = 'host-000007'");
        AgentQuery query =
                ListingCases.query("", Map.of("site.id", List.of("elsewhere")), "hostname", 1);
        assertThat(new AgentStorePg(DATABASE).list(query).total()).isZero();
    }

    @Test
    void aDeepPageAfterAPosition() {
        List<Agent> byOffset =
                new AgentStorePg(DATABASE)
                        .list(AgentQuery.all().page("hostname", 11, 1_500))
                        .items();
        Agent last = byOffset.getFirst();
        ListPosition position = new ListPosition(last.description().hostName(), last.id());
        AgentQuery next = AgentQuery.all().page("hostname", 10, 0);
        long ofTheFirstPage =
                RowsRead.during(
                        DATABASE,
                        each -> assertThat(new AgentStorePg(each).list(next).items()).hasSize(10));

        assertThat(
                        RowsRead.during(
                                DATABASE,
                                each ->
                                        assertThat(
                                                        new AgentStorePg(each)
                                                                .listAfter(next, position)
                                                                .items())
                                                .isEqualTo(byOffset.subList(1, 11))))
                .isLessThanOrEqualTo(ofTheFirstPage + 10);
    }

    @Test
    void pagesWithTheWorstFirstAreThoseOfTheSortedFleet() {
        AgentStorePg store = new AgentStorePg(DATABASE);
        for (AgentQuery query :
                List.of(
                        AgentQuery.all(),
                        AgentQuery.ofKinds(List.of("collector")),
                        AgentQuery.all().with("fleet", List.of("fleet-1")))) {
            List<AgentId> sorted = store.matching(query.page("state", 1, 0));
            List<AgentId> paged = new ArrayList<>();
            for (int offset = 0; offset < sorted.size() + 170; offset += 170) {
                store.list(query.page("state", 170, offset))
                        .items()
                        .forEach(agent -> paged.add(agent.id()));
            }
            assertThat(paged).isNotEmpty().isEqualTo(sorted);
            assertThat(store.map(query, 30).cells())
                    .map(AgentHeatmap.Cell::id)
                    .isEqualTo(sorted.subList(0, 30));
        }
    }

    @Test
    void theFirstPageWithTheWorstFirstReadsLittleBesidesTheCounts() {
        AgentQuery query =
                AgentQuery.all().with("state", List.of("unhealthy", "ok")).page("state", 5, 0);
        long counts = Long.parseLong(counted("count(*)", "agent_counts").getFirst());

        assertThat(
                        RowsRead.during(
                                DATABASE,
                                each ->
                                        assertThat(new AgentStorePg(each).list(query).items())
                                                .hasSize(5)))
                .isLessThan(2 * counts + AGENTS / 10);
    }

    @Test
    void theWorstFirstReadLittleWhileARolloutGoesThroughTheHostNames() {
        try (TestDatabase own = TestDatabase.create()) {
            Database database = own.database();
            AgentPopulation.fill(database, AGENTS);
            String threeQuartersHaveIt =
                    """
                    UPDATE agents SET kind = 'collector', online = TRUE, healthy = TRUE, fleet_name = 'all',
                      assigned_config_hash = repeat('b', 64), failed_config_hash = NULL,
                      desired_config_hash = repeat(CASE WHEN host_name < 'host-001500' THEN 'b' ELSE 'a' END, 64),
                      remote_config_hash = repeat('b', 64), remote_config_status = 'applied', config_proof = 'unknown'
                    """;
            assertThat(database.update(threeQuartersHaveIt, Jdbc.Binder.NONE)).isEqualTo(AGENTS);
            new AgentCountsPg(database).sumUp();
            int _ = database.update("VACUUM (ANALYZE, INDEX_CLEANUP ON)", Jdbc.Binder.NONE);
            AgentQuery query = AgentQuery.ofKinds(List.of("collector")).page("state", 5, 0);

            long read =
                    RowsRead.during(
                            database,
                            each -> {
                                AgentStorePg store = new AgentStorePg(each);
                                assertThat(store.list(query).items()).hasSize(5);
                                assertThat(store.map(query, 5).cells())
                                        .map(AgentHeatmap.Cell::state)
                                        .containsOnly(AgentState.WAITING);
                            });

            long counts = RowsRead.by(database, "SELECT * FROM agent_counts", Jdbc.Binder.NONE);
            assertThat(read).isLessThan(4 * counts + AGENTS / 20);
        }
    }

    @Test
    void fleetsThatNeedARollout() {
        assertThat(cheaply(each -> List.copyOf(new RolloutViewsPg(each).fleetsWithOpenConfigs())))
                .containsExactlyInAnyOrderElementsOf(
                        counted(
                                "fleet_name",
                                "agents WHERE fleet_name <> '' AND assigned_config_hash <> COALESCE(desired_config_hash, '') GROUP BY fleet_name"));
    }
}
