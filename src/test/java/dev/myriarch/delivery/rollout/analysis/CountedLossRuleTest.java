package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.LossCounter;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import dev.myriarch.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

/** Report 0 is the first one with the change. The exporter's items never show the loss. */
final class CountedLossRuleTest {
    private static final String FINDING = "items_lost:processor:tail_sampling";
    private static final String SAMPLED =
            EffectLab.PLAIN.replace("[]", "[tail_sampling]")
                    + "processors: {tail_sampling: {num_traces: 5000}}";
    private static final Configs ADDED = new Configs(EffectLab.PLAIN, SAMPLED);
    private static final Configs EDITED = new Configs(SAMPLED, SAMPLED.replace("5000", "50"));
    private static final IntFunction<FlowFigures> CLEAN = losing(_ -> 0);
    private static final IntFunction<FlowFigures> LOSES = losing(report -> report < 0 ? 0 : 20);
    private static final IntFunction<FlowFigures> UNCOUNTED = CountedLossRuleTest::uncounted;

    private final EffectLab lab = new EffectLab();

    private static FlowFigures uncounted(int report) {
        return EffectLab.flow(100, 100);
    }

    private static FlowFigures counted(double total, double percent) {
        var components = new HashMap<>(EffectLab.flow(100, 100).components());
        components.put(
                LossCounter.TAIL_SAMPLING.key(), LossCounter.figures(total, total * percent / 100));
        return new FlowFigures(components, 100 << 20, 0);
    }

    private static IntFunction<FlowFigures> losing(IntToDoubleFunction percent) {
        return report -> counted(100, percent.applyAsDouble(report));
    }

    private static IntFunction<FlowFigures> onlyAfter(IntFunction<FlowFigures> figures) {
        return report -> (report < 0 ? UNCOUNTED : figures).apply(report);
    }

    @Test
    void failsTheHostAndSaysWhatWasLostWhereAndWhatToDo() {
        assertThat(lab.canary(EDITED, LOSES, CLEAN)).isEqualTo(FINDING);

        CheckFinding finding = lab.finding();
        assertThat(finding.severity()).isEqualTo(CheckFinding.Severity.FAIL);
        assertThat(finding.text())
                .isEqualTo(
                        "tail_sampling: 20 % of traces were dropped before their sampling decision"
                                + " (raise num_traces or shorten decision_wait)");
        assertThat(finding.measurement().orElseThrow().series().getLast().changed()).isEqualTo(20);
    }

    @Test
    void isStoredUnderACodeThatEarlierReleasesKnow() {
        lab.canary(EDITED, LOSES, CLEAN);

        String stored = AnalysisJson.writeFinding(lab.finding());

        assertThat(stored).contains("\"data_refused\"");
        assertThat(AnalysisJson.readFinding(stored).subject()).isEqualTo(lab.finding().subject());
    }

    @Test
    void failsWhateverTheNoiseAndNeverForTheShareThatTheHostLostBefore() {
        Random random = Seeds.random();
        for (int run = 0; run < 20; run++) {
            double[] totals = random.doubles(64).map(each -> Math.pow(1000, each)).toArray();
            double percent = 2 + 90 * random.nextDouble();
            IntFunction<FlowFigures> always = report -> counted(totals[report & 63], percent);

            assertThat(new EffectLab().canary(ADDED, onlyAfter(always), UNCOUNTED))
                    .isEqualTo(FINDING);
            assertThat(new EffectLab().canary(EDITED, always, CLEAN)).isEqualTo("passed");
        }
    }

    @Test
    void passesALossWithinThePolicysLimit() {
        assertThat(lab.canary(ADDED, onlyAfter(losing(_ -> 0.5)), UNCOUNTED)).isEqualTo("passed");
    }

    @Test
    void passesABurstLikeThoseBeforeTheChange() {
        IntFunction<FlowFigures> bursts =
                losing(report -> report == -9 || report == -4 || report >= 1 ? 40 : 0);

        assertThat(lab.canary(EDITED, bursts, CLEAN)).isEqualTo("passed");
    }

    @Test
    void failsALastingLossOfTheSizeOfEarlierBursts() {
        lab.canary(
                EDITED,
                losing(report -> report == -9 || report == -4 || report >= 0 ? 40 : 0),
                CLEAN);

        assertThat(lab.run(5, 0)).isEqualTo(FINDING);
    }

