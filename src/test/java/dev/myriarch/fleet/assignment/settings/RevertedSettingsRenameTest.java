package dev.myriarch.fleet.assignment.settings;

import static dev.myriarch.fleet.assignment.settings.RevertedSettingsTest.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit is written as {@code old>new}, and several are joined by {@code ;}. */
class RevertedSettingsRenameTest {
    private static final String GOOD =
            """
            extensions: {basicauth/a: {user: ann}, basicauth/b: {user: bob}}
            receivers:
              hostmetrics: {collection_interval: 60s, scrapers: {load: {}, cpu: {}}}
              filelog/app: {include: [/app.log], start_at: end}
              filelog/db: {include: [/db.log], start_at: end, max_log_size: 1MiB}
            processors: {batch: {}, redaction: {summary: silent}, memory_limiter: {limit_mib: 400}}
            exporters:
              otlphttp: {endpoint: prod.example.com, auth: {authenticator: basicauth/a}}
              loadbalancing: {timeout: 5s}
            connectors: {routing: {default_pipelines: [logs/out]}}
            service:
              extensions: [basicauth/a, basicauth/b]
              pipelines:
                metrics/host: {receivers: [hostmetrics], processors: [memory_limiter, batch], exporters: [otlphttp]}
                logs/in: {receivers: [filelog/app, filelog/db], exporters: [routing]}
                logs/out: {receivers: [routing], processors: [redaction, batch], exporters: [loadbalancing, otlphttp]}
                logs/raw: {receivers: [routing], exporters: [loadbalancing]}
            """;

    private static final String ADD_SAMPLER =
            "processors: {>processors: {probabilistic_sampler: {sampling_percentage: 1}, "
                    + ";exporters: [routing]>processors: [probabilistic_sampler], exporters: [routing]";

    private static final List<String> BAD_CHANGES =
            List.of(
                    "60s>1s",
                    ", cpu: {}>",
                    "prod.>staging.",
                    "[/app.log], start_at: end>[/app.log], start_at: beginning",
                    ", max_log_size: 1MiB>",
                    "batch: {}>batch: {send_batch_size: 1}",
                    "authenticator: basicauth/a>authenticator: basicauth/b",
                    "[basicauth/a, basicauth/b]>[basicauth/a]",
                    "[logs/out]>[logs/raw]",
                    "[memory_limiter, batch]>[batch, memory_limiter]",
                    "[redaction, >[;redaction: {summary: silent}, >",
                    "[filelog/app, filelog/db]>[filelog/db]",
                    "[otlphttp]>[loadbalancing]",
                    ADD_SAMPLER);

    private static final List<String> UNRELATED_CHANGES =
            List.of(
                    "400>800",
                    "5s>9s",
                    "bob>eve",
                    "scrapers: >root_path: /host, scrapers: ",
                    "[/db.log]>[/db.log, /db.err]",
                    "receivers:\n>receivers:\n  filelog/new: {include: [/new.log]}\n",
                    "receivers:\n>receivers:\n  redis: {collection_interval: 1s}\n");

