package dev.myriarch.platform.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.GoldenFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The catalogue of issue codes against the code that raises them, and the page made from it. */
final class IssueCodeTest {
    /** These say which codes a field can have; they raise none. */
    private static final Pattern DESCRIPTION =
            Pattern.compile("(Blueprint|Fleet|Policy|Executor)Fields|ObjectTypes");

    @Test
    void noClassWritesACodeAsText() {
        Set<String> codes = Set.copyOf(IssueCode.codes());
        Set<String> written = new TreeSet<>();
        for (ClassModel type : classes()) {
            for (PoolEntry entry : type.constantPool()) {
                if (entry instanceof StringEntry text && codes.contains(text.stringValue())) {
                    written.add(type.thisClass().asInternalName() + ": " + text.stringValue());
                }
            }
        }

        assertThat(written).as("use the constants of IssueCode").isEmpty();
    }

    @Test
    void everyCodeIsRaised() {
        String catalogue = IssueCode.class.getName().replace('.', '/');
        Set<String> raised = new TreeSet<>();
        for (ClassModel type : classes()) {
            String name = type.thisClass().asInternalName();
            if (!DESCRIPTION.matcher(name.substring(name.lastIndexOf('/') + 1)).matches()) {
                for (PoolEntry entry : type.constantPool()) {
                    if (entry instanceof FieldRefEntry field
                            && field.owner().asInternalName().equals(catalogue)) {
                        raised.add(field.name().stringValue());
                    }
                }
            }
        }

        assertThat(raised)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(IssueCode.values()).map(IssueCode::name).toList());
    }

    @Test
    void everyCodeHasTextsThatEndLikeSentences() {
        for (IssueCode code : IssueCode.values()) {
            assertThat(code.meaning()).as(code.text()).matches("(?s)[A-Z].*\\.");
            assertThat(code.fix()).as(code.text()).matches("(?s)[A-Z].*\\.");
            assertThat(code.example()).as(code.text()).isNotBlank();
            assertThat(IssueCode.of(code.text())).contains(code);
        }
    }

    @Test
    void theReferencePageIsMadeFromTheCatalogue() {
        GoldenFiles.checkFile(Path.of("docs/reference/issue-codes.md"), page());
    }

    private static String page() {
        StringBuilder page =
                new StringBuilder(
                        """
                        # Issue codes

                        What the checks of a GitOps repository can find, on the server and in `myrctl validate`. The
                        codes are stable. An error keeps a revision from being applied, a warning does not.
                        `myrctl explain CODE` prints the same.

                        <!-- Made from IssueCode by IssueCodeTest with -Dgolden.update=true; edit there. -->

                        | Code | Severity | Meaning |
                        | --- | --- | --- |
                        """);
        for (IssueCode code : IssueCode.values()) {
            page.append(
                    "| [`%s`](#%s) | %s | %s |\n"
                            .formatted(
                                    code.text(),
                                    code.text(),
                                    code.weight().text(),
                                    code.meaning()));
        }
        for (IssueCode code : IssueCode.values()) {
            page.append(
                    "\n## %s\n\n%s (%s)\n\n```yaml\n%s\n```\n\n%s\n"
                            .formatted(
                                    code.text(),
                                    code.meaning(),
                                    code.weight().text(),
                                    code.example(),
                                    code.fix()));
        }
        return page.toString();
    }

    /** All classes of the program but the catalogue itself. */
    private static List<ClassModel> classes() {
        try {
            Path root =
                    Path.of(
                            IssueCode.class
                                    .getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation()
                                    .toURI());
            List<ClassModel> classes = new ArrayList<>();
            try (Stream<Path> files = Files.walk(root.resolve("dev/myriarch"))) {
                for (Path file : files.filter(IssueCodeTest::isOther).toList()) {
                    classes.add(ClassFile.of().parse(file));
                }
            }
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean isOther(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".class") && !name.startsWith("IssueCode");
    }
}
