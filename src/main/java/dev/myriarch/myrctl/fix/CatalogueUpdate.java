package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.catalogue.Addition;
import dev.myriarch.delivery.catalogue.AdditionPlanner;
import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.edit.blueprint.FragmentLines;
import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.FlowYaml;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.lib.yaml.format.FormatException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces the unedited fragments of a step that release 0.7.0 pasted with those of the current
 * entry. Declared parameters stay as they are, so their values do. Confined to one fragment.
 */
public final class CatalogueUpdate {
    private final Snapshot snapshot;
    private final FragmentGroup group;
    private final ProvenanceComment comment;
    private final CatalogueEntry released;
    private final CatalogueEntry entry;

    public sealed interface Outcome {
        /** The fragment is current, or no step from the catalogue. */
        record Nothing() implements Outcome {}

        record Kept(String reason) implements Outcome {}

        /**
         * @param notes what the user should check
         */
        record Updated(RepositoryFile file, String entry, List<String> notes) implements Outcome {}
    }

    /** A fragment whose name {@code myrctl add} could have given. */
    public record Candidate(String blueprint, String name) {
        public String subject() {
            return "fragment %s in blueprint %s".formatted(name, blueprint);
        }
    }

    private CatalogueUpdate(
            Snapshot snapshot,
            FragmentGroup group,
            ProvenanceComment comment,
            CatalogueEntry released,
            CatalogueEntry entry) {
        this.snapshot = snapshot;
        this.group = group;
        this.comment = comment;
        this.released = released;
        this.entry = entry;
    }

    public static List<Candidate> candidates(Snapshot snapshot) {
        BlueprintTree tree = new BlueprintTree(snapshot);
        return tree.parentsFirst().stream()
                .flatMap(each -> FragmentGroup.in(tree, each).stream())
                .map(each -> new Candidate(each.blueprint().name(), each.name().text()))
                .toList();
    }

    /**
     * @param files those of the valid {@code snapshot}
     */
    public static Outcome plan(
            Snapshot snapshot, Collection<RepositoryFile> files, Candidate candidate) {
        return plan(snapshot, files, candidate, Catalogue.bundled()::entry);
    }

    /**
     * @param catalogue the current entries by name
     */
    static Outcome plan(
            Snapshot snapshot,
            Collection<RepositoryFile> files,
            Candidate candidate,
            Function<String, CatalogueEntry> catalogue) {
        BlueprintTree tree = new BlueprintTree(snapshot);
        FragmentGroup group =
                tree.objects().stream()
                        .filter(each -> each.name().equals(candidate.blueprint()))
                        .map(each -> FragmentGroup.of(tree, each, candidate.name()))
                        .findFirst()
                        .orElseThrow();
        var documents = new Documents(files);
        Optional<ProvenanceComment> comment = group.provenance(documents);
        Optional<CatalogueEntry> released =
                ReleasedCatalogue.bundled()
                        .entryOf(group, comment)
                        .filter(each -> each.category() == CatalogueEntry.Category.PROCESSING);
        if (released.isEmpty()) {
            return new Outcome.Nothing();
        }
        CatalogueEntry entry = catalogue.apply(released.get().name());
        try {
            return new CatalogueUpdate(
                            snapshot, group, comment.orElseThrow(), released.get(), entry)
                    .plan(group.lines(documents));
        } catch (FormatException | MyriarchException e) {
            return new Outcome.Kept(String.valueOf(e.getMessage()));
        }
    }

    private Outcome plan(FragmentLines lines) {
        Addition addition = add(entry, false);
        String text = withSamePosition(withSameIds(addition.fragments()));
        List<Value> current = list(text);
        if (current.equals(group.fragments())) {
            return new Outcome.Nothing();
        }
        String pasted = withSamePosition(withSameIds(add(released, false).fragments()));
        Set<String> pastedLines = pasted.lines().map(String::strip).collect(Collectors.toSet());
        Predicate<String> isGenerated =
                ReleasedCatalogue.bundled()
                        .comments(released, group.name())
                        .or(each -> pastedLines.contains("# " + each));
        boolean isUnedited =
                list(pasted).equals(group.fragments())
                        && group.isConsecutive()
                        && group.declares(released)
                        && !lines.hasOtherComments(isGenerated);
        if (!isUnedited) {
            return current.getFirst().at("config").equals(group.main().at("config"))
                    ? new Outcome.Nothing()
                    : new Outcome.Kept(FragmentGroup.unrecognized("step"));
        }
        return group.overridden(current)
                .<Outcome>map(Outcome.Kept::new)
                .orElseGet(() -> replace(lines, isGenerated, addition, text));
    }

