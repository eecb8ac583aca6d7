package dev.myriarch.updater;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.output.ControlCharacters;
import dev.myriarch.updater.install.IoErrors;
import dev.myriarch.updater.storage.DamagedFiles;
import dev.myriarch.updater.storage.StorageCheck;
import dev.myriarch.updater.storage.StorageDirectories;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code myriarch-updater check-storage}, which the supervisor's unit runs before each start, as
 * the collector's account.
 */
@Command(
        name = "check-storage",
        description =
                "Sets damaged queue files aside, so that the collector starts. Deletes nothing.",
        mixinStandardHelpOptions = true)
final class CheckStorageCommand implements Callable<Integer> {
    @Spec private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "DIRECTORY", description = "A directory of file_storage.")
    private List<Path> directories = new ArrayList<>();

    @Option(
            names = "--supervisor-dir",
            paramLabel = "DIR",
            description =
                    "The supervisor's storage directory: also checks the directories in its configuration, and lets the updater report the files.")
    private @Nullable Path supervisorDirectory;

    @Override
    public Integer call() throws IOException {
        var command = Objects.requireNonNull(spec).commandLine();
        List<Path> all = new ArrayList<>(directories);
        if (supervisorDirectory != null) {
            all.addAll(StorageDirectories.of(supervisorDirectory, System.getenv()));
        } else if (all.isEmpty()) {
            throw new ParameterException(command, "name a DIRECTORY, or give --supervisor-dir");
        }
        PrintWriter out = command.getOut();
        List<Path> setAside = new ArrayList<>();
        int failed = 0;
        for (Path directory :
                all.stream().map(each -> each.toAbsolutePath().normalize()).distinct().toList()) {
            try {
                StorageCheck.Result result =
                        StorageCheck.run(directory, Instant.now(), out::println);
                out.printf("checked %s in %s%n", Plural.of(result.checked(), "file"), directory);
                // Print no commands in the service, which runs the check before every start.
                if (supervisorDirectory == null
                        && result.checked() > 0
                        && result.passed().size() == result.checked()) {
                    printCommands(result.passed(), out);
                }
                setAside.addAll(result.setAside());
                failed += result.failed();
            } catch (IOException e) {
                out.printf("cannot list %s: %s%n", directory, IoErrors.of(e));
                failed++;
            }
        }
        if (supervisorDirectory != null) {
            DamagedFiles.write(supervisorDirectory, setAside);
        }
        return failed == 0 ? 0 : 1;
    }

    /**
     * Prints a command to set aside each file. The names come from the directory and never from the
     * collector's log, which can contain any sender's text.
     */
    private static void printCommands(List<Path> files, PrintWriter out) {
        out.println(
                "found no damage, but the check does not read stored values. Only if the collector still exits on a storage error:");
        out.println(
                "stop the supervisor, set aside the file of the failing component with ONE of these commands, and start it again.");
        for (Path file : files) {
            out.println(
                    "  "
                            + ControlCharacters.replace(
                                    StorageCheck.command(
                                            file, Instant.now(), File.separatorChar == '\\')));
        }
    }
}
