package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a {@code probabilistic_sampler} that gets log lines without a trace ID, all of which it
 * drops. It follows the lines through connectors, up to a component that may set the ID. Confined
 * to one check.
 */
final class LogSamplerCheck {
    private static final String SAMPLER = "probabilistic_sampler";

    /** Receiver types without underscores, so that both filelog and file_log match. */
    private static final Set<String> LINE_RECEIVERS =
            Set.of(
                    "filelog",
                    "journald",
                    "namedpipe",
                    "syslog",
                    "tcplog",
                    "udplog",
                    "windowseventlog");

    private static final Set<String> PASSING_CONNECTORS =
            Set.of("forward", "routing", "failover", "roundrobin");

    private static final Pattern SETS_RANDOMNESS =
            Pattern.compile("trace_id|trace_parser|sampling\\.randomness");

    private final Value config;
    private final Pipelines logs;
    private final MapNode processors;
    private final Set<String> followed = new HashSet<>();
    private final Set<String> reported = new HashSet<>();
    private final List<Finding> findings = new ArrayList<>();

    private LogSamplerCheck(Value config, MapNode processors) {
        this.config = config;
        this.logs = Pipelines.withGenerated(config).only(each -> each.signal().equals("logs"));
        this.processors = processors;
    }

    static List<Finding> check(MapNode tree) {
        MapNode processors = SignalCheck.map(tree, "processors");
        if (processors.entries().keySet().stream().noneMatch(id -> id.startsWith(SAMPLER))) {
            return List.of();
        }
        LogSamplerCheck check = new LogSamplerCheck(tree.toValue(), processors);
        check.config
                .at("receivers")
                .entriesOrEmpty()
                .forEach((id, settings) -> {
                    if (hasType(id, LINE_RECEIVERS) && !maySetTraceId(settings.at("operators"))) {
                        check.follow(id);
                    }
                });
        return check.findings;
    }

    private void follow(String receiver) {
        Pipelines.reach(
                logs.receivingFrom(receiver),
                pipeline ->
                        followed.add(pipeline.id()) && checkProcessors(pipeline, receiver)
                                ? pipeline.exporters().stream()
                                        .filter(id -> hasType(id, PASSING_CONNECTORS))
                                        .flatMap(logs::receivingFrom)
                                : Stream.empty());
    }

    /** Returns whether the lines are known to have no trace ID after the processors. */
    private boolean checkProcessors(Pipeline pipeline, String receiver) {
        for (String id : pipeline.processors()) {
            ConfigNode.Entry entry = processors.entries().get(id);
            Value settings = config.at("processors").at(id);
            if (entry == null || entry.value().isReference() || maySetTraceId(settings)) {
                return false;
            }
            if (FieldCheck.type(id).equals(SAMPLER) && needsTraceId(settings) && reported.add(id)) {
                String message =
                        "%s drops every record of %s, because they have no trace ID; replace it there with the entry sample-logs, or set fail_closed: false to keep them all"
                                .formatted(Quote.of(id), Quote.of(receiver));
                findings.add(
                        Finding.info(IssueCode.SAMPLER_DROPS_LOGS, entry.keyOrigin(), message)
                                .advisory());
            }
        }
        return true;
    }

    private static boolean needsTraceId(Value sampler) {
        Value failClosed = sampler.at("fail_closed");
        return (failClosed instanceof Value.Null || failClosed.equals(Value.of(true)))
                && sampler.at("from_attribute") instanceof Value.Null
                && sampler.at("sampling_priority") instanceof Value.Null;
    }

    /** Each parser of a receiver can have a {@code trace} block. */
    private static boolean maySetTraceId(Value settings) {
        return (settings instanceof Value.Text(String text) && SETS_RANDOMNESS.matcher(text).find())
                || settings.entriesOrEmpty().containsKey("trace")
                || settings.entriesOrEmpty().values().stream()
                        .anyMatch(LogSamplerCheck::maySetTraceId)
                || settings.elementsOrEmpty().stream().anyMatch(LogSamplerCheck::maySetTraceId);
    }

    private static boolean hasType(String id, Set<String> types) {
        return types.contains(FieldCheck.type(id).replace("_", ""));
    }
}
