package dev.myriarch.lib.sigstore.tuf;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.json.JsonObject;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What one file of a repository says of another.
 *
 * @param version 0 for a target, which has none
 * @param hashes by algorithm
 */
record Listed(long version, OptionalLong length, Map<String, String> hashes) {
    static Listed of(JsonObject entry) {
        return new Listed(
                entry.optionalInteger("version", 1, Long.MAX_VALUE).orElse(0),
                entry.optionalInteger("length", 0, Long.MAX_VALUE),
                entry.has("hashes") ? entry.textMap("hashes") : Map.of());
    }

    /** Empty when it is not among the hashes. */
    String sha256() {
        return hashes.getOrDefault("sha256", "");
    }

    /** Metadata may be listed without a hash, because it is signed itself. */
    boolean fits(byte[] content) {
        return length.orElse(content.length) == content.length
                && (hashes.isEmpty() || sha256().equals(Sha256.hex(content)));
    }
}
