package dev.myriarch.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.blueprint.render.RenderRequest.AgentContext;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentCheck;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the simulator's self-telemetry with requests recorded from real collectors. */
final class SelfTelemetryReportsTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/sim/self-telemetry");
    private static final String KEY = "Bearer ${env:KEY}";
    private static final String ACCEPTED = "otelcol_receiver_accepted_log_records";
    private static final String SENT = "otelcol_exporter_sent_log_records";
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    @ParameterizedTest
    @CsvSource({
        "0.149,healthy",
        "0.149,401",
        "0.149,unreachable",
        "0.164,healthy",
        "0.164,401",
        "0.164,unreachable",
        "0.164,memory"
    })
    void reportsHaveTheRecordedSeriesAndLogFields(String version, String trouble)
            throws IOException {
        PlayedSupervisor played =
                started(
                        version + ".0",
                        config(
                                true,
                                trouble.equals("401") ? "Bearer old" : KEY,
                                trouble.equals("memory") ? "memory_limiter, batch" : "batch"));
        if (trouble.equals("unreachable")) {
            played.supervisor.stallExports(Instant.MAX);
        } else if (trouble.equals("memory")) {
            played.pass(INTERVAL.plusSeconds(1));
            played.supervisor.trouble(played.now, Duration.ofHours(1));
        }
        played.pass(INTERVAL.plusSeconds(1));

        SimEffect.Telemetry last = reports(played).getLast();
        assertThat(forms(last.metrics())).isEqualTo(forms(recorded(version, trouble, "metrics")));
        if (trouble.equals("healthy")) {
            assertThat(last.logs()).isEmpty();
        } else if (!trouble.equals("memory")) {
            assertThat(logs(last.logs().orElseThrow()))
                    .hasSize(1)
                    .isSubsetOf(logs(recorded(version, trouble, "logs")));
        }
    }

    @Test
    void aReceiverThatScrapesHalfAsOftenHasHalfTheItems() {
        assertThat(scraped("60s")).isPositive().isEqualTo(scraped("30s") / 2);
    }

    private static double scraped(String interval) {
        Value config =
                Json.read(
                        """
                        {"receivers": {"hostmetrics": {"collection_interval": "%s"}},
                         "service": {"pipelines": {"metrics": {"receivers": ["hostmetrics"]}},
                           "telemetry": {"metrics": {"readers": [{"periodic": {"exporter": {"otlp": {"endpoint": "/otlp/v1/metrics"}}}}]}}}}
                        """
                                .formatted(interval));
        return TelemetryPlan.of(config, config).orElseThrow().receivers().getFirst().in();
    }

    @Test
    void sendsNothingUnlessTheConfigurationAsksForIt() {
        PlayedSupervisor played = started("0.149.0", config(false, KEY, "batch"));

        played.pass(Duration.ofMinutes(5));

        assertThat(reports(played)).isEmpty();
    }

    @Test
    void reportsAtEachIntervalAndAtAStopAndCountsAgainAfterARestart() {
        PlayedSupervisor played = started("0.149.0", config(true, KEY, "batch"));
        played.pass(Duration.ofSeconds(100));
        played.hears(PlayedSupervisor.offer(config(true, KEY, "memory_limiter")));
        played.pass(INTERVAL.plusSeconds(1));

        List<Long> accepted = reports(played).stream().map(each -> value(each, ACCEPTED)).toList();

        assertThat(accepted).hasSize(5);
        assertThat(accepted.subList(0, 4)).isSorted().doesNotHaveDuplicates();
        assertThat(accepted.getLast()).isPositive().isLessThan(accepted.get(1));
    }

    @Test
    void queuedDataIsDeliveredAfterAnOutageAndRejectedDataIsNot() {
        PlayedSupervisor played = started("0.149.0", config(true, KEY, "batch"));
        played.supervisor.stallExports(played.now.plusSeconds(45));
        played.pass(Duration.ofSeconds(61));
        SimEffect.Telemetry recovered = reports(played).getLast();
        played.supervisor.rejectExports(played.now.plusSeconds(45));
        played.pass(INTERVAL);

        assertThat(value(recovered, SENT)).isEqualTo(value(recovered, ACCEPTED));
        assertThat(value(reports(played).getLast(), SENT)).isEqualTo(value(recovered, SENT));
        assertThat(value(reports(played).getLast(), "otelcol_exporter_send_failed_log_records"))
                .isPositive();
    }

    @Test
    void forwardConnectorPassesOnWhatItsPipelinesLeave() {
        Value config =
                Json.read(
                        """
                        {"connectors": {"forward": {}},
                         "processors": {"probabilistic_sampler": {"sampling_percentage": 50}},
                         "service": {
                           "telemetry": {"metrics": {"readers": [
                             {"periodic": {"exporter": {"otlp": {"endpoint": "/otlp/v1/metrics"}}}}]}},
                           "pipelines": {
                             "logs": {"receivers": ["forward", "file_log"], "exporters": ["debug"]},
                             "logs/otlp": {"receivers": ["otlp"], "processors": ["probabilistic_sampler"],
                                           "exporters": ["forward"]}}}}
                        """);

        assertThat(TelemetryPlan.of(config, config).orElseThrow().exporters())
                .extracting(exporter -> exporter.stage().in())
                .containsExactly(40 * 0.5 + 10);
    }

    @ParameterizedTest
    @CsvSource({"batch,0", "transform/mask,0.03"})
    void contentCountersShowTheSampleAndWhetherLogsAreMasked(String processor, double masked) {
        Snapshot snapshot =
                TestRepository.empty()
                        .blueprint(
                                "base",
                                """
                                receivers: {otlp: {protocols: {http: {}}}}
                                processors: {batch: {}, transform/mask: {log_statements: ['set(log.body, "****")']}}
                                exporters: {otlp_http: {endpoint: "http://backend"}}
                                service: {pipelines: {logs: {receivers: [otlp], processors: [%s], exporters: [otlp_http]}}}
                                """
                                        .formatted(processor))
                        .object(
                                "Fleet",
                                "hosts",
                                "blueprint: base\nselfTelemetry: {enabled: true, contents: {oneIn: 4}}")
                        .snapshot();
        Value config =
                FleetRenderer.tree(
                        (RenderResult.Rendered)
                                snapshot.render(
                                        snapshot.fleets().getFirst(),
                                        new AgentContext(
                                                "", Map.of(), Map.of(), Optional.empty())));

        TelemetryPlan plan = TelemetryPlan.of(config, config).orElseThrow();

        assertThat(plan.processors())
                .filteredOn(stage -> ContentCheck.ofProcessor(stage.id()).isPresent())
                .hasSameSizeAs(ContentCheck.values())
                .allSatisfy(stage -> assertThat(stage.in()).isCloseTo(40 / 4.0, within(1e-6)))
                .filteredOn(stage -> stage.id().equals(ContentCheck.MASKED.processorId()))
                .singleElement()
                .satisfies(stage ->
                        assertThat(1 - stage.out() / stage.in()).isCloseTo(masked, within(1e-6)));
        assertThat(plan.exporters()).extracting(each -> each.stage().in()).containsExactly(40.0);
    }

    /** The pipelines of the recordings, as the server renders them. */
    private static String config(boolean selfTelemetry, String authorization, String processors) {
        String pipeline =
                "{receivers: [otlp], processors: [%s], exporters: [otlp_http/gateway]}"
                        .formatted(processors);
        Snapshot snapshot =
                TestRepository.empty()
                        .blueprint(
                                "base",
                                """
                                receivers: {otlp: {protocols: {http: {}}}}
                                processors: {batch: {}, memory_limiter: {}}
                                exporters: {otlp_http/gateway: {endpoint: "http://backend", headers: {Authorization: "%s"}}}
                                service: {pipelines: {logs: %2$s, metrics: %2$s, traces: %2$s}}
                                """
                                        .formatted(authorization, pipeline))
                        .object(
                                "Fleet",
                                "hosts",
                                "blueprint: base\nselfTelemetry: {enabled: " + selfTelemetry + "}")
                        .snapshot();
        RenderResult result =
                snapshot.render(
                        snapshot.fleets().getFirst(),
                        new AgentContext("", Map.of(), Map.of(), Optional.empty()));
        return new String(((RenderResult.Rendered) result).body(), StandardCharsets.UTF_8);
    }

    private static PlayedSupervisor started(String version, String config) {
        Behavior usual = Behavior.DEFAULT;
        Behavior behavior =
                new Behavior(
                        usual.times(),
                        usual.failures(),
                        false,
                        true,
                        false,
                        new Behavior.Data(1, KEY));
        HostGroup group =
                new HostGroup("edge", "linux", "amd64", version, false, Map.of(), behavior);
        Site site = new Site("ber01", "Berlin", "DE", "eu-central", "Europe/Berlin");
        PlayedSupervisor played =
                new PlayedSupervisor(
                        new SimulatedMachine(new UUID(1, 1), "host", "Debian", site, group),
                        PlayedSupervisor.COMPONENTS);
        played.happens(played.supervisor::opened);
        played.hears(PlayedSupervisor.offer(config));
        return played;
    }

    private static List<SimEffect.Telemetry> reports(PlayedSupervisor played) {
        return played.otherEffects.stream()
                .filter(SimEffect.Telemetry.class::isInstance)
                .map(SimEffect.Telemetry.class::cast)
                .toList();
    }

    private static ByteString recorded(String version, String trouble, String signal)
            throws IOException {
        Path file = RECORDINGS.resolve("%s-%s-%s.pb.gz".formatted(version, trouble, signal));
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return ByteString.readFrom(in);
        }
    }

    private static long value(SimEffect.Telemetry report, String name) {
        UnknownFieldSet metric =
                below(parse(report.metrics()), 1, 2, 2).stream()
                        .filter(each -> text(each, 1).equals(name))
                        .findFirst()
                        .orElseThrow();
        return below(metric, 7, 1).getFirst().getField(6).getFixed64List().getFirst();
    }

    /** For each metric: scope, type, temporality, attribute keys, and which points are zero. */
    private static Map<String, String> forms(ByteString request) {
        Map<String, String> forms = new TreeMap<>();
        for (UnknownFieldSet scope : below(parse(request), 1, 2)) {
            for (UnknownFieldSet metric : below(scope, 2)) {
                int type =
                        List.of(5, 7, 9).stream()
                                .filter(metric::hasField)
                                .findFirst()
                                .orElseThrow();
                UnknownFieldSet data = below(metric, type).getFirst();
                List<Object> points =
                        below(data, 1).stream()
                                .<Object>map(point ->
                                        List.of(
                                                keys(point, type == 9 ? 9 : 7),
                                                type != 9
                                                        && point.getField(6)
                                                                .getFixed64List()
                                                                .contains(0L),
                                                type != 9 && point.hasField(4)))
                                .toList();
                forms.put(
                        text(metric, 1),
                        List.of(
                                        text(below(scope, 1).getFirst(), 1),
                                        type,
                                        data.getField(2).getVarintList(),
                                        data.getField(3).getVarintList(),
                                        points)
                                .toString());
            }
        }
        return forms;
    }

    /** For each record: the scope's keys, the level, the message, and the key of the error. */
    private static Set<String> logs(ByteString request) {
        Set<String> forms = new TreeSet<>();
        for (UnknownFieldSet scope : below(parse(request), 1, 2)) {
            for (UnknownFieldSet record : below(scope, 2)) {
                Set<String> error = keys(record, 6);
                error.retainAll(Set.of("error", "exception.message"));
                forms.add(
                        List.of(
                                        keys(below(scope, 1).getFirst(), 3),
                                        record.getField(2).getVarintList(),
                                        text(record, 3),
                                        text(below(record, 5).getFirst(), 1),
                                        error)
                                .toString());
            }
        }
        return forms;
    }

    private static Set<String> keys(UnknownFieldSet message, int field) {
        return new TreeSet<>(below(message, field).stream().map(each -> text(each, 1)).toList());
    }

    private static String text(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList().getFirst().toStringUtf8();
    }

    /** The messages at a path of field numbers. */
    private static List<UnknownFieldSet> below(UnknownFieldSet message, int... path) {
        List<UnknownFieldSet> found = List.of(message);
        for (int field : path) {
            found =
                    found.stream()
                            .flatMap(each -> each.getField(field).getLengthDelimitedList().stream())
                            .map(SelfTelemetryReportsTest::parse)
                            .toList();
        }
        return found;
    }

    private static UnknownFieldSet parse(ByteString bytes) {
        try {
            return UnknownFieldSet.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
