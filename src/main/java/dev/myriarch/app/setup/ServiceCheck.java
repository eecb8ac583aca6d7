package dev.myriarch.app.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs {@code config validate} in a {@link CheckUnit}. So systemd applies its own rules, including
 * those of an operator's drop-ins, and the check needs no model of them.
 */
final class ServiceCheck {
    private static final String SERVICE = "myriarchd.service";
    private static final String CREDENTIALS = "myriarchd-credentials.service";

    /** The exit statuses of systemd.exec(5) that would also stop the server. */
    private static final Map<String, String> SETUP_FAILURES =
            Map.of(
                    "200", "WorkingDirectory=",
                    "216", "Group= or SupplementaryGroups=",
                    "217", "User=",
                    "226", "a directive that names paths",
                    "243", "LoadCredential=");

    private ServiceCheck() {}

    sealed interface Outcome {
        record Checked(List<String> warnings, List<String> errors) implements Outcome {}

        record NotPossible(String reason) implements Outcome {}
    }

    /** Whether systemd runs, and has a myriarchd.service that reads this file. */
    static boolean appliesTo(Path settings) {
        Path file = SettingsDirectory.at(SettingsDirectory.OF_UNIT).path(SetupFile.SETTINGS);
        return settings.toAbsolutePath().normalize().equals(file)
                && SystemdControl.isRunning()
                && SystemdControl.property(SERVICE, "ExecStart").contains(file.toString());
    }

    static Outcome run(Path settings) {
        if (!Files.isWritable(SystemdControl.RUNTIME_UNITS)) {
            return new Outcome.NotPossible("that needs root");
        }
        for (String unit : unitsToStartFirst(SystemdControl.property(SERVICE, "Wants"))) {
            var _ = SystemdControl.systemctl("start", unit);
        }
        try {
            // Only root can read them, because the unit can have secrets in Environment=.
            Path file =
                    Files.createTempFile(
                            SystemdControl.RUNTIME_UNITS, "myriarchd-check-", ".service");
            Path output = Files.createTempFile(Path.of("/run"), "myriarchd-check-", ".out");
            String name = String.valueOf(file.getFileName());
            try {
                CheckUnit unit =
                        new CheckUnit(
                                name,
                                SystemdControl.property(SERVICE, "User"),
                                command(settings),
                                output);
                Files.writeString(
                        file,
                        unit.text(
                                SystemdControl.systemctl("cat", SERVICE)
                                        .orElseThrow(() ->
                                                new IOException(
                                                        "systemctl cannot show " + SERVICE))));
                String status =
                        SystemdControl.systemctl("start", name).isPresent()
                                ? "0"
                                : SystemdControl.property(name, "ExecMainStatus");
                return outcome(
                        name,
                        status,
                        new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
            } finally {
                var _ = SystemdControl.systemctl("reset-failed", name);
                Files.delete(file);
                Files.delete(output);
            }
        } catch (IOException e) {
            return new Outcome.NotPossible(e.toString());
        }
    }

    /**
     * As before a start of the server. The drop-in that the credentials unit writes would replace
     * the LoadCredential= lines of an operator's own unit, which does not want it.
     *
     * @param wants the service's Wants=
     */
    static List<String> unitsToStartFirst(String wants) {
        return Stream.of(wants.split(" ", -1)).filter(CREDENTIALS::equals).toList();
    }

    /** This program rather than the unit's, so that a new version can check before an upgrade. */
    private static List<String> command(Path settings) {
        List<String> command = new ArrayList<>();
        String launcher = System.getProperty("jpackage.app-path");
        if (launcher == null) {
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(
                    List.of(
                            "-cp",
                            System.getProperty("java.class.path"),
                            "dev.myriarch.app.Myriarchd"));
        } else {
            command.add(launcher);
        }
        command.addAll(
                List.of(
                        "config",
                        "validate",
                        "--current-user",
                        "--config",
                        settings.toAbsolutePath().toString()));
        return command;
    }

    static Outcome outcome(String unit, String status, String output) {
        String log = "see: journalctl -u " + unit;
        if (SETUP_FAILURES.containsKey(status)) {
            return new Outcome.Checked(
                    List.of(),
                    List.of(
                            "%s: systemd cannot apply %s; %s"
                                    .formatted(SERVICE, SETUP_FAILURES.get(status), log)));
        }
        List<String> errors = linesAfter("ERROR: ", output);
        if (errors.isEmpty() && linesAfter("OK: ", output).isEmpty()) {
            return new Outcome.NotPossible(
                    "the check ended with status %s and no result; %s".formatted(status, log));
        }
        return new Outcome.Checked(linesAfter("WARNING: ", output), errors);
    }

    private static List<String> linesAfter(String prefix, String output) {
        return output.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
