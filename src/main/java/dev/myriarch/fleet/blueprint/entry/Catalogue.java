package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Category;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The entries that ship with the program; nothing is downloaded. Immutable. */
public final class Catalogue {
    /** Every entry has it, so that a fleet or the inventory can turn the entry off. */
    public static final Parameter ENABLED =
            new Parameter(
                    "enabled",
                    "bool",
                    "Whether the fragment <name> applies.",
                    false,
                    Value.of(true),
                    Value.emptyMapping());

    private static final List<String> CONSTRAINTS = List.of("enum", "pattern", "min", "max");

    private static final Catalogue BUNDLED =
            new Catalogue(
                    Stream.of(
                                    read("sources.yaml", Category.SOURCE),
                                    read("steps.yaml", Category.PROCESSING),
                                    read("masking.yaml", Category.PROCESSING),
                                    read("processing.yaml", Category.PROCESSING),
                                    read("destinations.yaml", Category.DESTINATION))
                            .flatMap(List::stream)
                            .toList());

    private final List<CatalogueEntry> entries;

    private Catalogue(List<CatalogueEntry> entries) {
        this.entries = entries;
    }

    public static Catalogue bundled() {
        return BUNDLED;
    }

    /** Sources, then processing, then destinations. */
    public List<CatalogueEntry> entries() {
        return entries;
    }

    /**
     * @throws MyriarchException when there is no such entry
     */
    public CatalogueEntry entry(String name) {
        List<String> names = entries.stream().map(CatalogueEntry::name).toList();
        int index = names.indexOf(name.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new MyriarchException(
                    ErrorCode.NOT_FOUND,
                    "the catalogue has no entry " + Quote.of(name) + hint(name, names));
        }
        return entries.get(index);
    }

    /** The nearest name, or else the entries with the last word as a keyword, as in parse-nginx. */
    private String hint(String name, List<String> names) {
        String nearest = Nearest.hint(name, names);
        String word = name.substring(name.lastIndexOf('-') + 1).toLowerCase(Locale.ROOT);
        List<String> related =
                entries.stream()
                        .filter(each -> each.description().keywords().contains(word))
                        .map(CatalogueEntry::name)
                        .toList();
        return nearest.isEmpty() && !related.isEmpty()
                ? "; see " + String.join(", ", related)
                : nearest;
    }

    static List<CatalogueEntry> read(String file, Category category) {
        try (InputStream in = Objects.requireNonNull(Catalogue.class.getResourceAsStream(file))) {
            return YamlReader.read(in.readAllBytes(), YamlLimits.defaults()).stream()
                    .map(document -> entry(document.toValue(), category))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CatalogueEntry entry(Value fields, Category category) {
        List<Parameter> parameters = new ArrayList<>(List.of(ENABLED));
        fields.at("parameters").elementsOrEmpty().forEach(each -> parameters.add(parameter(each)));
        String config = text(fields, "config");
        Optional<ProcessingStep> step =
                optional(fields, "stage")
                        .map(stage ->
                                new ProcessingStep(
                                        ProcessingStep.Stage.valueOf(constant(stage)),
                                        optional(fields, "operator")));
        if (step.isPresent()) {
            parameters.addAll(ProcessingStep.LIMITS);
            config =
                    step.get().stage() == ProcessingStep.Stage.PARSE
                            ? LogParserConfig.around(config)
                            : config;
        }
        Optional<String> state = optional(fields, "state");
        if (fields.entriesOrEmpty().containsKey("maxRequestBytes")) {
            parameters.addAll(SharedConfig.queueParameters(fields.at("maxRequestBytes")));
            state = Optional.of(Condition.ALWAYS.operand());
            if (fields.at("ordered").equals(Value.of(true))) {
                parameters.add(SharedConfig.PARALLEL_REQUESTS);
                config += SharedConfig.ORDERED_QUEUE.indent(4);
            } else {
                config += SharedConfig.QUEUE.indent(4);
            }
        }
        if (category == Category.DESTINATION) {
            parameters.addAll(destinationParameters(fields));
        }
        Value labels = fields.at("seriesLabels");
        if (!labels.entriesOrEmpty().isEmpty()) {
            String condition =
                    optional(labels, "scope")
                            .map("IsMatch(scope.name, \"/%s$\")"::formatted)
                            .orElseGet(() -> text(labels, "condition"));
            config += SharedConfig.SERIES_LABELS.formatted(condition, text(labels, "attributes"));
        }
        return new CatalogueEntry(
                text(fields, "name"),
                category,
                new CatalogueEntry.Description(
                        text(fields, "title"),
                        text(fields, "summary"),
                        fields.at("needs").textsOrEmpty(),
                        fields.at("loses").textsOrEmpty(),
                        fields.at("keywords").textsOrEmpty(),
                        optional(fields, "documentation")),
                CatalogueEntry.Tested.valueOf(constant(text(fields, "tested"))),
                fields.at("signals").textsOrEmpty(),
                parameters,
                new CatalogueEntry.Configuration(
                        config,
                        fields.at("options").elementsOrEmpty().stream()
                                .map(Catalogue::option)
                                .toList(),
                        optional(fields, "exporterConfig"),
                        optional(fields, "metricProcessors"),
                        state.map(when ->
                                new CatalogueEntry.Option("state", when, SharedConfig.STATE)),
                        hostName(optional(fields, "hostName").orElse("unchanged")),
                        ChartNeeds.of(fields.at("chart"))),
                step);
    }

    private static List<Parameter> destinationParameters(Value fields) {
        List<Parameter> parameters = new ArrayList<>(RecordMatch.PARAMETERS);
        if (fields.at("signals").textsOrEmpty().contains("logs")) {
            parameters.add(RecordMatch.MIN_SEVERITY);
        }
        if (!text(fields, "name").equals(CountTemplate.ENTRY)) {
            parameters.add(SharedConfig.WHEN_FULL);
        }
        return parameters;
    }

    private static HostName hostName(String source) {
        return switch (source) {
            case "unchanged" -> new HostName.Unchanged();
            case "collector" -> new HostName.Collector();
            case "endpoint" -> HostName.Target.ENDPOINT;
            case "server" -> new HostName.Server();
            case "instance" -> new HostName.Target("from_attribute: service.instance.id");
            case "cluster" -> new HostName.Cluster();
            default -> throw new IllegalStateException("unknown hostName " + source);
        };
    }

    private static CatalogueEntry.Option option(Value fields) {
        return new CatalogueEntry.Option(
                text(fields, "name"), text(fields, "when"), text(fields, "config"));
    }

    private static Parameter parameter(Value fields) {
        Map<String, Value> constraints = new LinkedHashMap<>(fields.entriesOrEmpty());
        constraints.keySet().retainAll(CONSTRAINTS);
        boolean required = fields.entriesOrEmpty().containsKey("example");
        return new Parameter(
                text(fields, "name"),
                text(fields, "type"),
                text(fields, "description"),
                required,
                fields.at(required ? "example" : "default"),
                new Value.Mapping(constraints),
                ParameterSyntax.valueOf(constant(optional(fields, "syntax").orElse("setting"))));
    }

    private static String constant(String text) {
        return text.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static String text(Value fields, String key) {
        return optional(fields, key)
                .orElseThrow(() -> new IllegalStateException("a catalogue entry lacks " + key));
    }

    private static Optional<String> optional(Value fields, String key) {
        return fields.at(key) instanceof Value.Text(String text)
                ? Optional.of(text)
                : Optional.empty();
    }
}
