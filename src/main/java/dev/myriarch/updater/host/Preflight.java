package dev.myriarch.updater.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.updater.install.HostService.Identity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Runs a new collector before anything is stopped for it: it must start on this machine, be the
 * version that was offered, and accept the configuration that is in use.
 *
 * <p>That configuration was written by the account of the service, and could make a collector read
 * files or call addresses. So the collector runs as that account; where this is not possible, only
 * configurations are tried that refer to nothing. The environment of the service belongs to that
 * account as well, and can make any program load a library: it counts only behind the change of the
 * account.
 */
final class Preflight {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int MAXIMUM_CONFIGURATION = 4 << 20;

    /**
     * What a reference can begin with: the sign itself, an escape of it in a text of YAML, or
     * anything in an encoding with zeros.
     */
    private static final Pattern REFERENCE = Pattern.compile("[$\\x00]|\\\\(x24|u0024|U00000024)");

    private final Path program;
    private final Path active;
    private final Identity service;
    private final ServiceAccount account;

    Preflight(Path program, Path active, Identity service) {
        this(program, active, service, ServiceAccount.findSetpriv());
    }

    /**
     * @param active the program that runs now, if there is one
     * @param setpriv runs programs as another account (util-linux)
     */
    Preflight(Path program, Path active, Identity service, Optional<Path> setpriv) {
        this.program = program;
        this.active = active;
        this.service = service;
        this.account = new ServiceAccount(service, setpriv);
    }

    void requireVersion(SemanticVersion expected) throws IOException {
        HostCommand.Result result;
        try {
            result = run(program, "--version");
        } catch (IOException e) {
            throw new IOException("the new collector does not run on this host: " + reason(e), e);
        }
        if (result.exitCode() != 0) {
            throw new IOException(
                    "the new collector does not run on this host: it exited with %d; is it for another platform?"
                            .formatted(result.exitCode()));
        }
        List<String> words = List.of(result.output().strip().split("\\s+"));
        if (!words.contains(expected.toString()) && !words.contains("v" + expected)) {
            throw new IOException(
                    "the package of v%s holds a collector that calls itself «%s»"
                            .formatted(expected, printable(result.output())));
        }
    }

    /** Does nothing when there is no configuration yet, or none that can be tried safely. */
    void requireAccepts(Path configuration) throws IOException {
        if (Files.notExists(configuration)) {
            return;
        }
        if (account.isAvailable() && service.environment().isPresent()) {
            require(configuration, configuration);
            return;
        }
        Optional<byte[]> harmless = readHarmless(configuration);
        if (harmless.isEmpty()) {
            return;
        }
        if (account.isAvailable()) {
            require(configuration, configuration);
            return;
        }
        // The account of the service can change its file at any time: what is tried here, with more
        // rights than it has, must be what was looked at.
        Path copy = Files.createTempFile("myriarch-preflight", ".yaml");
        try {
            Files.write(copy, harmless.get());
            require(copy, configuration);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /**
     * @param tried what the collectors read
     * @param configuration the path that an error message names
     */
    private void require(Path tried, Path configuration) throws IOException {
        if (!accepts(program, tried) && !isRefusedByBoth(tried)) {
            // What the collector says of it can hold parts of the configuration.
            throw new IOException(
                    "the new collector does not accept the current configuration; to see why, run its «validate --config=%s» on the host"
                            .formatted(configuration));
        }
    }

    /**
     * A configuration that refers to nothing; empty for every other one. The file may be anything:
     * the account of the service can replace it.
     */
    private static Optional<byte[]> readHarmless(Path configuration) throws IOException {
        return new IdleTimeout(LIMIT)
                .run(() -> {
                    try (InputStream in = Files.newInputStream(configuration)) {
                        byte[] content = in.readNBytes(MAXIMUM_CONFIGURATION);
                        boolean isHarmless =
                                content.length < MAXIMUM_CONFIGURATION
                                        && !REFERENCE
                                                .matcher(new String(content, ISO_8859_1))
                                                .find();
                        return isHarmless ? Optional.of(content) : Optional.empty();
                    }
                });
    }

    private boolean accepts(Path collector, Path configuration) throws IOException {
        return run(collector, "validate", "--config=" + configuration).exitCode() == 0;
    }

    /**
     * The supervisor adds options of its own, such as allowing a configuration without pipelines.
     * If the running collector also refuses the configuration without them, the refusal says
     * nothing about the new collector.
     */
    private boolean isRefusedByBoth(Path configuration) throws IOException {
        return Files.isExecutable(active) && !accepts(active, configuration);
    }

    private HostCommand.Result run(Path collector, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(collector.toString()));
        command.addAll(List.of(arguments));
        return account.run(command);
    }

    private static String reason(IOException failure) {
        String text = String.valueOf(failure.getMessage());
        return text.contains("error=8") ? "it is for another platform" : text;
    }

    private static String printable(String text) {
        return Ellipsis.after(
                text.strip().lines().findFirst().orElse("").replaceAll("\\p{Cntrl}", ""), 100);
    }
}
