package dev.myriarch.myrctl.inventory;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.collector.SettingSecrets;
import dev.myriarch.fleet.blueprint.render.BlueprintSecrets;
import dev.myriarch.fleet.blueprint.render.ParameterCheck;
import dev.myriarch.fleet.blueprint.render.SecretInputs;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.FoundSecret;
import dev.myriarch.lib.redaction.Secrecy;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.AttributeView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Decides what each column or variable becomes: a parameter if a blueprint declares one of that
 * name, otherwise a label. Skips what does not belong in Git or cannot be a label. Confined to one
 * import.
 */
public final class HostFields {
    private static final Pattern WORD = Pattern.compile("\\S+");

    private final Map<String, List<BlueprintParameter>> declarations = new HashMap<>();
    private final SecretRedactor detector = SettingSecrets.detector().from(Secrecy.POSSIBLE);
    private final SecretInputs inputs;
    private final Set<String> keptSecrets = new TreeSet<>();
    private final Set<String> only = new HashSet<>();
    private final Map<String, String> looseNames = new HashMap<>();
    private final Set<String> labels = new TreeSet<>();
    private final Set<String> parameters = new TreeSet<>();
    private final Map<String, Set<String>> skippedByReason = new TreeMap<>();

    /** What an inventory entry assigns to a host; both maps are sorted. */
    record Assignments(Map<String, String> labels, Map<String, Value> parameters) {}

    /**
     * @param only the columns or variables to import; empty for all
     * @throws HostFileException when no host has one of {@code only}
     */
    public HostFields(HostFile list, List<Blueprint> blueprints, List<String> only) {
        inputs = BlueprintSecrets.inputs(blueprints.stream().map(BlueprintSecrets::new).toList());
        blueprints.stream()
                .flatMap(blueprint -> blueprint.parameters().stream())
                .forEach(parameter ->
                        declarations
                                .computeIfAbsent(
                                        HostFile.looseName(parameter.name()),
                                        _ -> new ArrayList<>())
                                .add(parameter));
        list.hosts()
                .forEach(host ->
                        host.values()
                                .keySet()
                                .forEach(name ->
                                        looseNames.computeIfAbsent(name, HostFile::looseName)));
        for (String name : only) {
            if (!looseNames.containsValue(HostFile.looseName(name))) {
                throw new HostFileException(
                        0,
                        "no host has a value for %s; check --only%s"
                                .formatted(
                                        Quote.of(name), Nearest.hint(name, looseNames.keySet())));
            }
            this.only.add(HostFile.looseName(name));
        }
    }

    Assignments of(HostFile.Host host) {
        Assignments assignments = new Assignments(new TreeMap<>(), new TreeMap<>());
        new TreeMap<>(host.values()).forEach((name, value) -> add(host, name, value, assignments));
        labels.addAll(assignments.labels().keySet());
        parameters.addAll(assignments.parameters().keySet());
        return assignments;
    }

    private void add(HostFile.Host host, String name, Value value, Assignments assignments) {
        String loose = looseNames.getOrDefault(name, name);
        String text = value instanceof Value.Text(String written) ? written : json(value);
        if (text.isEmpty() || (!only.isEmpty() && !only.contains(loose))) {
            return;
        }
        boolean isGroup = name.startsWith("group.");
        List<BlueprintParameter> declared =
                isGroup ? List.of() : declarations.getOrDefault(loose, List.of());
        boolean isSecret = !isGroup && isSecret(name, value, declared);
        if (isSecret && !only.isEmpty()) {
            keptSecrets.add(name);
        }
        if (text.contains("$ANSIBLE_VAULT")
                || text.contains("__ansible_vault")
                || (isSecret && only.isEmpty())) {
            skip(name, "they look like secrets");
        } else if (text.contains("{{") || text.contains("{%")) {
            skip(name, "Jinja templates are not evaluated");
        } else if (!declared.isEmpty()) {
            addParameter(host, declared, text, assignments);
        } else if (!(value instanceof Value.Text)) {
            skip(name, "a label cannot be a list or a map");
        } else if (!WORD.matcher(name).matches()) {
            skip(name, "a label name cannot contain spaces");
        } else {
            assignments.labels().put(label(name), text);
        }
    }

    /** By its name, by its form, or because a blueprint writes it into a secret setting. */
    private boolean isSecret(String name, Value value, List<BlueprintParameter> declared) {
        List<FoundSecret> found = new ArrayList<>();
        SecretRedactor finder = detector.reportingTo(found::add);
        Value _ = finder.redactNamed(name, value);
        declared.forEach(parameter -> inputs.redactParameter(parameter.name(), value, finder));
        if (declared.isEmpty() && value instanceof Value.Text(String text)) {
            String _ = inputs.redactLabel(label(name), text, finder);
        }
        return !found.isEmpty();
    }

    private static String label(String name) {
        String prefix = AttributeView.LABEL_PREFIX;
        return name.startsWith(prefix) && !name.equals(prefix)
                ? name.substring(prefix.length())
                : name;
    }

    /** Empty for what JSON cannot express, such as {@code .inf}. */
    private static String json(Value value) {
        try {
            return Json.write(value);
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    private void skip(String name, String reason) {
        skippedByReason.computeIfAbsent(reason, _ -> new TreeSet<>()).add(name);
    }

    private static void addParameter(
            HostFile.Host host,
            List<BlueprintParameter> declared,
            String text,
            Assignments assignments) {
        String problem = "";
        for (BlueprintParameter parameter : declared) {
            Optional<Value> value = ParameterCheck.convert(parameter, spelling(parameter, text));
            problem =
                    value.isEmpty()
                            ? "must be of type %s, not %s"
                                    .formatted(parameter.type().text(), Quote.of(text))
                            : ParameterCheck.problem(parameter, value.get()).orElse("");
            if (problem.isEmpty()) {
                assignments.parameters().put(parameter.name(), value.orElseThrow());
                return;
            }
        }
        throw new HostFileException(
                host.line(),
                "host %s: parameter %s %s; correct the value, or leave it out with --only"
                        .formatted(Quote.of(host.name()), declared.getLast().name(), problem));
    }

    private static String spelling(BlueprintParameter parameter, String text) {
        return parameter.type() != BlueprintParameter.Type.BOOL
                ? text
                : switch (text.toLowerCase(Locale.ROOT)) {
                    case "yes", "y", "on" -> "true";
                    case "no", "n", "off" -> "false";
                    default -> text;
                };
    }

    /** What became of the columns and variables so far, one line for each outcome. */
    public List<String> summary() {
        List<String> lines = new ArrayList<>();
        if (!labels.isEmpty()) {
            lines.add("labels: " + String.join(", ", labels));
        }
        if (!parameters.isEmpty()) {
            lines.add("parameters: " + String.join(", ", parameters));
        }
        skippedByReason.forEach((reason, names) ->
                lines.add("skipped values of %s: %s".formatted(String.join(", ", names), reason)));
        keptSecrets.removeIf(
                name -> skippedByReason.values().stream().anyMatch(names -> names.contains(name)));
        if (!keptSecrets.isEmpty()) {
            lines.add(
                    "values of %s look like secrets, and --only names them; review them before you commit"
                            .formatted(String.join(", ", keptSecrets)));
        }
        return lines;
    }
}
