package dev.myriarch.updater;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What depends on the operating system and the packaging: the default settings file, and the
 * command line that starts this program as a child process.
 */
final class UpdaterRuntime {
    static final boolean IS_WINDOWS = File.separatorChar == '\\';

    private UpdaterRuntime() {}

    /** Where the installers write the settings. */
    static Path settingsFile() {
        if (!IS_WINDOWS) {
            return Path.of("/etc/myriarch/updater.yaml");
        }
        String data = Objects.requireNonNullElse(System.getenv("ProgramData"), "C:\\ProgramData");
        return Path.of(data, "Myriarch", "settings", "updater.yaml");
    }

    /** Starts this program again, with other arguments. */
    static List<String> ownCommand(List<String> arguments) {
        List<String> command = new ArrayList<>();
        String launcher = System.getProperty("jpackage.app-path", "");
        if (launcher.isEmpty()) {
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(
                    List.of(
                            "--enable-native-access=ALL-UNNAMED",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            MyriarchUpdater.class.getName()));
        } else {
            command.add(launcher);
        }
        command.addAll(arguments);
        return command;
    }
}
