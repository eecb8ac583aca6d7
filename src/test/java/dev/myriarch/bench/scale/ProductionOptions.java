package dev.myriarch.bench.scale;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Checks the arguments that {@link Production} and {@link Opamp} have in common. */
final class ProductionOptions {
    private static final int MIN_AGENTS = 10;

    private ProductionOptions() {}

    static void check(CommandLine line, Optional<Path> server, int agents, int seconds) {
        if (agents < MIN_AGENTS || seconds < 1) {
            throw new ParameterException(
                    line, "give at least %d agents and 1 second".formatted(MIN_AGENTS));
        }
        if (server.filter(program -> !Files.isExecutable(program)).isPresent()) {
            throw new ParameterException(
                    line, server.get() + " is no program; give bin/myriarchd of an archive");
        }
    }
}
