package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** A component health with its children as a bounded value. */
final class HealthTree {
    static final int MAX_DEPTH = 8;
    static final int MAX_NODES = 2000;

    /** Characters of all names and texts; nodes behind that are left out. */
    static final int MAX_CHARACTERS = 1 << 18;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final SecretRedactor redactor;
    private int nodes;
    private int characters;

    private HealthTree(SecretRedactor redactor) {
        this.redactor = redactor;
    }

    /**
     * {@code {healthy, status, lastError, startTime, statusTime, components: {name: tree}}}; empty
     * texts, zero times and empty maps are left out, and what lies below {@link #MAX_DEPTH} or
     * behind {@link #MAX_NODES} as well. A node's components all come before any of theirs, so the
     * pods of one collector never displace another collector of a Bridge.
     */
    static Value of(ComponentHealth health, SecretRedactor redactor) {
        HealthTree tree = new HealthTree(redactor);
        return tree.withComponents(tree.fields(health), health, 1);
    }

    private Map<String, Value> fields(ComponentHealth health) {
        nodes++;
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("healthy", Value.of(health.getHealthy()));
        putText(entries, "status", AttributeText.redacted(health.getStatus(), redactor));
        putText(entries, "lastError", ErrorText.of(health.getLastError(), redactor));
        putTime(entries, "startTime", health.getStartTimeUnixNano());
        putTime(entries, "statusTime", health.getStatusTimeUnixNano());
        return entries;
    }

    private Value withComponents(Map<String, Value> entries, ComponentHealth health, int depth) {
        if (depth >= MAX_DEPTH || health.getComponentHealthMapCount() == 0) {
            return new Value.Mapping(entries);
        }
        Map<String, Map<String, Value>> kept = new LinkedHashMap<>();
        new TreeMap<>(health.getComponentHealthMapMap())
                .forEach((name, child) -> {
                    characters += name.length();
                    if (nodes < MAX_NODES
                            && characters < MAX_CHARACTERS
                            && name.length() <= AttributeText.MAX_KEY) {
                        kept.put(name, fields(child));
                    }
                });
        Map<String, Value> components = new LinkedHashMap<>();
        kept.forEach((name, fields) ->
                components.put(
                        name,
                        withComponents(
                                fields, health.getComponentHealthMapOrThrow(name), depth + 1)));
        if (!components.isEmpty()) {
            entries.put("components", new Value.Mapping(components));
        }
        return new Value.Mapping(entries);
    }

    private void putText(Map<String, Value> entries, String key, String text) {
        if (!text.isEmpty()) {
            characters += text.length();
            entries.put(key, Value.of(text));
        }
    }

    private static void putTime(Map<String, Value> entries, String key, long nanos) {
        if (nanos != 0) {
            // fixed64 is unsigned; the year 2262 and later do not occur.
            Instant time =
                    Instant.ofEpochSecond(
                            Long.divideUnsigned(nanos, NANOS_PER_SECOND),
                            Long.remainderUnsigned(nanos, NANOS_PER_SECOND));
            entries.put(key, Value.of(time.toString()));
        }
    }
}