    @Test
    void aFixEndsTheFailureOnlyOnceItemsHaveGoneThroughTheComponent() {
        String fix = SAMPLED.replace("5000", "4000");

        assertThat(recheck(fix, LOSES)).isEqualTo(Recheck.Result.DEVIATES);
        assertThat(recheck(fix, CLEAN)).isEqualTo(Recheck.Result.RECOVERED);
        assertThat(recheck(fix, report -> counted(report < 0 ? 100 : 0, 0)))
                .isEqualTo(Recheck.Result.NO_DATA);
        assertThat(recheck(EffectLab.PLAIN, UNCOUNTED)).isEqualTo(Recheck.Result.RECOVERED);
    }

    /** Checks the finding of a failed change on a host that has run the fix since report 0. */
    private static Recheck.Result recheck(String fix, IntFunction<FlowFigures> figures) {
        var failed = new EffectLab();
        failed.canary(EDITED, LOSES, CLEAN);
        var fleet = new WrittenFleet();
        fleet.add(0, TargetStatus.SUCCEEDED, EDITED, figures);
        Analysis analysis = fleet.round(8, 0);
        Duration interval = Duration.ofSeconds(5);
        Instant changedAt = failed.finding().extent().since();
        var round =
                new RoundInput(
                        new RoundInput.Settings(
                                DataFlowRules.DEFAULT, interval, interval, RoundInput.Mode.WATCH),
                        analysis,
                        0,
                        Instant.EPOCH,
                        changedAt.plus(interval.multipliedBy(8)),
                        ServerAvailability.uninterrupted(Duration.ZERO));
        AgentId agent = WrittenFleet.id(1);
        return new Recheck(round, fleet, fleet, failed.finding()).of(agent, agent, fix, changedAt);
    }

    @Test
    void failsAnEarlierLossThatHasMoreThanDoubled() {
        assertThat(lab.canary(EDITED, losing(report -> report < 0 ? 5 : 15), CLEAN))
                .isEqualTo(FINDING);
    }

    @Test
    void passesOneOverflowAfterTheRestart() {
        assertThat(lab.canary(EDITED, losing(report -> report == 1 ? 60 : 0), CLEAN))
                .isEqualTo("passed");
    }

    @Test
    void failsOneOverflowLater() {
        assertThat(lab.canary(EDITED, losing(report -> report == 2 ? 60 : 0), CLEAN))
                .isEqualTo(FINDING);
    }

    @Test
    void failsTheLossOfTheOnlyBatch() {
        IntFunction<FlowFigures> rare = onlyAfter(report -> counted(report == 0 ? 100 : 0, 60));

        assertThat(lab.canary(ADDED, rare, UNCOUNTED)).isEqualTo(FINDING);
    }

    @Test
    void passesTheLossOfAnUnchangedComponent() {
        var other = new Configs(SAMPLED, SAMPLED.replace("include: a", "include: b"));

        assertThat(lab.canary(other, LOSES, CLEAN)).isEqualTo("passed");
    }

    @Test
    void blamesNoChangeWhenUnchangedHostsBeginToLoseToo() {
        lab.canary(EDITED, LOSES, LOSES);

        assertThat(lab.analysis().findings()).isEmpty();
    }

    @Test
    void aHostThatHasAlwaysLostExcusesNoOther() {
        assertThat(lab.canary(EDITED, LOSES, losing(_ -> 20))).isEqualTo(FINDING);
    }

    @Test
    void pausesWithoutAnEarlierCount() {
        assertThat(lab.canary(EDITED, onlyAfter(LOSES), CLEAN)).isEqualTo(FINDING);
        assertThat(lab.finding().pauses()).isTrue();
    }

    @Test
    void pausesIfAnUnchangedComponentSharesTheCounter() {
        String two = SAMPLED.replace("[tail_sampling]", "[tail_sampling, tail_sampling/b]");

        assertThat(lab.canary(new Configs(two, two.replace("5000", "50")), LOSES, CLEAN))
                .isEqualTo(FINDING);
        assertThat(lab.finding().pauses()).isTrue();
        assertThat(lab.finding().text()).endsWith("includes the unchanged tail_sampling/b");
    }

    @Test
    void ignoresACounterThatTheSettingsMakeInexact() {
        String early = SAMPLED.replace("num_traces: 5000", "sampling_strategy: span-ingest");

        assertThat(lab.canary(new Configs(SAMPLED, early), LOSES, CLEAN)).isEqualTo("passed");
    }
}
