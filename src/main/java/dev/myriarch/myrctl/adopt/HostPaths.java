package dev.myriarch.myrctl.adopt;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Takes the host of each file from its path, in the layouts {@code HOST.yaml} and {@code
 * HOST/…/config.yaml}. Both may lie in directories that group several hosts. Immutable.
 */
public final class HostPaths {
    /** Where the path of a file on its host begins; nothing from there on names the host. */
    private static final Set<String> FILE_SYSTEM =
            Set.of("etc", "opt", "usr", "var", "program files", "programdata");

    /** With the general file names, these name a host only if nothing else does. */
    private static final Set<String> GENERAL =
            Set.of("local", "conf", "otel", "opentelemetry", "otelcol-contrib", "values");

    /** In how many paths each name occurs. */
    private final Map<String, Integer> uses = new HashMap<>();

    private HostPaths(List<Path> files) {
        files.forEach(
                file -> Set.copyOf(parts(file)).forEach(each -> uses.merge(each, 1, Integer::sum)));
    }

    /**
     * @param files beginning with the name of the imported directory; absolute for a file that was
     *     named on the command line
     * @return spelled as in the path; empty for a file whose path identifies no host
     */
    public static List<Optional<String>> of(List<Path> files) {
        HostPaths names = new HostPaths(files);
        // Where directories group hosts, a group with one host is not that host.
        int depth =
                files.stream()
                        .filter(file -> !file.isAbsolute())
                        .map(HostPaths::parts)
                        .filter(parts -> !names.isNamedByFile(parts))
                        .flatMap(parts -> names.directories(parts).stream().limit(1))
                        .max(Integer::compare)
                        .orElse(1);
        return files.stream()
                .map(file ->
                        file.isAbsolute()
                                ? names.nearest(parts(file))
                                : names.host(parts(file), depth))
                .toList();
    }

    private Optional<String> host(List<String> parts, int depth) {
        if (isNamedByFile(parts)) {
            return Optional.of(parts.getLast());
        }
        List<Integer> directories = directories(parts);
        if (directories.isEmpty()) {
            return parts.subList(0, end(parts)).stream()
                    .filter(this::isOwn)
                    .findFirst()
                    .or(() ->
                            Optional.of(parts.getLast())
                                    .filter(name -> isOwn(name) && end(parts) == parts.size() - 1));
        }
        return Optional.of(
                parts.get(
                        directories.stream()
                                .filter(at -> at >= depth)
                                .findFirst()
                                .orElse(directories.getLast())));
    }

    /** Without an imported directory, it is not known where the layout begins. */
    private Optional<String> nearest(List<String> parts) {
        List<String> own = parts.reversed().stream().filter(this::isOwn).toList();
        return own.stream()
                .filter(each -> !isGeneral(each) && !FILE_SYSTEM.contains(each))
                .findFirst()
                .or(() -> own.stream().findFirst());
    }

    private boolean isNamedByFile(List<String> parts) {
        String name = parts.getLast();
        return isOwn(name) && !isGeneral(name) && end(parts) == parts.size() - 1;
    }

    /** The positions of the directories, below the imported one, that could be the host. */
    private List<Integer> directories(List<String> parts) {
        return IntStream.range(1, end(parts))
                .filter(at -> isOwn(parts.get(at)) && !isGeneral(parts.get(at)))
                .boxed()
                .toList();
    }

    /** The position of the file's name, or of the directory where its path on the host begins. */
    private static int end(List<String> parts) {
        int last = parts.size() - 1;
        // In hosts/opt/web-1.yaml, the directory groups hosts.
        int first = last == 2 && !isGeneral(parts.getLast()) ? 2 : 1;
        return IntStream.range(first, last)
                .filter(at -> FILE_SYSTEM.contains(parts.get(at).toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElse(last);
    }

    private boolean isOwn(String name) {
        return uses.getOrDefault(name, 0) == 1;
    }

    private static boolean isGeneral(String name) {
        return GENERAL.contains(name) || SourceNames.GENERAL.contains(name);
    }

    private static List<String> parts(Path file) {
        List<String> parts = new ArrayList<>();
        file.forEach(each -> parts.add(each.toString()));
        parts.add(parts.removeLast().replaceFirst("(?i)\\.(ya?ml|json)$", ""));
        return parts;
    }
}