    private static final List<String> RENAMES =
            List.of(
                    "hostmetrics>host_metrics",
                    "otlphttp>otlp_http/backend",
                    "loadbalancing>load_balancing",
                    "filelog/app>file_log/z",
                    "filelog/db>filelog/y",
                    "basicauth/a>basicauth/z",
                    "basicauth/b>basicauth/y",
                    "memory_limiter>memory_limiter/all",
                    "redaction>redaction/pii",
                    "probabilistic_sampler>probabilistic_sampler/cost",
                    "routing>routing/tenant",
                    "metrics/host>metrics",
                    "logs/in>logs/z",
                    "logs/out>logs/y",
                    "logs/raw>logs/x");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    60s>1s                   | hostmetrics>host_metrics        | receivers::host_metrics::collection_interval
                    60s>1s                   | hostmetrics>hostmetrics/system  | receivers::hostmetrics/system::collection_interval
                    60s>1s                   | hostmetrics>system              | receivers::system::collection_interval
                    60s>1s                   | collection_interval>interval    | receivers::hostmetrics::interval
                    60s>1s                   | hostmetrics>host_metrics;1s>30s | ''
                    prod.>staging.           | otlphttp>otlp_http              | exporters::otlp_http::endpoint
                    prod.>staging.           | endpoint>logs_endpoint          | exporters::otlphttp::logs_endpoint
                    prod.>staging.           | staging.>prod.;timeout: 5s>endpoint: staging.example.com | exporters::loadbalancing::endpoint
                    [redaction, >[           | logs/out>logs                   | service::pipelines::logs::processors
                    hostmetrics>host_metrics | host_metrics>hostmetrics;5s>9s  | ''
                    , cpu: {}>;hostmetrics>host_metrics | host_metrics>hostmetrics;60s>90s | receivers::hostmetrics::scrapers::cpu
                    , max_log_size: 1MiB>    | filelog/db: {include: [/db.log], start_at: end}>;, filelog/db> | ''
                    """)
    void namesTheSettingWhereTheLaterCommitHasIt(String change, String commit, String expected) {
        String bad = edit(GOOD, List.of(change));

        assertThat(String.join(" ", remaining(bad, edit(bad, List.of(commit)))))
                .isEqualTo(expected);
    }

    @Test
    void addedSamplerRemainsUnderAnotherName() {
        String bad = edit(GOOD, List.of(ADD_SAMPLER));

        assertThat(remaining(bad, bad.replace("_sampler", "_sampler/cost")))
                .contains("processors::probabilistic_sampler/cost::sampling_percentage");
    }

    @Test
    void renameThatWasItselfRevertedRemains() {
        String bad = GOOD.replace("hostmetrics", "host_metrics");

        assertThat(remaining(bad, bad.replace("host_metrics", "host_metrics/a"))).isNotEmpty();
    }

    @Test
    void removedSettingRemainsWhenANewComponentTakesTheOldName() {
        assertThat(
                        RevertedSettings.remaining(
                                yaml("exporters: {otlp: {endpoint: a, timeout: 1m}}"),
                                yaml("exporters: {otlp: {endpoint: a}}"),
                                yaml(
                                        "exporters: {otlp: {endpoint: b, timeout: 1m}, otlp_grpc/a: {endpoint: a}}")))
                .containsExactly("exporters::otlp_grpc/a");
    }

    @Test
    void sectionWithTooManyRenamesCountsAsRemaining() {
        String good =
                IntStream.range(0, 501)
                        .mapToObj("nop/old%d: {}"::formatted)
                        .collect(Collectors.joining(", ", "a: 1\nreceivers: {", "}"));

        assertThat(
                        RevertedSettings.remaining(
                                yaml(good),
                                yaml(good.replace("a: 1", "a: 2")),
                                yaml(good.replace("old", "new"))))
                .containsExactly("receivers");
    }

    @Test
    void renamesAndUnrelatedChangesHideNeitherTheChangeNorItsRevert() {
        Random random = Seeds.random();
        for (int round = 0; round < 500; round++) {
            List<String> changes = some(random, BAD_CHANGES, 1 + random.nextInt(3));
            List<String> commits = some(random, UNRELATED_CHANGES, random.nextInt(4));
            commits.addAll(some(random, RENAMES, random.nextInt(RENAMES.size() + 1)));
            String bad = edit(GOOD, changes);
            String partlyFixed = edit(GOOD, changes.subList(0, 1));

            assertThat(remaining(bad, edit(partlyFixed, commits)))
                    .as("the first of %s, then %s", changes, commits)
                    .isNotEmpty();
            assertThat(remaining(bad, edit(GOOD, commits)))
                    .as("git revert of %s, then %s", changes, commits)
                    .isEmpty();
        }
    }

    private static List<String> remaining(String bad, String later) {
        return RevertedSettings.remaining(yaml(GOOD), yaml(bad), yaml(later));
    }

    private static List<String> some(Random random, List<String> edits, int count) {
        List<String> shuffled = new ArrayList<>(edits);
        Collections.shuffle(shuffled, random);
        return new ArrayList<>(shuffled.subList(0, count));
    }

    private static String edit(String config, List<String> edits) {
        String edited = config;
        for (String edit : edits) {
            for (String replacement : edit.split(";", -1)) {
                String[] sides = replacement.split(">", 2);
                edited = edited.replace(sides[0], sides[1]);
            }
        }
        return edited;
    }
}
