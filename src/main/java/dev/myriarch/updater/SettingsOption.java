package dev.myriarch.updater;

import dev.myriarch.lib.settings.ProgramSettings;
import dev.myriarch.updater.settings.UpdaterSettings;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The file of settings, which every command takes. */
final class SettingsOption {
    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description =
                    "Settings, by default ${DEFAULT-VALUE}; MYRIARCH_UPDATER_ variables override"
                            + " them.")
    private Path file = UpdaterRuntime.settingsFile();

    Path file() {
        return file;
    }

    /**
     * @throws dev.myriarch.lib.settings.ConfigException with everything that is wrong
     */
    ProgramSettings.Loaded<UpdaterSettings> load() {
        return UpdaterSettings.READER.load(file(), System.getenv());
    }
}
