package dev.myriarch.myrctl.fix;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.expansion.EntryInstance;
import dev.myriarch.fleet.blueprint.expansion.ReferenceExpander;
import dev.myriarch.fleet.blueprint.expansion.RetryCopies;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Boundary;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The blueprints of a repository, in which some copies have become references. Immutable.
 *
 * @param files those that have changed, by path
 * @param blueprints those that have changed, by name
 */
record ConvertedBlueprints(
        Snapshot original,
        Map<String, RepositoryFile> files,
        Map<String, BlueprintObject> blueprints,
        List<EntryCopy> copies) {

    static ConvertedBlueprints none(Snapshot original) {
        return new ConvertedBlueprints(original, Map.of(), Map.of(), List.of());
    }

    /**
     * @param file in which the copy is a reference
     * @throws MyriarchException if the file is not valid
     */
    ConvertedBlueprints with(EntryCopy copy, RepositoryFile file) {
        ParsedRepository parsed = RepositoryParser.parse(List.of(file), TimeBudget.UNLIMITED);
        for (Issue issue : parsed.issues()) {
            if (issue.isError()) {
                throw new MyriarchException(
                        ErrorCode.VALIDATION_FAILED, original.secrets().redact(issue).message());
            }
        }
        Map<String, RepositoryFile> nextFiles = new TreeMap<>(files);
        nextFiles.put(file.path(), file);
        Map<String, BlueprintObject> nextBlueprints = new HashMap<>(blueprints);
        for (RepositoryObject object : parsed.objects()) {
            if (object instanceof BlueprintObject blueprint) {
                nextBlueprints.put(blueprint.name(), blueprint);
            }
        }
        return new ConvertedBlueprints(
                original,
                nextFiles,
                nextBlueprints,
                Stream.concat(copies.stream(), Stream.of(copy)).toList());
    }

    /**
     * A revision in which the new references expand with the texts of their copies' release. It has
     * only the named objects, because each of its blueprints is expanded.
     *
     * @param addsRetryCopies false to leave out the copies for retries that only a reference brings
     */
    Snapshot snapshot(Set<String> blueprintNames, Set<String> fleets, boolean addsRetryCopies) {
        List<RepositoryObject> objects = new ArrayList<>();
        for (RepositoryObject object : original.objects()) {
            if (object instanceof BlueprintObject written
                    && blueprintNames.contains(object.name())) {
                objects.add(blueprints.getOrDefault(object.name(), written));
            } else if (object instanceof Boundary
                    || (object instanceof Fleet && fleets.contains(object.name()))) {
                objects.add(object);
            }
        }
        var expander = new ReferenceExpander(this::instance);
        return new Snapshot(
                original.revision(),
                objects,
                (chain, findings) ->
                        expander.expand(chain, findings)
                                .map(each -> addsRetryCopies ? each : withoutNewRetryCopies(each)));
    }

    private EntryInstance instance(Reference reference) {
        return copies.stream()
                .filter(copy ->
                        copy.name().equals(reference.name())
                                && copy.origin().object().equals(reference.origin().object()))
                .findFirst()
                .map(copy -> copy.instance(reference))
                .orElseGet(() -> EntryInstance.of(reference));
    }

    private Blueprint withoutNewRetryCopies(Blueprint expanded) {
        if (RetryCopies.isDefinedBy(original.blueprints().find(expanded.name()).orElseThrow())) {
            return expanded;
        }
        return expanded.with(
                expanded.parameters(),
                expanded.fragments().stream()
                        .filter(each -> !each.name().equals(RetryCopies.NAME))
                        .toList(),
                expanded.references());
    }
}
