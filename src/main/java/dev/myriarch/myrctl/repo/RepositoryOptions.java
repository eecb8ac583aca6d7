package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Which repository, and what its collectors contain. */
final class RepositoryOptions {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DIR",
            description =
                    "Directory with the GitOps objects (default: gitops if it exists, else"
                            + " the current directory).")
    private @Nullable Path folder;

    @Option(names = "--dir", paramLabel = "DIR", description = "Same as DIR.")
    private @Nullable Path sameFolder;

    @Option(
            names = "--components",
            paramLabel = "FILE",
            description =
                    "Available collector components, for samples that don't list any: the"
                            + " output of \"otelcol components\", or a map of kinds to lists of types.")
    private @Nullable Path components;

    Repository read(CliContext cli) {
        return Repository.read(cli, folder(cli), components(cli));
    }

    Optional<Path> componentsFile() {
        return Optional.ofNullable(components);
    }

    Optional<ComponentSet> components(CliContext cli) {
        return componentsFile().map(file -> ComponentFile.read(cli, file));
    }

    Path folder(CliContext cli) {
        if (folder != null && sameFolder != null) {
            throw CommandException.trouble("the directory is given twice: as DIR and with --dir");
        }
        return Optional.ofNullable(folder)
                .or(() -> Optional.ofNullable(sameFolder))
                .orElseGet(cli::repository);
    }
}
