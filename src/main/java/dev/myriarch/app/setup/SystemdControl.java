package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** This machine's service manager, through systemctl. */
final class SystemdControl {
    /** Exists only while systemd runs. It loads a new unit from here without a reload. */
    static final Path RUNTIME_UNITS = Path.of("/run/systemd/system");

    /** The first with LoadCredential=. Older ones ignore that line, so the server has no secret. */
    private static final int MIN_VERSION = 247;

    private static final Pattern VERSION = Pattern.compile("systemd (\\d{1,6})");

    private SystemdControl() {}

    static boolean isRunning() {
        return Files.isDirectory(RUNTIME_UNITS);
    }

    /**
     * @param version the output of {@code systemctl --version}
     */
    static void requireSupported(String version) {
        Matcher number = VERSION.matcher(version);
        if (number.lookingAt() && Integer.parseInt(number.group(1)) < MIN_VERSION) {
            throw new StartupException(
                    "this machine has systemd %s, and the server's unit needs %d or newer: use a newer system or a container, or pass another --dir and write your own unit; see docs/reference/archives.md#supported-systems"
                            .formatted(number.group(1), MIN_VERSION));
        }
    }

    /** Returns its standard output; empty if it fails or is not installed. */
    static Optional<String> systemctl(String... arguments) {
        List<String> command = Stream.concat(Stream.of("systemctl"), Stream.of(arguments)).toList();
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("SYSTEMD_COLORS", "0");
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            byte[] output = process.getInputStream().readAllBytes();
            return process.waitFor() == 0
                    ? Optional.of(new String(output, StandardCharsets.UTF_8))
                    : Optional.empty();
        } catch (IOException notInstalled) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while waiting for systemctl", e);
        }
    }

    /** Empty text if the unit has no value for it. */
    static String property(String unit, String name) {
        return systemctl("show", "--value", "--property", name, unit).orElse("").strip();
    }
}
