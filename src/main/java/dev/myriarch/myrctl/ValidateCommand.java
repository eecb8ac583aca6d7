package dev.myriarch.myrctl;

import dev.myriarch.myrctl.report.Report;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks everything that the server checks before it applies a revision. */
@Command(
        name = "validate",
        description = {
            "Checks a repository: files, objects, references, and what the fleets render for the"
                    + " sample agents.",
            "Exit codes: 0 valid, 1 not valid, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
final class ValidateCommand implements Callable<Integer> {
    private final Surroundings surroundings;

    @Mixin private final RepositoryOptions repository = new RepositoryOptions();
    @Mixin private final OutputOption output = new OutputOption();

    @Option(names = "--strict", description = "Warnings fail the check, too.")
    private boolean strict;

    ValidateCommand(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    /**
     * Reads the command lines that hooks and CI run at every commit: picocli would take a quarter
     * of their time.
     *
     * @return empty for all others and for mistakes, which are left to picocli
     */
    static Optional<ValidateCommand> ofUsual(Surroundings surroundings, String... args) {
        Deque<String> words = new ArrayDeque<>(List.of(args));
        if (!"validate".equals(words.poll())) {
            return Optional.empty();
        }
        ValidateCommand command = new ValidateCommand(surroundings);
        boolean hasFolder = false;
        while (!words.isEmpty()) {
            String word = words.remove();
            if (word.equals("--strict") && !command.strict) {
                command.strict = true;
            } else if ((word.equals("--output") || word.equals("-o")) && isPlain(words.peek())) {
                command.output.add(words.remove());
            } else if (isPlain(word) && !hasFolder) {
                command.repository.setFolder(Path.of(word));
                hasFolder = true;
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(command);
    }

    private static boolean isPlain(@Nullable String word) {
        return word != null && word.matches("[\\w./][\\w./=-]*");
    }

    @Override
    public Integer call() {
        output.check();
        Report report = repository.read(surroundings).report("validate", strict);
        output.write(surroundings, report);
        return report.passed() ? 0 : CommandException.NEGATIVE;
    }
}
