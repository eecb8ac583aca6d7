package dev.myriarch.app.dev;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.fleet.gitops.io.GitException;
import dev.myriarch.fleet.gitops.io.GitProcess;
import dev.myriarch.lib.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The Git repository of the demo: the quickstart, and then one commit for each patch in {@code
 * examples/demo}. An existing repository is left as it is.
 *
 * @param isTemporary whether {@link #close} deletes the directory
 */
record DemoRepository(Path directory, Path quickstart, boolean isTemporary)
        implements AutoCloseable {
    static final String BRANCH = "main";

    private static final int MAX_OUTPUT_BYTES = 1 << 16;
    private static final String AUTHOR = "Platform team";
    private static final String EMAIL = "platform@example.com";

    /**
     * @param directory empty for a temporary one
     * @throws StartupException if the directory has other files than a Git repository
     */
    static DemoRepository in(Optional<Path> directory, Path quickstart) {
        try {
            Path root =
                    directory.isPresent()
                            ? directory.get().toAbsolutePath().normalize()
                            : Files.createTempDirectory("myriarch-demo-");
            var demo = new DemoRepository(root, quickstart.toAbsolutePath(), directory.isEmpty());
            if (!demo.exists()
                    && Files.exists(root)
                    && !(Files.isDirectory(root) && list(root).isEmpty())) {
                throw new StartupException(
                        "%s exists and is no Git repository: point --demo at a new directory"
                                .formatted(root));
            }
            return demo;
        } catch (IOException e) {
            throw new StartupException(
                    "cannot use the demo's directory (%s): choose another with --demo".formatted(e),
                    e);
        }
    }

    /** Commits the quickstart. Returns false for an existing repository. */
    boolean create() {
        if (exists()) {
            return false;
        }
        try {
            copyQuickstart();
            git("init", "--quiet");
            git("symbolic-ref", "HEAD", "refs/heads/" + BRANCH);
            git("add", "--all");
            git("commit", "--quiet", "--message", "Add the Linux, Windows and gateway fleets");
            ensureAuthor();
            return true;
        } catch (IOException | GitException e) {
            throw failed(e);
        }
    }

    /**
     * @param awaitSync gets the hash of each commit, also of the first; once it returns false, the
     *     remaining commits are made without it
     */
    void addHistory(Predicate<String> awaitSync) {
        try {
            boolean isSynced = awaitSync.test(git("rev-parse", "HEAD"));
            for (Path patch : list(quickstart.resolveSibling("demo"))) {
                if (patch.toString().endsWith(".patch")) {
                    git("am", "--quiet", patch.toString());
                    isSynced = isSynced && awaitSync.test(git("rev-parse", "HEAD"));
                }
            }
        } catch (IOException | GitException e) {
            throw failed(e);
        }
    }

    private StartupException failed(Exception cause) {
        return new StartupException(
                "cannot create the demo's repository (%s): delete %s and start again, or use --gitops %s"
                        .formatted(cause.getMessage(), directory, quickstart),
                cause);
    }

    private boolean exists() {
        return Files.exists(directory.resolve(".git"));
    }

    private void copyQuickstart() throws IOException {
        try (Stream<Path> files = Files.walk(quickstart)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.resolve(quickstart.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    /** Git rejects the first commit of a user who has configured no address. */
    private void ensureAuthor() throws IOException {
        var asUser = new GitProcess("git", directory, withoutGitVariables());
        if (asUser.run(MAX_OUTPUT_BYTES, "config", "user.email").exitCode() != 0) {
            git("config", "user.name", System.getProperty("user.name"));
            git("config", "user.email", "you@example.com");
        }
    }

    /** Without the user's settings, which could ask for a signature or run hooks. */
    private String git(String... arguments) throws IOException {
        Map<String, String> environment = withoutGitVariables();
        environment.remove("HOME");
        environment.remove("XDG_CONFIG_HOME");
        environment.put("GIT_CONFIG_NOSYSTEM", "1");
        for (String role : List.of("AUTHOR", "COMMITTER")) {
            environment.put("GIT_%s_NAME".formatted(role), AUTHOR);
            environment.put("GIT_%s_EMAIL".formatted(role), EMAIL);
        }
        GitProcess.Result result =
                new GitProcess("git", directory, environment).run(MAX_OUTPUT_BYTES, arguments);
        if (result.exitCode() != 0) {
            throw new IOException(
                    "git %s: %s"
                            .formatted(
                                    arguments[0],
                                    result.error().lines().findFirst().orElse("failed")));
        }
        return result.text();
    }

    /** A variable such as GIT_DIR would direct the commands to another repository. */
    private static Map<String, String> withoutGitVariables() {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().removeIf(name -> name.startsWith("GIT_"));
        return environment;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    @Override
    public void close() throws IOException {
        if (isTemporary) {
            FileTrees.delete(directory);
        }
    }
}
