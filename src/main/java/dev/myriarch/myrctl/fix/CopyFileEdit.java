package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.blueprint.ReferenceFileEdit;
import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.delivery.edit.yaml.YamlEditor;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces the parameters and fragments of a copy by a reference. What the user wrote between them
 * becomes comments above the reference. Pure.
 */
final class CopyFileEdit {
    /** A quote inside a plain scalar, as in {@code host's}, starts nothing. */
    private static final Pattern QUOTED_OR_COMMENT =
            Pattern.compile(
                    "(?<![^\\s\\[{,])(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|(?:'[^']*+')++)|(?<!\\S)(#.*)");

    private CopyFileEdit() {}

    /**
     * The reference goes in front of the others, because their list edits follow a copy's.
     *
     * @param isGenerated whether the release wrote a comment
     * @throws MyriarchException for a layout that cannot be edited
     */
    static RepositoryFile replace(
            RepositoryFile file,
            EntryCopy copy,
            Reference reference,
            Predicate<String> isGenerated) {
        ObjectMeta meta = copy.group().blueprint().meta();
        InstanceName name = copy.group().name();
        List<String> parameters =
                copy.declaredParameters().stream()
                        .map(each -> name.parameter(each.name()))
                        .toList();
        // The reference comes first, or the spec of a blueprint with one copy would be empty.
        RepositoryFile added = ReferenceFileEdit.add(file, copy.blueprint(), reference, 0);
        YamlLocation spec = YamlLocation.of(added, meta).at("spec").orElseThrow();
        var editor = new YamlEditor(spec.file());
        remove(editor, spec, "parameters", parameters);
        remove(editor, spec, "fragments", copy.fragments().stream().map(Fragment::name).toList());
        RepositoryFile removed =
                editor.result()
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.VALIDATION_FAILED,
                                        "YAML aliases or the layout of %s prevent the edit"
                                                .formatted(file.path())));
        List<String> comments = ownComments(editor.removedText(), isGenerated);
        copy.declaredParameters().forEach(each -> comments.addAll(ownDescription(copy, each)));
        return withComments(removed, meta, reference, comments);
    }

    private static void remove(
            YamlEditor editor, YamlLocation spec, String key, List<String> names) {
        YamlLocation list = spec.at(key).orElseThrow();
        Predicate<YamlLocation> isNamed =
                each -> names.contains(Documents.text(each.node(), "name"));
        if (list.children().allMatch(isNamed)) {
            editor.remove(list);
        } else {
            list.children().filter(isNamed).forEach(editor::remove);
        }
    }

    /** Lines that start with {@code #}. */
    private static List<String> ownComments(String yaml, Predicate<String> isGenerated) {
        List<List<String>> comments = new ArrayList<>();
        boolean followsComment = false;
        for (String line : yaml.lines().map(String::strip).toList()) {
            if (followsComment && line.startsWith("#   ")) {
                comments.getLast().add(line);
            } else {
                QUOTED_OR_COMMENT
                        .matcher(line)
                        .results()
                        .filter(match -> match.group(1) != null)
                        .forEach(match -> comments.add(new ArrayList<>(List.of(match.group(1)))));
            }
            followsComment = line.startsWith("#");
        }
        List<String> own = new ArrayList<>();
        for (List<String> lines : comments) {
            String text =
                    lines.stream()
                            .map(line -> line.substring(1).strip())
                            .collect(Collectors.joining(" "));
            if (!isGenerated.test(text)) {
                own.addAll(lines);
            }
        }
        return own;
    }

    private static List<String> ownDescription(EntryCopy copy, Parameter parameter) {
        String text = Documents.text(copy.declaration(parameter).at("description"));
        return text.isEmpty() || text.equals(copy.group().name().expand(parameter.description()))
                ? List.of()
                : Stream.of((parameter.name() + ": " + text).split("\\R"))
                        .map(line -> ("# " + line).strip())
                        .toList();
    }

    private static RepositoryFile withComments(
            RepositoryFile file, ObjectMeta meta, Reference reference, List<String> comments) {
        if (comments.isEmpty()) {
            return file;
        }
        YamlLocation first =
                YamlLocation.of(file, meta)
                        .below("spec", reference.role().field(), "0")
                        .findFirst()
                        .orElseThrow();
        SourceFile source = first.file();
        int line = first.start().position().line();
        String lines =
                String.join("\n", comments)
                        .indent(source.line(line).indexOf('-'))
                        .replace("\n", source.lineEnd());
        return source.with(
                new StringBuilder(source.text())
                        .insert(source.startOfLine(line), lines)
                        .toString());
    }
}
