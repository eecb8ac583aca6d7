package dev.myriarch.platform.audit;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Each entry of the log is bound to the one before it by a hash, so that nobody can change, remove
 * or slip in an entry without changing all that follow. The hash is made of what the API shows, so
 * that an export can be checked with nothing but {@code jq} and {@code sha256sum}.
 */
public final class AuditChain {
    /** Of the entry before the first. */
    public static final String START = "";

    private static final char DELETE = 0x7F;

    private static final DateTimeFormatter MILLISECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private AuditChain() {}

    /**
     * SHA-256, in lower-case hex, of the hash before, an end of line, and the facts as JSON with
     * sorted keys.
     *
     * @param position of the entry, whatever it has
     */
    public static String hash(String previous, long position, AuditEntry entry) {
        return Sha256.hex(previous + "\n" + asJqWrites(Json.writeSorted(facts(position, entry))));
    }

    /**
     * Our JSON escapes the line ends of Unicode, and not DEL; {@code jq} does the opposite. Whoever
     * may type a name could otherwise make an entry look as if somebody had changed it.
     */
    static String asJqWrites(String json) {
        StringBuilder text = new StringBuilder(json.length());
        int at = 0;
        while (at < json.length()) {
            char c = json.charAt(at);
            if (json.startsWith("\\u2028", at) || json.startsWith("\\u2029", at)) {
                text.append(json.charAt(at + 5) == '8' ? '\u2028' : '\u2029');
                at += 6;
            } else if (c == '\\') {
                text.append(c).append(json.charAt(at + 1));
                at += 2;
            } else {
                text.append(c == DELETE ? "\\u007f" : String.valueOf(c));
                at++;
            }
        }
        return text.toString();
    }

    /** What the API shows of an entry, but for names, which people may change, and the hash. */
    static Value.Mapping facts(long position, AuditEntry entry) {
        AuditEvent event = entry.event();
        Map<String, Value> facts = new LinkedHashMap<>();
        facts.put("position", Value.of(position));
        facts.put("id", Value.of(entry.id()));
        facts.put("time", Value.of(time(event.at())));
        facts.put("actorType", Value.of(event.actorType()));
        facts.put("actorId", Value.of(event.actorId()));
        facts.put("action", Value.of(event.action()));
        facts.put("result", Value.of(event.success() ? "success" : "failure"));
        put(facts, "targetType", event.targetType());
        put(facts, "targetId", event.targetId());
        put(facts, "sourceIp", entry.sourceIp());
        put(facts, "requestId", entry.requestId());
        if (!event.details().entries().isEmpty()) {
            facts.put("details", event.details());
        }
        return new Value.Mapping(facts);
    }

    private static void put(Map<String, Value> facts, String name, String text) {
        if (!text.isEmpty()) {
            facts.put(name, Value.of(text));
        }
    }

    static String time(Instant at) {
        return MILLISECONDS.format(at);
    }
}
