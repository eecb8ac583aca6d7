package dev.myriarch.platform.audit;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Hashes the lines of an export, in the server and in the verifier. Confined to one export. */
public final class ExportDigest {
    private final MessageDigest digest = Sha256.newDigest();
    private long count;
    private String first = "";
    private String last = "";

    /**
     * @param firstId and {@code lastId} of the entries at both ends; 0 for none
     * @param sha256 of the lines in UTF-8, each with a line feed
     */
    public record Result(long count, long firstId, long lastId, String sha256) {}

    /**
     * @param line without its end
     */
    public void add(String line) {
        digest.update((line + "\n").getBytes(StandardCharsets.UTF_8));
        first = count++ == 0 ? line : first;
        last = line;
    }

    /** Call it once, after the last line. */
    public Result finish() {
        return new Result(count, id(first), id(last), HexFormat.of().formatHex(digest.digest()));
    }

    private static long id(String line) {
        try {
            return ExportSignature.number(Json.read(line).at("id"));
        } catch (JsonException e) {
            return 0;
        }
    }
}
