package dev.myriarch.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Skips a test and prints the reason. With {@code CI=true} the test fails instead, unless the
 * reason is listed in {@code .ci/allowed-skips}.
 */
public final class Skip {
    private static final Path ALLOWED = Path.of(".ci", "allowed-skips");

    private Skip() {}

    /**
     * Goes on when {@code possible}; else prints the test with the reason and aborts it.
     *
     * @param reason what is missing, and how to have it
     */
    public static void unless(boolean possible, Class<?> test, String reason) {
        if (possible) {
            return;
        }
        String line = "SKIPPED " + test.getSimpleName() + ": " + reason;
        System.out.println(line);
        abort(line, "true".equals(System.getenv("CI")));
    }

    static void abort(String line, boolean inCi) {
        if (inCi && !isAllowed(line)) {
            throw new AssertionError(line + "; CI allows only the skips in " + ALLOWED);
        }
        throw new TestAbortedException(line);
    }

    private static boolean isAllowed(String line) {
        try {
            return Files.readAllLines(ALLOWED).stream()
                    .filter(text -> !text.isBlank() && !text.startsWith("#"))
                    .anyMatch(line::contains);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Goes on when {@code program} is installed; returns its path. */
    public static Path unlessInstalled(String program, Class<?> test) {
        // Debian keeps servers in sbin, which is not on everybody's path.
        String path = System.getenv("PATH") + ":/usr/sbin:/usr/local/sbin";
        Optional<Path> found =
                Stream.of(path.split(":"))
                        .map(folder -> Path.of(folder, program))
                        .filter(Files::isExecutable)
                        .findFirst();
        unless(
                found.isPresent(),
                test,
                program + " is not installed (Debian: apt-get install " + program + ")");
        return found.orElseThrow();
    }
}
