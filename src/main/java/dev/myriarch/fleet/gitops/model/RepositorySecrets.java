package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintLibrary;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.fleet.blueprint.render.BlueprintSecrets;
import dev.myriarch.fleet.blueprint.render.Provenance;
import dev.myriarch.fleet.blueprint.render.SecretInputs;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.FoundSecret;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.lib.redaction.Secrecy;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.AttributeView;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The secrets in a revision: in blueprints, in the defaults of references, and in the parameters
 * and labels of blueprints, fleets, inventories and samples. It depends on the revision alone, so
 * every replica and {@code myrctl} find the same. Immutable.
 */
public final class RepositorySecrets {
    private static final Pattern LABEL =
            Pattern.compile(Pattern.quote(AttributeView.LABEL_PREFIX) + "([\\w./-]++)");

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");

    private final SecretRedactor redactor = SettingSecrets.detector().from(Secrecy.POSSIBLE);

    /** By blueprint, of all chains that it is a layer of. */
    private final Map<String, SecretInputs> inputs = new HashMap<>();

    /** Inventories and samples apply to any blueprint. */
    private final SecretInputs allInputs;

    /** Labels that a selector or an executor reads. */
    private final Set<String> selectedLabels = new HashSet<>();

    /** Secrets that are not distinctive enough to be known, as messages quote them. */
    private final Set<String> quotedSecrets = new HashSet<>();

    /** Of the blueprints' configurations, such as component IDs. */
    private final Set<String> keys = new HashSet<>();

    private final List<RepositoryObject> objects;
    private final boolean hasSecrets;
    private final KnownSecrets known;

    RepositorySecrets(List<RepositoryObject> objects, BlueprintLibrary library) {
        Map<String, BlueprintSecrets> blueprints = new TreeMap<>();
        library.all().forEach(each -> blueprints.put(each.name(), new BlueprintSecrets(each)));
        related(library)
                .forEach((name, layers) ->
                        inputs.put(
                                name,
                                BlueprintSecrets.inputs(
                                        layers.stream().map(blueprints::get).toList())));
        allInputs = BlueprintSecrets.inputs(blueprints.values());
        Set<FoundSecret> found = new LinkedHashSet<>();
        blueprints.values().forEach(each -> found.addAll(each.literals()));
        SecretRedactor finder = redactor.reportingTo(found::add);
        library.all().forEach(blueprint -> find(blueprint, finder));
        objects.forEach(object -> find(object, finder));
        this.objects = objects;
        blueprints.values().forEach(each -> keys.addAll(each.keys()));
        known = KnownSecrets.of(found, names());
        hasSecrets = !found.isEmpty();
        found.stream()
                .filter(FoundSecret::isConfirmed)
                .map(FoundSecret::credential)
                .filter(value -> known.removeFrom(value).equals(value))
                .forEach(value -> quotedSecrets.add(Quote.of(value)));
    }

    /** For each blueprint, itself and those that are merged with it. */
    private static Map<String, Set<String>> related(BlueprintLibrary library) {
        Map<String, Set<String>> related = new HashMap<>();
        for (Blueprint blueprint : library.all()) {
            List<String> layers =
                    library
                            .chain(blueprint.name())
                            .map(Chain::layers)
                            .orElse(List.of(blueprint))
                            .stream()
                            .map(Blueprint::name)
                            .toList();
            layers.forEach(
                    name -> related.computeIfAbsent(name, _ -> new HashSet<>()).addAll(layers));
        }
        return related;
    }

    /** What API clients and links refer to. A part of a name is not removed as a secret. */
    public Stream<String> names() {
        return Stream.concat(keys.stream(), objects.stream().flatMap(RepositorySecrets::namesOf));
    }

    private static Stream<String> namesOf(RepositoryObject object) {
        Stream<String> hosts =
                object instanceof Inventory inventory
                        ? inventory.entries().stream()
                                .flatMap(each -> each.selector().words().stream())
                        : Stream.of();
        return Stream.concat(Stream.of(object.name(), object.meta().origin().file()), hosts);
    }

    private void find(Blueprint blueprint, SecretRedactor finder) {
        for (BlueprintParameter parameter : blueprint.parameters()) {
            Stream.concat(
                            parameter.defaultValue().stream(),
                            parameter.constraints().allowed().stream())
                    .forEach(value ->
                            inputs(blueprint.name())
                                    .redactParameter(parameter.name(), value, finder));
        }
    }

