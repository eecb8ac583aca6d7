package dev.myriarch.myrctl.repo;

import dev.myriarch.lib.base.names.DefaultCollector;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a small repository to begin with. */
@Command(
        name = "init",
        description = {
            "Writes a small valid repository and the files that check it in CI. Never overwrites.",
            "Exit codes: 0 written, 1 a file already exists, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class InitCommand implements Callable<Integer> {
    private static final String TEMPLATES = "/dev/myriarch/myrctl/init/";

    /** In a folder of their own, because the YAML of CI systems beside them would be read, too. */
    private static final List<String> FILES =
            List.of(
                    "gitops/blueprints/linux-host.yaml",
                    "gitops/fleets/linux-hosts.yaml",
                    "gitops/policies/default.yaml",
                    "gitops/policies/checked.yaml",
                    "gitops/samples/agents/linux.yaml");

    /** The placeholder in the sample agent. */
    private static final String VERSION = "COLLECTOR_VERSION";

    private final CliContext cli;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DIR",
            description = "Directory to write to, created if needed (default: the current one).")
    private Path folder = Path.of("");

    @Option(
            names = "--ci",
            paramLabel = "github|gitlab|gitea|forgejo|none",
            description = "Which CI checks the repository (default: ${DEFAULT-VALUE}).")
    private Ci ci = Ci.none;

    /** Lower case, because picocli shows and reads the names. */
    @SuppressWarnings("MemberName")
    public enum Ci {
        github(".github/workflows/myrctl.yaml"),
        gitlab(".gitlab-ci.yml"),
        gitea(".gitea/workflows/myrctl.yaml"),
        forgejo(".forgejo/workflows/myrctl.yaml"),
        none("");

        private final String file;

        Ci(String file) {
            this.file = file;
        }
    }

    public InitCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        Path root = cli.resolve(folder);
        List<String> files = new ArrayList<>(FILES);
        if (!ci.file.isEmpty()) {
            files.add(ci.file);
        }
        for (String file : files) {
            if (Files.exists(root.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
                throw CommandException.negative(
                        "%s already exists; nothing was written"
                                .formatted(cli.shown(folder.resolve(file))));
            }
        }
        for (String file : files) {
            write(root.resolve(file), content(file));
            cli.out().println("created " + cli.shown(folder.resolve(file)));
        }
        cli.out()
                .println(
                        "next: run \"myrctl validate %s\""
                                .formatted(cli.shown(folder.resolve("gitops"))));
        return 0;
    }

    /**
     * Gitea and Forgejo run GitHub's workflow. Their users have no type; the user of a job's token
     * has the ID -2.
     */
    private static byte[] content(String file) {
        if (!file.equals(Ci.gitea.file) && !file.equals(Ci.forgejo.file)) {
            return resource(file);
        }
        return new String(resource(Ci.github.file), StandardCharsets.UTF_8)
                .replace(Ci.github.file, file)
                .replace(".user.type == \"Bot\"", ".user.id == -2")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Without dots in front of names: they would be hidden among the sources. */
    static byte[] resource(String file) {
        String name = TEMPLATES + file.replace("/.", "/").replaceFirst("^\\.", "");
        try (InputStream in = InitCommand.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the resource %s is missing".formatted(name));
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace(VERSION, DefaultCollector.VERSION)
                    .getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read from the program: %s".formatted(name, FileErrors.of(e)));
        }
    }

    static void write(Path file, byte[] content) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.write(file, content, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw CommandException.negative("%s already exists".formatted(file));
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be written: %s".formatted(file, FileErrors.of(e)));
        }
    }
}
