package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The files of deploy/templates, rendered by the Linux installer's own function. */
public final class SupervisorFile {
    private static final Path DEPLOY = Path.of("deploy").toAbsolutePath();

    private SupervisorFile() {}

    /**
     * The supervisor file for a supervisor {@code version}.
     *
     * @param values by placeholder, such as ENDPOINT; a line whose value is missing is left out
     */
    public static String render(String version, Map<String, String> values) {
        try {
            Path file = Files.createTempFile("supervisor", ".values");
            try {
                Files.write(
                        file,
                        values.entrySet().stream()
                                .map(entry -> entry.getKey() + "=" + entry.getValue())
                                .toList());
                return expand(file, version);
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String expand(Path values, String version) {
        String script =
                ". scripts/linux/host.sh && expand_template templates/supervisor.yaml \"$@\"";
        List<String> command = List.of("sh", "-c", script, "sh", values.toString(), version);
        try (ProcessUnderTest shell = ProcessUnderTest.start(command, DEPLOY, Map.of())) {
            assertThat(shell.awaitEnd(Duration.ofMinutes(1))).as("%s", shell.errors()).isZero();
            return String.join("\n", shell.output()) + "\n";
        }
    }

    /** The collector configuration that the installer adds, with the health check on a port. */
    public static String healthConfig(int port) {
        try {
            String template = Files.readString(DEPLOY.resolve("templates/health.yaml"));
            return replace(template, ":13136", ":" + port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces a text that must be there, so that a changed template does not go unnoticed. */
    public static String replace(String file, String text, String replacement) {
        assertThat(file).contains(text);
        return file.replace(text, replacement);
    }
}
