package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.CheckSample.Outcome;
import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.CheckQuery;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.NoData;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.PrometheusServer;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CheckSampleTest {
    private static final Instant AT = Instant.parse("2026-05-01T12:00:00Z");

    private static Question passWhen(String condition) {
        return new Question.Metrics(
                new PrometheusServer(
                        "https://p.example", Optional.empty(), Optional.empty(), Map.of()),
                new CheckQuery("x"),
                CheckCondition.parse(condition).orElseThrow(),
                NoData.WAIT);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "value <= 0.1; 0.02; 5; PASS; 0.02 is <= 0.1",
                "value <= 0.1; 3.20001; 5; FAIL; 3.2 is not <= 0.1",
                "value <= 0.1; Infinity; 5; FAIL; infinity is not <= 0.1",
                "before < 10; 99; 5; PASS; 5 is < 10",
                "ratio >= 0.8; 50; 100; FAIL; 0.5 is not >= 0.8 (50, before 100)",
                "ratio >= 0.8; 0; 0; PASS; 1 is >= 0.8 (0, before 0)",
                "ratio <= 2; 7; 0; FAIL; infinity is not <= 2 (7, before 0)"
            })
    void numbersAreCompared(
            String condition, double value, double before, Outcome outcome, String text) {
        CheckSample sample =
                CheckSample.of(
                        passWhen(condition),
                        new CheckReply.Measured(value, ""),
                        Optional.of(before),
                        AT);

        assertThat(sample.outcome()).isEqualTo(outcome);
        assertThat(sample.text()).isEqualTo(text);
        assertThat(sample.value()).isEqualTo(Optional.of(value).filter(Double::isFinite));
    }

    @Test
    void aRatioNeedsANumberOfBefore() {
        CheckReply reply = new CheckReply.Measured(7, "");

        assertThat(CheckSample.of(passWhen("ratio < 2"), reply, Optional.empty(), AT).outcome())
                .isEqualTo(Outcome.NO_DATA);
        assertThat(CheckSample.of(passWhen("value < 20"), reply, Optional.empty(), AT).outcome())
                .isEqualTo(Outcome.PASS);
    }

    @Test
    void newErrorsOfComponentsDoNotPass() {
        Question question = new Question.Pipeline();

        assertThat(
                        CheckSample.of(
                                        question,
                                        new CheckReply.Measured(0, ""),
                                        Optional.empty(),
                                        AT)
                                .outcome())
                .isEqualTo(Outcome.PASS);
        assertThat(
                        CheckSample.of(
                                question,
                                new CheckReply.Measured(2, "otlp on 2 agents"),
                                Optional.empty(),
                                AT))
                .isEqualTo(
                        new CheckSample(
                                AT,
                                Optional.of(2.0),
                                Optional.empty(),
                                Outcome.FAIL,
                                "otlp on 2 agents"));
    }
}
