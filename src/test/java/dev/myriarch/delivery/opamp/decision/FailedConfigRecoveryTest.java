package dev.myriarch.delivery.opamp.decision;

import static dev.myriarch.delivery.opamp.decision.DecisionFixtures.NEW;
import static dev.myriarch.delivery.opamp.decision.DecisionFixtures.NOW;
import static dev.myriarch.delivery.opamp.decision.DecisionFixtures.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.decision.FailedConfigRecovery.Check;
import dev.myriarch.delivery.opamp.decision.FailedConfigRecovery.Verdict;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ReportedFields;
import dev.myriarch.fleet.agent.drift.EffectiveConfigComparator;
import dev.myriarch.fleet.agent.drift.OfferedConfig;
import dev.myriarch.lib.redaction.ConfigText;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** NEW is desired and failed at {@link DecisionFixtures#NOW}; OLD was applied before it. */
final class FailedConfigRecoveryTest {
    private static final Instant LATER = NOW.plusSeconds(30);
    private static final ConfigHash REPORT = new ConfigHash("cc".repeat(32));
    private static final ConfigHash EARLIER_REPORT = new ConfigHash("dd".repeat(32));
    private static final Reconciliation CHECK = new Reconciliation.CheckRecovery(NEW);

    @Test
    void checksOnlyAHealthyCollectorWhoseLastStatusIsAnOldFailure() {
        assertThat(decide(marked(NEW, RemoteConfigStatus.FAILED, true), LATER)).isEqualTo(CHECK);

        assertThat(
                        List.of(
                                decide(
                                        marked(NEW, RemoteConfigStatus.FAILED, true),
                                        NOW.plusSeconds(24)),
                                decide(marked(NEW, RemoteConfigStatus.FAILED, false), LATER),
                                decide(marked(NEW, RemoteConfigStatus.APPLYING, true), LATER),
                                decide(marked(OLD, RemoteConfigStatus.APPLIED, true), LATER),
                                decide(marked(OLD, RemoteConfigStatus.FAILED, true), LATER)))
                .containsOnly(Reconciliation.Owed.NOTHING);
    }

    @Test
    void offersOnceUntilTheAgentReportsApplied() {
        SessionState offered = checked(Verdict.RUNS, Optional.empty());
        SessionState failedAgain =
                after(after(offered, 8, RemoteConfigStatus.APPLYING), 9, RemoteConfigStatus.FAILED);
        SessionState nextBoot =
                after(after(offered, 8, RemoteConfigStatus.APPLIED), 9, RemoteConfigStatus.FAILED);
        Instant nextDay = LATER.plus(Duration.ofDays(1));

        assertThat(decide(offered, nextDay)).isEqualTo(Reconciliation.Owed.NOTHING);
        assertThat(decide(failedAgain, nextDay)).isEqualTo(Reconciliation.Owed.NOTHING);
        assertThat(decide(nextBoot, nextDay)).isEqualTo(CHECK);
    }

    @Test
    void repeatsACheckOnlyWhenItsResultCanDiffer() {
        assertThat(decide(checked(Verdict.NOT_STABLE, Optional.empty()), LATER))
                .isEqualTo(Reconciliation.Owed.NOTHING);
        assertThat(decide(checked(Verdict.NOT_STABLE, Optional.empty()), LATER.plusSeconds(10)))
                .isEqualTo(CHECK);
        assertThat(decide(checked(Verdict.RUNS_ANOTHER, Optional.empty()), LATER.plusSeconds(600)))
                .isEqualTo(Reconciliation.Owed.NOTHING);
        assertThat(decide(checked(Verdict.RUNS_ANOTHER, Optional.of(EARLIER_REPORT)), LATER))
                .isEqualTo(CHECK);
    }

    @Test
    void crashLoopThatIsHealthyForAMomentIsNotStable() {
        assertThat(
                        FailedConfigRecovery.isStable(
                                reported(LATER.minusSeconds(4), Optional.empty()), NEW, LATER))
                .isFalse();
        assertThat(
                        FailedConfigRecovery.isStable(
                                reported(LATER.minusSeconds(25), Optional.empty()), NEW, LATER))
                .isTrue();
    }

    /** The settings of one exporter; the report is from after a restart of the supervisor. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # applied before | failed              | reported            | runs the failed one
                    port: 1          | port: 2             | port: 2             | true
                    port: 1          | port: 2             | port: 1             | false
                    port: 1          | port: 1, ca_file: a | port: 1, ca_file: a | true
                    port: 1          | port: 1, ca_file: a | port: 1             | false
                    port: 1, ca_file: a | port: 1          | port: 1             | true
                    port: 1, ca_file: a | port: 1          | port: 1, ca_file: a | false
                    port: "${env:A}" | port: "${env:B}"    | port: 1             | false
                    port: 1          | port: "${env:B}"    | port: 1             | false
                                     | port: 2             | port: 2             | true
                                     | port: 2             | port: 1             | false
                    """)
    void tellsTheFailedConfigurationFromThePreviousOne(
            @Nullable String applied, String failed, String report, boolean runs) {
        Reported reported =
                reported(NOW, Optional.ofNullable(applied).map(_ -> proof(OLD, EARLIER_REPORT)));
        Texts texts =
                new Texts(
                        Map.of(
                                OLD,
                                Objects.requireNonNullElse(applied, ""),
                                NEW,
                                failed,
                                REPORT,
                                report));

        assertThat(FailedConfigRecovery.runs(reported, NEW, texts)).isEqualTo(runs);
    }

    @Test
    void needsNoComparisonWhenTheFailedOneWasAppliedLastOrTheReportIsUnchanged() {
        Texts none = new Texts(Map.of());

        assertThat(
                        FailedConfigRecovery.runs(
                                reported(NOW, Optional.of(proof(NEW, EARLIER_REPORT))), NEW, none))
                .isTrue();
        assertThat(
                        FailedConfigRecovery.runs(
                                reported(NOW, Optional.of(proof(OLD, REPORT))), NEW, none))
                .isFalse();
    }

    private record Texts(Map<ConfigHash, String> settings)
            implements FailedConfigRecovery.Comparisons {
        @Override
        public Optional<ConfigProof> withReport(ConfigHash offer, ConfigHash report) {
            return Optional.of(
                    EffectiveConfigComparator.compare(
                            offer,
                            OfferedConfig.of(text(offer), SecretRedactor.withoutHashes()),
                            report,
                            ConfigText.parse(text(report))));
        }

        @Override
        public boolean contains(ConfigHash whole, ConfigHash part) {
            return withReport(part, whole).orElseThrow().result() == ConfigProof.Result.VERIFIED;
        }

        private String text(ConfigHash hash) {
            return "exporters: {otlp: {" + Objects.requireNonNull(settings.get(hash)) + "}}";
        }
    }

    private static ConfigProof proof(ConfigHash offer, ConfigHash report) {
        return new ConfigProof(ConfigProof.Result.VERIFIED, offer, report, List.of(), List.of());
    }

    private static Reported reported(Instant healthySince, Optional<ConfigProof> proof) {
        return new Reported(
                Optional.of(true),
                Optional.empty(),
                Optional.of(healthySince),
                Optional.of(REPORT),
                Optional.of(NOW),
                Optional.empty(),
                DecisionFixtures.reported(NEW, RemoteConfigStatus.FAILED),
                proof,
                ReportedFields.NONE);
    }

    private static SessionState marked(
            ConfigHash about, RemoteConfigStatus status, boolean healthy) {
        KnownAgent agent =
                DecisionFixtures.collector(
                                Optional.of(NEW), DecisionFixtures.reported(about, status))
                        .withFailed(NEW);
        return DecisionFixtures.session(
                agent.withContents(agent.contents().withHealth(healthy, "")));
    }

    private static SessionState checked(Verdict verdict, Optional<ConfigHash> effective) {
        SessionState state = marked(NEW, RemoteConfigStatus.FAILED, true);
        return state.withOffers(
                state.offers()
                        .withRecovery(Optional.of(new Check(NEW, effective, verdict, LATER))));
    }

    private static SessionState after(
            SessionState state, long sequence, RemoteConfigStatus status) {
        return MessageDecider.decide(
                        state,
                        DecisionFixtures.status(sequence, NEW, status),
                        DecisionFixtures.ORIGIN,
                        LATER)
                .state();
    }

    private static Reconciliation decide(SessionState state, Instant now) {
        return Reconciler.decide(
                state, new Reconciler.View(false, true, Duration.ZERO, Duration.ZERO, now));
    }
}
