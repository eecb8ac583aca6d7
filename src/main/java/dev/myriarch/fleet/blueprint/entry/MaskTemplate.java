package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.entry.MaskSearch.OwnPattern;
import dev.myriarch.fleet.blueprint.entry.MaskStatements.Options;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces the placeholders of the masking entries, which the header of {@code masking.yaml} lists.
 * The result depends only on the name and the values. Immutable.
 */
public final class MaskTemplate {
    private static final String STARS = "\"****\"";

    /** Whether the pattern of mask-field is meant for the whole text of a value. */
    private static final String AS_TEXT =
            "[[ if or (eq .params.pattern \"(?s).+\") (replace \"[^\\\"\" \"\" .params.pattern | contains \"\\\"\") ]]true[[ else ]]false[[ end ]]";

    private final CatalogueEntry entry;
    private final InstanceName name;
    private final Map<String, Value> values;
    private final boolean isStep;

    /** For a pasted fragment, whose parameters a fleet can change later. */
    public MaskTemplate(CatalogueEntry entry, InstanceName name, Map<String, Value> values) {
        this(entry, name, values, false);
    }

    private MaskTemplate(
            CatalogueEntry entry, InstanceName name, Map<String, Value> values, boolean isStep) {
        this.entry = entry;
        this.name = name;
        this.values = Map.copyOf(values);
        this.isStep = isStep;
    }

    /** For a step, which is expanded again whenever its values change. */
    public static MaskTemplate ofStep(
            CatalogueEntry entry, InstanceName name, Map<String, Value> values) {
        return new MaskTemplate(entry, name, values, true);
    }

    /** Metrics need a key on each host, so {@code mask} joins their pipelines only on request. */
    public static List<String> signals(CatalogueEntry entry, Map<String, Value> values) {
        return entry.signals().stream()
                .filter(each -> !Value.of(false).equals(values.get(each)))
                .toList();
    }

    /** What the chosen values leave unmasked, and what they need on the hosts. */
    public List<String> notes() {
        if (!entry.configuration().main().contains("<mask signals")) {
            return List.of();
        }
        List<String> notes = new ArrayList<>();
        if (!list("find").contains("secrets")) {
            notes.add(
                    "this mask does not search for passwords, tokens and keys; unless another step does, add secrets to find");
        }
        if (Value.of(true).equals(values.get("metrics"))) {
            notes.add(
                    name.expand(
                            "set the variable <NAME>_HASH_KEY to the same random letters and digits on each host, or its collector will not start"));
        }
        return List.copyOf(notes);
    }

    /**
     * @param config after {@link InstanceName#expand}
     */
    public String expand(String config) {
        if (!config.contains("<mask ")) {
            return config;
        }
        return config.replace("<id>", name.idName(entry))
                .replace("<as text and>", keepsStructure() ? name.expand(AS_TEXT) + " and " : "")
                .lines()
                .map(line -> {
                    int indent = line.length() - line.stripLeading().length();
                    return switch (line.strip()) {
                        case "<mask signals>" -> chosenSignals(firstSearch()).indent(indent);
                        case "<mask signals 2>" -> chosenSignals(secondSearch()).indent(indent);
                        case "<mask secrets>" -> secrets().indent(indent);
                        case "<mask field>" -> keepsStructure() ? field().indent(indent) : "";
                        default -> line + "\n";
                    };
                })
                .collect(Collectors.joining());
    }

    private MaskSearch firstSearch() {
        return new UnguardedMaskSearch(chosenPatterns(), OwnPattern.anyOf(parameter("patterns")));
    }

    private MaskSearch secondSearch() {
        return new GuardedMaskSearch(
                new MaskRules(chosenPatterns(), list("keep")),
                Optional.of(parameter("patterns"))
                        .filter(_ -> !isStep || !list("patterns").isEmpty()));
    }

    private MaskPatterns chosenPatterns() {
        return new MaskPatterns(list("find"), list("fields"));
    }

    private String chosenSignals(MaskSearch search) {
        String config = logsAndTraces(search);
        if (signals(entry, values).contains("metrics")) {
            Optional<String> key = Optional.of(name.expand("${env:<NAME>_HASH_KEY}"));
            config +=
                    signal("metric", search, new Options(STARS, STARS, key), MaskScope.DATA_POINT);
        }
        return config;
    }

    private String secrets() {
        return logsAndTraces(
                new UnguardedMaskSearch(
                        new MaskPatterns(List.of(MaskPatterns.SECRETS), List.of()),
                        OwnPattern.anyOf(parameter("textPatterns"))));
    }

    private String parameter(String key) {
        return ".params." + name.parameter(key);
    }

    private static String logsAndTraces(MaskSearch search) {
        var options = new Options(STARS, STARS, Optional.empty());
        return signal("log", search, options, MaskScope.LOG)
                + signal("trace", search, options, MaskScope.SPAN, MaskScope.SPAN_EVENT);
    }

    private static String signal(
            String signal, MaskSearch search, Options options, MaskScope... records) {
        return Stream.concat(search.outerScopes().stream(), Stream.of(records))
                .map(scope -> groups(scope, search, options, Optional.empty()).indent(2))
                .collect(Collectors.joining("", signal + "_statements:\n", ""));
    }

    /**
     * Whether the field needs the statements that mask inside nested values. With the default
     * pattern, a field other than the body is replaced whole.
     */
    private boolean keepsStructure() {
        return ParameterValues.text(values, "field").equals(RecordField.BODY)
                || entry.parameters().stream()
                        .anyMatch(each ->
                                each.name().equals("pattern")
                                        && !each.value().equals(values.get("pattern")));
    }

    private String field() {
        var own =
                new OwnPattern(
                        name.expand("[[ ottlQuote .params.pattern ]]"),
                        "not " + name.expand(AS_TEXT));
        var options =
                new Options(
                        name.expand("[[ ottlQuote .params.replacement ]]"),
                        name.expand(
                                "[[ toJson .params.replacement | trimPrefix \"\\\"\" | trimSuffix \"\\\"\" | replace \"$\" \"$$\" | ottlQuote ]]"),
                        Optional.empty());
        return groups(
                MaskScope.of(new RecordField(ParameterValues.text(values, "field"))),
                new UnguardedMaskSearch(new MaskPatterns(List.of(), List.of()), own),
                options,
                Optional.of("<limit>"));
    }

    /**
     * @param limit only for the scope of a field, which has one group without a condition
     */
    private static String groups(
            MaskScope scope, MaskSearch search, Options options, Optional<String> limit) {
        StringBuilder yaml = new StringBuilder();
        for (MaskStatements.Group group : MaskStatements.of(scope, search, options)) {
            yaml.append("- context: %s\n".formatted(group.context()));
            group.condition()
                    .or(() -> limit)
                    .ifPresent(each -> yaml.append("  conditions: ['%s']\n".formatted(each)));
            yaml.append("  statements:\n");
            group.statements()
                    .forEach(
                            each -> yaml.append("    - '%s'\n".formatted(each.replace("'", "''"))));
        }
        return yaml.toString();
    }

    private List<String> list(String parameter) {
        return values.getOrDefault(parameter, Value.emptySequence()).textsOrEmpty();
    }
}
