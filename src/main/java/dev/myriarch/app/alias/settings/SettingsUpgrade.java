package dev.myriarch.app.alias.settings;

import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A settings file and its variables while deprecated names are replaced. This happens before
 * decoding, so every check of the current names applies to the deprecated ones. Confined to one
 * thread.
 */
public final class SettingsUpgrade {
    /** What the settings loader knows about the variables of the process. */
    public interface Variables {
        /** The name of the variable that overrides a setting. */
        String variable(String setting);

        /** The variables that are set for a setting, in any spelling. */
        List<String> setFor(String setting);

        /** The text with references to variables resolved; empty when a variable is missing. */
        Optional<String> resolve(String text);
    }

    /**
     * A warning or an error. It never quotes a value, which may be a secret.
     *
     * @param name of the setting or variable
     */
    public record Note(String name, Optional<Position> position, String message) {}

    private final Variables environment;
    private final Map<String, String> variables;
    private final Map<String, Note> warnings = new LinkedHashMap<>();
    private final List<Note> errors = new ArrayList<>();
    private final Map<String, String> origins = new HashMap<>();
    private MappingNode file;

    private SettingsUpgrade(
            MappingNode file, Map<String, String> variables, Variables environment) {
        this.file = file;
        this.variables = new HashMap<>(variables);
        this.environment = environment;
    }

    /** Replaces every name in {@link SettingAlias#ALL}. */
    public static SettingsUpgrade of(
            MappingNode file, Map<String, String> variables, Variables environment) {
        SettingsUpgrade upgrade = new SettingsUpgrade(file, variables, environment);
        SettingConversions conversions = new SettingConversions(upgrade, environment);
        SettingAlias.ALL.forEach(conversions::convert);
        conversions.finish();
        return upgrade;
    }

    public MappingNode file() {
        return file;
    }

    public Map<String, String> variables() {
        return Map.copyOf(variables);
    }

    /** One for each deprecated setting or variable that is set. */
    public List<Note> warnings() {
        return List.copyOf(warnings.values());
    }

    public List<Note> errors() {
        return List.copyOf(errors);
    }

    /** The deprecated name that gave a setting its value. */
    public Optional<String> origin(String setting) {
        return Optional.ofNullable(origins.get(setting));
    }

    /** A variable that is set. */
    record Variable(String name, String value) {}

    /** Removes a deprecated key from the file, with a warning; empty when it has no value. */
    Optional<YamlNode> takeKey(SettingAlias alias) {
        Optional<YamlNode> node = SettingsTree.get(file, alias.name());
        node.ifPresent(found -> {
            remove(alias.name());
            warn(
                    alias.name(),
                    Optional.of(found.position()),
                    "is deprecated; use " + alias.replacement());
        });
        return node.filter(found -> !SettingsTree.isNull(found));
    }

    /** Takes the variable of a deprecated setting, with a warning. */
    Optional<Variable> takeVariable(SettingAlias alias, String replacement) {
        List<String> names = environment.setFor(alias.name());
        if (names.size() > 1) {
            error(
                    names.getFirst(),
                    Optional.empty(),
                    "is the same setting as " + names.get(1) + "; set one of them");
        }
        return names.stream()
                .findFirst()
                .map(name -> {
                    warn(name, Optional.empty(), "is deprecated; use " + replacement);
                    return new Variable(name, variables.getOrDefault(name, ""));
                });
    }

    void remove(String path) {
        file = SettingsTree.without(file, path);
    }

    /** Sets a key of the file, unless the file gives it another value. */
    void putKey(String deprecated, String path, YamlNode value) {
        Optional<YamlNode> current =
                SettingsTree.get(file, path).filter(node -> !SettingsTree.isNull(node));
        if (current.isEmpty()) {
            file = SettingsTree.with(file, path, value);
            origins.put(path, deprecated);
        } else if (!current.get().toValue().equals(value.toValue())) {
            conflict(deprecated, Optional.of(value.position()), path);
        }
    }

    /** Sets the variable of a setting, unless it has another value. */
    void putVariable(String deprecated, String path, String value) {
        List<String> current = environment.setFor(path);
        if (current.isEmpty()) {
            variables.put(environment.variable(path), value);
            origins.put(path, deprecated);
        } else if (!value.equals(variables.get(current.getFirst()))) {
            conflict(deprecated, Optional.empty(), current.getFirst());
        }
    }

    private void conflict(String deprecated, Optional<Position> position, String replacement) {
        error(
                deprecated,
                position,
                "is deprecated, and its replacement %s has a different value; keep only %s"
                        .formatted(replacement, replacement));
    }

    /** A second message about a name extends its warning. */
    void warn(String name, Optional<Position> position, String message) {
        warnings.merge(
                name,
                new Note(name, position, message),
                (first, next) ->
                        new Note(name, first.position(), first.message() + "; " + next.message()));
    }

    void error(String name, Optional<Position> position, String message) {
        errors.add(new Note(name, position, message));
    }
}
