package dev.myriarch.myrctl.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpSize;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.pipeline.PipelineCase.Input;
import dev.myriarch.platform.gen.view.FleetFlowView;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each change here drops half of 200 equal records, unless the test says otherwise. */
final class SavingEstimatorTest {
    private static final List<Value> SAMPLE = logs(200);
    private static final double RECORD_BYTES = OtlpSize.of(SAMPLE.getFirst()) / 200.0;
    private static final String ONE =
            "logs: {receivers: [in], processors: [PROCESSORS], exporters: [out]}";
    private static final String SHARED =
            ONE + ", logs/audit: {receivers: [audit], exporters: [out]}";

    /** 100 records a second, each as large as those of the sample: 8.64 GB a day. */
    private static final String MEASURED =
            """
            {kind: exporter, id: out, bytes: {perSecond: 100000},
             signals: [{signal: logs, sent: 100, bytes: {perSecond: 100000}}]}\
            """;

    private static final String RECEIVER =
            ", {kind: receiver, id: in, signals: [{signal: logs, accepted: 20}]}";

    /** Of 1000 bytes each. */
    private static List<Value> logs(int count) {
        String record = "{\"body\": {\"stringValue\": \"%s\"}}".formatted("x".repeat(987));
        return List.of(
                Json.read(
                        "{\"resourceLogs\": [{\"scopeLogs\": [{\"logRecords\": [%s]}]}]}"
                                .formatted(String.join(",", Collections.nCopies(count, record)))));
    }

    private static Value yaml(String text) {
        return YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue();
    }

    private static Value config(String pipelines, String processors) {
        return yaml(
                "{connectors: {forward: {}}, service: {pipelines: {%s}}}"
                        .formatted(pipelines.replace("PROCESSORS", processors)));
    }

    private static SampleReplay replay(boolean isProcessed, Value before, Value after) {
        List<String> passed =
                isProcessed ? Pipelines.forReplay(before).get("logs").processors() : List.of();
        return new SampleReplay(
                new Input.Tapped(
                        "logs",
                        isProcessed,
                        "web-1",
                        SampleReplay.digests(passed, before),
                        Optional.empty(),
                        SAMPLE),
                before,
                after,
                Set.of());
    }

    private static PipelineOutput output(Map<String, Integer> records) {
        Map<String, PipelineOutput.Exported> exporters = new HashMap<>();
        records.forEach((id, count) ->
                exporters.put(
                        id,
                        new PipelineOutput.Exported(
                                List.of(), 0, CapturedData.NOTHING, logs(count))));
        return new PipelineOutput(
                exporters,
                List.of(),
                List.of(),
                new PipelineOutput.Inputs(CapturedData.NOTHING, List.of(), List.of()));
    }

    private static SampleEffect halved(String pipelines, String processors) {
        return new SampleEffect(
                "test",
                replay(
                        true,
                        config(pipelines, processors),
                        config(pipelines, processors + "filter")),
                output(Map.of("out", 200)),
                output(Map.of("out", 100)));
    }

    private static FleetTraffic traffic(String components) {
        return new FleetTraffic.Reported(
                new FleetFlowView(
                        yaml("{agentsReporting: 3, components: [%s]}".formatted(components))));
    }

    private static EstimateReport report(FleetTraffic traffic, SampleEffect... effects) {
        return new EstimateReport(
                SavingEstimator.estimate("web", List.of(effects), _ -> traffic).stream().toList());
    }

    @Test
    void scaleSaysHowOftenTheFleetReceivesTheSample() {
        SavingEstimator.Scale unknown =
                SavingEstimator.scale(halved(ONE, ""), new FleetTraffic.Unknown("no server"));

        assertThat(
                        SavingEstimator.scale(halved(ONE, ""), traffic(MEASURED))
                                .samplesPerSecond()
                                .orElseThrow())
                .isCloseTo(0.5, within(0.001));
        assertThat(unknown.samplesPerSecond()).isEmpty();
        assertThat(unknown.notes()).containsExactly("no volume a day: no server");
    }

    @Test
    void shareOfTheSampleIsAppliedToTheBytesOfTheExporter() {
        EstimateReport report = report(traffic(MEASURED), halved(ONE, ""));

        assertThat(RECORD_BYTES).isCloseTo(1000, within(0.1));
        assertThat(report.text())
                .isEqualTo(
                        """

                        estimate for fleet web, pipeline logs:
                          out: saves about 4.32 GB a day, 50% of the pipeline's 8.64 GB
                          basis: 200 records (200 kB) from 1 host (web-1), sampled after the processors; current rates of 3 agents; uncompressed
                          note: with a sample of this size, the saving for out can be off by 14% by chance; tap with a higher --max-records
                        """);
        assertThat(Json.write(report.toValue()))
                .contains("\"beforeBytesPerDay\":8640000000", "\"upperLimit\":false");
    }

