package dev.myriarch.updater.disk;

import dev.myriarch.lib.base.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

/** SHA-256 of files of any size, as 64 lower-case hex digits. */
public final class FileHash {
    private FileHash() {}

    public static String of(Path file) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        add(digest, file);
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Adds the content of the file to what the digest has. */
    public static void add(MessageDigest digest, Path file) throws IOException {
        byte[] buffer = new byte[64 * 1024];
        try (InputStream in = Files.newInputStream(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                digest.update(buffer, 0, count);
            }
        }
    }
}
