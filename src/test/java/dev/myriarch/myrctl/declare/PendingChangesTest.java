package dev.myriarch.myrctl.declare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner.Subject;
import dev.myriarch.delivery.rollout.expectation.SampleRange.Counts;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.ChangeObject.Drop;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PendingChangesTest {
    private static final String FILE =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Change
            metadata: {name: c}
            spec:
              fleets: [web]
              expect:
                - {processor: filter, signal: logs, between: [0.1, 1]}
              drops:
                - {signal: logs, service: 'cart', dropped: 50, of: 50, all: true}
            """;

    private final PendingChanges pending =
            new PendingChanges(
                    RepositoryParser.parse(
                                    List.of(
                                            new RepositoryFile(
                                                    "c.yaml",
                                                    FILE.getBytes(StandardCharsets.UTF_8))),
                                    TimeBudget.UNLIMITED)
                            .snapshot("")
                            .changes());

    @Test
    void aConfirmedLossHoldsOnlyForItsFleetAndSignal() {
        assertThat(pending.named(evidence("web", FlowSignal.LOGS, "cart", 50)))
                .containsExactly("cart");
        assertThat(pending.named(evidence("db", FlowSignal.LOGS, "cart", 50))).isEmpty();
        assertThat(pending.named(evidence("web", FlowSignal.TRACES, "cart", 50))).isEmpty();
    }

    @Test
    void aCorrectedFilterRenewsTheDropsAndPrintsItsNarrowerRange() {
        SampleEvidence corrected = evidence("web", FlowSignal.LOGS, "cart", 5);

        List<ChangeDraft> updates =
                pending.updates(corrected, Set.of(), _ -> FILE.replace("\n", "\r\n"));

        assertThat(updates)
                .singleElement()
                .extracting(ChangeDraft::yaml)
                .asString()
                .contains("[0.1, 1]", "dropped: 5, of: 50}\r\n");
        assertThat(pending.advice(corrected, updates))
                .singleElement()
                .asString()
                .contains("another range than c.yaml:7");
    }

    @Test
    void theSameSampleGivesNoAdviceAgainstTheAuthorsRange() {
        assertThat(pending.advice(evidence("web", FlowSignal.LOGS, "cart", 50), List.of()))
                .isEmpty();
    }

    @Test
    void printsTheRowOfATotalLossForAFileWithComments() {
        SampleEvidence evidence = evidence("web", FlowSignal.LOGS, "shop", 50);

        List<ChangeDraft> updates =
                pending.updates(evidence, Set.of("shop"), _ -> "# Reviewed.\n" + FILE);

        assertThat(updates).isEmpty();
        assertThat(pending.advice(evidence, updates).getLast())
                .endsWith(
                        "c.yaml: {signal: logs, service: 'shop', dropped: 50, of: 50, all: true}");
    }

    /** From a sample of 100 records, of which the service has 50. */
    private SampleEvidence evidence(String fleet, FlowSignal signal, String service, int dropped) {
        var key =
                new ComponentSignal(
                        pending.changes().getFirst().effects().getFirst().component(), signal);
        return new SampleEvidence(
                Map.of(
                        new Subject(fleet, key),
                        new MeasuredEffect(
                                List.of(new Counts(100, 100 - dropped)),
                                Value.of(false),
                                Value.emptyMapping())),
                Map.of(
                        fleet,
                        List.of(
                                new Drop(
                                        Optional.of(signal),
                                        Optional.empty(),
                                        Optional.of(service),
                                        dropped,
                                        50))),
                List.of());
    }
}
