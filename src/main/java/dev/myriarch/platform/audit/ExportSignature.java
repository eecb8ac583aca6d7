package dev.myriarch.platform.audit;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.platform.evidence.Envelope;
import dev.myriarch.platform.evidence.SigningKey;
import dev.myriarch.platform.evidence.VerificationKey;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the last line of a signed export says about the lines before it.
 *
 * @param time of the export, in RFC 3339
 * @param filters by query parameter, including the caller's fleets; empty for the whole log
 */
public record ExportSignature(String time, Map<String, String> filters, ExportDigest.Result lines) {
    private static final String ACTION = "export.signature";

    /**
     * The {@code myrctl} of earlier releases rejects a line without an ID, but accepts one without
     * a hash if no entry is newer. This is the largest integer that every JSON reader keeps.
     */
    private static final long ID = (1L << 53) - 1;

    public ExportSignature {
        filters = Map.copyOf(filters);
    }

    public static ExportSignature of(
            Instant time, Map<String, String> filters, ExportDigest.Result lines) {
        return new ExportSignature(AuditChain.time(time), filters, lines);
    }

    public Value.Mapping line(SigningKey key) {
        Map<String, Value> subject = new LinkedHashMap<>();
        subject.put("name", Value.of("audit-entries"));
        subject.put("digest", Value.ofTexts(Map.of("sha256", lines.sha256())));
        Map<String, Value> predicate = new LinkedHashMap<>();
        predicate.put("time", Value.of(time));
        predicate.put("filters", Value.ofTexts(new TreeMap<>(filters)));
        predicate.put("entries", Value.of(lines.count()));
        predicate.put("firstId", Value.of(lines.firstId()));
        predicate.put("lastId", Value.of(lines.lastId()));
        predicate.put("sha256", Value.of(lines.sha256()));
        return line(
                Envelope.sign(
                        List.of(new Value.Mapping(subject)),
                        Envelope.AUDIT_EXPORT,
                        new Value.Mapping(predicate),
                        key));
    }

    private Value.Mapping line(Value envelope) {
        Map<String, Value> line = new LinkedHashMap<>();
        line.put("id", Value.of(ID));
        line.put("time", Value.of(time));
        line.put("action", Value.of(ACTION));
        line.put("envelope", envelope);
        return new Value.Mapping(line);
    }

    /** Whether a line has the form of a signature; {@link #open} checks it. */
    static boolean isOne(String line) {
        try {
            return line.contains(ACTION) && Json.read(line).at("id").equals(Value.of(ID));
        } catch (JsonException e) {
            return false;
        }
    }

    /**
     * @return empty when a field beside the envelope was changed
     * @throws dev.myriarch.platform.evidence.EvidenceException when none of the keys signed it
     */
    static Optional<ExportSignature> open(String line, List<VerificationKey> trusted) {
        Value envelope = Json.read(line).at("envelope");
        Value predicate =
                Envelope.open(
                        Json.write(envelope).getBytes(StandardCharsets.UTF_8),
                        Envelope.AUDIT_EXPORT,
                        trusted);
        Map<String, String> filters = new TreeMap<>();
        predicate
                .at("filters")
                .entriesOrEmpty()
                .forEach((key, each) -> filters.put(key, text(each)));
        ExportSignature signature =
                new ExportSignature(
                        text(predicate.at("time")),
                        filters,
                        new ExportDigest.Result(
                                number(predicate.at("entries")),
                                number(predicate.at("firstId")),
                                number(predicate.at("lastId")),
                                text(predicate.at("sha256"))));
        return Optional.of(signature)
                .filter(_ -> Json.write(signature.line(envelope)).equals(line));
    }

    private static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : Json.write(value);
    }

    /** 0 for anything but an integer. */
    static long number(Value value) {
        return value instanceof Value.Int(BigInteger number) ? number.longValue() : 0;
    }
}
