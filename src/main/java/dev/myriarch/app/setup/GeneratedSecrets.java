package dev.myriarch.app.setup;

import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.platform.auth.PasswordHash;
import dev.myriarch.platform.auth.token.Tokens;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.Map;

/** The random secrets of a new server. */
final class GeneratedSecrets {
    private static final int KEY_BYTES = 32;
    private static final int PASSWORD_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private GeneratedSecrets() {}

    /** Generates the secrets that the directory does not have yet. */
    static Map<SetupFile, Secret> missingIn(SettingsDirectory directory) {
        Map<SetupFile, Secret> files = new EnumMap<>(SetupFile.class);
        files.put(SetupFile.HOST_SECRETS_KEY, key());
        files.put(SetupFile.API_TOKEN, new Secret(Tokens.create(Brand.API_TOKEN_PREFIX, RANDOM)));
        files.keySet().removeIf(directory::has);
        if (!directory.has(SetupFile.ADMIN_HASH)) {
            Secret password = hex(PASSWORD_BYTES);
            files.put(
                    SetupFile.ADMIN_HASH, new Secret(PasswordHash.create(password, RANDOM).text()));
            files.put(SetupFile.ADMIN_PASSWORD, password);
        }
        return files;
    }

    static Secret key() {
        return hex(KEY_BYTES);
    }

    private static Secret hex(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return new Secret(HexFormat.of().formatHex(bytes));
    }
}
