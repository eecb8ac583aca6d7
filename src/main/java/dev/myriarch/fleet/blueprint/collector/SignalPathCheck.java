package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds OTLP/HTTP exporters that append a signal's path to an endpoint that has one. Pure. */
final class SignalPathCheck {
    private static final Set<String> TYPES = Set.of("otlp_http", "otlphttp");
    private static final Pattern SIGNAL_PATH = Pattern.compile("(/v1/(?:logs|metrics|traces))/?$");

    private SignalPathCheck() {}

    static List<Finding> check(MapNode tree) {
        MapNode exporters = SignalCheck.map(tree, "exporters");
        return exporters.entries().keySet().stream()
                .filter(id -> TYPES.contains(FieldCheck.type(id)))
                .flatMap(id -> check(tree, id, SignalCheck.map(exporters, id)).stream())
                .toList();
    }

    /** The message leaves out the rest of the URL, which can hold a secret. */
    private static Optional<Finding> check(MapNode tree, String id, MapNode settings) {
        ConfigNode endpoint = settings.find(List.of("endpoint")).orElse(null);
        if (endpoint == null || !(endpoint.toValue() instanceof Value.Text(String url))) {
            return Optional.empty();
        }
        Matcher path = SIGNAL_PATH.matcher(url);
        if (!path.find()) {
            return Optional.empty();
        }
        return signalWithoutUrl(tree, id, settings.toValue())
                .map(signal ->
                        "%s sends %2$s to %3$s/v1/%2$s, because it appends the signal's path; remove %3$s from endpoint"
                                .formatted(Quote.of(id), signal, path.group(1)))
                .map(text ->
                        Finding.info(IssueCode.ENDPOINT_HAS_SIGNAL_PATH, endpoint.origin(), text)
                                .advisory());
    }

    /** A signal that the exporter sends, and for which it has no URL such as logs_endpoint. */
    private static Optional<String> signalWithoutUrl(MapNode tree, String id, Value settings) {
        return Pipelines.withGenerated(tree.toValue())
                .exportingTo(id)
                .map(Pipeline::signal)
                .filter(Set.of("logs", "metrics", "traces")::contains)
                .filter(signal ->
                        !(settings.at(signal + "_endpoint") instanceof Value.Text(String own))
                                || own.isEmpty())
                .findFirst();
    }
}
