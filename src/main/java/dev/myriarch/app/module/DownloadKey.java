package dev.myriarch.app.module;

import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.distribution.artifact.DownloadTokens;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/** The key of download tokens, the same for the offers and for the downloads of all replicas. */
final class DownloadKey {
    private DownloadKey() {}

    static DownloadTokens tokens(ServerSettings.Downloads downloads, Core core) {
        byte[] key =
                downloads
                        .tokenKey()
                        .map(secret -> secret.reveal().getBytes(StandardCharsets.UTF_8))
                        .orElseGet(() ->
                                new KeyValueStorePg(core.database(), core.clock())
                                        .findOrCreate(
                                                "artifacts/download-key", DownloadKey::create));
        return new DownloadTokens(key, downloads.tokenLifetime());
    }

    private static byte[] create() {
        byte[] key = new byte[DownloadTokens.MIN_KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return key;
    }
}
