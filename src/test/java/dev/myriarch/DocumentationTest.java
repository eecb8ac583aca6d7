package dev.myriarch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links of the pages lead somewhere, and decision records are complete and listed. */
class DocumentationTest {
    /** Two brackets before it end a place in a template. */
    private static final Pattern LINK =
            Pattern.compile("(?<!\\])\\]\\(([^)#]*?)(?:#([^)]*)| \"\\w+\")?\\)");

    private static final Pattern HEADING_IN_CODE =
            Pattern.compile("(docs/[a-z0-9/-]+\\.md)#([a-z0-9_-]+)");

    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    private static final Pattern TEST = Pattern.compile("]\\(([^)]+Test\\.java) \"(\\w+)\"\\)");
    private static final Pattern RECORD = Pattern.compile("(\\d{4})-[a-z0-9-]+\\.md");
    private static final Path RECORDS = Path.of("docs/adr");
    private static final List<String> SECTIONS =
            List.of("Status", "Context", "Decision", "Consequences", "Alternatives");

    private final Map<Path, Set<String>> anchorsByPage = new HashMap<>();

    @Test
    void everyRelativeLinkOfAPageLeadsToAFileAndItsHeading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            Matcher link = LINK.matcher(Files.readString(page));
            while (link.find()) {
                String target = link.group(1);
                Path file = target.isEmpty() ? page : page.resolveSibling(target);
                if (!target.contains("://") && !exists(file, Optional.ofNullable(link.group(2)))) {
                    broken.add(page + " → " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    private boolean exists(Path file, Optional<String> anchor) throws IOException {
        if (anchor.isEmpty() || !Files.exists(file)) {
            return Files.exists(file);
        }
        Set<String> anchors = anchorsByPage.get(file.normalize());
        if (anchors == null) {
            anchors = anchors(file);
            anchorsByPage.put(file.normalize(), anchors);
        }
        return anchors.contains(anchor.get());
    }

    private static Set<String> anchors(Path file) throws IOException {
        String prose = Files.readString(file).replaceAll("(?ms)^```.*?^```", "");
        return HEADING.matcher(prose)
                .results()
                .map(heading -> anchor(heading.group(1)))
                .collect(Collectors.toSet());
    }

    /** Alerts, messages and comments name pages too, and released programs keep doing so. */
    @Test
    void everyHeadingThatCodeOrADeploymentFileNamesExists() throws IOException {
        List<String> broken = new ArrayList<>();
        for (String root : List.of("api", "deploy", "examples", "scripts", "src/main", "web/src")) {
            try (Stream<Path> files = Files.walk(Path.of(root))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Matcher link =
                            HEADING_IN_CODE.matcher(
                                    Files.readString(file, StandardCharsets.ISO_8859_1));
                    while (link.find()) {
                        if (!exists(Path.of(link.group(1)), Optional.of(link.group(2)))) {
                            broken.add(file + " → " + link.group());
                        }
                    }
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    /** As GitHub makes it. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    /** Each link has the name of its test method as its title. */
    @Test
    void everyProtectionNamesTestsThatExist() throws IOException {
        Path page = Path.of("docs/reference/protections.md");
        List<String> wrong = new ArrayList<>();
        for (String line : Files.readAllLines(page)) {
            boolean isProtection = line.startsWith("| ") && !line.matches("\\| (Protection|---).*");
            List<MatchResult> tests = TEST.matcher(line).results().toList();
            if (isProtection && tests.isEmpty()) {
                wrong.add("no test: " + line);
            }
            for (MatchResult test : tests) {
                Path file = page.resolveSibling(test.group(1));
                if (!Files.readString(file).contains("void " + test.group(2) + "(")) {
                    wrong.add(file + " has no test " + test.group(2));
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void everyPageBelowDocsIsLinkedFromTheIndex() throws IOException {
        String index = Files.readString(Path.of("docs/README.md"));
        List<Path> unlisted = new ArrayList<>();
        for (Path page : pages()) {
            boolean indexed = page.startsWith("docs") && !page.startsWith(RECORDS);
            if (indexed && !page.endsWith("README.md")) {
                String name = Path.of("docs").relativize(page).toString();
                if (!index.contains("(" + name + ")")) {
                    unlisted.add(page);
                }
            }
        }
        assertThat(unlisted).isEmpty();
    }

    @Test
    void decisionRecordsAreListedNumberedOnceAndHaveAllSections() throws IOException {
        String index = Files.readString(RECORDS.resolve("README.md"));
        Set<String> numbers = new TreeSet<>();
        for (Path record : records()) {
            String name = record.getFileName().toString();
            Matcher matcher = RECORD.matcher(name);
            assertThat(matcher.matches()).as(name).isTrue();
            assertThat(numbers.add(matcher.group(1))).as("%s is used twice", name).isTrue();
            assertThat(index).contains("(" + name + ")");
            String text = Files.readString(record);
            for (String section : SECTIONS) {
                assertThat(text).as(name).containsPattern("(?m)^## " + section + "\n[^#\\s]");
            }
        }
        assertThat(numbers).isNotEmpty();
    }

    private static List<Path> records() throws IOException {
        try (Stream<Path> files = Files.list(RECORDS)) {
            return files.filter(file -> !file.endsWith("README.md")).sorted().toList();
        }
    }

    private static List<Path> pages() throws IOException {
        List<Path> pages = new ArrayList<>();
        for (String root : List.of("docs", "examples")) {
            try (Stream<Path> files = Files.walk(Path.of(root))) {
                files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
            }
        }
        try (Stream<Path> files = Files.list(Path.of(""))) {
            files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        return pages;
    }
}