    @Test
    void withoutRatesOnlyTheShareIsGivenWithTheReason() {
        Map.of(
                        new FleetTraffic.Unknown("not signed in"),
                        "not signed in",
                        new FleetTraffic.Reported(new FleetFlowView(yaml("{agentsReporting: 0}"))),
                        "no agent of the fleet reports",
                        traffic("{kind: exporter, id: out, signals: [{signal: logs, sent: 100}]}"),
                        "the fleet reports no bytes",
                        traffic(MEASURED.replace("sent: 100", "sent: 0")),
                        "out sends no logs")
                .forEach((traffic, reason) ->
                        assertThat(report(traffic, halved(ONE, "")).text())
                                .contains(
                                        "out: saves about 50% of the pipeline's bytes",
                                        "no volume a day: " + reason)
                                .doesNotContain("GB"));
    }

    @Test
    void bytesOfOtherSignalsAndOfSomeAgentsAreNotTakenForThePipelines() {
        for (String bytes : List.of("", ", bytes: {perSecond: 5, unmeasuredAgents: 2}")) {
            FleetTraffic traffic =
                    traffic(
                            "{kind: exporter, id: out, bytes: {perSecond: 900000}, signals: [{signal: logs, sent: 100%s}]}"
                                    .formatted(bytes));

            assertThat(report(traffic, halved(ONE, "")).text())
                    .contains("saves about 4.32 GB a day", "derived from its records");
        }
    }

    @Test
    void bytesOfAnotherPipelineAreNotCounted() {
        assertThat(report(traffic(MEASURED + RECEIVER), halved(SHARED, "batch, ")).text())
                .contains("saves about 864 MB a day", "out also gets logs/audit");
    }

    @Test
    void sharedExporterGivesAnUpperLimitIfProcessorsMayHaveDroppedRecords() {
        assertThat(report(traffic(MEASURED + RECEIVER), halved(SHARED, "filter/old, ")).text())
                .contains("saves up to 864 MB a day");
        assertThat(
                        report(
                                        traffic(MEASURED + RECEIVER.replace("20", "5000")),
                                        halved(SHARED, "filter/old, "))
                                .text())
                .contains("saves up to 4.32 GB a day");
    }

    @Test
    void pipelineBehindAConnectorSharesItsExporterOnlyIfItHasOtherInput() {
        String own =
                "logs: {receivers: [in], exporters: [forward]}, logs/next: {receivers: [forward], exporters: [out]}";

        assertThat(SavingEstimator.sharing(Pipelines.forReplay(config(own, "")), "logs", "out"))
                .isEmpty();
        assertThat(
                        SavingEstimator.sharing(
                                Pipelines.forReplay(config(own, "")), "logs/next", "out"))
                .isEmpty();
        assertThat(
                        SavingEstimator.sharing(
                                Pipelines.forReplay(
                                        config(
                                                own
                                                        + ", logs/b: {receivers: [b], exporters: [forward]}",
                                                "")),
                                "logs",
                                "out"))
                .containsExactly("logs/b");
        assertThat(
                        SavingEstimator.sharing(
                                Pipelines.forReplay(
                                        config(
                                                own.replace("[forward], exp", "[forward, b], exp"),
                                                "")),
                                "logs",
                                "out"))
                .containsExactly("logs/next");
    }

    @Test
    void eachExporterHasItsOwnLineAndANewOneAddsVolume() {
        SampleEffect effect =
                new SampleEffect(
                        "test",
                        halved(ONE, "").replay(),
                        output(Map.of("out", 200, "same", 200)),
                        output(Map.of("out", 100, "same", 200, "archive", 200)));

        assertThat(report(traffic(MEASURED + RECEIVER), effect).text())
                .contains("archive: adds about 1.73 GB a day\n", "out: saves about 4.32 GB")
                .doesNotContain("same");
    }

    @Test
    void sampleWhoseRecordsDifferInSizeFromTheFleetsIsMarked() {
        String text =
                report(
                                traffic(MEASURED.replace("sent: 100", "sent: 25")),
                                halved(ONE.replace("[in]", "[in, audit]"), ""))
                        .text();

        assertThat(text)
                .contains(
                        "1000 bytes on average in the sample and 4000 in the fleet",
                        "several sources (in, audit)");
    }

