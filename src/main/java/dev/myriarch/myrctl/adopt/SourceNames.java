package dev.myriarch.myrctl.adopt;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What configurations and their blueprints are called, by the names of their files. */
public final class SourceNames {
    /** File names that say nothing; then the folder does. */
    static final Set<String> GENERAL =
            Set.of(
                    "config",
                    "collector",
                    "otelcol",
                    "otel-collector",
                    "otel-collector-config",
                    "otel-config",
                    "collector-config",
                    "agent-config",
                    "relay");

    private SourceNames() {}

    /** A different name for each file. */
    public static List<String> of(List<Path> files) {
        List<String> names = new ArrayList<>();
        List<String> stems = files.stream().map(SourceNames::stem).toList();
        List<String> folders = files.stream().map(SourceNames::folder).toList();
        List<String> taken = new ArrayList<>();
        for (Path file : files) {
            boolean shared = Collections.frequency(stems, stem(file)) > 1;
            boolean folderTells =
                    files.size() > 1 && Collections.frequency(folders, folder(file)) == 1;
            String name =
                    shared || (folderTells && GENERAL.contains(stem(file)))
                            ? folder(file)
                            : stem(file);
            names.add(unique(name, taken));
        }
        return names;
    }

    private static String folder(Path file) {
        return Optional.ofNullable(file.toAbsolutePath().normalize().getParent())
                .map(Path::getFileName)
                .map(name -> Names.label(name.toString()))
                .orElseGet(() -> stem(file));
    }

    private static String stem(Path file) {
        return Names.label(file.getFileName().toString().replaceFirst("\\.[A-Za-z]+$", ""));
    }

    /** The name, with a number when it is taken already; takes it. */
    public static String unique(String name, Collection<String> taken) {
        String found = name;
        for (int number = 2; taken.contains(found); number++) {
            found = name + "-" + number;
        }
        taken.add(found);
        return found;
    }

    /** The form that names of objects have. */
    public static String label(String name) {
        return Names.label(name);
    }

    /** Similar configurations together. */
    static List<List<Source>> groups(List<Source> sources) {
        List<List<Source>> groups = new ArrayList<>();
        for (Source source : sources) {
            groups.stream()
                    .filter(group -> group.getFirst().isLike(source))
                    .findFirst()
                    .orElseGet(() -> {
                        groups.add(new ArrayList<>());
                        return groups.getLast();
                    })
                    .add(source);
        }
        return groups;
    }

    /** What the names begin or end with. */
    static String common(List<Source> sources) {
        String first = sources.getFirst().name();
        if (sources.size() == 1) {
            return first;
        }
        List<String> words = new ArrayList<>(List.of(first.split("-", -1)));
        for (Source each : sources) {
            words.retainAll(List.of(each.name().split("-", -1)));
        }
        return words.isEmpty() ? "collector" : String.join("-", words);
    }
}
