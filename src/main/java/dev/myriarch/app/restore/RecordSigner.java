package dev.myriarch.app.restore;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.HmacSha256;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Appends a sequence number, the time and an HMAC to a log message, and verifies them. Text that a
 * user gets into the log lacks the HMAC, and a lost line leaves a gap in the numbers. Thread-safe.
 */
final class RecordSigner {
    private static final Pattern SUFFIX =
            Pattern.compile(
                    "; record ([0-9a-f]{16})/(\\d{1,18}) of (\\S{1,40}) hmac ([0-9a-f]{32})\\z");
    private static final int HMAC_BYTES = 16;

    private final byte[] key;

    /**
     * @param process 16 random hexadecimal digits for each start of a replica
     * @param number counts the records of that process
     */
    record Position(String process, long number, Instant at) {}

    RecordSigner(byte[] secret) {
        // Use the secret as the HMAC's data and not as its key: the redactor shows HMACs of users'
        // text under that key, which could reveal the derived key.
        key = HmacSha256.withKey(bytes("myriarch revocation log")).doFinal(secret);
    }

    /**
     * Derives the key from the redaction key, which never changes and is in the backups of all
     * releases.
     */
    static RecordSigner of(Jdbc database, InstantSource clock) {
        return new RecordSigner(
                new KeyValueStorePg(database, clock)
                        .find("redaction/key")
                        .orElseThrow(() ->
                                new StartupException(
                                        "no server has ever run on this database; check database.dsn, and that the restore has finished")));
    }

    String sign(String body, Position position) {
        String signed =
                "%s; record %s/%s of %s hmac "
                        .formatted(body, position.process(), position.number(), position.at());
        return signed + hmac(signed);
    }

    /** Empty unless this installation signed exactly this message. */
    Optional<Position> verify(String message) {
        Matcher suffix = SUFFIX.matcher(message);
        return suffix.find()
                        && MessageDigest.isEqual(
                                bytes(suffix.group(4)),
                                bytes(hmac(message.substring(0, suffix.start(4)))))
                ? Optional.of(
                        new Position(
                                suffix.group(1),
                                Long.parseLong(suffix.group(2)),
                                Instant.parse(suffix.group(3))))
                : Optional.empty();
    }

    static String body(String message) {
        return SUFFIX.matcher(message).replaceFirst("");
    }

    private String hmac(String text) {
        return HexFormat.of()
                .formatHex(HmacSha256.withKey(key).doFinal(bytes(text)), 0, HMAC_BYTES);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
