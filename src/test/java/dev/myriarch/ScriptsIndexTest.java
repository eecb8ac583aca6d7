package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The index of scripts is complete, and references to scripts resolve. */
final class ScriptsIndexTest {
    private static final Path SCRIPTS = Path.of("scripts");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([^`]+)` \\|");
    private static final Pattern REFERENCE =
            Pattern.compile(
                    "(?:(?<![\\w/$-])|\\$root/|\\$\\{project.basedir}/)(scripts/[\\w./-]*\\w)");

    /** Not the changelog, which names the paths of earlier releases. */
    private static final List<String> SEARCHED =
            List.of(
                    ".ci",
                    ".github",
                    "CONTRIBUTING.md",
                    "README.md",
                    "ROADMAP.md",
                    "deploy",
                    "docs",
                    "examples",
                    "pom.xml",
                    "scripts",
                    "src",
                    "web/e2e",
                    "web/src");

    @Test
    void theIndexHasOneRowForEachScript() throws IOException {
        List<String> rows =
                ROW.matcher(read(SCRIPTS.resolve("README.md")))
                        .results()
                        .map(row -> row.group(1))
                        .toList();
        List<String> scripts = new ArrayList<>();
        for (Path file : files(SCRIPTS)) {
            if (read(file).startsWith("#!") || file.toString().endsWith(".sh")) {
                scripts.add(SCRIPTS.relativize(file).toString());
            }
        }

        assertThat(rows)
                .as("rows of scripts/README.md")
                .containsExactlyInAnyOrderElementsOf(scripts);
    }

    @Test
    void everyReferencedScriptExists() throws IOException {
        List<String> missing = new ArrayList<>();
        for (String root : SEARCHED) {
            for (Path file : files(Path.of(root))) {
                String text = read(file);
                // The snapshots of releases never change.
                if (text.contains("scripts/") && !file.startsWith("src/test/resources/released")) {
                    REFERENCE
                            .matcher(text)
                            .results()
                            .map(reference -> reference.group(1))
                            .filter(path -> !exists(path))
                            .forEach(path -> missing.add(file + ": " + path));
                }
            }
        }

        assertThat(missing).isEmpty();
    }

    /** The installers and the UI have directories of the same name. */
    private static boolean exists(String path) {
        return Stream.of(".", "deploy", "web").anyMatch(base -> Files.exists(Path.of(base, path)));
    }

    /** Other tests install npm packages below src/test. */
    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().contains("/node_modules/"))
                    .toList();
        }
    }

    /** Latin-1 accepts binary files too. */
    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}
