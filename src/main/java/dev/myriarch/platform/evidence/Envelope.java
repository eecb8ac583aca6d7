package dev.myriarch.platform.evidence;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.json.JsonLimits;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A signed statement as others know it: in-toto in a DSSE envelope. See
 * https://github.com/secure-systems-lab/dsse.
 */
public final class Envelope {
    /** Names the form of what is said about a rollout; another form gets another name. */
    public static final String ROLLOUT = "https://myriarch.dev/evidence/rollout/v1";

    /** Names the form of what is said about an export of the audit log. */
    public static final String AUDIT_EXPORT = "https://myriarch.dev/evidence/audit-export/v1";

    /** Larger than the evidence of any fleet; only a person with a file meets this bound. */
    private static final JsonLimits LIMITS = new JsonLimits(256 << 20, 100, 20_000_000, 400);

    private static final String TYPE = "application/vnd.in-toto+json";
    private static final String STATEMENT = "https://in-toto.io/Statement/v1";

    private Envelope() {}

    /**
     * The same statement and key give the same bytes.
     *
     * @param subject what it is about: name and algorithm with digest
     * @param predicateType names the form of {@code predicate}
     */
    public static Value.Mapping sign(
            List<Value> subject, String predicateType, Value.Mapping predicate, SigningKey key) {
        Map<String, Value> statement = new LinkedHashMap<>();
        statement.put("_type", Value.of(STATEMENT));
        statement.put("subject", new Value.Sequence(subject));
        statement.put("predicateType", Value.of(predicateType));
        statement.put("predicate", predicate);
        byte[] payload = Json.write(new Value.Mapping(statement)).getBytes(StandardCharsets.UTF_8);
        return envelope(payload, key.checking().id(), key.sign(signed(payload)));
    }

    private static Value.Mapping envelope(byte[] payload, String keyId, byte[] signature) {
        Map<String, Value> signer = new LinkedHashMap<>();
        signer.put("keyid", Value.of(keyId));
        signer.put("sig", Value.of(Base64.getEncoder().encodeToString(signature)));
        Map<String, Value> envelope = new LinkedHashMap<>();
        envelope.put("payloadType", Value.of(TYPE));
        envelope.put("payload", Value.of(Base64.getEncoder().encodeToString(payload)));
        envelope.put("signatures", new Value.Sequence(List.of(new Value.Mapping(signer))));
        return new Value.Mapping(envelope);
    }

    /** What is signed: the type and the payload, each with its length. */
    private static byte[] signed(byte[] payload) {
        byte[] head =
                "DSSEv1 %d %s %d "
                        .formatted(TYPE.length(), TYPE, payload.length)
                        .getBytes(StandardCharsets.US_ASCII);
        ByteArrayOutputStream all = new ByteArrayOutputStream(head.length + payload.length);
        all.writeBytes(head);
        all.writeBytes(payload);
        return all.toByteArray();
    }

    /**
     * The predicate of an envelope that one of these keys has signed. Only the very form that
     * {@link #sign} gives is taken, so that no byte of a file can be changed unnoticed.
     *
     * @throws EvidenceException which says what is wrong
     */
    public static Value.Mapping open(
            byte[] file, String predicateType, List<VerificationKey> trusted) {
        Value envelope = read(file, "the file");
        String keyId = text(envelope, "signatures", "keyid");
        VerificationKey key =
                trusted.stream()
                        .filter(each -> each.id().equals(keyId))
                        .findFirst()
                        .orElseThrow(() ->
                                new EvidenceException(
                                        "it is signed with the key %s, which is not one of yours: it is from another installation, or your key file is out of date"
                                                .formatted(keyId)));
        byte[] payload = bytes(text(envelope, "", "payload"));
        byte[] signature = bytes(text(envelope, "signatures", "sig"));
        if (!key.hasSigned(signed(payload), signature)) {
            throw new EvidenceException("it was changed after it was signed");
        }
        if (!Json.write(envelope(payload, keyId, signature)).equals(Json.write(envelope))) {
            throw new EvidenceException("something was added to what was signed");
        }
        Value statement = read(payload, "the statement");
        if (!text(statement, "", "_type").equals(STATEMENT)
                || !text(statement, "", "predicateType").equals(predicateType)
                || !(((Value.Mapping) statement).entries().get("predicate")
                        instanceof Value.Mapping predicate)) {
            throw new EvidenceException("it is signed, but is not the expected kind of statement");
        }
        return predicate;
    }

    private static Value read(byte[] json, String what) {
        try {
            return Json.read(json, LIMITS);
        } catch (JsonException e) {
            throw new EvidenceException(
                    "%s is not valid JSON: %s".formatted(what, e.getMessage()), e);
        }
    }

    /**
     * @param list whose first element has the text; empty for {@code value} itself
     */
    private static String text(Value value, String list, String name) {
        if (value instanceof Value.Mapping(Map<String, Value> entries)) {
            if (!list.isEmpty()
                    && entries.get(list) instanceof Value.Sequence(List<Value> elements)
                    && !elements.isEmpty()) {
                return text(elements.getFirst(), "", name);
            }
            if (list.isEmpty() && entries.get(name) instanceof Value.Text(String text)) {
                return text;
            }
        }
        throw new EvidenceException(
                "it is not a signed statement: there is no text \"%s\"".formatted(name));
    }

    private static byte[] bytes(String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new EvidenceException("it was changed: a part is not valid base64", e);
        }
    }
}
