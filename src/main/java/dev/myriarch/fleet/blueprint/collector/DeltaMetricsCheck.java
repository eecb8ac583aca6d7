package dev.myriarch.fleet.blueprint.collector;

import static dev.myriarch.fleet.blueprint.collector.PipelineWalk.hasType;

import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds delta metrics that reach a remote write exporter, which drops them. Pure. */
final class DeltaMetricsCheck {
    /** Any other processor may convert or drop the deltas, and so ends the check. */
    private static final Set<String> KEEP_DELTAS =
            Set.of(
                    "attributes",
                    "batch",
                    "cumulativetodelta",
                    "groupbyattrs",
                    "k8sattributes",
                    "memorylimiter",
                    "queuebatch",
                    "resource",
                    "resourcedetection");

    private DeltaMetricsCheck() {}

    static List<Finding> check(MapNode tree) {
        MapNode exporters = SignalCheck.map(tree, "exporters");
        if (exporters.entries().keySet().stream().noneMatch(DeltaMetricsCheck::isRemoteWrite)) {
            return List.of();
        }
        Value config = tree.toValue();
        List<Finding> findings = new ArrayList<>();
        for (String source : deltaSources(config).toList()) {
            Set<String> reached =
                    new PipelineWalk(config, "metrics").from(source, DeltaMetricsCheck::mayConvert);
            exporters
                    .entries()
                    .forEach((id, entry) -> {
                        if (isRemoteWrite(id) && reached.contains(id)) {
                            String message =
                                    "%s drops the delta metrics of %s; add the processor deltatocumulative before it, or send them to another exporter"
                                            .formatted(Quote.of(id), Quote.of(source));
                            findings.add(
                                    Finding.info(
                                                    IssueCode.DELTA_TO_REMOTE_WRITE,
                                                    entry.keyOrigin(),
                                                    message)
                                            .advisory());
                        }
                    });
        }
        return List.copyOf(findings);
    }

    private static Stream<String> deltaSources(Value config) {
        Value connectors = config.at("connectors");
        Value delta = Value.of("AGGREGATION_TEMPORALITY_DELTA");
        return Stream.concat(
                connectors.entriesOrEmpty().keySet().stream()
                        .filter(id ->
                                hasType(id, "count")
                                        || (hasType(id, "spanmetrics")
                                                && connectors
                                                        .at(id)
                                                        .at("aggregation_temporality")
                                                        .equals(delta))),
                config.at("processors").entriesOrEmpty().keySet().stream()
                        .filter(id -> hasType(id, "cumulativetodelta")));
    }

    private static boolean mayConvert(String processor) {
        return KEEP_DELTAS.stream().noneMatch(type -> hasType(processor, type));
    }

    private static boolean isRemoteWrite(String id) {
        return hasType(id, "prometheusremotewrite");
    }
}
