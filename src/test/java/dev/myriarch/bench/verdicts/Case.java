package dev.myriarch.bench.verdicts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One change to roll out; the head of {@code verdicts/cases.txt} describes the fields.
 *
 * @param yaml is merged over the base blueprint
 */
record Case(Kind kind, String name, Event event, String error, String yaml) {
    enum Kind {
        BAD,
        LOSSY,
        GOOD
    }

    enum Event {
        NONE,
        RENAME,
        RECONNECT,
        OFFLINE
    }

    static List<Case> all() throws IOException {
        String[] sections =
                Files.readString(Path.of("src/test/resources/verdicts/cases.txt"))
                        .split("(?m)^== ");
        List<Case> cases = new ArrayList<>();
        for (String section : List.of(sections).subList(1, sections.length)) {
            String[] parts = section.split("\n", 2);
            String[] head = parts[0].split(" ~ ");
            String[] words = head[0].split(" ");
            cases.add(
                    new Case(
                            Kind.valueOf(words[0].toUpperCase(Locale.ROOT)),
                            words[0] + "-" + words[1],
                            words.length > 2
                                    ? Event.valueOf(words[2].toUpperCase(Locale.ROOT))
                                    : Event.NONE,
                            head.length > 1 ? head[1] : "",
                            parts[1].strip()));
        }
        return cases;
    }
}
