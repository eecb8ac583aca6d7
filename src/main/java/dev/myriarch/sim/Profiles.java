package dev.myriarch.sim;

import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.Problem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds profiles by name or file, and says what is wrong with them. */
public final class Profiles {
    private static final List<String> SHIPPED = List.of("quickstart", "mixed", "small", "chaos");

    private Profiles() {}

    /**
     * @param named one of the shipped profiles, or a file
     * @throws SimException with file and line of everything that is wrong
     */
    public static Profile find(String named) {
        if (SHIPPED.contains(named)) {
            return ProfileReader.shipped(named);
        }
        Path file = Path.of(named);
        if (!Files.isRegularFile(file)) {
            throw new SimException(
                    "there is no profile %s: name a file, or one of %s"
                            .formatted(named, String.join(", ", SHIPPED)));
        }
        return located(file, ProfileReader::read);
    }

    /** Reads a file; its problems name it, each on a line such as {@code fleet.yaml:12: …}. */
    static <T> T located(Path file, Function<Path, T> reader) {
        try {
            return reader.apply(file);
        } catch (ConfigException wrong) {
            throw new SimException(
                    wrong.problems().stream()
                            .map(problem -> located(file, problem))
                            .collect(Collectors.joining("\n  ")));
        }
    }

    private static String located(Path file, Problem problem) {
        String line = problem.position().map(at -> ":" + at.line()).orElse("");
        String path = problem.path().isEmpty() ? "" : problem.path() + ": ";
        return file + line + ": " + path + problem.message();
    }
}
