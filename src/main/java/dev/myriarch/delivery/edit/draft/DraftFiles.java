package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.edit.yaml.YamlEditor;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.ParsedFileCache;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.format.FormatException;
import dev.myriarch.platform.domain.IssueCode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A repository's files in memory, and what they render for the edited fleet. Each change gives a
 * new instance.
 */
record DraftFiles(
        Map<String, RepositoryFile> byPath,
        FleetRendering rendering,
        TeamDirectory team,
        ParsedFileCache cache) {
    Snapshot snapshot() {
        return rendering.snapshot();
    }

    RepositoryFile file(String path) {
        return Optional.ofNullable(byPath.get(path))
                .orElseThrow(() ->
                        new EditRejectedException("the repository has no file " + Quote.of(path)));
    }

    /** The one that the fleet names. */
    ObjectMeta blueprint() {
        return rendering
                .relatedBlueprints()
                .filter(each -> each.name().equals(rendering.fleet().blueprint()))
                .findFirst()
                .orElseThrow()
                .meta();
    }

    YamlLocation spec(ObjectMeta object) {
        return YamlLocation.of(file(object.origin().file()), object).at("spec").orElseThrow();
    }

    /** The result parses, but is not validated and may not render. */
    DraftFiles with(RepositoryFile file) {
        if (!team.contains(file.path())) {
            throw new EditRejectedException(
                    "%s is outside the boundary of the fleet %s; ask its owners for this change"
                            .formatted(file.path(), rendering.fleet().name()));
        }
        if (file.content().length > RepositoryLimits.DEFAULT.fileBytes()) {
            throw new EditRejectedException(
                    "%s would have more than %d bytes; split it"
                            .formatted(file.path(), RepositoryLimits.DEFAULT.fileBytes()));
        }
        Map<String, RepositoryFile> files = new TreeMap<>(byPath);
        files.put(file.path(), file);
        ParsedRepository parsed =
                RepositoryParser.parse(List.copyOf(files.values()), TimeBudget.UNLIMITED, cache);
        Snapshot changed = parsed.snapshot(snapshot().revision());
        // A blueprint with an invalid reference has no layers, which every later edit needs.
        Stream<Issue> ofReferences =
                changed.blueprints().findings().stream()
                        .filter(each -> each.code() == IssueCode.INVALID_REFERENCE)
                        .map(Issue::of);
        List<Issue> errors =
                Stream.concat(parsed.issues().stream(), ofReferences)
                        .filter(Issue::isError)
                        .map(snapshot().secrets()::redact)
                        .toList();
        if (!errors.isEmpty()) {
            throw new EditRejectedException(errors);
        }
        FleetRendering next =
                rendering
                        .in(changed)
                        .orElseThrow(() ->
                                new EditRejectedException(
                                        "the edit removes the open fleet; rename or delete a fleet in your own editor"));
        return new DraftFiles(files, next, team, cache);
    }

    /**
     * @param change gets the object's {@code spec}
     */
    DraftFiles edit(ObjectMeta object, BiConsumer<YamlEditor, YamlLocation> change) {
        YamlLocation spec = spec(object);
        var editor = new YamlEditor(spec.file());
        change.accept(editor, spec);
        return with(
                editor.result()
                        .orElseThrow(() ->
                                new EditRejectedException(
                                        "%s: an alias, a comment inside a value, or the layout of %s prevents this edit; make it in the YAML"
                                                .formatted(object.origin().file(), object.key()))));
    }

    DraftFiles editBlueprintFile(UnaryOperator<RepositoryFile> change) {
        String path = blueprint().origin().file();
        try {
            return with(change.apply(file(path)));
        } catch (FormatException e) {
            throw new EditRejectedException("%s:%d: %s".formatted(path, e.line(), e.getMessage()));
        }
    }

    /** The file of the scope's new blueprint, unless the blueprint exists or none is needed. */
    Optional<RepositoryFile> missingBlueprint(EditScope scope) {
        return scope.child()
                .filter(name -> snapshot().blueprints().chain(name).isEmpty())
                .map(name ->
                        new RepositoryFile(
                                team.prefix() + "blueprints/" + name + ".yaml",
                                "apiVersion: %s\nkind: Blueprint\nmetadata:\n  name: %s\nspec:\n  extends: %s\n"
                                        .formatted(
                                                Brand.API_VERSION,
                                                yaml(name),
                                                yaml(rendering.fleet().blueprint()))
                                        .getBytes(StandardCharsets.UTF_8)));
    }

    /** Afterwards, an edit of {@link #blueprint} reaches exactly the fleets of the scope. */
    DraftFiles withBlueprintOf(EditScope scope) {
        Optional<RepositoryFile> missing = missingBlueprint(scope);
        if (missing.isEmpty()) {
            return this;
        }
        if (byPath.containsKey(missing.get().path())) {
            throw new EditRejectedException(
                    "the fleet needs its own blueprint, but %s holds other objects; rename that file"
                            .formatted(missing.get().path()));
        }
        DraftFiles files = with(missing.get());
        for (Fleet fleet : fleets(scope)) {
            files =
                    files.edit(
                            fleet.meta(),
                            (editor, spec) ->
                                    put(
                                            editor,
                                            spec,
                                            "blueprint",
                                            yaml(scope.child().orElseThrow())));
        }
        return files;
    }

    List<Fleet> fleets(EditScope scope) {
        return scope.fleets().stream().flatMap(name -> snapshot().fleet(name).stream()).toList();
    }

    static void put(YamlEditor editor, YamlLocation map, String key, String yaml) {
        map.at(key)
                .ifPresentOrElse(
                        old -> editor.replace(old, yaml), () -> editor.set(map, Map.of(key, yaml)));
    }

    static String yaml(String text) {
        return ParameterValues.yaml(Value.of(text));
    }

    /** The files whose bytes differ from those of an earlier state. */
    List<RepositoryFile> changedSince(DraftFiles earlier) {
        return byPath.values().stream()
                .filter(each ->
                        !earlier.byPath.containsKey(each.path())
                                || !Arrays.equals(
                                        each.content(), earlier.file(each.path()).content()))
                .toList();
    }
}