    @Test
    void samplesOfSeveralHostsArePooled() {
        SampleEffect first = halved(ONE, "");
        SampleEffect second =
                new SampleEffect(
                        "other",
                        new SampleReplay(
                                new Input.Tapped(
                                        "logs",
                                        true,
                                        "web-2",
                                        Map.of(),
                                        Optional.empty(),
                                        true,
                                        List.of("the sample lacks 3 records"),
                                        SAMPLE),
                                first.replay().before(),
                                first.replay().after(),
                                Set.of()),
                        first.before(),
                        first.before());

        assertThat(report(traffic(MEASURED), first, second).text())
                .contains("25% of the pipeline's 8.64 GB", "400 records", "2 hosts (web-1, web-2)")
                .contains("note: other: the sample lacks 3 records");
    }

    @Test
    void pooledSamplesCountByTheRatesOfTheirHosts() {
        SampleEffect busy = ofHost("web-1", 10_000, 20);
        SampleEffect quiet = ofHost("web-2", 20, 200);

        assertThat(report(traffic(MEASURED), busy, quiet).text())
                .contains("saves about 7.76 GB a day, 90% of the pipeline's 8.64 GB", "400 records")
                .doesNotContain("lacks tap.recordsPerSecond");
        assertThat(report(traffic(MEASURED), busy, halved(ONE, "")).text())
                .contains("70% of the pipeline's", "lacks tap.recordsPerSecond");
    }

    private static SampleEffect ofHost(String host, double rate, int kept) {
        SampleReplay replay = halved(ONE, "").replay();
        return new SampleEffect(
                host,
                new SampleReplay(
                        new Input.Tapped("logs", true, host, Map.of(), Optional.of(rate), SAMPLE),
                        replay.before(),
                        replay.after(),
                        Set.of()),
                output(Map.of("out", 200)),
                output(Map.of("out", kept)));
    }

    @Test
    void processedSampleEntersAtTheFirstProcessorThatDiffers() {
        Value before = config(ONE, "memory_limiter, transform/a, transform/b, batch");
        Value after = config(ONE, "memory_limiter, transform/a, filter, transform/b, batch");

        assertThat(replay(true, before, after).withoutApplied(after))
                .isEqualTo(config(ONE, "memory_limiter, filter, transform/b, batch"));
        assertThat(replay(true, before, after).unseenChanges())
                .singleElement()
                .asString()
                .startsWith("the sample has already passed transform/b,");
        assertThat(replay(false, before, after).withoutApplied(after)).isEqualTo(after);
        assertThat(replay(false, before, after).unseenChanges()).isEmpty();
    }

    @Test
    void processorsThatWereAddedOrChangedSinceTheTapRunOnBothSides() {
        Input.Tapped old = replay(true, config(ONE, "transform/a"), config(ONE, "")).sample();
        Value before = config(ONE, "transform/a, filter/merged");
        Value after = config(ONE, "transform/a, filter/merged, filter/new");
        Input.Tapped older =
                new Input.Tapped(
                        "logs",
                        true,
                        "web-1",
                        Map.of("transform/a", "00000000"),
                        Optional.empty(),
                        SAMPLE);

        assertThat(new SampleReplay(old, before, after, Set.of()).withoutApplied(before))
                .isEqualTo(config(ONE, "filter/merged"));
        assertThat(new SampleReplay(older, before, after, Set.of()).withoutApplied(before))
                .isEqualTo(before);
    }

    @Test
    void changeThatTheSampleCannotShowIsNamed() {
        PipelineOutput same = output(Map.of("out", 200));
        SampleReplay replay =
                replay(true, config(ONE, "filter"), config(ONE.replace("[in]", "[other]"), ""));

        assertThat(report(traffic(MEASURED), new SampleEffect("test", replay, same, same)).text())
                .contains(
                        "no estimate, because the sample cannot show all of the change",
                        "already passed filter",
                        "the change of the receiver other is not included")
                .doesNotContain("does not change");
    }

    @Test
    void processorThatRanWithoutAnEffectLeavesTheSizeUnchanged() {
        EstimateReport report = report(traffic(MEASURED), ofHost("web-1", 10, 200));

        assertThat(report.text()).contains("the size of the sample does not change");
        assertThat(report.toValue().elementsOrEmpty().getFirst().at("partial"))
                .isEqualTo(Value.of(false));
    }

    @Test
    void changeElsewhereHasNoEstimate() {
        PipelineOutput same = output(Map.of("out", 200));
        SampleReplay replay = replay(true, config(ONE, "filter"), config(SHARED, "filter"));

        EstimateReport report =
                report(traffic(MEASURED), new SampleEffect("test", replay, same, same));

        assertThat(report.text() + report.markdown()).isEmpty();
    }
}
