package dev.myriarch.fleet.blueprint.collector;

import static dev.myriarch.fleet.blueprint.collector.PipelineWalk.hasType;

import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;

/**
 * Finds OpenSearch exporters. They take a failed connection for a permanent error, so no queue or
 * retry setting keeps their data. Pure.
 */
final class OutageLossCheck {
    private OutageLossCheck() {}

    static List<Finding> check(MapNode tree) {
        return SignalCheck.map(tree, "exporters").entries().entrySet().stream()
                .filter(each -> hasType(each.getKey(), "opensearch") && isUsed(tree, each.getKey()))
                .map(each ->
                        Finding.info(
                                        IssueCode.EXPORTER_DROPS_IN_OUTAGE,
                                        each.getValue().keyOrigin(),
                                        message(each.getKey()))
                                .advisory())
                .toList();
    }

    private static String message(String exporter) {
        return "%s drops data while OpenSearch is unreachable, even with a queue on disk; send data that must be complete to a second destination too"
                .formatted(Quote.of(exporter));
    }

    private static boolean isUsed(MapNode tree, String exporter) {
        return Pipelines.withGenerated(tree.toValue()).exportingTo(exporter).findAny().isPresent();
    }
}
