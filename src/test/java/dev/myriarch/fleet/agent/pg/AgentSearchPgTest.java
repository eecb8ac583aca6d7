package dev.myriarch.fleet.agent.pg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.myriarch.fleet.agent.AgentCondition;
import dev.myriarch.fleet.agent.AgentFacets;
import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.SearchPattern;
import dev.myriarch.fleet.agent.search.SearchTerms;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.Scopes;
import dev.myriarch.testing.TestDatabase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The search language, from the text to the agents that PostgreSQL finds. */
class AgentSearchPgTest {
    private static final long SEED = 59;
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentStorePg STORE = new AgentStorePg(DATABASE.database());
    private static final Map<String, List<String>> BLUEPRINTS =
            Map.of(
                    "base",
                    List.of("edge-eu", "edge-us", "core"),
                    "edge",
                    List.of("edge-eu", "edge-us"),
                    "unused",
                    List.of());

    private static final String WEB = "a".repeat(64);
    private static final String PLAIN = "b".repeat(64);

    @BeforeAll
    static void fill() {
        render(WEB, "exporter/otlphttp receiver/hostmetrics receiver/nginx");
        render(PLAIN, "exporter/otlp_grpc receiver/host_metrics receiver/otlp");
        add(1, "chi-1", "0.149.0", "Chicago", "edge-us", WEB, WEB);
        // Git has removed nginx, and the rollout has not reached this agent.
        add(2, "chi-2", "0.160.0", "Chicago", "edge-us", PLAIN, WEB);
        add(3, "KÖLN-1", "0.9.1", "Köln", "edge-eu", PLAIN, PLAIN);
        add(4, "kochi-1", "v0.164.0", "KÖLN", "core", PLAIN, PLAIN);
        add(5, "lab", "nightly", "a.c (x)", "", "", "");
    }

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    chi-                                      | chi-1 chi-2 kochi-1
                    chi-*                                     | chi-1 chi-2
                    "chi-*"                                   |
                    host=*CHI-1                               | chi-1 kochi-1
                    host=chi-1 host=lab                       | chi-1 lab
                    id=*0003                                  | KÖLN-1
                    KÖLN                                      | KÖLN-1 kochi-1
                    köln                                      | KÖLN-1 kochi-1
                    host=köln-?                               | KÖLN-1
                    site.name=köln                            | KÖLN-1 kochi-1
                    site.name=CHICAGO                         | chi-1 chi-2
                    site.name=chi-1                           |
                    site.name=chi* site.name="a.c (x)"        | chi-1 chi-2 lab
                    site.name=a?c*                            | lab
                    labels.team=WEB                           | chi-1
                    -labels.team=*                            | chi-2 KÖLN-1 kochi-1 lab
                    attr.host=x                               |
                    fleet=core OR fleet=edge-eu               | KÖLN-1 kochi-1
                    fleet=CORE fleet=nothing*                 | kochi-1
                    fleet=nothing*                            |
                    fleet=*                                   | chi-1 chi-2 KÖLN-1 kochi-1
                    fleet=""                                  | lab
                    fleet!=edge-*                             | kochi-1 lab
                    version<0.160.0                           | chi-1 KÖLN-1
                    version>=0.149 version<=0.160.0           | chi-1 chi-2
                    version>9                                 |
                    version=0.164                             | kochi-1
                    blueprint=base -blueprint=edge            | kochi-1
                    blueprint=base blueprint=edge             | chi-1 chi-2 KÖLN-1
                    blueprint=unused                          |
                    component=nginx                           | chi-1 chi-2
                    component=nginxreceiver                   | chi-1 chi-2
                    component=postgresql                      |
                    exporter=nginx                            |
                    -receiver=ng*                             | KÖLN-1 kochi-1 lab
                    receiver=hostmetrics                      | chi-1 chi-2 KÖLN-1 kochi-1
                    exporter=otlp_http receiver=otlp          | chi-2
                    sync=waiting OR status=no-fleet           | chi-2 lab
                    sync="in sync" (chi-* OR fleet=core)      | chi-1 kochi-1
                    health=unknown status:online kind=collector os=* |
                    """)
    void findsWhatTheTextMeans(String text, String hosts) {
        assertThat(found(text))
                .containsExactlyInAnyOrder(hosts == null ? new String[0] : hosts.split(" ", -1));
        assertThat(listed(text, warning -> fail(warning))).isEqualTo(found(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    -maintenance=true           | chi-1 chi-2 KÖLN-1 kochi-1 lab | unknown search key maintenance
                    site.id=X                   |                | unknown search key site.id
                    labels.tier=web OR lab      | lab            | unknown search key labels.tier
                    status=gone status=no_fleet | lab            | unknown status gone
                    -sync=green lab             | lab            | unknown sync green
                    blueprint=bsae              |                | did you mean base?
                    component=ngnix             |                | did you mean nginx?
                    exporter=otlp/gw            |                | without an instance name
                    compnent:nginx              |                | did you mean component?
                    lab fleet=                  | lab            | fleet= has no value
                    """)
    void inAListAMistakeIsAWarningAndInAnActionAnError(String text, String hosts, String warning) {
        List<String> warnings = new ArrayList<>();
        assertThat(listed(text, warnings::add))
                .containsExactlyInAnyOrder(hosts == null ? new String[0] : hosts.split(" ", -1));
        assertThat(warnings).singleElement().asString().contains(warning);
        assertThatThrownBy(() -> found(text)).hasMessage(warnings.getFirst());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    component=api-gw                   | lab
                    -component=API-GW                  | chi-1 chi-2 KÖLN-1 kochi-1
                    component=api-gw component=gone    | lab
                    component=nginx component=otlp     | chi-2
                    receiver=nginx                     | chi-1 chi-2 lab
                    receiver=nginx fleet=edge-us       | chi-1 chi-2
                    host=rack-7 host=chi-1             | chi-1 lab
                    sync=nightly OR fleet=core         | kochi-1 lab
                    fleet=core                         | kochi-1
                    """)
    void inAListABuiltInKeyAlsoMatchesTheAttributeOfItsName(String text, String hosts) {
        withAttributesNamedLikeKeys(() ->
                assertThat(listed(text, warning -> fail(warning)))
                        .containsExactlyInAnyOrder(hosts.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    lab -receiver=nginx                 |                | receiver
                    host=rack-7                         |                | host
                    receiver=nginx                      | chi-1 chi-2    | receiver
                    -receiver=nginx                     | KÖLN-1 kochi-1 | receiver
                    *-1 OR host!=rack-7 fleet=""        | chi-1 KÖLN-1 kochi-1 | host
                    NOT (host=rack-7 OR chi)            | KÖLN-1         | host
                    host=rack-7 host=chi-1 host=chi-2   | chi-1 chi-2    | host
                    """)
    void anActionTakesOnlyListedAgentsThatAlsoMatchTheBuiltInKey(
            String text, String hosts, String key) {
        withAttributesNamedLikeKeys(() -> {
            List<String> warnings = new ArrayList<>();
            AgentQuery all = AgentQuery.all();
            SearchTerms strict =
                    SearchTerms.strict(STORE.vocabulary(all.fleets()), Map::of, warnings::add);
            assertThat(hosts(strict.narrow(all, text)))
                    .containsExactlyInAnyOrder(hosts == null ? new String[0] : hosts.split(" ", -1))
                    .isSubsetOf(listed(text, warning -> fail(warning)));
            assertThat(warnings).singleElement().asString().contains("write attr." + key);
            assertThat(found("attr.%s=*".formatted(key))).containsExactly("lab");
        });
    }

    private static void withAttributesNamedLikeKeys(Runnable check) {
        Map<String, String> own = Map.of("host.name", "lab", "site.name", "a.c (x)");
        Map<String, String> more = new HashMap<>(own);
        more.putAll(
                Map.of(
                        "component",
                        "api-gw",
                        "receiver",
                        "nginx",
                        "host",
                        "rack-7",
                        "sync",
                        "nightly",
                        "fleet",
                        "core"));
        describe(5, "nightly", more);
        try {
            check.run();
        } finally {
            describe(5, "nightly", own);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    compnent=nginx    | unknown search key compnent; did you mean component?
                    site.nmae=x       | did you mean site.name?
                    -team=web         | did you mean labels.team?
                    cve=1             | or one of host, id, fleet, blueprint
                    health=droping_data | did you mean dropping_data?
                    sync=green        | use one of config_failed
                    blueprint=bsae    | no blueprint matches bsae; did you mean base?
                    version<new       | new is not a version
                    fleet>a           | only version can be compared
                    component=ngnix   | no agent has the component ngnix; did you mean nginx?
                    receiver=ngnixreceiver | did you mean nginx?
                    -receiver=hostmetrcs | did you mean hostmetrics?
                    exporter=otlp/gw  | without an instance name
                    """)
    void whatIsNotUnderstoodIsAnErrorAndNoEmptyResult(String text, String message) {
        assertThatThrownBy(() -> found(text)).hasMessageContaining(message);
    }

    @Test
    void wordsAndGlobsFindTheValuesOfLabels() {
        assertThat(found("WEB")).containsExactly("chi-1");
        assertThat(found("w?b")).containsExactly("chi-1");
        assertThat(found("team OR w?")).isEmpty();

        String label = "Düren \"a\\b\" $x\n😀";
        setLabelsOfLab(StoredText.json(Map.of("site", label)));
        try {
            assertThat(found("DÜREN")).containsExactly("lab");
            AgentCondition whole = new AgentCondition.Text(SearchPattern.literal(label));
            assertThat(STORE.list(AgentQuery.all().where(List.of(whole))).total()).isEqualTo(1);
        } finally {
            setLabelsOfLab("{}");
        }
    }

    private static void setLabelsOfLab(String json) {
        DATABASE.database()
                .update(
                        "UPDATE agents SET labels = ? WHERE host_name = 'lab'",
                        parameters -> parameters.json(json));
    }

    @Test
    void keysOfHiddenFleetsAreNeitherKnownNorSuggested() {
        AgentQuery core = AgentQuery.all().within(Scopes.only(Set.of("core")));
        assertThatThrownBy(() -> search(core, "labels.team=web"))
                .hasMessageContaining("unknown search key");
        assertThatThrownBy(() -> search(core, "team=web")).hasMessageNotContaining("labels.team");
        assertThat(STORE.list(search(core, "component=ngnix")).total()).isZero();
        assertThat(STORE.list(search(core, "fleet=edge-us OR chi")).total()).isEqualTo(1);
    }

    @Test
    void aPlainValueJoinsItsParameterAndIsIgnoredByItsFacet() {
        AgentQuery query = search(AgentQuery.all().with("fleet", List.of("core")), "fleet=edge-eu");
        AgentFacets facets = STORE.facets(query);
        assertThat(facets.total()).isEqualTo(2);
        assertThat(facets.dimensions().get("fleet")).hasSize(4);
    }

    @Test
    void rangesGlobsAndAlternativesOfFleetsAndVersionsReadOnlyTheCounts() {
        AgentQuery query =
                search(
                        AgentQuery.all(),
                        "(version<0.160.0 OR fleet=c*) blueprint=base -health=starting");
        assertThat(AgentCountsPg.know(query)).isTrue();
        assertThat(STORE.list(query.page("state", 50, 0)).items()).hasSize(3);
    }

    @Test
    void operatorsFollowSetAlgebraInListTotalAndFacets() {
        List<String> terms =
                List.of(
                        "chi-*",
                        "köln",
                        "site.name=köln",
                        "labels.team=web",
                        "component=nginx",
                        "version<0.160",
                        "fleet=edge-*",
                        "blueprint=edge",
                        "sync=waiting",
                        "fleet=none*");
        Map<String, Set<String>> alone =
                terms.stream().collect(Collectors.toMap(term -> term, AgentSearchPgTest::found));
        Set<String> all = found("");
        Random random = new Random(SEED);
        for (int round = 0; round < 40; round++) {
            List<String> three = random.ints(3, 0, terms.size()).mapToObj(terms::get).toList();
            String text = "(%s OR NOT %s) -%s".formatted(three.toArray());
            Set<String> expected = new HashSet<>(all);
            expected.removeAll(alone.getOrDefault(three.get(1), Set.of()));
            expected.addAll(alone.getOrDefault(three.get(0), Set.of()));
            expected.removeAll(alone.getOrDefault(three.get(2), Set.of()));
            assertThat(found(text)).as("seed %d: %s", SEED, text).isEqualTo(expected);
            assertThat(STORE.facets(search(AgentQuery.all(), text)).total())
                    .isEqualTo(expected.size());
        }
    }

    @Test
    void postgresAndJavaAgreeOnEveryPattern() {
        int[] characters = "aAöÖσςΣß😀**?.\\[]()^$|+{-_1 ".codePoints().toArray();
        Random random = new Random(SEED);
        int matched = 0;
        for (int round = 0; round < 600; round++) {
            int[] drawn =
                    random.ints(random.nextInt(4), 0, characters.length)
                            .map(at -> characters[at])
                            .toArray();
            String text = new String(drawn, 0, drawn.length);
            SearchPattern pattern = new SearchPattern(text, random.nextBoolean());
            String value =
                    text.replace("*", "x".repeat(random.nextInt(3)))
                            .replace('ö', 'Ö')
                            .replace('Σ', 'ς')
                            .replace('.', 'y');
            boolean matches =
                    DATABASE.database()
                            .one(
                                    "SELECT ? ~ ? AS matches",
                                    parameters ->
                                            parameters
                                                    .text(value)
                                                    .text("^" + pattern.regex(".") + "$"),
                                    row -> row.bool("matches"))
                            .orElseThrow();
            assertThat(matches)
                    .as("seed %d: %s on %s", SEED, pattern, value)
                    .isEqualTo(pattern.matches(value));
            matched += matches ? 1 : 0;
        }
        assertThat(matched).isBetween(300, 599);
    }

    private static AgentQuery search(AgentQuery query, String text) {
        return SearchTerms.strict(
                        STORE.vocabulary(query.fleets()),
                        () -> BLUEPRINTS,
                        warning -> fail(warning))
                .narrow(query, text);
    }

    private static Set<String> listed(String text, Consumer<String> warnings) {
        AgentQuery all = AgentQuery.all();
        return hosts(
                SearchTerms.lenient(STORE.vocabulary(all.fleets()), () -> BLUEPRINTS, warnings)
                        .narrow(all, text));
    }

    private static Set<String> found(String text) {
        return hosts(search(AgentQuery.all(), text));
    }

    private static Set<String> hosts(AgentQuery query) {
        return STORE.list(query).items().stream()
                .map(agent -> agent.description().hostName())
                .collect(Collectors.toSet());
    }

    private static void render(String hash, String components) {
        DATABASE.database()
                .update(
                        """
                        INSERT INTO rendered_configs (hash, body, fleet, blueprint, revision, created_at, used_at, components)
                        VALUES (?, '', '', '', '', now(), now(), ?)
                        """,
                        parameters -> parameters.text(hash).text(components));
    }

    private static void describe(int number, String version, Map<String, String> attributes) {
        Map<String, String> labels = number == 1 ? Map.of("team", "web") : Map.of();
        Description description =
                new Description(Map.of("service.version", version), attributes, labels, labels, 0);
        AgentReports.describe(
                STORE,
                new AgentId(new UUID(0, number)),
                AgentKind.COLLECTOR,
                description,
                "none",
                NOW);
    }

    private static void add(
            int number,
            String host,
            String version,
            String site,
            String fleet,
            String assigned,
            String running) {
        AgentId id = new AgentId(new UUID(0, number));
        describe(number, version, Map.of("host.name", host, "site.name", site));
        AgentReports.online(STORE, id, "r1", "websocket", "10.0.0.1", NOW);
        DATABASE.database()
                .update(
                        """
                        UPDATE agents SET fleet_name = nullif(?, ''), assigned_config_hash = nullif(?, ''),
                          desired_config_hash = nullif(?, ''), remote_config_hash = nullif(?, ''),
                          remote_config_status = 'applied'
                        WHERE id = ?
                        """,
                        parameters ->
                                parameters
                                        .text(fleet)
                                        .text(assigned)
                                        .text(running)
                                        .text(running)
                                        .uuid(id.uuid()));
    }
}
