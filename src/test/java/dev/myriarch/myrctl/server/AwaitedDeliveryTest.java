package dev.myriarch.myrctl.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.CommitDetailView;
import dev.myriarch.platform.gen.view.RevisionLookupView;
import dev.myriarch.platform.gen.view.RolloutView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AwaitedDeliveryTest {
    @ParameterizedTest
    @CsvSource({
        "ran, completed, completed, 0",
        "ran, '', completed, 0",
        "ran, completed, paused, 1",
        "never, rolling_back, rolled_back, waits",
        "coming, completed, completed, waits",
        "never, completed, completed, 1",
        "never, '', completed, 1",
        "blocked, '', completed, 1",
        "coming, completed running, completed, waits",
        "coming, running paused, completed paused, 0",
        "coming, paused, completed, waits",
        "blocked, paused rolled_back, paused, 1",
        "blocked, rolled_back, rolled_back, 0",
        "coming, superseded, completed, waits"
    })
    void completedIsReachedOnlyByAChangeThatRan(
            String outcome, String statuses, String awaited, String expected) {
        String rollouts =
                Stream.of(statuses.split(" "))
                        .filter(each -> !each.isEmpty())
                        .map(each -> "{\"status\": \"" + each + "\"}")
                        .collect(Collectors.joining(","));

        assertThat(
                        exit(
                                Json.read(
                                        "{\"outcome\": \"%s\", \"rollouts\": [%s]}"
                                                .formatted(outcome, rollouts)),
                                awaited))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "coming, completed, waits",
        "coming, completed held, 0",
        "blocked, completed, 1",
        "blocked, held, 0"
    })
    void aHoldEndsTheWaitIfItIsAwaitedOrCannotEndAlone(
            String outcome, String awaited, String expected) {
        assertThat(
                        exit(
                                Json.read(
                                        "{\"outcome\": \"%s\", \"held\": true}".formatted(outcome)),
                                awaited))
                .isEqualTo(expected);
    }

    @Test
    void noTimeIsShownAsLeftDuringTheAnalysisAfterTheSoak() {
        assertThat(soakingUntil(2000)).isEqualTo("f: revision abcd is awaiting promotion: soaking");
        assertThat(soakingUntil(2999)).endsWith("d left");
    }

    private static String soakingUntil(int year) {
        Value lookup =
                Json.read(
                        "{\"reason\": {\"code\": \"promotion\", \"text\": \"soaking\", \"until\": \"%d-01-01T00:00:00Z\"}}"
                                .formatted(year));
        return new AwaitedDelivery("f", "abcd", new RevisionLookupView(lookup), List.of())
                .fullReason();
    }

    @ParameterizedTest
    @CsvSource({
        "f, completed, '', 0",
        "f, running, '', waits",
        "f, aborted, '', 1",
        "g, completed, pending, waits",
        "g, completed, pinned, 1",
        "g, running, later_commit, 0"
    })
    void aServerWithoutHistoriesAnswersThroughTheCommit(
            String fleet, String status, String missing, String expected) {
        Value detail =
                Json.read(
                        """
                        {"commit": {"result": "applied"},
                         "rollouts": [{"fleetName": "%1$s", "kind": "config", "status": "%2$s"},
                                      {"fleetName": "%1$s", "kind": "version", "status": "running"}],
                         "withoutRollout": [{"fleetName": "f", "reason": "%3$s", "rolloutId": "1"}]}
                        """
                                .formatted(fleet, status, missing));

        assertThat(
                        exit(
                                CommitDetailLookup.of(
                                                Optional.of(new CommitDetailView(detail)),
                                                "f",
                                                _ ->
                                                        new RolloutView(
                                                                Value.ofTexts(
                                                                        Map.of(
                                                                                "status",
                                                                                "completed"))),
                                                Optional::empty)
                                        .raw(),
                                "completed"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"applied", "invalid"})
    void aServerWithoutHistoriesCompletesACommitWithALaterRollout(String result) {
        Value detail =
                Json.read(
                        """
                        {"commit": {"result": "%s"},
                         "rollouts": [{"fleetName": "f", "kind": "config", "status": "superseded"}]}
                        """
                                .formatted(result));
        var later = new RolloutView(Value.ofTexts(Map.of("kind", "config", "status", "completed")));

        assertThat(
                        exit(
                                CommitDetailLookup.of(
                                                Optional.of(new CommitDetailView(detail)),
                                                "f",
                                                _ -> later,
                                                () -> Optional.of(later))
                                        .raw(),
                                "completed"))
                .isEqualTo("0");
    }

    private static String exit(Value lookup, String awaited) {
        AwaitedDelivery delivery =
                new AwaitedDelivery(
                        "f", "abcd", new RevisionLookupView(lookup), List.of(awaited.split(" ")));
        if (!delivery.isOver()) {
            return "waits";
        }
        return delivery.isReached() ? "0" : "1";
    }
}
