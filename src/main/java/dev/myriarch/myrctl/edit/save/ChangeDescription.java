package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.myrctl.cli.OutputText;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts of a commit and its pull request.
 *
 * @param titles name steps and fields, but no values
 * @param details the same edits with their values
 * @param volume a line for each exporter
 */
record ChangeDescription(
        String fleet,
        List<String> titles,
        List<String> details,
        List<String> volume,
        List<String> losses) {
    private static final int MAX_SUBJECT = 72;
    private static final int MAX_NAME = 60;

    /** In characters, which leaves room for the edits in a message that can be saved. */
    private static final int MAX_FINDINGS_IN_MESSAGE = 5_000;

    /** What Markdown or a Git host may turn into formatting, a link, a mention or an emoji. */
    private static final Pattern MARKUP =
            Pattern.compile(
                    "(?i)[\\[<>@#*`~&$!\\\\]|:\\S|www\\.|gh-\\d|(?<![\\pL\\pN])_|^[^\\pL\\pN]|^\\d++[.)]");

    /** For a branch or a test. */
    String name(Predicate<String> isTaken) {
        String words =
                (fleet + "-" + titles.getFirst())
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-");
        String plain =
                words.substring(0, Math.min(words.length(), MAX_NAME)).replaceFirst("-$", "");
        String name = plain;
        for (int number = 2; isTaken.test(name); number++) {
            name = plain + "-" + number;
        }
        return name;
    }

    /** A Git host proposes its body as the text of the pull request, so that is Markdown too. */
    String message(List<String> changed, List<String> findings) {
        StringBuilder list = new StringBuilder();
        for (int index = 0; index < findings.size(); index++) {
            String item = item(findings.get(index));
            if (list.length() + item.length() > MAX_FINDINGS_IN_MESSAGE) {
                list.append(
                        item(
                                "and %d more, in the description for the pull request"
                                        .formatted(findings.size() - index)));
                break;
            }
            list.append(item);
        }
        return summary(changed)
                + (list.isEmpty() ? "" : "\n\nFindings:\n\n" + list.toString().strip());
    }

    /** The subject becomes the title of the rollout in each of the changed fleets. */
    private String summary(List<String> changed) {
        String scope =
                switch (changed.size()) {
                    case 0 -> fleet;
                    case 1, 2 -> String.join(", ", changed);
                    default -> changed.size() + " fleets";
                };
        List<String> edits =
                titles.stream()
                        .map(each -> Character.toLowerCase(each.charAt(0)) + each.substring(1))
                        .toList();
        String subject = scope + ": " + String.join(", ", edits);
        return subject.length() <= MAX_SUBJECT || edits.size() == 1
                ? subject
                : "%s: %s and %d more\n\n%s"
                        .formatted(
                                scope,
                                edits.getFirst(),
                                edits.size() - 1,
                                list(titles.stream()).strip());
    }

    /** In Markdown. */
    String pullRequest(
            List<ChangedFleet> fleets,
            List<PlannedFile> files,
            List<PageObject> effects,
            List<String> findings,
            List<String> notes) {
        return (section("Changes", details.stream())
                        + section("Volume of the loaded records, uncompressed", volume.stream())
                        + section("Findings", findings.stream())
                        + section("What is lost", losses.stream())
                        + section(
                                "Fleets",
                                fleets.stream()
                                        .map(each ->
                                                each.fleet().name()
                                                        + (each.note().isEmpty()
                                                                ? ""
                                                                : ": " + each.note())))
                        + section(
                                "Expected effect",
                                effects.stream()
                                        .map(each -> JsonObject.ofRequest(each.toValue()))
                                        .map(each ->
                                                "%s in %s: %s (%s)"
                                                        .formatted(
                                                                each.text("component"),
                                                                each.text("fleet"),
                                                                each.text("factor").isEmpty()
                                                                        ? "unknown"
                                                                        : each.text("factor"),
                                                                each.text("basis"))))
                        + section(
                                "Pipeline test",
                                files.stream()
                                        .filter(each -> each.kind() == PlannedFile.Kind.TEST)
                                        .map(PlannedFile::path))
                        + section("Notes", notes.stream()))
                .strip();
    }

    private static String section(String heading, Stream<String> items) {
        String list = list(items);
        return list.isEmpty() ? "" : "## %s\n\n%s\n".formatted(heading, list);
    }

    private static String list(Stream<String> items) {
        return items.map(ChangeDescription::item).collect(Collectors.joining());
    }

    /** A field's name comes from a record, and must stay text. */
    private static String item(String text) {
        String line = OutputText.plain(text.replaceAll("\\R", " "));
        return "- %s\n"
                .formatted(
                        MARKUP.matcher(line).find() ? "`" + line.replace('`', '\'') + "`" : line);
    }
}
