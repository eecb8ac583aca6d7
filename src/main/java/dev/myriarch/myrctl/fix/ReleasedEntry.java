package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A catalogue entry of an earlier release, and the fragments that {@code myrctl add} made of it.
 */
record ReleasedEntry(Value fields, InstanceName name) {
    private static final List<Value> ALL = read();

    /** How the releases ended the comment that names the entry. */
    private static final List<String> TESTED =
            List.of(
                    "tested end to end with a real collector.",
                    "run by a real collector against a mock, not against the vendor's service.",
                    "validated by a real collector; no data was sent.",
                    "neither run nor validated by a real collector.");

    /** In the fragments that limit a step to a source. */
    private static final List<String> SOURCE_COMMENTS =
            List.of(
                    "Marks the data of one source for the steps that are limited to it.",
                    "Moves it behind this step, if another one has added it.",
                    "The operator tells files apart by their path, and patterns may look at indentation.");

    /** The syntaxes of a step's parameters that only its {@link ProvenanceComment} shows. */
    private static final Set<String> UNDECLARED = Set.of("field", "field-or-body", "other-field");

    /** All entries, as if they were added under this name. */
    static List<ReleasedEntry> all(InstanceName name) {
        return ALL.stream()
                .filter(fields -> fields.entriesOrEmpty().containsKey("name"))
                .map(fields -> new ReleasedEntry(fields, name))
                .toList();
    }

    String entryName() {
        return Documents.text(fields.at("name"));
    }

    /** The declarations without {@code enabled}; their names have no prefix. */
    List<Value> parameters() {
        return fields.at("parameters").elementsOrEmpty().stream()
                .filter(each -> !UNDECLARED.contains(Documents.text(each.at("syntax"))))
                .toList();
    }

    /**
     * The fragments of a step, a mask or a destination depend on its arguments, so {@link #wrote}
     * cannot recognize them. The caller adds the returned entry, and compares the fragments.
     *
     * @return the current entry with the released templates; empty for other entries
     */
    Optional<CatalogueEntry> forPlanning(CatalogueEntry current) {
        if (!isPlanned()) {
            return Optional.empty();
        }
        Optional<ProcessingStep> step =
                optional("stage")
                        .map(stage ->
                                new ProcessingStep(
                                        ProcessingStep.Stage.valueOf(
                                                stage.toUpperCase(Locale.ROOT)),
                                        optional("operator"),
                                        fields.at("findsDottedKeys").equals(Value.of(true))));
        List<CatalogueEntry.Option> options =
                fields.at("options").elementsOrEmpty().stream()
                        .map(each ->
                                new CatalogueEntry.Option(
                                        Documents.text(each.at("name")),
                                        Documents.text(each.at("when")),
                                        config(each)))
                        .toList();
        return Optional.of(
                new CatalogueEntry(
                        current.name(),
                        current.category(),
                        current.description(),
                        current.tested(),
                        fields.at("signals").textsOrEmpty(),
                        current.parameters(),
                        new CatalogueEntry.Configuration(
                                config(fields),
                                options,
                                Optional.empty(),
                                optional("metricProcessors"),
                                current.configuration().state(),
                                current.configuration().hostName(),
                                current.configuration().chart()),
                        step));
    }

    private Optional<String> optional(String key) {
        return Optional.of(Documents.text(fields.at(key))).filter(text -> !text.isEmpty());
    }

    private boolean isPlanned() {
        return isStep() || fields.at("planned").equals(Value.of(true));
    }

    private boolean isStep() {
        return fields.entriesOrEmpty().containsKey("stage");
    }