    private Outcome replace(
            FragmentLines lines,
            Predicate<String> isGenerated,
            Addition addition,
            String fragments) {
        String parameters =
                Stream.of(addition.parameters().split("(?m)(?=^- name: )"))
                        .filter(each ->
                                group.parameter(Documents.text(list(each).getFirst().at("name")))
                                        .isEmpty())
                        .collect(Collectors.joining());
        try {
            RepositoryFile file = lines.replace(isGenerated, fragments, parameters);
            YamlReader.read(file.content(), YamlLimits.defaults());
            List<String> notes = new ArrayList<>();
            for (Value added : parameters.isEmpty() ? List.<Value>of() : list(parameters)) {
                notes.add(
                        "new parameter %s = %s: %s"
                                .formatted(
                                        Documents.text(added.at("name")),
                                        ParameterValues.text(added.at("default")),
                                        Documents.text(added.at("description"))));
            }
            entry.description().needs().stream()
                    .filter(need -> !released.description().needs().contains(need))
                    .forEach(need ->
                            notes.add(
                                    group.name().text() + " needs: " + group.name().expand(need)));
            // The notes describe the position that myrctl add would choose; omit them for any
            // other.
            if (withSamePosition(addition.fragments()).equals(addition.fragments())) {
                notes.addAll(notes(addition));
            }
            return new Outcome.Updated(file, entry.name(), notes);
        } catch (YamlException e) {
            return new Outcome.Kept("another part of the file uses one of its YAML anchors");
        }
    }

    /**
     * The values with which to add the entry again. Existing parameter declarations stay, so any
     * valid value will do for a required one. A step's fields, source and condition come from its
     * comment.
     */
    private Map<String, String> values() {
        Map<String, String> values = new HashMap<>();
        entry.parameters().stream()
                .filter(CatalogueEntry.Parameter::required)
                .forEach(each -> values.put(each.name(), ParameterValues.text(each.value())));
        if (entry.name().equals("mask-field")) {
            // Use the real pattern: the statements depend on whether the field is masked whole.
            group.parameter(group.name().parameter("pattern"))
                    .ifPresent(each -> values.put("pattern", Documents.text(each.at("default"))));
        }
        values.putAll(comment.values());
        return values;
    }

    /** Plans the addition again with the later fragments, on which its notes depend too. */
    private List<String> notes(Addition inPlace) {
        try {
            return add(entry, true).notes();
        } catch (MyriarchException _) {
            // A later fragment configures one of the entry's components.
            return inPlace.notes();
        }
    }

    private Addition add(CatalogueEntry added, boolean withLaterFragments) {
        BlueprintObject rest =
                group.removed(
                        entry.parameters().stream()
                                .map(each -> group.name().parameter(each.name()))
                                .toList(),
                        withLaterFragments);
        return AdditionPlanner.plan(
                new Snapshot(
                        snapshot.revision(),
                        snapshot.objects().stream()
                                .map(each ->
                                        each.meta().key().equals(rest.meta().key()) ? rest : each)
                                .toList()),
                new AdditionRequest(
                        added, rest.name(), group.name(), values(), group.pipelines(added)));
    }

    /** A step keeps its {@code before}, although a later boundary would give a new step another. */
    private String withSamePosition(String fragments) {
        List<Value> anchors =
                group.fragments().stream()
                        .flatMap(each -> each.at("lists").elementsOrEmpty().stream())
                        .map(edit -> edit.at("before"))
                        .filter(each -> !(each instanceof Value.Null))
                        .toList();
        Matcher generated = Pattern.compile("(?m)^( +before: ).*$").matcher(fragments);
        if (entry.step().isEmpty() || generated.results().count() != anchors.size()) {
            return fragments;
        }
        Iterator<Value> next = anchors.iterator();
        return generated.replaceAll(
                _ -> "$1" + Matcher.quoteReplacement(FlowYaml.yaml(next.next())));
    }

    /** Old or new component names, as the fragment has them: renaming is a step of its own. */
    private String withSameIds(String fragments) {
        String text = fragments;
        for (ComponentKind kind : ComponentKind.values()) {
            for (String id :
                    group.main().at("config").at(kind.plural()).entriesOrEmpty().keySet()) {
                String type = ComponentMentions.type(id);
                for (String name : ComponentAliases.names(kind, type)) {
                    String other = Pattern.quote(name + id.substring(type.length()));
                    text =
                            text.replaceAll(
                                    "(?<=[ \\[])" + other + "(?=[:\\]])",
                                    Matcher.quoteReplacement(id));
                }
            }
        }
        return text;
    }

    private static List<Value> list(String yaml) {
        return YamlReader.read(yaml, YamlLimits.defaults()).getFirst().toValue().elementsOrEmpty();
    }
}
