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
import dev.myriarch.fleet.blueprint.entry.InstanceName;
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
import java.util.Comparator;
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
 * Replaces the unedited fragments of a released catalogue entry with those of the current entry.
 * Declared parameters stay as they are, so their values do, and stored data stays in its directory.
 * Confined to one fragment.
 */
public final class CatalogueUpdate {
    private final Snapshot snapshot;
    private final FragmentGroup group;
    private final ReleasedEntry released;
    private final FragmentLines lines;
    private final CatalogueEntry entry;

    public sealed interface Outcome {
        /** The fragment is current, or not from the catalogue. */
        record Nothing() implements Outcome {}

        record Kept(String reason) implements Outcome {}

        /**
         * @param notes what the user should check
         * @param warning how the update can lose data
         */
        record Updated(
                RepositoryFile file, String entry, List<String> notes, Optional<String> warning)
                implements Outcome {}
    }

    /** A fragment whose name {@code myrctl add} could have given. */
    public record Candidate(String blueprint, InstanceName name) {
        public String subject() {
            return "fragment %s in blueprint %s".formatted(name.text(), blueprint);
        }
    }

    private CatalogueUpdate(
            Snapshot snapshot,
            FragmentGroup group,
            ReleasedEntry released,
            FragmentLines lines,
            CatalogueEntry entry) {
        this.snapshot = snapshot;
        this.group = group;
        this.released = released;
        this.lines = lines;
        this.entry = entry;
    }

    /** Destinations first, because the advice for a source depends on their queues. */
    public static List<Candidate> candidates(Snapshot snapshot) {
        BlueprintTree tree = new BlueprintTree(snapshot);
        return tree.objects().stream()
                .flatMap(each ->
                        FragmentGroup.names(each).stream()
                                .map(name -> FragmentGroup.of(tree, each.name(), name)))
                .sorted(
                        Comparator.comparing((FragmentGroup each) ->
                                        each.main().at("config").at("exporters")
                                                instanceof Value.Null)
                                .thenComparingInt(
                                        each -> tree.chain(each.blueprint().name()).size()))
                .map(each -> new Candidate(each.blueprint().name(), each.name()))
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
        FragmentGroup group =
                FragmentGroup.of(
                        new BlueprintTree(snapshot), candidate.blueprint(), candidate.name());
        List<ReleasedEntry> entries = ReleasedEntry.all(group.name());
        try {
            FragmentLines lines =
                    new FragmentLines(
                            new Documents(files).of(group.blueprint().meta()),
                            group.from(),
                            group.to());
            // Releases can write different statements below the same comments.
            List<Outcome> others = new ArrayList<>();
            for (ReleasedEntry each : possibleEntries(entries, group, lines)) {
                CatalogueEntry entry = catalogue.apply(each.entryName());
                Outcome outcome = new CatalogueUpdate(snapshot, group, each, lines, entry).plan();
                if (outcome instanceof Outcome.Updated) {
                    return outcome;
                }
                others.add(outcome);
            }
            return others.isEmpty() ? new Outcome.Nothing() : others.getFirst();
        } catch (FormatException | MyriarchException e) {
            return entries.stream().anyMatch(each -> each.wrote(group.fragments()))
                    ? new Outcome.Kept(String.valueOf(e.getMessage()))
                    : new Outcome.Nothing();
        }
    }

    /**
     * The best match first. The comment decides, because entries can share their main
     * configuration, as loki and otlp-http do.
     */
    private static List<ReleasedEntry> possibleEntries(
            List<ReleasedEntry> entries, FragmentGroup group, FragmentLines lines) {
        Comparator<ReleasedEntry> byMatch =
                Comparator.comparing((ReleasedEntry each) -> each.wrote(group.fragments()))
                        .thenComparingLong(each ->
                                lines.commentsAbove().stream().filter(each::wroteComment).count());
        List<ReleasedEntry> named =
                entries.stream()
                        .filter(each -> provenance(each, lines).isPresent())
                        .sorted(byMatch.reversed())
                        .toList();
        return named.isEmpty()
                ? entries.stream().filter(each -> each.wrote(group.fragments())).limit(1).toList()
                : named;
    }

