package dev.myriarch.delivery.history.pg;

import dev.myriarch.delivery.history.ChangeSample;
import dev.myriarch.delivery.history.Circumstances;
import dev.myriarch.delivery.history.FleetHistory;
import dev.myriarch.delivery.history.FleetHistory.Completed;
import dev.myriarch.delivery.history.FleetHistory.Rejection;
import dev.myriarch.delivery.history.HistoryAction;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.HostFault;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stored form of a {@link FleetHistory}. Pure. */
final class HistoryCodec {
    private HistoryCodec() {}

    static String write(FleetHistory history) {
        FleetHistory.Summary summary = history.summary();
        return Json.write(
                new Fields()
                        .put("revision", history.revision())
                        .put("position", history.position())
                        .objects(
                                "entries", history.entries().stream().map(HistoryCodec::writeEntry))
                        .objects(
                                "completed",
                                new TreeMap<>(history.completed())
                                        .entrySet().stream()
                                                .map(each ->
                                                        new Fields()
                                                                .put("kind", each.getKey().name())
                                                                .put(
                                                                        "entry",
                                                                        each.getValue().entry())
                                                                .optional(
                                                                        "rollout",
                                                                        each.getValue().rollout())))
                        .put("running", summary.running())
                        .put("assigned", summary.assigned())
                        .texts("knownGood", summary.knownGood())
                        .objects(
                                "brought",
                                summary.brought().entrySet().stream()
                                        .map(each ->
                                                new Fields()
                                                        .put("rollout", each.getKey().toString())
                                                        .texts("commits", each.getValue())))
                        .object("catchUp", summary.catchUp().map(HistoryCodec::writeReason))
                        .object(
                                "rejection",
                                summary.rejection()
                                        .map(each ->
                                                writeReason(each.reason())
                                                        .put("commits", each.commits())))
                        .value());
    }

    static FleetHistory read(String fleet, String text) {
        JsonObject json = JsonObject.readStored(text, "the history of fleet " + fleet);
        return new FleetHistory(
                fleet,
                json.text("revision"),
                number(json, "position"),
                json.objects("entries").stream().map(HistoryCodec::readEntry).toList(),
                json.objects("completed").stream()
                        .collect(
                                Collectors.toMap(
                                        each -> RolloutKind.of(each.text("kind")),
                                        each ->
                                                new Completed(
                                                        number(each, "entry"), rollout(each)))),
                new FleetHistory.Summary(
                        number(json, "running"),
                        number(json, "assigned"),
                        json.optionalObject("catchUp").map(HistoryCodec::readReason),
                        json.optionalObject("rejection")
                                .map(each ->
                                        new Rejection(
                                                (int) number(each, "commits"), readReason(each))),
                        json.texts("knownGood").stream().map(Long::valueOf).toList(),
                        json.objects("brought").stream()
                                .collect(
                                        Collectors.toMap(
                                                each -> rollout(each).orElseThrow(),
                                                each -> each.texts("commits")))));
    }

    private static Fields writeEntry(HistoryEntry entry) {
        HistoryEntry.Source source = entry.source();
        ChangeSample sample = entry.sample();
        HistoryEntry.Status status = entry.status();
        return new Fields()
                .put("number", entry.number())
                .put("revision", source.revision())
                .put("label", source.label())
                .put("through", source.through())
                .put("after", source.after())
                .put("position", source.position())
                .put("syncedAt", source.syncedAt().toString())
                .objects(
                        "commits",
                        entry.commits().stream()
                                .map(each ->
                                        new Fields()
                                                .put("sha", each.sha())
                                                .put("subject", each.subject())
                                                .put("author", each.author())
                                                .optional("reverts", each.reverts())
                                                .optional("headSubject", each.headSubject())
                                                .put("undone", Value.of(each.isUndone()))))
                .put("commitCount", entry.commitCount())
                .texts("kinds", new TreeSet<>(entry.kinds()))
                .texts("fixes", entry.fixes())
                .optional("agent", sample.agent().map(AgentId::uuid))
                .texts("added", sample.added())
                .texts("removed", sample.removed())
                .put("undoneBy", sample.undoneBy())
                .put("state", status.state().name())
                .put("reason", writeReason(status.reason()).value())
                .put("ran", Value.of(status.ran()))
                .object("failure", status.failure().map(HistoryCodec::writeReason))
                .texts("rollouts", status.rollouts());
    }

    private static HistoryEntry readEntry(JsonObject json) {
        return new HistoryEntry(
                number(json, "number"),
                new HistoryEntry.Source(
                        json.text("revision"),
                        json.text("label"),
                        json.text("through"),
                        number(json, "after"),
                        number(json, "position"),
                        Instant.parse(json.text("syncedAt"))),
                json.objects("commits").stream()
                        .map(each ->
                                new OwnCommit(
                                        each.text("sha"),
                                        each.text("subject"),
                                        each.text("author"),
                                        each.flag("undone"),
                                        each.optionalText("reverts"),
                                        each.optionalText("headSubject")))
                        .toList(),
                (int) number(json, "commitCount"),
                json.texts("kinds").stream().map(RolloutKind::of).collect(Collectors.toSet()),
                json.texts("fixes").stream().map(Long::valueOf).toList(),
                new ChangeSample(
                        json.optionalText("agent").map(UUID::fromString).map(AgentId::new),
                        json.texts("added"),
                        json.texts("removed"),
                        number(json, "undoneBy")),
                new HistoryEntry.Status(
                        HistoryEntry.State.valueOf(json.text("state")),
                        readReason(json.object("reason")),
                        json.flag("ran"),
                        json.optionalObject("failure").map(HistoryCodec::readReason),
                        json.texts("rollouts").stream()
                                .map(UUID::fromString)
                                .map(RolloutId::new)
                                .toList()));
    }

