package dev.myriarch.delivery.edit.yaml;

import dev.myriarch.delivery.edit.yaml.Documents.Document;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.LineEnds;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Removes and sets entries in the text of a YAML file, and leaves all other bytes. It handles the
 * usual block and flow layouts, and parses its result to detect the others. Confined to one thread.
 */
public final class YamlEditor {
    private static final Pattern FLOW_TOKEN =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|(?<=\\s)#.*|[\\[\\]{},]");

    private static final Pattern QUOTED =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|(?:'[^']*+')++");
    private static final Pattern COMMENT = Pattern.compile("\\s#");

    private final SourceFile file;
    private final String text;
    private final BitSet deleted = new BitSet();
    private final Map<Integer, String> inserted = new HashMap<>();
    private final Set<List<String>> removedPaths = new HashSet<>();
    private final Map<List<String>, Map<String, Value>> setEntries = new HashMap<>();
    private final Map<List<String>, Value> replaced = new HashMap<>();

    public YamlEditor(SourceFile file) {
        this.file = file;
        this.text = file.text();
    }

    /** Removes an entry or element with the comment above it. A map goes with its last entry. */
    public void remove(YamlLocation item) {
        removedPaths.add(item.path());
        YamlLocation parent = item.parent().orElseThrow();
        boolean isEmptied = parent.children().allMatch(each -> removedPaths.contains(each.path()));
        if (isEmptied && parent.node() instanceof MappingNode && parent.parent().isPresent()) {
            remove(parent);
        } else if (isFlow(parent.node())) {
            removeFromFlow(file.startOf(item.start()));
        } else {
            int line = item.start().position().line();
            deleted.set(startWithComments(line), blockEnd(line));
            if (isEmptied) {
                inserted.put(text.indexOf(':', file.startOf(parent.start())) + 1, " []");
            }
        }
    }

    /** The lines of an element of a block list with its comments, the dash in the first column. */
    public String linesOf(YamlLocation element) {
        int line = element.start().position().line();
        return text.substring(startWithComments(line), blockEnd(line)).indent(-indentation(line));
    }

    /**
     * Inserts lines into a list or map in block style, or below a key without a value.
     *
     * @param index of the child that they go in front of; the number of children for the end
     * @param lines elements or entries that start in the first column
     */
    public void insert(YamlLocation parent, int index, String lines) {
        Value added = YamlReader.read(lines, YamlLimits.defaults()).getFirst().toValue();
        Value old = parent.node().toValue();
        if (added instanceof Value.Sequence(var elements)) {
            List<Value> all = new ArrayList<>(old.elementsOrEmpty());
            all.addAll(index, elements);
            replaced.put(parent.path(), new Value.Sequence(all));
        } else {
            setEntries.put(parent.path(), added.entriesOrEmpty());
        }
        List<Integer> starts =
                parent.children().map(each -> each.start().position().line()).toList();
        int line = parent.start().position().line();
        if (starts.isEmpty()) {
            inlineEnd(parent.node())
                    .ifPresent(end -> deleted.set(beforeBlanks(file.startOf(parent.node())), end));
        }
        int offset =
                index < starts.size()
                        ? startWithComments(starts.get(index))
                        : blockEnd(starts.isEmpty() ? line : starts.getLast());
        String block =
                lines.indent(
                                starts.isEmpty()
                                        ? indentation(line) + 2
                                        : indentation(starts.getFirst()))
                        .replaceAll("(?m)^ +$", "");
        boolean startsLine = offset == 0 || LineEnds.isLineEnd(text.charAt(offset - 1));
        inserted.put(offset, ((startsLine ? "" : "\n") + block).replace("\n", file.lineEnd()));
    }

    private int startWithComments(int line) {
        String comment = " ".repeat(indentation(line)) + "#";
        int first = line;
        while (first > 1 && file.line(first - 1).startsWith(comment)) {
            first--;
        }
        return file.startOfLine(first);
    }

