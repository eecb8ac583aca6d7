package dev.myriarch.myrctl.pipeline;

import dev.myriarch.fleet.gitops.model.SamplePaths;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory {@code samples/tests} of a repository.
 *
 * @param shown how messages name the directory
 * @param owner the directory around {@code samples}, as {@link SamplePaths#owner} writes it
 */
public record PipelineCaseFiles(Path directory, String shown, String owner) {
    static final int MAX_INPUT_MIB = 1;
    static final int MAX_TAPPED_MIB = 4;
    private static final int MAX_GOLDEN_MIB = 32;
    private static final String GOLDEN = "golden";
    private static final List<String> REQUIRED_KEYS = List.of("sample", "input", "expect");
    private static final Pattern TEST_FILE = Pattern.compile("(?i)([^.].*)\\.ya?ml");

    public static PipelineCaseFiles of(CliContext cli, Path repository, String owner) {
        Path directory = repository.resolve(owner + SamplePaths.TESTS);
        return new PipelineCaseFiles(cli.resolve(directory), cli.shown(directory), owner);
    }

    /** A file of this directory, from the repository's root. */
    public String path(String file) {
        return owner + SamplePaths.TESTS + file;
    }

    /** How reports name a test, so that teams can use the same names. */
    public String qualified(String test) {
        return owner.isEmpty() ? test : path(test);
    }

    /**
     * What the directory has. Names are relative to it and have slashes.
     *
     * @param tests the files by the names of their tests, sorted
     * @param skipped by name, why a file or directory that may hold tests is not run
     */
    public record Listing(Map<String, String> tests, Map<String, String> skipped) {}

    /** Leaves out hidden names, and directories of golden files. */
    public Listing list() {
        Listing listing = new Listing(new TreeMap<>(), new TreeMap<>());
        try {
            if (Files.isDirectory(directory)) {
                list("", listing);
            }
            return listing;
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read: %s".formatted(shown, FileErrors.of(e)));
        }
    }

    private void list(String parent, Listing listing) throws IOException {
        List<String> names;
        try (Stream<Path> all = Files.list(directory.resolve(parent))) {
            names = all.map(each -> each.getFileName().toString()).toList();
        }
        for (String name : names) {
            String file = parent + name;
            Matcher test = TEST_FILE.matcher(name);
            if (Files.isDirectory(directory.resolve(file))) {
                if (!name.startsWith(".") && !name.equals(GOLDEN)) {
                    listSubdirectory(file, listing);
                }
            } else if (test.matches()) {
                add(parent + test.group(1), file, listing);
            }
        }
    }

    private void listSubdirectory(String name, Listing listing) {
        if (Files.isSymbolicLink(directory.resolve(name))) {
            listing.skipped().put(name, "it is a symbolic link to a directory; copy its tests");
            return;
        }
        try {
            list(name + "/", listing);
        } catch (IOException e) {
            listing.skipped().put(name, "it cannot be read: " + FileErrors.of(e));
        }
    }

    private void add(String test, String file, Listing listing) {
        Optional<String> notTest = file.contains("/") ? whyNoTest(file) : Optional.empty();
        if (notTest.isPresent()) {
            listing.skipped().put(file, notTest.get());
        } else if (listing.tests().put(test, file) != null) {
            throw CommandException.trouble(
                    "%s has two tests named %s; rename one".formatted(shown, test));
        }
    }

    /** Subdirectories may hold other YAML, because release 0.3.0 did not read them. */
    private Optional<String> whyNoTest(String file) {
        try {
            boolean isTest =
                    YamlReader.read(text(file), YamlLimits.defaults()).stream()
                            .map(document -> document.toValue().entriesOrEmpty().keySet())
                            .anyMatch(keys ->
                                    REQUIRED_KEYS.stream().filter(keys::contains).count() > 1);
            return isTest
                    ? Optional.empty()
                    : Optional.of(
                            "it is not a test with sample, input and expect; start its name, or its directory's, with a dot");
        } catch (YamlException e) {
            return Optional.of("line %d: %s".formatted(e.line(), e.getMessage()));
        } catch (PipelineException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** The directory of a test's golden file, such as {@code web/golden} for {@code web/login}. */
    public static String goldenDirectory(String test) {
        return parent(test) + GOLDEN;
    }

    /** Relative to {@link #directory}. */
    public static String goldenFile(String test) {
        return "%s/%s.yaml".formatted(goldenDirectory(test), baseName(test));
    }

    public static String baseName(String test) {
        return test.substring(parent(test).length());
    }

    /** Empty, or with a slash at its end. */
    private static String parent(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    /**
     * @throws PipelineException with the file and line of the first mistake
     */
    public PipelineCase read(String file) {
        try {
            return new PipelineCaseReader(
                            shown + "/" + file, (data, maxMib) -> text(parent(file) + data, maxMib))
                    .read(text(file));
        } catch (YamlException e) {
            throw new PipelineException(
                    "%s/%s:%d:%d: %s".formatted(shown, file, e.line(), e.column(), e.getMessage()));
        }
    }

    /**
     * A test's golden file as {@code --update} would write it, so that comments and the style of a
     * formatter make no difference. A file that is not one YAML document is returned as it is.
     *
     * @throws PipelineException when it cannot be read
     */
    public String golden(String test) {
        String text = text(goldenFile(test), MAX_GOLDEN_MIB).replace("\r\n", "\n");
        try {
            List<YamlNode> documents = YamlReader.read(text, YamlLimits.defaults());
            return documents.size() == 1 ? Expectation.yaml(documents.getFirst().toValue()) : text;
        } catch (YamlException e) {
            return text;
        }
    }

    private String text(String file) {
        return text(file, MAX_INPUT_MIB);
    }

    /** A test must not make its log show another file of the machine. */
    private String text(String file, int maxMib) {
        try {
            Path real = directory.resolve(file).toRealPath();
            if (!real.startsWith(directory.toRealPath()) || !Files.isRegularFile(real)) {
                throw new PipelineException("%s is not a file inside %s".formatted(file, shown));
            }
            if (Files.size(real) > (long) maxMib << 20) {
                throw new PipelineException(
                        "%s/%s is larger than %d MiB; use fewer records"
                                .formatted(shown, file, maxMib));
            }
            return TextDecoder.decode(Files.readAllBytes(real));
        } catch (TextException e) {
            throw new PipelineException(
                    "%s/%s:%d:%d: %s".formatted(shown, file, e.line(), e.column(), e.getMessage()));
        } catch (IOException e) {
            throw new PipelineException(
                    "%s/%s cannot be read: %s".formatted(shown, file, FileErrors.of(e)));
        } catch (InvalidPathException e) {
            throw new PipelineException("\"%s\" is not a file name".formatted(file));
        }
    }
}
