package dev.myriarch.myrctl.collector;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves every path of a configuration below the scratch directory, because {@code validate} creates
 * the components and some of them open their files for writing. No list of settings covers custom
 * components, so the form of a value decides: an absolute path, a {@code file:} URL, or a path with
 * {@code ..}. Other relative paths end in the collector's working directory, which is the scratch
 * directory. A URL path or a regular expression that starts with a slash stays valid with the
 * prefix. Confined to one validation.
 */
final class PathConfinement {
    private static final boolean WINDOWS = File.separatorChar == '\\';
    private static final String SEPARATOR = WINDOWS ? "[/\\\\]" : "/";

    /** Group 1 is a URL's scheme and host. A lone slash is a delimiter, and no file to write. */
    private static final Pattern ABSOLUTE =
            Pattern.compile(
                    "(?i)(file:(?://[^/]*)?)?%s(?=%s.)"
                            .formatted(WINDOWS ? "(?:/?[a-z]:)?" : "", SEPARATOR),
                    Pattern.DOTALL);

    private static final Pattern RELATIVE = Pattern.compile("[\\w.-]++/[\\w./-]++");

    private static final Pattern PARENT =
            Pattern.compile(
                    "(?i)(?<=^|%s|%%2f)(?:\\.|%%2e){2}(?=$|%1$s|%%2f)".formatted(SEPARATOR));

    /**
     * The collector splits a text at commas where it needs a list. After a bracket or a quote, the
     * first comma belongs to a regular expression or a statement.
     */
    private static final Pattern COMMA_LIST = Pattern.compile("[^\\[(\",]*+,");

    private static final Pattern MISSING_FILE =
            Pattern.compile("(?i)\\b(exists?|not found|open|stat|access)\\b");

    private final Path scratch;

    /** With slashes and without a drive, so that a URL path still starts with a slash. */
    private final String prefix;

    private final Set<String> moved = new HashSet<>();

    PathConfinement(Path scratch) {
        this.scratch = scratch;
        String root = scratch.resolve("root").toString();
        this.prefix = WINDOWS ? root.replace('\\', '/').replaceFirst("^\\w:", "") : root;
    }

    /** Also creates the directories of the paths, so that a file can be opened there. */
    Value apply(Value config) {
        return SettingPath.ROOT.rewrite(
                config,
                (_, value) ->
                        Optional.of(
                                value instanceof Value.Text(String text) ? confined(text) : value));
    }

    /** The collector's output with the paths as they are written. */
    String restore(String output) {
        return output.replace(prefix, "");
    }

    /** Whether an error says that a file is missing, which the host may have. */
    boolean explains(String message) {
        return moved.stream()
                .filter(message::contains)
                .anyMatch(path -> MISSING_FILE.matcher(message.replace(path, " ")).find());
    }

    /** A default or a literal in a reference can hold a path, or a list or map with one. */
    private Value confined(String text) {
        String resolved =
                HostReference.replaceAll(
                        text,
                        reference ->
                                reference.uri().startsWith("yaml:")
                                        ? Optional.of(reference.uri().substring("yaml:".length()))
                                        : reference.fallback());
        boolean isWhole =
                HostReference.replaceAll(
                                text, each -> Optional.of("").filter(_ -> each.isWholeValue()))
                        .isEmpty();
        Value value = isWhole && !resolved.equals(text) ? parsed(resolved) : Value.of(resolved);
        Value confined =
                value instanceof Value.Text(String plain) ? Value.of(paths(plain)) : apply(value);
        return confined.equals(value) ? Value.of(text) : confined;
    }

    private static Value parsed(String yaml) {
        try {
            List<YamlNode> documents = YamlReader.read(yaml, YamlLimits.defaults());
            return documents.size() == 1 ? documents.getFirst().toValue() : Value.of(yaml);
        } catch (YamlException e) {
            return Value.of(yaml);
        }
    }

    private String paths(String text) {
        return COMMA_LIST.matcher(text).lookingAt()
                ? Stream.of(text.split(",", -1)).map(this::path).collect(Collectors.joining(","))
                : path(text);
    }

    private String path(String written) {
        String text = PARENT.matcher(written).replaceAll("__");
        Matcher start = ABSOLUTE.matcher(text);
        if (text.equals(scratch.toString()) || text.startsWith(scratch + File.separator)) {
            return text;
        }
        if (!start.lookingAt()) {
            if (RELATIVE.matcher(text).matches()) {
                createParent(text);
            }
            return text;
        }
        String path = text.substring(start.end());
        moved.add(path);
        createParent(prefix + path);
        return (start.group(1) == null ? "" : start.group(1)) + prefix + path;
    }

    private void createParent(String path) {
        try {
            Files.createDirectories(Objects.requireNonNull(scratch.resolve(path).getParent()));
        } catch (IOException | InvalidPathException e) {
            // The value is no file name, or the collector reports that it cannot open the file.
        }
    }
}
