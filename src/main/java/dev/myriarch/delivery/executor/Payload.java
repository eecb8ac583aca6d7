package dev.myriarch.delivery.executor;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What receivers are told of a {@link Batch}. */
final class Payload {
    static final String UPDATE = "collector.update";
    static final String CANCEL = "collector.update.cancel";

    private Payload() {}

    static Value.Mapping of(String event, Batch batch) {
        Batch.Order order = batch.order();
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("event", Value.of(event));
        entries.put("deliveryId", Value.of(batch.id(event).toString()));
        entries.put("rolloutId", Value.of(order.rollout().toString()));
        entries.put("wave", Value.of(order.wave()));
        entries.put("fleet", Value.of(order.fleet()));
        entries.put("distribution", Value.of(order.distribution()));
        entries.put("toVersion", Value.of(order.version()));
        entries.put("params", order.parameters());
        List<Value> targets = new ArrayList<>();
        batch.updates().forEach(each -> targets.add(target(batch, each)));
        entries.put("targets", new Value.Sequence(targets));
        return new Value.Mapping(entries);
    }

    private static Value target(Batch batch, Batch.Update update) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("agentId", Value.of(update.agent().toString()));
        entries.put("updateId", Value.of(batch.id(update).toString()));
        entries.put("hostname", Value.of(update.hostName()));
        entries.put("osType", Value.of(update.os()));
        entries.put("arch", Value.of(update.arch()));
        entries.put("currentVersion", Value.of(update.version()));
        entries.put("attributes", Value.ofTexts(update.attributes()));
        return new Value.Mapping(entries);
    }
}
