package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes and serves the TUF repositories of tuf_repositories.py, in which one CA replaces another.
 */
public final class TufRepositories {
    private TufRepositories() {}

    public static void write(Path stories, SigningAuthority before, SigningAuthority after) {
        List<String> command =
                List.of(
                        PythonPackages.install(TufRepositories.class).toString(),
                        "src/test/python/tuf_repositories.py",
                        stories.toString(),
                        before.writeRoot(stories.resolve("old")).toString(),
                        after.writeRoot(stories.resolve("new")).toString());
        try (ProcessUnderTest python =
                ProcessUnderTest.start(command, Path.of("").toAbsolutePath(), Map.of())) {
            assertThat(python.awaitEnd(Duration.ofMinutes(2))).as("%s", python.errors()).isZero();
        }
    }

    public static void serve(Path repository, ReleaseMirror mirror) throws IOException {
        try (Stream<Path> all = Files.walk(repository)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                mirror.replace(
                        repository.relativize(file).toString(),
                        Optional.of(Files.readAllBytes(file)));
            }
        }
    }
}
