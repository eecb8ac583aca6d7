package dev.myriarch.testing;

import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.lib.redaction.SecretRedactor;

/** The redactor of a server, with a key that is the same in every run. */
public final class TestRedactor {
    private TestRedactor() {}

    public static SecretRedactor create() {
        return new SecretRedactor(new byte[32], SettingSecrets.bundled());
    }
}
