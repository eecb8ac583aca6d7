package dev.myriarch.delivery.edit.yaml;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.yaml.LineEnds;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A YAML file that is edited in place. Immutable. */
public final class SourceFile {
    /** What can stand between the position of a scalar and its text. */
    private static final Pattern BEFORE_TEXT = Pattern.compile("([&!]\\S*+\\s++){0,2}[\"']?");

    private final RepositoryFile file;
    private final String text;
    private final List<Integer> lineStarts = new ArrayList<>(List.of(0));

    /**
     * @throws dev.myriarch.lib.base.TextException when the content is not text
     */
    public SourceFile(RepositoryFile file) {
        this.file = file;
        this.text = TextDecoder.decode(file.content());
        for (int index = 0; index < text.length(); index++) {
            if (LineEnds.isLineEnd(text.charAt(index)) && !text.startsWith("\r\n", index)) {
                lineStarts.add(index + 1);
            }
        }
    }

    public String text() {
        return text;
    }

    public String path() {
        return file.path();
    }

    public List<YamlNode> documents() {
        return YamlReader.read(file.content(), YamlLimits.defaults());
    }

    /** The line end that the file starts with. */
    public String lineEnd() {
        return lineStarts.size() == 1 || text.charAt(lineStarts.get(1) - 1) == '\n'
                ? (text.contains("\r\n") ? "\r\n" : "\n")
                : "\r";
    }

    /**
     * Where a scalar's text starts; empty unless its first {@code length} characters are written as
     * they are, without escapes or line breaks.
     */
    public OptionalInt offsetOf(ScalarNode scalar, int length) {
        Matcher before = BEFORE_TEXT.matcher(text).region(startOf(scalar), text.length());
        return before.lookingAt() && text.regionMatches(before.end(), scalar.text(), 0, length)
                ? OptionalInt.of(before.end())
                : OptionalInt.empty();
    }

    public int startOf(YamlNode node) {
        return text.offsetByCodePoints(
                startOfLine(node.position().line()), node.position().column() - 1);
    }

    /** Lines count from 1. Those after the last start at the end of the text. */
    public int startOfLine(int number) {
        return number > lineStarts.size() ? text.length() : lineStarts.get(number - 1);
    }

    /** With its line end. */
    public String line(int number) {
        return text.substring(startOfLine(number), startOfLine(number + 1));
    }

    /** The line of a word in a scalar, which may be folded over several lines. */
    public int lineOf(ScalarNode scalar, MatchResult word) {
        String wanted = word.group();
        int inScalar = scalar.text().indexOf(wanted);
        int inFile = text.indexOf(wanted, startOf(scalar));
        while (inScalar < word.start() && inFile >= 0) {
            inScalar = scalar.text().indexOf(wanted, inScalar + 1);
            inFile = text.indexOf(wanted, inFile + 1);
        }
        return inFile < 0
                ? scalar.position().line()
                : Math.abs(Collections.binarySearch(lineStarts, inFile) + 1);
    }

    /** The same file with another text, in UTF-8 without a byte order mark. */
    public RepositoryFile with(String changed) {
        return new RepositoryFile(file.path(), changed.getBytes(StandardCharsets.UTF_8));
    }
}
