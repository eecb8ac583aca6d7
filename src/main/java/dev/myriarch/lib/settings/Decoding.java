package dev.myriarch.lib.settings;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the sections of one configuration share while it is decoded. Confined to one thread. */
public final class Decoding {
    private final Environment environment;
    private final SettingProblems problems;
    private final List<Setting> settings = new ArrayList<>();
    private final List<SecretFile> secretFiles = new ArrayList<>();
    private final List<SecretFile> files = new ArrayList<>();
    private final List<String> writtenSecrets = new ArrayList<>();
    private final Map<String, Value> effective = new LinkedHashMap<>();
    private final Set<String> changed = new LinkedHashSet<>();

    public Decoding(Environment environment, SettingProblems problems) {
        this.environment = environment;
        this.problems = problems;
    }

    Environment environment() {
        return environment;
    }

    SettingProblems problems() {
        return problems;
    }

    void add(Setting setting) {
        settings.add(setting);
    }

    void add(SecretFile file) {
        secretFiles.add(file);
    }

    /** Remembers a setting whose secret stands in the file of the settings. */
    void addWrittenSecret(String path) {
        writtenSecrets.add(path);
    }

    public SecretLocations secrets() {
        return new SecretLocations(secretFiles, writtenSecrets);
    }

    /** A file that a setting names, a secret or not. */
    void addFile(SecretFile file) {
        files.add(file);
    }

    /** The value that is used for a path; later ones replace earlier ones. */
    void setEffective(String path, Value value) {
        effective.put(path, value);
    }

    public List<SecretFile> files() {
        return files;
    }

    /** The values in use, as the tree of a file. */
    public Value.Mapping effective() {
        return tree("", effective);
    }

    private static Value.Mapping tree(String prefix, Map<String, Value> values) {
        Map<String, Value> level = new LinkedHashMap<>();
        values.forEach((path, value) -> {
            if (path.startsWith(prefix)) {
                String rest = path.substring(prefix.length());
                int dot = rest.indexOf('.');
                if (dot < 0) {
                    level.put(rest, value);
                } else {
                    String key = rest.substring(0, dot);
                    level.computeIfAbsent(key, _ -> tree(prefix + key + ".", values));
                }
            }
        });
        return new Value.Mapping(level);
    }

    /** Remembers a path whose value is not the default. */
    void change(String path) {
        changed.add(path);
    }

    public Set<String> changed() {
        return changed;
    }

    public List<Setting> settings() {
        return settings;
    }
}
