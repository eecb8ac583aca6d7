package dev.myriarch;

import dev.myriarch.testing.Bash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A Git repository with copies of {@code scripts/tiers} and what it calls, for tests of scripts. It
 * has a cache of its own, and installs nothing.
 */
final class ScriptRepository {
    private final Bash bash;

    private ScriptRepository(Path directory) {
        bash =
                new Bash(
                        directory,
                        Map.of(
                                "GIT_CONFIG_GLOBAL", "/dev/null",
                                "GIT_CONFIG_NOSYSTEM", "1",
                                "MYRIARCH_DEV_CACHE",
                                        directory.resolve("target/cache").toString()));
    }

    static ScriptRepository create(Path directory) throws IOException {
        var repository = new ScriptRepository(directory);
        repository.copy(
                ".ci/allowed-skips",
                "scripts/lib.sh",
                "scripts/tiers",
                "scripts/tools/check-skips",
                "scripts/tools/tier-list.sh",
                "scripts/tools/toolchain.sh");
        repository.write(".gitignore", "/target/\n");
        repository.write("scripts/tools/install-check-tools", "#!/bin/sh\n");
        repository.run(
                """
                git init -q
                git config core.excludesFile /dev/null
                git config user.name test
                git config user.email test@example.com
                """);
        return repository;
    }

    /** Copies files of this project. */
    void copy(String... names) throws IOException {
        for (String name : names) {
            write(name, Files.readString(Path.of(name)));
        }
    }

    void write(String name, String content) throws IOException {
        Path file = bash.directory().resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, content);
    }

    /** Commits all files, and returns the first eight characters of the commit's hash. */
    String commit(String message) {
        run("chmod -R +x scripts; git add .; git commit -q --allow-empty -m " + message);
        return run("git rev-parse HEAD").getFirst().substring(0, 8);
    }

    List<String> run(String script) {
        return bash.run(script);
    }
}