    private static Optional<ProvenanceComment> provenance(
            ReleasedEntry released, FragmentLines lines) {
        return lines.commentsAbove().stream()
                .flatMap(each -> released.provenance(each).stream())
                .findFirst();
    }

    private Outcome plan() {
        Addition addition = add(entry, false);
        String text = withSamePosition(withSameIds(addition.fragments()));
        List<Value> current = list(text);
        Optional<String> planned =
                released.forPlanning(entry)
                        .map(each -> withSamePosition(withSameIds(add(each, false).fragments())));
        Set<String> plannedLines =
                planned.orElse("").lines().map(String::strip).collect(Collectors.toSet());
        boolean unedited =
                (planned.map(CatalogueUpdate::list).equals(Optional.of(group.fragments()))
                                || hasReleasedText(current))
                        && group.isConsecutive()
                        && released.parameters().stream().allMatch(this::isDeclared)
                        && !lines.hasOtherComments(comment ->
                                released.wroteComment(comment)
                                        || plannedLines.contains("# " + comment));
        if (current.equals(group.fragments())
                || (!unedited
                        && current.getFirst().at("config").equals(group.main().at("config")))) {
            return new Outcome.Nothing();
        }
        if (!unedited) {
            return new Outcome.Kept(
                    "it was edited; \"myrctl add %s\" with --dry-run and another --name prints the current entry"
                            .formatted(entry.name()));
        }
        if (entry.configuration().metricProcessors().isPresent()
                && named(current, "export").isEmpty()) {
            return new Outcome.Kept(
                    "the current entry needs a connector, and a child blueprint replaces the pipeline's exporters");
        }
        return group.overridden(current)
                .<Outcome>map(Outcome.Kept::new)
                .orElseGet(() -> replace(addition, text));
    }

    private boolean hasReleasedText(List<Value> current) {
        return released.wrote(group.fragments())
                && hasSharedConditionsOf(current)
                && group.joinsPipelinesAs(current);
    }

    /** Two releases can write the same fragments below different comments. */
    private boolean isGenerated(String comment) {
        return ReleasedEntry.all(group.name()).stream()
                .anyMatch(each ->
                        each.entryName().equals(released.entryName())
                                && each.wroteComment(comment));
    }

    private boolean hasSharedConditionsOf(List<Value> current) {
        Function<Value, List<Value>> condition =
                each -> List.of(each.at("name"), each.at("when"), each.at("lists"));
        return group.fragments().stream()
                .filter(each -> released.isShared(each, group.main()))
                .map(condition)
                .allMatch(current.stream().map(condition).toList()::contains);
    }

    private Optional<Value> named(List<Value> fragments, String suffix) {
        Value name = Value.of(group.name().text() + "." + suffix);
        return fragments.stream().filter(each -> each.at("name").equals(name)).findFirst();
    }

    private Outcome replace(Addition addition, String fragments) {
        String parameters =
                Stream.of(addition.parameters().split("(?m)(?=^- name: )"))
                        .filter(each ->
                                group.parameter(Documents.text(list(each).getFirst().at("name")))
                                        .isEmpty())
                        .collect(Collectors.joining());
        try {
            RepositoryFile file = lines.replace(this::isGenerated, fragments, parameters);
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
            if (entry.name().equals(RemoveSecretsUpdate.ENTRY)) {
                // RemoveSecretsUpdate reports what becomes of the earlier defaults.
                notes.add(RemoveSecretsUpdate.CPU_NOTE);
            } else {
                entry.parameters().forEach(each -> changedDefault(each).ifPresent(notes::add));
            }
            hostName(list(fragments)).ifPresent(notes::add);
            seriesLabels(list(fragments)).ifPresent(notes::add);
            entry.description().needs().stream()
                    .map(group.name()::expand)
                    .filter(need -> !released.wroteComment("Needs: " + need))
                    .forEach(need -> notes.add(group.name().text() + " needs: " + need));
            // The notes describe the position that myrctl add would choose; omit them for any
            // other.
            if (withSamePosition(addition.fragments()).equals(addition.fragments())) {
                notes.addAll(notes(addition));
            }
            return new Outcome.Updated(file, entry.name(), notes, narrowedLabels());
        } catch (YamlException e) {
            return new Outcome.Kept("another part of the file uses one of its YAML anchors");
        }
    }

