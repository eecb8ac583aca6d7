package dev.myriarch.delivery.edit.blueprint;

import dev.myriarch.delivery.edit.yaml.Documents.Document;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.schema.ObjectOrder;
import dev.myriarch.lib.yaml.format.YamlListAppender;
import dev.myriarch.lib.yaml.format.YamlListLines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Some consecutive fragments in the text of a blueprint, with the comments above them. Immutable.
 */
public final class FragmentLines {
    private final Document document;
    private final List<String> bare;
    private final YamlListLines span;
    private final int firstComment;

    /** A comment with the indented lines that continue it. */
    private record Comment(String text, int first, int end) {}

    /**
     * @param to index behind the last fragment
     * @throws dev.myriarch.lib.yaml.format.FormatException when they are not in block style
     */
    public FragmentLines(Document document, int from, int to) {
        this.document = document;
        this.bare = document.file().text().lines().toList();
        this.span = YamlListLines.of(bare, target(document, "fragments"), from, to);
        int first = span.first();
        while (first > 0 && isComment(first - 1)) {
            first--;
        }
        this.firstComment = first;
    }

    public List<String> commentsAbove() {
        return comments(firstComment, span.first()).stream().map(Comment::text).toList();
    }

    /** Whether a comment among the fragments' own lines is the user's. */
    public boolean hasOtherComments(Predicate<String> generated) {
        return !comments(span.first(), span.end()).stream().map(Comment::text).allMatch(generated)
                || bare.subList(span.first(), span.end()).stream()
                        .anyMatch(line -> line.strip().matches("[^#].*\\s#.*"));
    }

    /**
     * @param generated the comments above that go with the old fragments; the others stay
     * @param fragments list elements with their dashes in the first column
     * @param parameters the same, for the end of the blueprint's parameters; may be empty
     */
    public RepositoryFile replace(
            Predicate<String> generated, String fragments, String parameters) {
        List<String> lines = List.of(document.file().text().split("(?<=\n)|(?<=\r)(?!\n)"));
        List<String> result = new ArrayList<>(lines.subList(0, firstComment));
        comments(firstComment, span.first()).stream()
                .filter(comment -> !generated.test(comment.text()))
                .forEach(comment -> result.addAll(lines.subList(comment.first(), comment.end())));
        result.add(fragments.indent(span.column()).replace("\n", document.file().lineEnd()));
        result.addAll(lines.subList(span.end(), lines.size()));
        String text = result.stream().collect(Collectors.joining());
        return document.file()
                .with(
                        parameters.isEmpty()
                                ? text
                                : YamlListAppender.append(
                                        text, target(document, "parameters"), parameters));
    }

    private List<Comment> comments(int from, int to) {
        List<Comment> comments = new ArrayList<>();
        for (int line = from; line < to; line++) {
            if (isComment(line)) {
                String written = bare.get(line).strip();
                String text = written.substring(1).strip();
                if (written.startsWith("#   ")
                        && !comments.isEmpty()
                        && comments.getLast().end() == line) {
                    Comment start = comments.removeLast();
                    comments.add(new Comment(start.text() + " " + text, start.first(), line + 1));
                } else {
                    comments.add(new Comment(text, line, line + 1));
                }
            }
        }
        return comments;
    }

    private boolean isComment(int line) {
        return bare.get(line).strip().startsWith("#");
    }

    public static YamlListAppender.Target target(Document document, String key) {
        return new YamlListAppender.Target(
                document.index(),
                "spec",
                key,
                ObjectOrder.of(ObjectKind.BLUEPRINT, List.of("spec")));
    }
}
