package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of a batch processor, and their equivalent in a {@code sending_queue}.
 *
 * @param timeout as YAML
 * @param maxSize 0 for no limit
 */
record BatchSettings(String timeout, long minSize, long maxSize) {
    // The defaults of the collector.
    private static final String DEFAULT_TIMEOUT = "200ms";
    private static final long DEFAULT_SIZE = 8192;
    private static final long DEFAULT_QUEUE_SIZE = 1000;

    private static final Set<String> MOVED =
            Set.of("timeout", "send_batch_size", "send_batch_max_size");

    /**
     * @throws BatchRefusal when an exporter cannot do the same
     */
    static BatchSettings of(YamlLocation processor) {
        for (YamlLocation setting : BlueprintLayers.entries(processor).toList()) {
            if (!MOVED.contains(setting.step())) {
                throw new BatchRefusal(
                        setting.site(), "this command cannot move " + setting.step());
            }
        }
        String timeout =
                processor
                        .at("timeout")
                        .map(YamlLocation::text)
                        .filter(text -> !text.isEmpty())
                        .orElse(DEFAULT_TIMEOUT);
        Optional<GoDuration> literal = GoDuration.parse(timeout);
        long size = number(processor.at("send_batch_size"), DEFAULT_SIZE);
        if (size == 0 || literal.equals(GoDuration.parse("0s"))) {
            throw new BatchRefusal(
                    processor.site(), "with a timeout or size of 0, it collects no batches");
        }
        return new BatchSettings(
                literal.isPresent() ? timeout : Json.write(Value.of(timeout)),
                size,
                number(processor.at("send_batch_max_size"), 0));
    }

    /**
     * The entries to set in an exporter's queue, as YAML. A queue that counts requests has counted
     * batches so far. It would now be full after as many single records, so it has to count items.
     *
     * @throws BatchRefusal when the queue cannot batch like the processor
     */
    Map<String, String> queueEntries(Optional<YamlLocation> queue) {
        Optional<YamlLocation> size = queue.flatMap(each -> each.at("queue_size"));
        Map<String, String> entries = new LinkedHashMap<>();
        switch (queue.flatMap(each -> each.at("sizer"))
                .map(YamlLocation::text)
                .orElse("requests")) {
            case "requests" -> {
                long largestBatch = maxSize > 0 ? maxSize : Math.max(minSize, DEFAULT_SIZE);
                entries.put("sizer", "items");
                entries.put(
                        "queue_size",
                        String.valueOf(number(size, DEFAULT_QUEUE_SIZE) * largestBatch));
            }
            case "items" -> {
                if (number(size, DEFAULT_QUEUE_SIZE) < minSize) {
                    throw new BatchRefusal(
                            queue.orElseThrow().site(), "the queue is smaller than one batch");
                }
            }
            case "bytes" -> {}
            default ->
                    throw new BatchRefusal(
                            queue.orElseThrow().site(), "the queue's sizer is computed");
        }
        entries.put(
                "batch",
                "{sizer: items, flush_timeout: %s, min_size: %s, max_size: %s}"
                        .formatted(timeout, minSize, maxSize));
        return entries;
    }

    private static long number(Optional<YamlLocation> setting, long otherwise) {
        if (setting.isEmpty()) {
            return otherwise;
        }
        if (setting.get().node().toValue() instanceof Value.Int(var number)
                && number.signum() >= 0
                && number.bitLength() < Integer.SIZE) {
            return number.longValue();
        }
        throw new BatchRefusal(
                setting.get().site(), setting.get().step() + " is not a literal size");
    }
}
