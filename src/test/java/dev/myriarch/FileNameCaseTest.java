package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rejects names that collide on a case-insensitive file system, the default on macOS. */
final class FileNameCaseTest {
    private static final Set<String> NOT_SOURCES =
            Set.of(".git", ".state", "target", "web/dist", "web/node_modules");

    /** The extensions that an import may omit. */
    private static final Pattern MODULE_EXTENSION =
            Pattern.compile("(\\.d)?\\.([cm]?[jt]sx?|json)$");

    @Test
    void noTwoPathsOrModulesDifferOnlyInCase() throws IOException {
        List<String> paths = pathsBelow(Path.of(""));

        assertThat(paths).contains("pom.xml", "web/src", "web/src/app/App.tsx");
        assertThat(collisions(paths)).as("names that differ only in case; rename one").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "docs/README.md, docs/readme.md, true",
        "docs/Operate, docs/operate, true",
        "web/a.ts, web/a.TS, true",
        "web/Actions.tsx, web/actions.ts, true",
        "web/Schema.mjs, web/schema.d.ts, true",
        "web/Search.tsx, web/search, true",
        "web/search.ts, web/search, false",
        "web/Actions.tsx, web/actions.css, false",
        "web/a/Actions.tsx, web/b/actions.ts, false"
    })
    void detectsWhetherTwoNamesCollide(String first, String second, boolean collide) {
        assertThat(collisions(List.of(first, second))).hasSize(collide ? 1 : 0);
    }

    private static List<Set<String>> collisions(List<String> paths) {
        Map<String, Set<String>> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String path : paths) {
            for (String name : List.of(path, MODULE_EXTENSION.matcher(path).replaceFirst(""))) {
                spellings.computeIfAbsent(name, _ -> new TreeSet<>()).add(name);
            }
        }
        return spellings.values().stream().filter(names -> names.size() > 1).toList();
    }

    private static List<String> pathsBelow(Path directory) throws IOException {
        List<String> paths = new ArrayList<>();
        try (var entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                paths.add(entry.toString());
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                        && !NOT_SOURCES.contains(entry.toString())) {
                    paths.addAll(pathsBelow(entry));
                }
            }
        }
        return paths;
    }
}
