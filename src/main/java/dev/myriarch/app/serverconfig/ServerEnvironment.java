package dev.myriarch.app.serverconfig;

import dev.myriarch.app.alias.settings.SettingAlias;
import dev.myriarch.app.alias.settings.SettingsUpgrade;
import dev.myriarch.lib.settings.Environment;
import dev.myriarch.lib.settings.SettingProblems;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The environment variables of myriarchd, and the view of them that {@link SettingsUpgrade} needs.
 * Confined to one thread.
 */
record ServerEnvironment(Environment environment) implements SettingsUpgrade.Variables {
    static final String PREFIX = "MYRIARCH_";

    /** Variables that are no settings of the server. */
    private static final List<String> OTHER_PREFIXES =
            List.of(
                    "MYRIARCH_DEV_CACHE",
                    "MYRIARCH_DEV_POSTGRES_ARCHIVE",
                    "MYRIARCH_DEV_POSTGRES_BIN",
                    "MYRIARCH_EXEC_",
                    SettingAlias.SECRET_VARIABLES,
                    "MYRIARCH_TEST_");

    static Environment of(Map<String, String> variables) {
        return new Environment(PREFIX, OTHER_PREFIXES, variables);
    }

    @Override
    public String variable(String setting) {
        return environment.variable(setting);
    }

    @Override
    public List<String> setFor(String setting) {
        return environment.setFor(setting);
    }

    @Override
    public Optional<String> resolve(String text) {
        return environment.expand(text, "", new SettingProblems());
    }
}
