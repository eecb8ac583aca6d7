package dev.myriarch.lib.sigstore.tuf;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.json.JsonLimits;
import dev.myriarch.lib.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The file of a role. Nothing in it is to be believed before {@link #requireSignedFor}. */
final class Metadata {
    private static final JsonLimits LIMITS =
            new JsonLimits(TufClient.MAXIMUM_BYTES, 20, 50_000, 19);

    enum Role implements LowerCaseEnum {
        ROOT,
        TIMESTAMP,
        SNAPSHOT,
        TARGETS;

        String file() {
            return text() + ".json";
        }
    }

    /** Who signs for a role, by the ids of their keys, and how many of them have to. */
    private record Signers(Map<String, RoleKey> keys, long threshold) {}

    private final Role role;
    private final long version;
    private final Instant expires;
    private final boolean consistentSnapshot;
    private final byte[] signedText;
    private final Map<String, String> signatures = new HashMap<>();
    private final Map<Role, Signers> signers = new EnumMap<>(Role.class);
    private final Map<String, Listed> files = new HashMap<>();

    private Metadata(Role role, JsonObject envelope) {
        JsonObject signed = envelope.object("signed");
        // One key often serves several roles, so its signature does not tell them apart.
        if (!signed.text("_type").equals(role.text())
                || !signed.text("spec_version").startsWith("1.")) {
            throw new IllegalArgumentException("another role, or another version of TUF");
        }
        this.role = role;
        version = signed.integer("version", 1, Long.MAX_VALUE);
        expires = Instant.parse(signed.text("expires"));
        consistentSnapshot = signed.optionalFlag("consistent_snapshot").orElse(false);
        signedText =
                CanonicalJson.of(envelope.value("signed").orElseThrow())
                        .getBytes(StandardCharsets.UTF_8);
        for (JsonObject each : envelope.objects("signatures")) {
            signatures.put(each.text("keyid"), each.optionalText("sig").orElse(""));
        }
        if (role == Role.ROOT) {
            for (Role each : Role.values()) {
                signers.put(
                        each,
                        signers(signed.object("roles").object(each.text()), signed.object("keys")));
            }
        } else {
            JsonObject list = signed.object(role == Role.TARGETS ? "targets" : "meta");
            list.entries().keySet().forEach(name -> files.put(name, Listed.of(list.object(name))));
        }
    }

    private static Signers signers(JsonObject role, JsonObject allKeys) {
        Map<String, RoleKey> keys = new HashMap<>();
        role.texts("keyids").stream()
                .distinct()
                .forEach(id ->
                        allKeys.optionalObject(id)
                                .flatMap(RoleKey::of)
                                .ifPresent(key -> keys.put(id, key)));
        return new Signers(keys, role.integer("threshold", 1, Long.MAX_VALUE));
    }

    static Metadata read(Role role, byte[] content) throws IOException {
        try {
            return new Metadata(role, JsonObject.ofStored(Json.read(content, LIMITS), role.file()));
        } catch (JsonException
                | MyriarchException
                | IllegalArgumentException
                | DateTimeException e) {
            throw new IOException(
                    role.file() + " is damaged, or something else than its name says", e);
        }
    }

    long version() {
        return version;
    }

    /** Of a root: whether the names of files begin with their version or hash. */
    boolean consistentSnapshot() {
        return consistentSnapshot;
    }

    Listed listed(String name) throws IOException {
        Listed listed = files.get(name);
        if (listed == null) {
            throw new IOException("%s does not list %s".formatted(this, name));
        }
        return listed;
    }

    void requireSignedFor(Metadata root) throws IOException {
        Signers wanted = Objects.requireNonNull(root.signers.get(role));
        long signed =
                wanted.keys().entrySet().stream()
                        .filter(key ->
                                key.getValue()
                                        .signed(
                                                signedText,
                                                signatures.getOrDefault(key.getKey(), "")))
                        .map(Map.Entry::getValue)
                        .distinct()
                        .count();
        if (signed < wanted.threshold()) {
            throw new IOException(
                    "%s has %d of the %d signatures that %s asks for"
                            .formatted(this, signed, wanted.threshold(), root));
        }
    }

    /** Neither this file nor one that it lists may have gone back or away. */
    void requireNotBefore(Metadata known) throws IOException {
        if (version < known.version) {
            throw new IOException(
                    "%s is older than %s, which was seen before".formatted(this, known));
        }
        for (Map.Entry<String, Listed> before : known.files.entrySet()) {
            Listed now = files.get(before.getKey());
            if (now == null || now.version() < before.getValue().version()) {
                throw new IOException("%s takes back what %s listed".formatted(this, known));
            }
        }
    }

    void requireFresh(Instant now) throws IOException {
        if (!now.isBefore(expires)) {
            throw new IOException(
                    "%s expired at %s, or the clock here is wrong".formatted(this, expires));
        }
    }

    /** Such as "root 12". */
    @Override
    public String toString() {
        return role.text() + " " + version;
    }
}
