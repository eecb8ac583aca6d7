package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds tail sampling on replicas that each get parts of a trace. A configuration has no number of
 * replicas, so the evidence is a receiver that limits the age of connections to spread its senders,
 * as the Kubernetes starter's gateway does. Pure.
 */
final class TailSamplingCheck {
    private TailSamplingCheck() {}

    static List<Finding> check(MapNode tree) {
        return SignalCheck.map(tree, "processors").entries().entrySet().stream()
                .filter(each -> PipelineWalk.hasType(each.getKey(), "tailsampling"))
                .flatMap(each ->
                        spreadingReceiver(tree.toValue(), each.getKey())
                                .map(receiver ->
                                        "%s needs all spans of a trace, but %s moves its senders between replicas (max_connection_age), so traces arrive incomplete; run one replica, or route by trace ID with the load_balancing exporter, and then remove that setting"
                                                .formatted(
                                                        Quote.of(each.getKey()),
                                                        Quote.of(receiver)))
                                .map(message ->
                                        Finding.info(
                                                        IssueCode.TAIL_SAMPLING_ON_REPLICAS,
                                                        each.getValue().keyOrigin(),
                                                        message)
                                                .advisory())
                                .stream())
                .toList();
    }

    private static Optional<String> spreadingReceiver(Value config, String sampler) {
        var walk = new PipelineWalk(config, "traces");
        return config.at("receivers").entriesOrEmpty().entrySet().stream()
                .filter(each -> limitsConnectionAge(each.getValue()))
                .map(Map.Entry::getKey)
                .filter(id -> walk.from(id, _ -> false).contains(sampler))
                .findFirst();
    }

    /** Zero is no limit. */
    private static boolean limitsConnectionAge(Value receiver) {
        Value server = receiver.at("protocols").at("grpc").at("keepalive").at("server_parameters");
        return server.at("max_connection_age") instanceof Value.Text(String age)
                && !age.matches("0+[a-z]*");
    }
}
