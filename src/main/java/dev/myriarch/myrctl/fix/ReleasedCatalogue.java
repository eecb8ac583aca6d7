package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Option;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.ChartNeeds;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterSyntax;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The catalogue entries as release 0.7.0 pasted them. Immutable. */
final class ReleasedCatalogue {
    static final String RELEASE = "0.7.0";

    private static final ReleasedCatalogue BUNDLED = new ReleasedCatalogue(bundledText());

    /** How the release ended the comment that names the entry. */
    private static final List<String> TESTED =
            List.of(
                    "tested end to end with a real collector.",
                    "run by a real collector against a mock, not against the vendor's service.",
                    "validated by a real collector; no data was sent.",
                    "neither run nor validated by a real collector.");

    private final Map<String, Value> parts = new HashMap<>();
    private final Map<String, CatalogueEntry> entries = new LinkedHashMap<>();

    /**
     * @param yaml in the format of {@code released-entries.yaml}
     */
    ReleasedCatalogue(String yaml) {
        for (YamlNode document : YamlReader.read(yaml, YamlLimits.defaults())) {
            Value fields = document.toValue();
            optional(fields, "part")
                    .ifPresentOrElse(
                            name -> parts.put(name, fields),
                            () -> entries.put(text(fields, "name"), entry(fields)));
        }
    }

    static ReleasedCatalogue bundled() {
        return BUNDLED;
    }

    static String bundledText() {
        try (InputStream in =
                Objects.requireNonNull(
                        ReleasedCatalogue.class.getResourceAsStream("released-entries.yaml"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The entry that a group of fragments is a copy of, edited or not. Without a provenance
     * comment, the parameters and the component types decide.
     */
    Optional<CatalogueEntry> entryOf(FragmentGroup group, Optional<ProvenanceComment> comment) {
        if (comment.isPresent()) {
            return Optional.ofNullable(entries.get(comment.get().entry()));
        }
        return entries.values().stream()
                .filter(each -> each.category() != CatalogueEntry.Category.PROCESSING)
                .filter(each -> group.declares(each) && hasTypeOf(each, group.main()))
                .max(Comparator.comparingInt(each -> each.parameters().size()));
    }

    private static boolean hasTypeOf(CatalogueEntry entry, Value fragment) {
        ComponentKind kind =
                entry.category() == CatalogueEntry.Category.SOURCE
                        ? ComponentKind.RECEIVER
                        : ComponentKind.EXPORTER;
        return fragment.at("config").at(kind.plural()).entriesOrEmpty().keySet().stream()
                .flatMap(id -> ComponentAliases.names(kind, ComponentMentions.type(id)).stream())
                .anyMatch(
                        type -> entry.configuration().main().contains("\n  " + type + "/<name>:"));
    }

    /**
     * Tells the comments that the release wrote into a copy from the user's.
     *
     * @return a test for a comment without {@code #}, and on one line
     */
    Predicate<String> comments(CatalogueEntry entry, InstanceName name) {
        CatalogueEntry.Configuration configuration = entry.configuration();
        Set<String> known = new HashSet<>();
        known.add(entry.description().title() + ": " + entry.description().summary());
        entry.description().needs().forEach(need -> known.add("Needs: " + name.expand(need)));
        Stream.of(
                        Stream.of(configuration.main()),
                        configuration.metricProcessors().stream(),
                        configuration.options().stream().map(Option::config),
                        entry.step().flatMap(ProcessingStep::operator).stream(),
                        parts.values().stream().map(part -> text(part, "config")))
                .flatMap(Function.identity())
                .flatMap(config -> name.expand(config).lines())
                .map(String::strip)
                .filter(line -> line.startsWith("# "))
                .forEach(line -> known.add(line.substring(2)));
        return comment ->
                known.contains(comment)
                        || ProvenanceComment.parse(comment)
                                .filter(found ->
                                        TESTED.contains(comment.substring(found.start().length())))
                                .isPresent();
    }

    private CatalogueEntry entry(Value fields) {
        List<Parameter> parameters =
                Stream.concat(Stream.of(fields), parts(fields.at("parts")))
                        .flatMap(each -> each.at("parameters").elementsOrEmpty().stream())
                        .map(ReleasedCatalogue::parameter)
                        .toList();
        return new CatalogueEntry(
                text(fields, "name"),
                CatalogueEntry.Category.valueOf(text(fields, "category")),
                new CatalogueEntry.Description(
                        text(fields, "title"),
                        text(fields, "summary"),
                        fields.at("needs").textsOrEmpty(),
                        List.of(),
                        List.of(),
                        Optional.empty()),
                CatalogueEntry.Tested.UNTESTED,
                fields.at("signals").textsOrEmpty(),
                parameters,
                configuration(fields),
                optional(fields, "stage")
                        .map(stage ->
                                new ProcessingStep(
                                        ProcessingStep.Stage.valueOf(stage),
                                        optional(fields, "operator"))));
    }

    private CatalogueEntry.Configuration configuration(Value fields) {
        return new CatalogueEntry.Configuration(
                text(fields, "config") + config(fields.at("parts")),
                fields.at("options").elementsOrEmpty().stream()
                        .map(each ->
                                new Option(
                                        text(each, "name"),
                                        text(each, "when"),
                                        text(each, "config")))
                        .toList(),
                Optional.empty(),
                optional(fields, "metricProcessors"),
                optional(fields, "state")
                        .map(when ->
                                new Option("state", when, config(Value.ofTexts(List.of("state"))))),
                isSetLater -> config(fields.at("hostName").at(isSetLater ? "with" : "without")),
                ChartNeeds.of(Value.ofNull()));
    }

    private String config(Value partNames) {
        return parts(partNames).map(part -> text(part, "config")).collect(Collectors.joining());
    }

    private Stream<Value> parts(Value names) {
        return names.textsOrEmpty().stream().map(name -> Objects.requireNonNull(parts.get(name)));
    }

    private static Parameter parameter(Value fields) {
        Map<String, Value> constraints = new LinkedHashMap<>(fields.entriesOrEmpty());
        constraints.keySet().retainAll(List.of("enum", "pattern", "min", "max"));
        boolean required = fields.entriesOrEmpty().containsKey("example");
        return new Parameter(
                text(fields, "name"),
                text(fields, "type"),
                text(fields, "description"),
                required,
                fields.at(required ? "example" : "default"),
                new Value.Mapping(constraints),
                optional(fields, "syntax")
                        .map(ParameterSyntax::valueOf)
                        .orElse(ParameterSyntax.SETTING));
    }

    private static String text(Value fields, String key) {
        return Documents.text(fields.at(key));
    }

    private static Optional<String> optional(Value fields, String key) {
        return Optional.of(text(fields, key)).filter(text -> !text.isEmpty());
    }
}
