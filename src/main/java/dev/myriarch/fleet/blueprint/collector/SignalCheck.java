package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.Entry;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.collector.ComponentFields.Basis;
import dev.myriarch.fleet.blueprint.collector.ComponentFields.Described;
import dev.myriarch.fleet.blueprint.collector.ComponentFields.Precision;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Whether the components of a pipeline handle its signal, and connectors join the signals of
 * theirs. A collector does not start otherwise. Confined to one check.
 */
final class SignalCheck {
    /** Profiles are experimental, and the descriptions do not tell who handles them. */
    private static final Set<String> SIGNALS = Set.of("traces", "metrics", "logs");

    /** A later description gives warnings, so that adding one invalidates no repository. */
    private static final int LAST_MINOR_WITH_ERRORS = 161;

    private final MapNode tree;
    private final Basis basis;
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, Joint> joints = new LinkedHashMap<>();

    private SignalCheck(MapNode tree, Basis basis) {
        this.tree = tree;
        this.basis = basis;
    }

    static List<Finding> check(MapNode tree, Basis basis) {
        SignalCheck check = new SignalCheck(tree, basis);
        if (!basis.isEmpty()) {
            map(map(tree, "service"), "pipelines").entries().forEach(check::checkPipeline);
            check.joints.forEach(check::checkJoint);
        }
        return check.findings;
    }

    /** What is below a key; empty when it is not there or no map, which another check reports. */
    static MapNode map(MapNode tree, String key) {
        Entry entry = tree.entries().get(key);
        return entry != null && entry.value() instanceof MapNode map
                ? map
                : ConfigNode.emptyMap(Origin.NONE);
    }

    private void checkPipeline(String id, Entry entry) {
        if (!(entry.value() instanceof MapNode pipeline)) {
            return;
        }
        for (ComponentKind role :
                List.of(ComponentKind.RECEIVER, ComponentKind.PROCESSOR, ComponentKind.EXPORTER)) {
            Entry list = pipeline.entries().get(role.plural());
            if (list != null && list.value() instanceof ListNode(_, var elements)) {
                elements.forEach(element -> checkElement(id, role, element));
            }
        }
    }

    private void checkElement(String pipeline, ComponentKind role, ConfigNode element) {
        if (!(element instanceof ScalarLeaf(Origin origin, Value.Text(String id)))) {
            return;
        }
        String signal = FieldCheck.type(pipeline);
        if (role != ComponentKind.PROCESSOR
                && map(tree, ComponentKind.CONNECTOR.plural()).entries().containsKey(id)) {
            Joint joint = joints.computeIfAbsent(id, _ -> new Joint());
            (role == ComponentKind.EXPORTER ? joint.from : joint.to)
                    .add(new End(signal, pipeline, origin));
            return;
        }
        Optional<Described> described = basis.find(role, FieldCheck.type(id));
        Set<String> handled = signals(described);
        if (SIGNALS.contains(signal) && !handled.isEmpty() && !handled.contains(signal)) {
            report(
                    described.orElseThrow(),
                    origin,
                    "the %s %s handles %s, so it cannot be used in pipeline %s"
                            .formatted(
                                    role.singular(),
                                    FieldCheck.type(id),
                                    String.join(", ", handled),
                                    pipeline));
        }
    }

    /** What any of the releases handles; empty when that is not known. */
    private static Set<String> signals(Optional<Described> described) {
        Set<String> signals = new TreeSet<>();
        for (ReleaseFields.Component each :
                described.map(Described::components).orElse(List.of())) {
            if (each.signals().isEmpty()) {
                return Set.of();
            }
            signals.addAll(each.signals());
        }
        return Collections.unmodifiableSet(signals);
    }

    /** Where a connector stands in a pipeline. */
    private record End(String signal, String pipeline, Origin origin) {}

    private static final class Joint {
        /** Pipelines that hand to the connector. */
        private final List<End> from = new ArrayList<>();

        /** Pipelines that receive from it. */
        private final List<End> to = new ArrayList<>();
    }

    /** Not every pair must be joined, but every pipeline with at least one on the other side. */
    private void checkJoint(String id, Joint joint) {
        Optional<Described> described = basis.find(ComponentKind.CONNECTOR, FieldCheck.type(id));
        Set<String> pairs = signals(described);
        if (pairs.isEmpty() || joint.from.isEmpty() || joint.to.isEmpty()) {
            return;
        }
        for (End from : joint.from) {
            if (joint.to.stream().noneMatch(to -> joins(pairs, from, to))) {
                report(described.orElseThrow(), id, pairs, from, "hands to it");
            }
        }
        for (End to : joint.to) {
            if (joint.from.stream().noneMatch(from -> joins(pairs, from, to))) {
                report(described.orElseThrow(), id, pairs, to, "receives from it");
            }
        }
    }

    private static boolean joins(Set<String> pairs, End from, End to) {
        return !SIGNALS.contains(from.signal())
                || !SIGNALS.contains(to.signal())
                || pairs.contains(from.signal() + "_to_" + to.signal());
    }

    private void report(Described described, String id, Set<String> pairs, End end, String does) {
        report(
                described,
                end.origin(),
                "the connector %s joins %s, which no pipeline opposite of %s offers, which %s"
                        .formatted(
                                FieldCheck.type(id),
                                String.join(", ", pairs).replace("_to_", " to "),
                                end.pipeline(),
                                does));
    }

    private void report(Described described, Origin origin, String message) {
        String text = "%s (%s)".formatted(message, described.text());
        findings.add(
                described.precision() == Precision.EXACT
                                && described.releases().getFirst().version().minor()
                                        <= LAST_MINOR_WITH_ERRORS
                        ? Finding.error(IssueCode.UNSUPPORTED_SIGNAL, origin, text)
                        : described.warning(true, IssueCode.UNSUPPORTED_SIGNAL, origin, text));
    }
}