    /**
     * Whether the fragments are as the release wrote them, whichever pipelines they join.
     *
     * @param group the main one, and those whose names start with its name and a dot
     */
    boolean wrote(List<Value> group) {
        List<Value> fragments =
                group.stream().filter(each -> !isShared(each, group.getFirst())).toList();
        List<Value> options = fields.at("options").elementsOrEmpty();
        String enabled = ".params." + name.parameter("enabled");
        Value main = fragments.getFirst();
        if (isPlanned()
                || fragments.size() <= options.size()
                || !isConfig(config(fields), main)
                || !has(main, Set.of("name", "when", "config", "lists"))
                || !main.at("when").equals(Value.of("[[ %s ]]".formatted(enabled)))) {
            return false;
        }
        for (int index = 1; index < fragments.size(); index++) {
            Value fragment = fragments.get(index);
            boolean asWritten =
                    index <= options.size()
                            ? isOption(options.get(index - 1), fragment, enabled)
                            : has(fragment, Set.of("name", "when", "lists"))
                                    && isNamed(
                                            fragment, String.valueOf(index - options.size() + 1));
            if (!asWritten) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether this is the configuration of a fragment that only some blueprints needed, such as
     * NAME.host. Its condition depends on the blueprint, and is not compared.
     */
    boolean isShared(Value fragment, Value main) {
        return has(fragment, Set.of("name", "when", "config", "lists"))
                && shared().filter(each -> isNamed(fragment, Documents.text(each.at("suffix"))))
                        .flatMap(each -> each.at("variants").textsOrEmpty().stream())
                        .anyMatch(config ->
                                isConfig(
                                        config.replace("<receiver>", ids(main, "receivers"))
                                                .replace("<exporter>", ids(main, "exporters")),
                                        fragment));
    }

    private static String ids(Value fragment, String section) {
        return Json.write(
                Value.of(
                        String.join(
                                ", ",
                                fragment.at("config").at(section).entriesOrEmpty().keySet())));
    }

    private Stream<Value> shared() {
        return ALL.stream()
                .filter(each ->
                        fields.at("shared").elementsOrEmpty().contains(each.at("sharedFragment")));
    }

    /**
     * @param comment without {@code #}, and on one line
     */
    boolean wroteComment(String comment) {
        List<String> comments = new ArrayList<>();
        comments.add(
                Documents.text(fields.at("title")) + ": " + Documents.text(fields.at("summary")));
        provenance(comment)
                .ifPresent(found -> TESTED.forEach(tested -> comments.add(found.start() + tested)));
        comments.add("The same for parts of the blueprint that only some agents get.");
        fields.at("needs")
                .textsOrEmpty()
                .forEach(need -> comments.add("Needs: " + name.expand(need)));
        if (isStep()) {
            comments.addAll(SOURCE_COMMENTS);
        }
        Stream<String> own =
                Stream.concat(Stream.of(fields), fields.at("options").elementsOrEmpty().stream())
                        .map(ReleasedEntry::config);
        Stream.of(
                        own,
                        Stream.of(Documents.text(fields.at("operator"))),
                        shared().flatMap(each -> each.at("variants").textsOrEmpty().stream()))
                .flatMap(configs -> configs)
                .flatMap(config -> name.expand(config).lines())
                .map(String::strip)
                .filter(line -> line.startsWith("# "))
                .forEach(line -> comments.add(line.substring(2)));
        return comments.contains(comment);
    }

    /** Empty unless the comment names this entry. */
    Optional<ProvenanceComment> provenance(String comment) {
        return ProvenanceComment.parse(comment)
                .filter(each -> each.entry().equals(entryName()))
                .filter(each -> isPlanned() || each.values().isEmpty());
    }

    private boolean isOption(Value option, Value fragment, String enabled) {
        String when = name.expand(Documents.text(option.at("when")));
        // An option lists the extensions that it defines.
        boolean hasExtensions = !fragment.at("config").at("extensions").entriesOrEmpty().isEmpty();
        return has(
                        fragment,
                        hasExtensions
                                ? Set.of("name", "when", "config", "lists")
                                : Set.of("name", "when", "config"))
                && isNamed(fragment, Documents.text(option.at("name")))
                && fragment.at("when").equals(Value.of("[[ and %s %s ]]".formatted(enabled, when)))
                && isConfig(config(option), fragment);
    }

    private boolean isNamed(Value fragment, String suffix) {
        return fragment.at("name").equals(Value.of(name.text() + "." + suffix));
    }

    private static boolean has(Value fragment, Set<String> onlyKeys) {
        return onlyKeys.containsAll(fragment.entriesOrEmpty().keySet());
    }

    private static String config(Value part) {
        return Documents.text(part.at("config"));
    }

    private boolean isConfig(String template, Value fragment) {
        String config = name.expand(template);
        return withPresentNames(YamlReader.read(config, YamlLimits.defaults()).getFirst().toValue())
                .equals(withPresentNames(fragment.at("config")));
    }

    private static Value withPresentNames(Value config) {
        Map<String, Value> sections = new HashMap<>(config.entriesOrEmpty());
        for (ComponentKind kind : ComponentKind.values()) {
            Map<String, Value> components = new HashMap<>();
            config.at(kind.plural())
                    .entriesOrEmpty()
                    .forEach((id, settings) ->
                            components.put(
                                    ComponentAliases.byOldName(kind, ComponentMentions.type(id))
                                            .map(alias -> alias.rename(id))
                                            .orElse(id),
                                    settings));
            sections.computeIfPresent(kind.plural(), (_, _) -> new Value.Mapping(components));
        }
        return new Value.Mapping(sections);
    }

    private static List<Value> read() {
        try (InputStream in =
                Objects.requireNonNull(
                        ReleasedEntry.class.getResourceAsStream("released-entries.yaml"))) {
            return YamlReader.read(in.readAllBytes(), YamlLimits.defaults()).stream()
                    .map(document -> document.toValue())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
