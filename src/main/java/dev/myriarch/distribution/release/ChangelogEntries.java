package dev.myriarch.distribution.release;

import dev.myriarch.distribution.release.Release.Change;
import dev.myriarch.distribution.release.Release.ChangeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Collects the entries below the heading of one version. Confined to one thread. */
final class ChangelogEntries {
    /** Far more than any release has. */
    private static final int MOST_ENTRIES = 500;

    private static final int LONGEST_TEXT = 8_000;
    private static final int LONGEST_COMPONENT = 200;

    /** Numbers at the end of the first line, such as {@code (#123, #456)}. */
    private static final Pattern ISSUES = Pattern.compile("\\(#\\d{1,9}(?:, ?#\\d{1,9})*+\\)\\.?");

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Components without back-ticks around them, as older entries have them. */
    private static final Pattern PLAIN = Pattern.compile("[\\w/.-]++(?:, [\\w/.-]++)*+");

    private final String repository;
    private final List<Change> changes = new ArrayList<>();
    private final StringBuilder entry = new StringBuilder();
    private Optional<Heading> heading = Optional.empty();
    private boolean isOpen;
    private boolean isWhole = true;

    /**
     * @param kind empty for changes that break nothing
     */
    record Heading(Optional<ChangeKind> kind) {}

    ChangelogEntries(String repository) {
        this.repository = repository;
    }

    void begin(Heading next) {
        finish();
        heading = Optional.of(next);
    }

    void line(String line) {
        if (line.startsWith("- ") || line.startsWith("* ")) {
            finish();
            isOpen = true;
            isWhole &= heading.isPresent();
            append(line.substring(2));
        } else if (isOpen && (line.isBlank() || line.startsWith("  "))) {
            append("\n" + (line.isBlank() ? "" : line.substring(2)));
        } else {
            finish();
        }
    }

    private void append(String text) {
        entry.append(text, 0, Math.min(text.length(), LONGEST_TEXT - entry.length()));
    }

    private void finish() {
        Optional<ChangeKind> kind = heading.flatMap(Heading::kind);
        if (isOpen && kind.isPresent() && changes.size() < MOST_ENTRIES) {
            changes.add(change(kind.get(), entry.toString().strip()));
        }
        entry.setLength(0);
        isOpen = false;
    }

    private Change change(ChangeKind kind, String text) {
        int end = text.indexOf('\n');
        String first = (end < 0 ? text : text.substring(0, end)).strip();
        String rest = end < 0 ? "" : text.substring(end);
        List<Integer> issues = List.of();
        int numbers = first.lastIndexOf("(#");
        if (numbers >= 0 && ISSUES.matcher(first.substring(numbers)).matches()) {
            issues =
                    NUMBER.matcher(first.substring(numbers))
                            .results()
                            .map(each -> Integer.valueOf(each.group()))
                            .toList();
            first = first.substring(0, numbers).strip();
        }
        int colon = endOfComponent(first);
        String component = colon < 0 ? "all" : first.substring(0, colon).replace("`", "").strip();
        return new Change(
                kind, component, first.substring(colon + 1).strip() + rest, issues, repository);
    }

    /** The colon after the component; -1 when the entry names none. */
    private static int endOfComponent(String first) {
        int quoted = first.startsWith("`") ? first.indexOf("`:") : -1;
        int colon = quoted >= 0 ? quoted + 1 : first.indexOf(": ");
        boolean isComponent =
                colon > 0
                        && colon <= LONGEST_COMPONENT
                        && (first.startsWith("`")
                                || PLAIN.matcher(first.substring(0, colon)).matches());
        return isComponent ? colon : -1;
    }

    Changelog.Section section() {
        finish();
        return new Changelog.Section(List.copyOf(changes), isWhole);
    }
}
