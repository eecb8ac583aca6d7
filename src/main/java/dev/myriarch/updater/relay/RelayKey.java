package dev.myriarch.updater.relay;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.files.FileTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;

/**
 * What hosts show at this relay. The server tells it to the relay, and to the hosts that are
 * offered a package. Until the relay knows it nobody gets anything. Thread-safe.
 */
final class RelayKey {
    private static final String BEARER = "Bearer ";

    private final Path file;
    private volatile Secret key;

    private RelayKey(Path file, Secret key) {
        this.file = file;
        this.key = key;
    }

    static RelayKey in(Path folder) throws IOException {
        Path file = folder.resolve("relay.key");
        try {
            return new RelayKey(file, new Secret(Files.readString(file)));
        } catch (NoSuchFileException notToldYet) {
            return new RelayKey(file, new Secret(""));
        }
    }

    void learn(Secret next) throws IOException {
        if (!next.reveal().equals(key.reveal())) {
            FileTrees.writePrivate(file, next.reveal());
            key = next;
        }
    }

    /**
     * @param authorization header of a request
     */
    boolean opens(String authorization) {
        String known = key.reveal();
        return !known.isEmpty()
                && MessageDigest.isEqual(
                        (BEARER + known).getBytes(StandardCharsets.UTF_8),
                        authorization.getBytes(StandardCharsets.UTF_8));
    }
}