    private static Fields writeReason(HistoryReason reason) {
        HistoryReason.Cause cause = reason.cause();
        return new Fields()
                .put("code", reason.code().name())
                .put("text", reason.text())
                .put("outlook", reason.outlook().name())
                .put("detailCode", cause.detailCode())
                .put("revision", cause.revision())
                .put("fleet", cause.fleet())
                .texts("hosts", cause.hosts())
                .optional("rollout", cause.rollout())
                .optional("until", cause.until())
                .texts("details", reason.details())
                .texts("upstreamDetails", reason.upstreamDetails())
                .texts("facts", new TreeSet<>(reason.circumstances().facts()))
                .optional("undoneCommit", reason.circumstances().undoneCommit())
                .object(
                        "fault",
                        Optional.of(reason.circumstances().fault())
                                .filter(each -> !each.equals(HostFault.NONE))
                                .map(HistoryCodec::writeFault))
                .objects(
                        "partialUndos",
                        reason.circumstances().partialUndos().stream()
                                .map(HistoryCodec::writeAction))
                .objects("actions", reason.actions().stream().map(HistoryCodec::writeAction));
    }

    private static HistoryReason readReason(JsonObject json) {
        return new HistoryReason(
                HistoryReason.Code.valueOf(json.text("code")),
                json.text("text"),
                HistoryReason.Outlook.valueOf(json.text("outlook")),
                new HistoryReason.Cause(
                        json.text("detailCode"),
                        json.text("revision"),
                        json.text("fleet"),
                        json.texts("hosts"),
                        rollout(json),
                        json.optionalText("until").map(Instant::parse)),
                json.texts("details"),
                json.texts("upstreamDetails"),
                json.objects("actions").stream().map(HistoryCodec::readAction).toList(),
                readCircumstances(json));
    }

    /** Ignores the facts of a later release. */
    private static Circumstances readCircumstances(JsonObject json) {
        List<String> names = json.texts("facts");
        return new Circumstances(
                Stream.of(Circumstances.Fact.values())
                        .filter(each -> names.contains(each.name()))
                        .collect(Collectors.toSet()),
                json.objects("partialUndos").stream().map(HistoryCodec::readAction).toList(),
                json.optionalText("undoneCommit"),
                json.optionalObject("fault").map(HistoryCodec::readFault).orElse(HostFault.NONE));
    }

    private static Fields writeFault(HostFault fault) {
        return new Fields()
                .put("error", fault.error())
                .texts("hosts", fault.hosts())
                .put("hostCount", fault.hostCount())
                .put("evidence", fault.evidence().name());
    }

    /** Ignores the evidence of a later release. */
    private static HostFault readFault(JsonObject json) {
        return new HostFault(
                json.text("error"),
                json.texts("hosts"),
                (int) number(json, "hostCount"),
                Stream.of(HostFault.Evidence.values())
                        .filter(each -> each.name().equals(json.text("evidence")))
                        .findFirst()
                        .orElse(HostFault.Evidence.NONE));
    }

    private static Fields writeAction(HistoryAction action) {
        return new Fields()
                .put("kind", action.kind().name())
                .put("text", action.text())
                .put("command", action.command())
                .texts("fleets", action.fleets())
                .put("fleet", action.fleet())
                .put("revision", action.revision())
                .optional("rollout", action.rollout());
    }

    private static HistoryAction readAction(JsonObject json) {
        return new HistoryAction(
                HistoryAction.Kind.valueOf(json.text("kind")),
                json.text("text"),
                json.text("command"),
                json.texts("fleets"),
                json.text("fleet"),
                json.text("revision"),
                rollout(json));
    }

    private static Optional<RolloutId> rollout(JsonObject json) {
        return json.optionalText("rollout").map(UUID::fromString).map(RolloutId::new);
    }

    private static long number(JsonObject json, String key) {
        return json.integer(key, -1, Long.MAX_VALUE);
    }

    private static final class Fields {
        private final Map<String, Value> entries = new LinkedHashMap<>();

        Fields put(String key, Value value) {
            entries.put(key, value);
            return this;
        }

        Fields put(String key, String text) {
            return put(key, Value.of(text));
        }

        Fields put(String key, long number) {
            return put(key, Value.of(number));
        }

        Fields optional(String key, Optional<?> value) {
            return value.map(each -> put(key, each.toString())).orElse(this);
        }

        Fields texts(String key, Collection<?> values) {
            return put(key, Value.ofTexts(values.stream().map(Object::toString).toList()));
        }

        Fields object(String key, Optional<Fields> object) {
            return object.map(each -> put(key, each.value())).orElse(this);
        }

        Fields objects(String key, Stream<Fields> objects) {
            return put(key, new Value.Sequence(objects.map(Fields::value).toList()));
        }

        Value value() {
            return new Value.Mapping(entries);
        }
    }
}
