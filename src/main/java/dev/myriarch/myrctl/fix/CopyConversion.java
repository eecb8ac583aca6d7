package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.AuthorValidation;
import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.fleet.blueprint.BlueprintLibrary;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.myrctl.fix.ConversionCheck.Agent;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Converts the unedited sources and destinations that release 0.7.0 pasted into references.
 *
 * <p>It takes a blueprint's copies from the last to the first. A reference edits lists after all
 * fragments, so each step keeps the order of the lists. A step renders only the agents for which an
 * earlier attempt differed; all agents of the blueprint's fleets are rendered once for each
 * attempt. Confined to one conversion.
 */
public final class CopyConversion {
    private final Snapshot original;
    private final BlueprintTree tree;
    private final ReleasedCatalogue released;
    private final ConversionCheck check;
    private final Map<String, RepositoryFile> files = new LinkedHashMap<>();
    private final IdentityHashMap<EntryCopy, String> refusals = new IdentityHashMap<>();

    /**
     * @param components what the collectors of samples contain that do not say so themselves
     * @param allowsRestart converts also where collectors only get the same in another form
     */
    public record Options(Optional<ComponentSet> components, boolean allowsRestart) {}

    /**
     * @param isRepaired whether the catalogue's entry differs from the copy
     */
    public record Converted(EntryCopy copy, boolean isRepaired) {}

    public record Kept(EntryCopy copy, String reason) {}

    /**
     * @param files only those that change
     * @param validation of the repository with these files; empty if none changes
     */
    public record Result(
            List<RepositoryFile> files,
            List<Converted> converted,
            List<Kept> kept,
            Optional<SnapshotValidator.Result> validation) {}

    private CopyConversion(
            Snapshot original, Content content, Options options, ReleasedCatalogue released) {
        this.original = original;
        this.tree = new BlueprintTree(original);
        this.released = released;
        this.check =
                new ConversionCheck(original, tree, options.components(), options.allowsRestart());
        content.files().forEach(file -> files.put(file.path(), file));
    }

    /**
     * @param content of the valid {@code snapshot}
     */
    public static Result plan(Snapshot snapshot, Content content, Options options) {
        return plan(snapshot, content, options, ReleasedCatalogue.bundled());
    }

    static Result plan(
            Snapshot snapshot, Content content, Options options, ReleasedCatalogue released) {
        return new CopyConversion(snapshot, content, options, released).plan(content, options);
    }

    private Result plan(Content content, Options options) {
        var documents = new Documents(content.files());
        List<EntryCopy> all = new ArrayList<>();
        ConvertedBlueprints converted = ConvertedBlueprints.none(original);
        for (BlueprintObject blueprint : tree.parentsFirst()) {
            List<EntryCopy> copies = EntryCopy.in(tree, blueprint, documents, released);
            all.addAll(copies);
            if (!copies.isEmpty()) {
                converted = convertBlueprint(converted, copies);
            }
        }
        if (converted.copies().isEmpty()) {
            return unchanged(all);
        }
        files.putAll(converted.files());
        SnapshotValidator.Result validation =
                AuthorValidation.validate(
                        new Content(
                                content.commit(), List.copyOf(files.values()), content.issues()),
                        options.components());
        if (validation.snapshot().isEmpty()) {
            Issue error =
                    validation.issues().stream().filter(Issue::isError).findFirst().orElseThrow();
            converted
                    .copies()
                    .forEach(copy ->
                            refusals.put(
                                    copy,
                                    "with references, %s would be invalid: %s"
                                            .formatted(error.object(), error.message())));
            return unchanged(all);
        }
        BlueprintLibrary current = validation.snapshot().get().blueprints();
        return new Result(
                List.copyOf(converted.files().values()),
                all.stream()
                        .filter(copy -> !refusals.containsKey(copy))
                        .map(copy ->
                                new Converted(
                                        copy,
                                        copy.differingFragment(
                                                        current.find(copy.blueprint())
                                                                .orElseThrow())
                                                .isPresent()))
                        .toList(),
                kept(all),
                Optional.of(validation));
    }

    private Result unchanged(List<EntryCopy> all) {
        return new Result(List.of(), List.of(), kept(all), Optional.empty());
    }

    /** Without a provenance comment, fragments that only resemble a copy are the user's own. */
    private List<Kept> kept(List<EntryCopy> all) {
        return all.stream()
                .filter(copy -> refusals.containsKey(copy) && copy.comment().isPresent())
                .map(copy -> new Kept(copy, Objects.requireNonNull(refusals.get(copy))))
                .toList();
    }

    private ConvertedBlueprints convertBlueprint(
            ConvertedBlueprints start, List<EntryCopy> copies) {
        String blueprint = copies.getFirst().blueprint();
        List<Agent> witnesses = new ArrayList<>();
        while (true) {
            ConvertedBlueprints converted = start;
            for (EntryCopy copy : copies.reversed()) {
                refusals.remove(copy);
                try {
                    converted = convert(converted, copy, witnesses);
                } catch (MyriarchException refusal) {
                    refusals.put(copy, String.valueOf(refusal.getMessage()));
                }
            }
            Optional<Agent> differing =
                    copies.stream().allMatch(refusals::containsKey)
                            ? Optional.empty()
                            : check.differingAgent(converted, blueprint);
            if (differing.isEmpty()) {
                return converted;
            }
            // It ends, because no accepted step differs for a witness.
            witnesses.add(differing.get());
        }
    }

    /**
     * @throws MyriarchException with the reason why the copy stays
     */
    private ConvertedBlueprints convert(
            ConvertedBlueprints converted, EntryCopy copy, List<Agent> witnesses) {
        refuse(copy.editedParameter().map(name -> FragmentGroup.unrecognized("parameter " + name)));
        String path = copy.origin().file();
        Reference reference =
                copy.reference(
                        new BlueprintOutline(
                                original.blueprints().chain(copy.blueprint()).orElseThrow()));
        RepositoryFile ordered =
                LaterProcessors.listAsSteps(
                        converted
                                .files()
                                .getOrDefault(path, Objects.requireNonNull(files.get(path))),
                        copy,
                        converted
                                .blueprints()
                                .getOrDefault(copy.blueprint(), copy.group().blueprint())
                                .blueprint(),
                        tree.children(copy.blueprint()));
        RepositoryFile file =
                CopyFileEdit.replace(
                        ordered,
                        copy,
                        reference,
                        released.comments(copy.entry(), copy.group().name()));
        ConvertedBlueprints next = converted.with(copy, file);
        refuse(
                check.differingFragments(next)
                        .or(() -> check.uncheckable(copy.blueprint()))
                        .or(() -> check.differingRendering(next, witnesses)));
        return next;
    }

    private static void refuse(Optional<String> reason) {
        if (reason.isPresent()) {
            throw new MyriarchException(ErrorCode.CONFLICT, reason.get());
        }
    }
}
