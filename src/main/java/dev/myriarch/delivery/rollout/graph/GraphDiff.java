package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.fleet.blueprint.collector.RestartCost;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What the configurations before and after a change show about it. Immutable.
 *
 * @param changes one for each kind, component and signal, in that order
 * @param contentEditors changed processors, connectors and parsers
 * @param arePathsCompared false if a configuration has too many paths; then {@code changes} has
 *     only those of receivers
 */
public record GraphDiff(
        List<GraphChange> changes,
        List<ComponentRef> contentEditors,
        boolean arePathsCompared,
        MaskingDiff masking) {
    private static final GraphDiff NONE =
            new GraphDiff(List.of(), List.of(), true, MaskingDiff.NONE);
    private static final int MAX_NAMED = 5;

    /** A first configuration has nothing to differ from. */
    public static GraphDiff of(Topology before, Topology after) {
        if (before.pipelines().isEmpty()
                || after.pipelines().isEmpty()
                || before.config().equals(after.config())) {
            return NONE;
        }
        Set<GraphChange> changes =
                new TreeSet<>(
                        Comparator.comparing(GraphChange::kind)
                                .thenComparing(GraphChange::component)
                                .thenComparing(
                                        each -> each.signal().map(FlowSignal::text).orElse("")));
        Optional<PathComparison> paths = PathComparison.of(before, after);
        paths.ifPresent(each -> changes.addAll(each.changes()));
        changes.addAll(closedAddresses(before, after));
        for (RestartCost cost : RestartCost.of(before.config(), after.config())) {
            if (cost.kind() == RestartCost.Kind.SENT_AGAIN) {
                var receiver = new ComponentRef(FlowComponentKind.RECEIVER, cost.component());
                changes.add(
                        new GraphChange(
                                GraphChange.Kind.SENT_AGAIN,
                                receiver,
                                Optional.empty(),
                                cost.message()
                                        + (after.settings(receiver).at("storage")
                                                        instanceof Value.Text
                                                ? ""
                                                : ", so every change pauses until it has one")));
            }
        }
        return new GraphDiff(
                List.copyOf(changes),
                ContentEditors.of(before, after),
                paths.isPresent(),
                MaskingDiff.of(before.masking(), after.masking()));
    }

    /**
     * What a commit declares for the masking that it loses or alters. A mask that finds less is
     * declared like one that leaves its path.
     */
    public List<DeclaredEffect> maskingLosses() {
        return masking.losses().stream()
                .map(each ->
                        DeclaredEffect.of(
                                each.processor(),
                                Optional.of(each.signal()),
                                DeclaredEffect.Type.LEAVES_PATH))
                .distinct()
                .toList();
    }

    /** Without the changes that a consent to the losses of masking covers. */
    public List<GraphChange> besidesMasking() {
        List<DeclaredEffect> losses = maskingLosses();
        return changes.stream().filter(each -> !losses.contains(each.declaration())).toList();
    }

    private static List<GraphChange> closedAddresses(Topology before, Topology after) {
        List<ReceiverAddress> open =
                receivers(after).stream()
                        .flatMap(each -> ReceiverAddress.of(after, each).stream())
                        .toList();
        List<GraphChange> changes = new ArrayList<>();
        for (ComponentRef receiver : receivers(before)) {
            String closed =
                    ReceiverAddress.of(before, receiver).stream()
                            .filter(each -> each.isClosedBy(open))
                            .limit(MAX_NAMED)
                            .map(ReceiverAddress::text)
                            .collect(Collectors.joining(" or "));
            if (!closed.isEmpty()) {
                changes.add(
                        new GraphChange(
                                GraphChange.Kind.CLOSED_ADDRESS,
                                receiver,
                                Optional.empty(),
                                "the receiver %s no longer listens %s, which can lock senders out"
                                        .formatted(receiver.id(), closed)));
            }
        }
        return changes;
    }

    static List<ComponentRef> receivers(Topology config) {
        return config.endpoints().stream()
                .map(ComponentSignal::component)
                .filter(each -> each.kind() == FlowComponentKind.RECEIVER)
                .distinct()
                .toList();
    }

    /**
     * What no verdict on these changes covers, one phrase each.
     *
     * @param areLogsCounted whether the analysis has compared content counters
     */
    public static List<String> notChecked(List<GraphDiff> diffs, boolean areLogsCounted) {
        List<String> editors =
                diffs.stream()
                        .flatMap(each -> each.contentEditors.stream())
                        .distinct()
                        .sorted()
                        .map(each -> each.kind().text() + " " + each.id())
                        .toList();
        List<String> phrases = new ArrayList<>();
        if (!editors.isEmpty()) {
            int others = editors.size() - MAX_NAMED;
            phrases.add(
                    "the contents of records"
                            + (areLogsCounted ? " beyond the counted properties of logs" : "")
                            + ", after the change to "
                            + editors.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                            + (others > 0 ? " and " + others + " more" : ""));
        }
        if (!diffs.stream().allMatch(GraphDiff::arePathsCompared)) {
            phrases.add("the paths through the pipelines, which are too many to compare");
        }
        return phrases;
    }
}
