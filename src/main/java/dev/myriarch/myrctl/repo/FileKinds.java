package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.List;
import java.util.Optional;

/** Kinds of the objects in a file. */
final class FileKinds {
    private FileKinds() {}

    /** In order, documents that are no objects left out; empty when the file is no YAML. */
    static Optional<List<ObjectKind>> of(RepositoryFile file) {
        try {
            return Optional.of(
                    YamlReader.read(file.content(), YamlLimits.defaults()).stream()
                            .flatMap(document -> of(document).stream())
                            .toList());
        } catch (YamlException e) {
            return Optional.empty();
        }
    }

    /** Of one document; empty when it does not name a known kind. */
    static Optional<ObjectKind> of(YamlNode document) {
        return document instanceof YamlNode.MappingNode map
                ? map.get("kind")
                        .flatMap(node ->
                                node.toValue() instanceof Value.Text(String text)
                                        ? ObjectKind.of(text)
                                        : Optional.empty())
                : Optional.empty();
    }
}