    /**
     * Replaces the value of a map's entry. There is no result if that would delete a comment.
     *
     * @param yaml of one line
     */
    public void replace(YamlLocation entry, String yaml) {
        replaced.put(
                entry.path(), YamlReader.read(yaml, YamlLimits.defaults()).getFirst().toValue());
        OptionalInt inline = inlineEnd(entry.node());
        int start =
                inline.isPresent()
                        ? file.startOf(entry.node())
                        : text.indexOf(':', file.startOf(entry.start())) + 1;
        int end = inline.orElseGet(() -> beforeBlanks(blockEnd(entry.start().position().line())));
        if (start <= end
                && !COMMENT.matcher(QUOTED.matcher(text.substring(start, end)).replaceAll(""))
                        .find()) {
            deleted.set(start, end);
            inserted.put(start, inline.isPresent() ? yaml : " " + yaml);
        }
    }

    /** Puts the scalars of a list into another order. In block style, their comments move too. */
    public void reorder(YamlLocation list, List<YamlLocation> order) {
        replaced.put(
                list.path(),
                new Value.Sequence(order.stream().map(each -> each.node().toValue()).toList()));
        List<YamlLocation> old = list.children().toList();
        for (int index = 0; index < old.size(); index++) {
            Extent place = extent(old.get(index).node(), isFlow(list.node()));
            Extent moved = extent(order.get(index).node(), isFlow(list.node()));
            deleted.set(place.start(), place.end());
            inserted.put(place.start(), text.substring(moved.start(), moved.end()));
        }
    }

    private record Extent(int start, int end) {}

    private Extent extent(YamlNode element, boolean isInFlow) {
        int start = file.startOf(element);
        int line = element.position().line();
        return isInFlow
                ? new Extent(start, inlineEnd(element).orElse(start))
                : new Extent(startWithComments(line), beforeBlanks(blockEnd(line)));
    }

    /** The offset after a value in quotes, brackets or braces, or a plain one of one line. */
    private OptionalInt inlineEnd(YamlNode node) {
        int start = file.startOf(node);
        if (isFlow(node)) {
            int end = flowEnd(start + 1);
            while (text.startsWith(",", end)) {
                end = flowEnd(end + 1);
            }
            return OptionalInt.of(Math.min(end + 1, text.length()));
        }
        if (!(node instanceof ScalarNode scalar)) {
            return OptionalInt.empty();
        }
        Matcher quoted = QUOTED.matcher(text).region(start, text.length());
        if (quoted.lookingAt()) {
            return OptionalInt.of(quoted.end());
        }
        return !scalar.text().isEmpty() && text.startsWith(scalar.text(), start)
                ? OptionalInt.of(start + scalar.text().length())
                : OptionalInt.empty();
    }

    private void removeFromFlow(int start) {
        int end = flowEnd(start);
        if (text.startsWith(",", end)) {
            deleted.set(start, end + (text.startsWith(", ", end) ? 2 : 1));
        } else {
            int before = beforeBlanks(start);
            deleted.set(text.startsWith(",", before - 1) ? before - 1 : start, beforeBlanks(end));
        }
    }

    /**
     * Appends entries to a map, or replaces their scalars. At most once for each map.
     *
     * @param entries the values as YAML of one line
     */
    public void set(YamlLocation map, Map<String, String> entries) {
        Map<String, Value> values = new HashMap<>();
        Map<String, String> added = new LinkedHashMap<>();
        entries.forEach((key, yaml) -> {
            values.put(key, YamlReader.read(yaml, YamlLimits.defaults()).getFirst().toValue());
            if (Documents.at(map.node(), key).orElse(null) instanceof ScalarNode old) {
                file.offsetOf(old, old.text().length())
                        .ifPresent(start -> {
                            deleted.set(start, start + old.text().length());
                            inserted.put(start, yaml);
                        });
            } else {
                added.put(key, yaml);
            }
        });
        setEntries.put(map.path(), values);
        if (added.isEmpty()) {
            return;
        }
        List<YamlNode> keys = map.children().map(YamlLocation::start).toList();
        if (keys.isEmpty()) {
            inserted.put(file.startOf(map.node()) + 1, join(added, ", "));
        } else if (isFlow(map.node())) {
            inserted.put(
                    beforeBlanks(flowEnd(file.startOf(keys.getLast()))), ", " + join(added, ", "));
        } else {
            String newLine = file.lineEnd() + " ".repeat(keys.getFirst().position().column() - 1);
            inserted.put(
                    beforeBlanks(blockEnd(map.start().position().line())),
                    newLine + join(added, newLine));
        }
    }

