package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.Documents.Document;
import dev.myriarch.delivery.edit.yaml.YamlEditor;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Boundary;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.schema.ObjectOrder;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.MaskNames;
import dev.myriarch.lib.yaml.format.FormatException;
import dev.myriarch.lib.yaml.format.YamlListAppender;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has to change around a fragment of remove-secrets once {@link CatalogueUpdate} has given it
 * its transform processor. Immutable.
 */
public final class RemoveSecretsUpdate {
    public static final String ENTRY = "remove-secrets";

    static final String CPU_NOTE =
            "remove-secrets adds about twice as much CPU to a collector as the entry mask, which finds more secrets."
                    + " To switch, follow docs/reference/masking.md#replace-remove-secrets";

    private final BlueprintTree tree;
    private final Snapshot snapshot;
    private final String blueprint;
    private final InstanceName name;
    private final String redaction;
    private final String transform;
    private final RedactionUses uses;

    /**
     * An edit of one object.
     *
     * @param change what it does, as the object of the verb "update"
     * @param edit from the current files; empty if the YAML cannot be edited line by line
     */
    public record Step(
            String change, Function<Collection<RepositoryFile>, Optional<RepositoryFile>> edit) {}

    public RemoveSecretsUpdate(Snapshot snapshot, CatalogueUpdate.Candidate candidate) {
        this.tree = new BlueprintTree(snapshot);
        this.snapshot = snapshot;
        this.blueprint = candidate.blueprint();
        this.name = candidate.name();
        this.redaction = "redaction/" + name.text();
        this.transform =
                "transform/" + ENTRY + (name.text().equals(ENTRY) ? "" : "." + name.text());
        this.uses = new RedactionUses(redaction, transform);
    }

    /** Whether the fragment has both processors, since this run of fix or an earlier one. */
    public boolean applies() {
        return FragmentGroup.of(tree, blueprint, name)
                .main()
                .at("config")
                .at("processors")
                .entriesOrEmpty()
                .keySet()
                .containsAll(List.of(redaction, transform));
    }

    /** Add the transform to the pipelines that list only the redaction. */
    public List<Step> pipelineSteps(Collection<RepositoryFile> files) {
        var documents = new Documents(files);
        return related()
                .filter(each -> uses.repairable(documents.of(each)).findAny().isPresent())
                .map(each ->
                        new Step(
                                "blueprint %s so that each pipeline with %s also has %s"
                                        .formatted(each.name(), redaction, transform),
                                current ->
                                        addTransform(
                                                new Documents(current).of(each), uses::repairable)))
                .toList();
    }

    /** Where the redaction still runs alone, and what the user can do about it. */
    public Optional<String> weakness(Collection<RepositoryFile> files) {
        var documents = new Documents(files);
        Stream<ObjectMeta> fleets =
                snapshot.fleets().stream()
                        .filter(each -> hasFragment(each.name()))
                        .map(Fleet::meta);
        return Stream.concat(related(), fleets)
                .map(documents::of)
                .flatMap(uses::alone)
                .map(each -> "%s:%d".formatted(each.file().path(), each.start().position().line()))
                .findFirst()
                .or(this::renderedAlone)
                .map(place ->
                        ("%s uses %s where fix cannot add %s, and alone it masks less than the earlier entry."
                                        + " Name it there in a plain list without comments, or use a copy with another name, as metrics need; then run fix again")
                                .formatted(place, redaction, transform));
    }

    private Optional<String> renderedAlone() {
        return RenderingPair.all(snapshot, snapshot).stream()
                .filter(pair -> hasFragment(pair.fleet()))
                .flatMap(pair ->
                        uses.pipelineAlone(RenderingPair.value(pair.before())).stream()
                                .map(pipeline ->
                                        "the pipeline %s of %s"
                                                .formatted(pipeline, pair.subject())))
                .findFirst();
    }

    private boolean hasFragment(String fleet) {
        return tree.chain(snapshot.fleet(fleet).orElseThrow().blueprint()).contains(blueprint);
    }

    private Stream<ObjectMeta> related() {
        return tree.objects().stream()
                .filter(each -> tree.areRelated(blueprint, each.name()))
                .map(BlueprintObject::meta);
    }