    /** For {@code myrctl add} the source is new, so it has no note about this. */
    private Optional<String> hostName(List<Value> current) {
        String fragment = group.name().text() + ".host";
        return named(current, "host").isPresent() && named(group.fragments(), "host").isEmpty()
                ? Optional.of(
                        "the fragment %s adds host.name to the data of %s, so the backend may start new series or streams"
                                .formatted(fragment, group.name().text()))
                : Optional.empty();
    }

    private Optional<String> seriesLabels(List<Value> current) {
        Predicate<Value> hasProcessor =
                each -> !(each.at("config").at("processors") instanceof Value.Null);
        return hasProcessor.test(current.getFirst()) && !hasProcessor.test(group.main())
                ? Optional.of(
                        "the data points of %s now carry the names that identify their series, so the backend may start new series"
                                .formatted(group.name().text()))
                : Optional.empty();
    }

    /** The repository does not show which resource attributes the senders set. */
    private Optional<String> narrowedLabels() {
        String setting = "resource_to_telemetry_conversion";
        return group.main().at("config").at("exporters").entriesOrEmpty().entrySet().stream()
                .filter(exporter -> exporter.getValue().entriesOrEmpty().containsKey(setting))
                .map(exporter ->
                        ("only the resource attributes in %s become labels, no longer all. Series that differ only in another one merge and lose samples, and queries for its label find nothing."
                                        + " Before you commit, list those that you need, or keep all with \"%s: {enabled: true}\" in the exporter %s")
                                .formatted(
                                        group.name().parameter("labels"),
                                        setting,
                                        exporter.getKey()))
                .findFirst();
    }

    /**
     * A note if the parameter still has an earlier release's default. None if the new default is
     * empty: that means the shared directory, and stored data must not move there.
     */
    private Optional<String> changedDefault(CatalogueEntry.Parameter parameter) {
        String name = group.name().parameter(parameter.name());
        Value now = group.name().expand(parameter.value());
        return released.parameters().stream()
                .filter(old -> old.at("name").equals(Value.of(parameter.name())))
                .map(old -> group.name().expand(old.at("default")))
                .filter(old ->
                        group.parameter(name)
                                .map(each -> each.at("default"))
                                .equals(Optional.of(old)))
                .filter(old ->
                        !parameter.required() && !old.equals(now) && !now.equals(Value.of("")))
                .map(_ ->
                        "%s keeps its value; the catalogue's default is now %s"
                                .formatted(
                                        name,
                                        now.equals(Value.emptySequence())
                                                ? "an empty list"
                                                : ParameterValues.text(now)))
                .findFirst();
    }

    private boolean isDeclared(Value parameter) {
        return group.parameter(group.name().parameter(Documents.text(parameter.at("name"))))
                .filter(declared -> declared.at("type").equals(parameter.at("type")))
                .isPresent();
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
        provenance(released, lines).ifPresent(comment -> values.putAll(comment.values()));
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
        // A count also joins the metrics pipeline that gets its result.
        List<String> pipelines =
                group.pipelines().stream()
                        .filter(id -> added.signals().contains(id.split("/", 2)[0]))
                        .toList();
        return AdditionPlanner.plan(
                new Snapshot(
                        snapshot.revision(),
                        snapshot.objects().stream()
                                .map(each ->
                                        each.meta().key().equals(rest.meta().key()) ? rest : each)
                                .toList()),
                new AdditionRequest(added, rest.name(), group.name(), values(), pipelines));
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