    public static String flowMap(Map<String, String> entries) {
        return "{" + join(entries, ", ") + "}";
    }

    private static String join(Map<String, String> entries, String separator) {
        return entries.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .collect(Collectors.joining(separator));
    }

    /** What the edits delete, in the order of the file. */
    public String removedText() {
        StringBuilder removed = new StringBuilder();
        deleted.stream().forEach(at -> removed.append(text.charAt(at)));
        return removed.toString();
    }

    /** Empty unless the new text means exactly the requested changes. An alias can prevent that. */
    public Optional<RepositoryFile> result() {
        StringBuilder edited = new StringBuilder();
        for (int at = 0; at <= text.length(); at++) {
            edited.append(inserted.getOrDefault(at, ""));
            if (at < text.length() && !deleted.get(at)) {
                edited.append(text.charAt(at));
            }
        }
        List<YamlNode> roots = file.documents();
        List<Value> expected =
                IntStream.range(0, roots.size())
                        .mapToObj(index ->
                                expected(
                                        YamlLocation.of(
                                                new Document(file, index, roots.get(index)))))
                        .toList();
        try {
            return Optional.of(file.with(edited.toString()))
                    .filter(each ->
                            new SourceFile(each)
                                    .documents().stream()
                                            .map(YamlNode::toValue)
                                            .toList()
                                            .equals(expected));
        } catch (YamlException otherLayout) {
            return Optional.empty();
        }
    }

    private Value expected(YamlLocation location) {
        Value replacement = replaced.get(location.path());
        if (replacement != null) {
            return replacement;
        }
        Map<String, Value> children = new LinkedHashMap<>();
        location.children()
                .filter(each -> !removedPaths.contains(each.path()))
                .forEach(each -> children.put(each.step(), expected(each)));
        children.putAll(setEntries.getOrDefault(location.path(), Map.of()));
        return switch (location.node()) {
            case MappingNode _ -> new Value.Mapping(children);
            case SequenceNode _ -> new Value.Sequence(List.copyOf(children.values()));
            case ScalarNode scalar ->
                    children.isEmpty() ? scalar.value() : new Value.Mapping(children);
        };
    }

    private static boolean isFlow(YamlNode node) {
        return (node instanceof MappingNode map && map.flow())
                || (node instanceof SequenceNode list && list.flow());
    }

    /** The offset of the comma or bracket that ends the item at {@code start}. */
    private int flowEnd(int start) {
        Matcher token = FLOW_TOKEN.matcher(text).region(start, text.length());
        int depth = 0;
        while (token.find()) {
            if ("[{".contains(token.group())) {
                depth++;
            } else if (depth == 0 && "]},".contains(token.group())) {
                return token.start();
            } else if ("]}".contains(token.group())) {
                depth--;
            }
        }
        return text.length();
    }

    /** The offset after the lines that are indented below {@code first}. */
    private int blockEnd(int first) {
        int last = first;
        for (int line = first + 1; !file.line(line).isEmpty(); line++) {
            String content = file.line(line).strip();
            // The dashes of a list may stand in the column of its key.
            boolean isOwnElement =
                    content.startsWith("- ")
                            && indentation(line) == indentation(first)
                            && !file.line(first).strip().startsWith("-");
            if (isOwnElement || (!content.isEmpty() && indentation(line) > indentation(first))) {
                last = line;
            } else if (!content.isEmpty() && !content.startsWith("#")) {
                break;
            }
        }
        return file.startOfLine(last + 1);
    }

    private int indentation(int line) {
        return file.line(line).length() - file.line(line).stripLeading().length();
    }

    private int beforeBlanks(int offset) {
        int at = offset;
        while (at > 0 && Character.isWhitespace(text.charAt(at - 1))) {
            at--;
        }
        return at;
    }
}
