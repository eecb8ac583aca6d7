package dev.myriarch.testing;

import dev.myriarch.delivery.catalogue.Addition;
import dev.myriarch.delivery.catalogue.AdditionPlanner;
import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.catalogue.RetryCopyFragment;
import dev.myriarch.delivery.edit.blueprint.BlueprintFileEdit;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.gitops.io.DirectorySource;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Pastes an entry as parameters and fragments, which is how release 0.7.0 added every entry. */
public final class PastedCopy {
    private PastedCopy() {}

    /**
     * Returns the notes, one in each line.
     *
     * @param folder the GitOps directory, or the parent of {@code gitops}
     * @param words the entry, then --name=NAME, --pipeline=ID, and KEY=VALUE for parameters
     */
    public static String add(Path folder, String blueprint, String... words) {
        Path root = Files.isDirectory(folder.resolve("gitops")) ? folder.resolve("gitops") : folder;
        var source = new DirectorySource(root, RepositoryLimits.DEFAULT, InstantSource.system());
        List<RepositoryFile> files = ((Content) source.fetch(Optional.empty())).files();
        Snapshot snapshot = RepositoryParser.parse(files, TimeBudget.UNLIMITED).snapshot("");
        Addition addition =
                RetryCopyFragment.appendTo(
                        AdditionPlanner.plan(
                                snapshot, request(blueprint, words).fittedTo(snapshot)),
                        snapshot);
        String path = addition.target().meta().origin().file();
        try {
            var file = new RepositoryFile(path, Files.readAllBytes(root.resolve(path)));
            Files.write(root.resolve(path), BlueprintFileEdit.apply(file, addition).content());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return String.join("\n", addition.notes());
    }

    private static AdditionRequest request(String blueprint, String[] words) {
        String name = words[0];
        Map<String, String> values = new HashMap<>();
        List<String> pipelines = new ArrayList<>();
        for (String word : List.of(words).subList(1, words.length)) {
            String[] pair = word.split("=", 2);
            switch (pair[0]) {
                case "--name" -> name = pair[1];
                case "--pipeline" -> pipelines.add(pair[1]);
                default -> values.put(pair[0], pair[1]);
            }
        }
        return new AdditionRequest(
                Catalogue.bundled().entry(words[0]),
                blueprint,
                new InstanceName(name),
                values,
                pipelines);
    }
}
