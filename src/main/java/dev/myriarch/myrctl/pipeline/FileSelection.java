package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.collector.HostReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether a {@code file_log} receiver reads a path, by its {@code include} and {@code exclude}. */
sealed interface FileSelection {
    Pattern WINDOWS_PATH = Pattern.compile("[A-Za-z]:[\\\\/]|\\\\\\\\");

    record Read() implements FileSelection {}

    record NotRead(String reason) implements FileSelection {}

    /** It depends on the host. */
    record Unknown(String reason) implements FileSelection {}

    /**
     * @param references the test's values by URI
     * @throws PipelineException when a glob is malformed
     */
    static FileSelection of(Value receiver, String path, Map<String, String> references) {
        boolean windows = WINDOWS_PATH.matcher(path).lookingAt();
        String file = cleaned(windows ? withSlashes(path) : path);
        List<String> includes = globs(receiver.at("include"), references);
        List<String> excludes = globs(receiver.at("exclude"), references);
        for (String glob : excludes) {
            // On Windows the receiver compares with backslashes, so a slash matches nothing.
            String compared = windows ? withSlashes(glob.replace('/', '\0')) : glob;
            if (!isUnresolved(glob) && matches(glob, compared, file, true)) {
                return new NotRead("exclude has " + glob);
            }
        }
        if (includes.stream()
                .filter(glob -> !isUnresolved(glob))
                .anyMatch(glob ->
                        matches(glob, cleaned(windows ? withSlashes(glob) : glob), file, false))) {
            return unresolved(excludes).orElseGet(Read::new);
        }
        boolean comparable =
                includes.stream().allMatch(glob -> isAbsolute(glob) == isAbsolute(path));
        return unresolved(includes)
                .orElseGet(() ->
                        comparable
                                ? new NotRead("include has only " + String.join(", ", includes))
                                : new Unknown(
                                        "a relative path depends on the collector's working directory; use a path that matches "
                                                + String.join(", ", includes)));
    }

    private static boolean matches(String written, String glob, String file, boolean isExclude) {
        try {
            return PathGlob.matches(glob, file, isExclude);
        } catch (IllegalArgumentException e) {
            throw new PipelineException(
                    "the receiver's glob %s is not valid: %s".formatted(written, e.getMessage()));
        }
    }

    private static Optional<FileSelection> unresolved(List<String> globs) {
        return globs.stream()
                .filter(FileSelection::isUnresolved)
                .findFirst()
                .map(glob ->
                        new Unknown(
                                "%s depends on the host; give the reference a value in references"
                                        .formatted(glob)));
    }

    private static boolean isUnresolved(String glob) {
        return glob.contains("${");
    }

    private static boolean isAbsolute(String path) {
        return path.startsWith("/") || WINDOWS_PATH.matcher(path).lookingAt();
    }

    /** The receiver ignores case on Windows. */
    private static String withSlashes(String windowsPath) {
        return windowsPath.replace('\\', '/').toLowerCase(Locale.ROOT);
    }

    /** The collector takes a text for a YAML list, or else for a list with commas. */
    private static List<String> globs(Value setting, Map<String, String> references) {
        if (!(setting instanceof Value.Text(String written))) {
            return setting.textsOrEmpty().stream().map(each -> resolved(each, references)).toList();
        }
        String text = resolved(written, references);
        try {
            return text.startsWith("[")
                    ? YamlReader.read(text, YamlLimits.defaults())
                            .getFirst()
                            .toValue()
                            .textsOrEmpty()
                    : Stream.of(text.split(",", -1)).filter(each -> !each.isEmpty()).toList();
        } catch (YamlException e) {
            throw new PipelineException("%s is not a list of globs".formatted(text));
        }
    }

    private static String resolved(String text, Map<String, String> references) {
        return HostReference.replaceAll(
                        text,
                        reference ->
                                Optional.ofNullable(references.get(reference.uri()))
                                        .or(reference::fallback))
                .replace("$$", "$");
    }

    /** As Go's {@code filepath.Clean}, which the receiver applies to {@code include} only. */
    private static String cleaned(String path) {
        boolean rooted = path.startsWith("/");
        List<String> names = new ArrayList<>();
        for (String name : path.split("/", -1)) {
            if (name.equals("..") && !names.isEmpty() && !names.getLast().equals("..")) {
                names.removeLast();
            } else if (!name.isEmpty() && !name.equals(".") && !(rooted && name.equals(".."))) {
                names.add(name);
            }
        }
        return (rooted ? "/" : "") + String.join("/", names);
    }
}