    private void find(RepositoryObject object, SecretRedactor finder) {
        if (object instanceof Inventory inventory) {
            inventory.entries().forEach(entry -> find(entry, _ -> finder));
        } else if (object instanceof SampleAgent sample) {
            sample.labels().forEach((name, value) -> allInputs.redactLabel(name, value, finder));
        } else if (!(object instanceof BlueprintObject)) {
            LABEL.matcher(object.meta().content().toString())
                    .results()
                    .forEach(label -> selectedLabels.add(label.group(1)));
        }
        if (object instanceof Fleet fleet) {
            SecretInputs own = inputs(fleet.blueprint());
            fleet.parameters()
                    .forEach((name, given) -> own.redactParameter(name, given.value(), finder));
            fleet.meta()
                    .labels()
                    .forEach((name, value) -> own.redactFleetLabel(name, value, finder));
        }
    }

    private void find(Inventory.Entry entry, Function<String, SecretRedactor> finder) {
        entry.labels()
                .forEach((name, value) ->
                        allInputs.redactLabel(name, value, finder.apply("label " + name)));
        entry.parameters()
                .forEach((name, given) ->
                        allInputs.redactParameter(
                                name, given.value(), finder.apply("parameter " + name)));
    }

    private SecretInputs inputs(String blueprint) {
        return inputs.getOrDefault(blueprint, allInputs);
    }

    /** The values whose copies are removed everywhere. */
    public KnownSecrets known() {
        return known;
    }

    /** The labels and parameters of the entry that certainly are secrets, as {@code label NAME}. */
    public List<String> plaintextIn(Inventory.Entry entry) {
        List<String> names = new ArrayList<>();
        if (hasSecrets) {
            find(entry, name -> redactor.reportingTo(ifCertain(() -> names.add(name))));
        }
        // A label by which a fleet selects is a name, whatever it is called.
        return names.stream()
                .filter(name ->
                        selectedLabels.stream().noneMatch(label -> name.equals("label " + label)))
                .distinct()
                .sorted()
                .toList();
    }

    private static Consumer<FoundSecret> ifCertain(Runnable action) {
        return secret -> {
            if (secret.secrecy() == Secrecy.CERTAIN) {
                action.run();
            }
        };
    }

    /** A value of a parameter of {@code blueprint}, as it is shown. */
    public Value redactParameter(String blueprint, String name, Value value) {
        return known.removeFrom(inputs(blueprint).redactParameter(name, value, redactor));
    }

    /** The labels of an agent, as they are shown. */
    public Map<String, String> redactLabels(Map<String, String> labels) {
        Map<String, String> redacted = new TreeMap<>(labels);
        redacted.replaceAll(this::redactLabel);
        return redacted;
    }

    /**
     * The labels of an agent, as they are stored. A search with wildcards would reveal a stored
     * secret letter by letter. Waves and executors read the stored labels, so theirs stay.
     */
    public Map<String, String> redactStoredLabels(Map<String, String> labels) {
        Map<String, String> redacted = new TreeMap<>(labels);
        redacted.replaceAll(
                (name, value) -> selectedLabels.contains(name) ? value : redactLabel(name, value));
        return redacted;
    }

    private String redactLabel(String name, String value) {
        return known.removeFrom(allInputs.redactLabel(name, value, redactor));
    }

    /** An invalid value of a parameter is removed even if it is too short to be known. */
    public Issue redact(Issue issue) {
        Issue.Context context = issue.context();
        return issue.with(
                redact(issue, issue.text()),
                new Issue.Context(context.kind(), redact(issue, context.text())));
    }

    private String redact(Issue issue, String text) {
        String message = known.withCutCopies().removeFrom(text);
        if (issue.is(IssueCode.INVALID_PARAMETER) || issue.is(IssueCode.INVALID_PARAMETER_VALUE)) {
            message =
                    QUOTED.matcher(message)
                            .replaceAll(quoted ->
                                    quotedSecrets.contains(quoted.group())
                                            ? Provenance.REDACTED
                                            : "$0");
        }
        return message;
    }
}
