package dev.myriarch.updater.host;

import dev.myriarch.lib.base.SemanticVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks a collector for its version. */
public final class ProgramVersion {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private ProgramVersion() {}

    /** Empty when it does not run, or says none. */
    public static Optional<SemanticVersion> of(Path program) {
        try {
            HostCommand.Result result =
                    new HostCommand(List.of(program.toString(), "--version"), Map.of(), LIMIT)
                            .run();
            return Arrays.stream(result.output().strip().split("\\s+"))
                    .filter(word -> word.matches("v?[0-9]+\\.[0-9]+\\.[0-9]+.*"))
                    .flatMap(word -> SemanticVersion.parse(word).stream())
                    .findFirst()
                    .filter(_ -> result.exitCode() == 0);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
