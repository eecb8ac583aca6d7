package dev.myriarch.delivery.edit.blueprint;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.delivery.edit.yaml.YamlEditor;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.schema.ObjectOrder;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A series of changes to the {@code spec} of one blueprint, which keeps the file's other bytes. A
 * change makes earlier locations stale. Each method throws a {@link MyriarchException} for a layout
 * that it cannot edit. Confined to one edit.
 */
final class SpecEdit {
    private final String object;
    private final String section;
    private RepositoryFile file;

    /**
     * @param object such as {@code Blueprint/base}
     * @param section the key of {@code spec} that is edited
     */
    SpecEdit(RepositoryFile file, String object, String section) {
        this.file = file;
        this.object = object;
        this.section = section;
    }

    static String objectOf(String blueprint) {
        return ObjectKind.BLUEPRINT.text() + "/" + blueprint;
    }

    RepositoryFile file() {
        return file;
    }

    Optional<YamlLocation> section() {
        return spec().at(section);
    }

    /**
     * Adds the section where {@code myrctl fmt} would put it.
     *
     * @param lines its elements or entries, which start in the first column
     */
    void addSection(String lines) {
        List<String> order = ObjectOrder.of(ObjectKind.BLUEPRINT, List.of("spec"));
        YamlLocation spec = spec();
        long earlier =
                spec.children().toList().reversed().stream()
                        .dropWhile(each -> order.indexOf(each.step()) > order.indexOf(section))
                        .count();
        apply(editor -> editor.insert(spec, (int) earlier, section + ":\n" + lines.indent(2)));
    }

    /** Sets an entry of an element's {@code with}. Without a value, it removes the entry. */
    void setArgument(YamlLocation element, String key, Optional<String> yaml) {
        Optional<YamlLocation> with =
                element.at("with").filter(each -> each.node() instanceof YamlNode.MappingNode);
        if (with.isPresent()) {
            set(with.get(), key, yaml);
        } else {
            set(element, "with", yaml.map(value -> YamlEditor.flowMap(Map.of(key, value))));
        }
    }

    /** Without a value, it removes the key. */
    void set(YamlLocation map, String key, Optional<String> yaml) {
        Optional<YamlLocation> old = map.at(key);
        apply(editor -> {
            if (yaml.isEmpty()) {
                old.ifPresent(editor::remove);
            } else if (old.isPresent()) {
                editor.replace(old.get(), yaml.get());
            } else {
                editor.set(map, Map.of(key, yaml.get()));
            }
        });
    }

    /** Removes an element with the comment above it. A list goes with its last element. */
    void remove(YamlLocation element) {
        YamlLocation list = element.parent().orElseThrow();
        apply(editor -> editor.remove(list.children().count() == 1 ? list : element));
    }

    void apply(Consumer<YamlEditor> change) {
        var editor = new YamlEditor(new SourceFile(file));
        try {
            change.accept(editor);
        } catch (YamlException aliasOrFlowStyle) {
            throw notEditable();
        }
        file = editor.result().orElseThrow(this::notEditable);
    }

    private YamlLocation spec() {
        var source = new SourceFile(file);
        List<YamlNode> roots = source.documents();
        return IntStream.range(0, roots.size())
                .mapToObj(index ->
                        YamlLocation.of(new Documents.Document(source, index, roots.get(index))))
                .filter(root ->
                        object.equals(
                                text(root, "kind").orElse("")
                                        + "/"
                                        + text(root, "metadata", "name").orElse("")))
                .flatMap(root -> root.below("spec"))
                .findFirst()
                .orElseThrow(this::notEditable);
    }

    /** That of a step or a reference. */
    static String name(YamlLocation element) {
        return text(element, "name")
                .or(() -> text(element, "processor"))
                .orElseGet(() -> text(element, "use").orElse("").split("@", 2)[0]);
    }

    static Optional<String> text(YamlLocation map, String... keys) {
        return map.below(keys)
                .filter(each -> each.node().toValue() instanceof Value.Text)
                .map(YamlLocation::text)
                .findFirst();
    }

    MyriarchException notEditable() {
        return new MyriarchException(
                ErrorCode.VALIDATION_FAILED,
                "%s: the %s cannot be edited line by line; write spec and its %2$s in block style, without aliases or comments inside a value"
                        .formatted(file.path(), section));
    }
}