    /**
     * For a repository without a {@link #weakness}. Stop at the first that fails: the earlier
     * patterns must stay until the transform has replaced them.
     */
    public List<Step> steps(Collection<RepositoryFile> files) {
        List<Step> steps = new ArrayList<>();
        List<Step> removals = new ArrayList<>();
        for (BlueprintObject each : tree.objects()) {
            Function<Collection<RepositoryFile>, Document> document =
                    current -> new Documents(current).of(each.meta());
            if (each.name().equals(blueprint)
                    && oldDefaults(document.apply(files)).findAny().isPresent()) {
                removals.add(
                        new Step(
                                "parameter %s to a list without the earlier default patterns, which the entry now covers"
                                        .formatted(name.parameter("textPatterns")),
                                document.andThen(this::removeOldDefaults)));
            }
            if (tree.areRelated(blueprint, each.name())
                    && anchors(document.apply(files)).findAny().isPresent()) {
                steps.add(
                        new Step(
                                "blueprint %s so that what runs before %s also runs before %s"
                                        .formatted(each.name(), redaction, transform),
                                document.andThen(found -> addTransform(found, this::anchors))));
            }
        }
        for (Boundary boundary : snapshot.boundaries()) {
            if (requirement(boundary).isPresent()) {
                steps.add(
                        new Step(
                                "boundary %s to require %s too"
                                        .formatted(boundary.name(), transform),
                                current -> extend(boundary, current)));
            }
        }
        steps.addAll(removals);
        return steps;
    }

    private Stream<YamlLocation> oldDefaults(Document document) {
        return YamlLocation.of(document)
                .below("spec", "parameters")
                .flatMap(YamlLocation::children)
                .filter(each ->
                        Documents.text(each.node(), "name").equals(name.parameter("textPatterns")))
                .flatMap(each -> each.below("default"))
                .filter(each ->
                        each.node().toValue().textsOrEmpty().stream()
                                .anyMatch(MaskNames.RELEASED_TEXT_PATTERNS::contains));
    }

    private Optional<RepositoryFile> removeOldDefaults(Document document) {
        return edit(
                document,
                editor ->
                        oldDefaults(document)
                                .forEach(list -> {
                                    List<String> own =
                                            new ArrayList<>(list.node().toValue().textsOrEmpty());
                                    own.removeAll(MaskNames.RELEASED_TEXT_PATTERNS);
                                    editor.replace(list, ParameterValues.yaml(Value.ofTexts(own)));
                                }));
    }

    /**
     * The {@code before} lists that name the redaction but not the transform. A parser with such a
     * list would get masked lines, which it may not match.
     */
    private Stream<YamlLocation> anchors(Document document) {
        return YamlLocation.of(document)
                .below("spec")
                .flatMap(spec ->
                        Stream.concat(
                                Stream.of(spec),
                                spec.below("fragments").flatMap(YamlLocation::children)))
                .flatMap(layer -> layer.below("lists"))
                .flatMap(YamlLocation::children)
                .filter(edit -> edit.below("add").noneMatch(ids -> texts(ids).contains(transform)))
                .flatMap(edit -> edit.below("before"))
                .filter(ids -> texts(ids).contains(redaction) && !texts(ids).contains(transform));
    }

    private Optional<RepositoryFile> addTransform(
            Document document, Function<Document, Stream<YamlLocation>> lists) {
        return edit(
                document,
                editor ->
                        lists.apply(document)
                                .forEach(list -> {
                                    List<String> ids = new ArrayList<>(texts(list));
                                    ids.add(ids.indexOf(redaction), transform);
                                    editor.replace(list, ParameterValues.yaml(Value.ofTexts(ids)));
                                }));
    }

    private static List<String> texts(YamlLocation location) {
        return location.elements().map(YamlLocation::text).toList();
    }

    private Optional<Value> requirement(Boundary boundary) {
        List<Value> required =
                boundary
                        .meta()
                        .content()
                        .at("spec")
                        .at("requiredProcessors")
                        .elementsOrEmpty()
                        .stream()
                        .filter(each ->
                                tree.areRelated(blueprint, Documents.text(each.at("blueprint"))))
                        .toList();
        return required.stream()
                .filter(each -> each.at("id").equals(Value.of(redaction)))
                .findFirst()
                .filter(_ ->
                        required.stream()
                                .noneMatch(each -> each.at("id").equals(Value.of(transform))));
    }

    private Optional<RepositoryFile> extend(Boundary boundary, Collection<RepositoryFile> files) {
        Document document = new Documents(files).of(boundary.meta());
        String added =
                requirement(boundary).orElseThrow().entriesOrEmpty().entrySet().stream()
                        .map(each ->
                                each.getKey()
                                        + ": "
                                        + (each.getKey().equals("id")
                                                ? transform
                                                : ParameterValues.yaml(each.getValue())))
                        .collect(Collectors.joining(", ", "- {", "}\n"));
        var target =
                new YamlListAppender.Target(
                        document.index(),
                        "spec",
                        "requiredProcessors",
                        ObjectOrder.of(ObjectKind.BOUNDARY, List.of("spec")));
        try {
            return Optional.of(
                    document.file()
                            .with(YamlListAppender.append(document.file().text(), target, added)));
        } catch (FormatException _) {
            return Optional.empty();
        }
    }

    private static Optional<RepositoryFile> edit(Document document, Consumer<YamlEditor> edits) {
        var editor = new YamlEditor(document.file());
        edits.accept(editor);
        return editor.result();
    }
}
