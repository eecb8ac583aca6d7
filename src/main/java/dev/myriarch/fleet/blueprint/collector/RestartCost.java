package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.collector.CollectorStorage.Position;
import dev.myriarch.fleet.blueprint.collector.CollectorStorage.Queue;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Data that a collector loses or sends twice when it restarts, although its backends are healthy.
 * The supervisor restarts the collector for every change. Pure.
 *
 * @param component the ID of a receiver or exporter
 */
public record RestartCost(Kind kind, String component, String message) {
    /** Receivers that follow a file or a journal, with the setting that says which. */
    private static final Map<String, String> FOLLOWERS =
            Map.of(
                    "file_log", "include",
                    "otlp_json_file", "include",
                    "journald", "units",
                    "windows_event_log", "channel");

    /** The most harmful first. */
    public enum Kind implements LowerCaseEnum {
        QUEUE_ABANDONED,
        POSITION_ABANDONED,
        SENT_AGAIN,
        NO_STORED_POSITION,
        UDP_SOURCE
    }

    /**
     * @param before the rendered configuration that the collector runs
     * @param after the one it restarts with; the same for a version update
     */
    public static List<RestartCost> of(Value before, Value after) {
        List<RestartCost> costs = new ArrayList<>(abandoned(before, after));
        Set<String> resuming = resuming(before, after);
        Set<List<Object>> running =
                CollectorStorage.used(before, ComponentKind.RECEIVER).keySet().stream()
                        .flatMap(id -> identities(id, before.at("receivers").at(id)).stream())
                        .collect(Collectors.toSet());
        for (String id : CollectorStorage.used(after, ComponentKind.RECEIVER).keySet()) {
            Value settings = after.at("receivers").at(id);
            // A new source loses nothing.
            if (identities(id, settings).stream().anyMatch(running::contains)) {
                if (!resuming.contains(id)) {
                    withoutPosition(id, settings).ifPresent(costs::add);
                }
                if (listensOnUdp(type(id), settings)) {
                    costs.add(
                            new RestartCost(
                                    Kind.UDP_SOURCE,
                                    id,
                                    "the receiver %s listens on UDP: what is sent to it during the restart is lost"
                                            .formatted(id)));
                }
            }
        }
        return costs;
    }

    /** Only the stored queues and read positions that {@code after} no longer opens. */
    public static List<RestartCost> abandoned(Value before, Value after) {
        CollectorStorage old = CollectorStorage.of(before);
        CollectorStorage next = CollectorStorage.of(after);
        List<RestartCost> costs = new ArrayList<>();
        for (Queue queue : old.queuesAbandonedBy(next)) {
            costs.add(
                    new RestartCost(
                            Kind.QUEUE_ABANDONED,
                            queue.exporter(),
                            "the change abandons the %s queue of the exporter %s: what is still in %s is not sent"
                                    .formatted(
                                            queue.signal(),
                                            queue.exporter(),
                                            queue.storage().orElseThrow().text())));
        }
        for (Position position : old.positionsAbandonedBy(next)) {
            costs.add(
                    new RestartCost(
                            Kind.POSITION_ABANDONED,
                            position.receiver(),
                            "the change abandons the read position of the receiver %s in %s"
                                    .formatted(position.receiver(), position.storage().text())));
        }
        return costs;
    }

    /** Remarks on the receivers that forget their read position at every restart. */
    static List<Finding> check(MapNode tree, Set<String> usedReceivers) {
        List<Finding> findings = new ArrayList<>();
        SignalCheck.map(tree, "receivers")
                .entries()
                .forEach((id, entry) -> {
                    if (usedReceivers.contains(id)
                            && FOLLOWERS.containsKey(type(id))
                            && !entry.value().isReference()) {
                        Value settings = entry.value().toValue();
                        withoutPosition(id, settings)
                                .filter(_ -> !hasStorage(settings))
                                .map(cost ->
                                        Finding.info(
                                                IssueCode.POSITION_NOT_STORED,
                                                entry.keyOrigin(),
                                                cost.message()))
                                .ifPresent(findings::add);
                    }
                });
        return findings;
    }

    /** The receivers of {@code after} that find a stored position. */
    private static Set<String> resuming(Value before, Value after) {
        // Read backwards, the abandoned positions are those that did not exist before.
        Set<String> fresh =
                CollectorStorage.of(after)
                        .positionsAbandonedBy(CollectorStorage.of(before))
                        .stream()
                        .map(Position::receiver)
                        .collect(Collectors.toSet());
        return after.at("receivers").entriesOrEmpty().entrySet().stream()
                .filter(each -> hasStorage(each.getValue()) && !fresh.contains(each.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** A receiver continues an earlier one of its type with the same name or the same input. */
    private static List<List<Object>> identities(String id, Value settings) {
        String input = FOLLOWERS.get(type(id));
        return List.of(
                List.of(type(id), CollectorStorage.name(id)),
                List.of(type(id), input == null ? settings : settings.at(input)));
    }

    private static Optional<RestartCost> withoutPosition(String id, Value settings) {
        if (!FOLLOWERS.containsKey(type(id))
                || settings instanceof Value.Text
                || settings.at("delete_after_read").equals(Value.of(true))) {
            return Optional.empty();
        }
        boolean again = settings.at("start_at").equals(Value.of("beginning"));
        String effect =
                again
                        ? "reads from the beginning and sends everything again"
                        : "skips what is written while the collector is down";
        return Optional.of(
                new RestartCost(
                        again ? Kind.SENT_AGAIN : Kind.NO_STORED_POSITION,
                        id,
                        (hasStorage(settings)
                                        ? "the receiver %s has no stored position yet: this once, it %s"
                                        : "the receiver %s has no storage: at every restart, it %s")
                                .formatted(id, effect)));
    }

    private static boolean listensOnUdp(String type, Value settings) {
        Value transport = settings.at("transport");
        boolean udp = transport instanceof Value.Text(String text) && text.startsWith("udp");
        Set<String> protocols = settings.at("protocols").entriesOrEmpty().keySet();
        return switch (type) {
            case "udp_log", "netflow", "awsxray" -> true;
            case "syslog" -> settings.entriesOrEmpty().containsKey("udp");
            case "statsd" -> udp || transport instanceof Value.Null;
            case "jaeger" ->
                    protocols.contains("thrift_compact") || protocols.contains("thrift_binary");
            default -> udp;
        };
    }

    private static boolean hasStorage(Value settings) {
        return settings.at("storage") instanceof Value.Text(String id) && !id.isEmpty();
    }

    private static String type(String receiver) {
        return ComponentAliases.presentName(ComponentKind.RECEIVER, FieldCheck.type(receiver));
    }
}
