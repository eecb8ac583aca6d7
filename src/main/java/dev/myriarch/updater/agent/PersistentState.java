package dev.myriarch.updater.agent;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The state of the OpAMP agent that survives a restart. The installer stores its attempts
 * separately.
 *
 * @param uid the instance UID of this updater
 * @param offered the offer that was accepted
 * @param installed hash of the running package; empty when the collector did not come from a
 *     package
 */
public record PersistentState(UUID uid, Offered offered, ByteString installed) {
    private static final int FORMAT = 1;
    private static final HexFormat HEX = HexFormat.of();

    /** That of an updater which never ran. */
    public static PersistentState first(UUID uid) {
        return new PersistentState(uid, Offered.NOTHING, ByteString.EMPTY);
    }

    PersistentState withUid(UUID other) {
        return new PersistentState(other, offered, installed);
    }

    PersistentState withOffered(Offered other) {
        return new PersistentState(uid, other, installed);
    }

    PersistentState withInstalled(ByteString other) {
        return new PersistentState(uid, offered, other);
    }

    public String toJson() {
        Map<String, Value> all = new LinkedHashMap<>();
        all.put("format", Value.of(FORMAT));
        all.put("instanceUid", Value.of(uid.toString()));
        all.put("installed", hex(installed));
        offered.collector()
                .ifPresent(collector -> {
                    Map<String, Value> offer = new LinkedHashMap<>();
                    offer.put("all", hex(offered.all()));
                    offer.put("version", Value.of(collector.version()));
                    offer.put("hash", hex(collector.hash()));
                    all.put("offered", new Value.Mapping(offer));
                });
        return Json.write(new Value.Mapping(all));
    }

    private static Value hex(ByteString bytes) {
        return Value.of(HEX.formatHex(bytes.toByteArray()));
    }

    /**
     * @throws dev.myriarch.lib.base.MyriarchException when the text was not written by this
     *     method's counterpart
     */
    public static PersistentState ofJson(String json) {
        JsonObject all = JsonObject.readStored(json, "the updater's saved state");
        long format = all.integer("format", 1, Integer.MAX_VALUE);
        if (format != FORMAT) {
            throw all.invalid("format", "is %d, which a newer updater wrote".formatted(format));
        }
        try {
            return new PersistentState(
                    UUID.fromString(all.text("instanceUid")),
                    all.optionalObject("offered")
                            .map(PersistentState::offered)
                            .orElse(Offered.NOTHING),
                    bytes(all, "installed"));
        } catch (IllegalArgumentException malformed) {
            throw all.invalid("instanceUid", "or a hash is malformed");
        }
    }

    private static Offered offered(JsonObject offer) {
        return new Offered(
                bytes(offer, "all"),
                Optional.of(new Offered.Item(offer.text("version"), bytes(offer, "hash"))),
                Map.of());
    }

    private static ByteString bytes(JsonObject object, String key) {
        return ByteString.copyFrom(HEX.parseHex(object.text(key)));
    }
}
