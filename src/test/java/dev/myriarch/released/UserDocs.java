package dev.myriarch.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words in the user docs of a checkout. A name that they lack is no interface. A common word
 * counts wherever it stands, so a doubtful name is compared.
 */
record UserDocs(Set<String> words) {
    private static final Pattern WORD = Pattern.compile("[\\w-]+");
    private static final Pattern FOR_DEVELOPERS_OR_OF_THE_PAST =
            Pattern.compile("docs/(adr/|develop/|reference/(deprecations|upgrade-notes)\\.md)");

    static UserDocs in(Path checkout) throws IOException {
        try (Stream<Path> files = Files.walk(checkout.resolve("docs"))) {
            return of(
                    Stream.concat(
                                    Stream.of("README.md", "api/openapi.yaml"),
                                    files.map(file -> checkout.relativize(file).toString())
                                            .filter(file -> file.endsWith(".md")))
                            .filter(file ->
                                    !FOR_DEVELOPERS_OR_OF_THE_PAST.matcher(file).lookingAt())
                            .map(file -> Release.read(checkout.resolve(file)))
                            .collect(Collectors.joining("\n")));
        }
    }

    static UserDocs of(String text) {
        return new UserDocs(words(text).collect(Collectors.toSet()));
    }

    /** The entries whose own name and whose parents' names are all in the docs. */
    Snapshot shown(Snapshot all) {
        Snapshot shown = new Snapshot();
        Set<String> missing = new HashSet<>();
        all.entries()
                .forEach((name, attributes) -> {
                    if (all.parent(name).filter(missing::contains).isEmpty()
                            && words.contains(words(name).toList().getLast())) {
                        shown.add(name, attributes);
                    } else {
                        missing.add(name);
                    }
                });
        return shown;
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group);
    }
}
