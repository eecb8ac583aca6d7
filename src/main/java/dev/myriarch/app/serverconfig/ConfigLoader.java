package dev.myriarch.app.serverconfig;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.settings.Decoding;
import dev.myriarch.lib.settings.Environment;
import dev.myriarch.lib.settings.FileChecks;
import dev.myriarch.lib.settings.SecretLocations;
import dev.myriarch.lib.settings.Section;
import dev.myriarch.lib.settings.Setting;
import dev.myriarch.lib.settings.SettingProblems;
import dev.myriarch.lib.settings.SettingsYaml;
import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds settings from a file, the variables of the process and the defaults of a mode. Every
 * method throws {@code ConfigException} with all problems at once.
 */
public final class ConfigLoader {
    private final Mode mode;
    private final Map<String, String> variables;

    /**
     * @param variables of the process
     */
    public ConfigLoader(Mode mode, Map<String, String> variables) {
        this.mode = mode;
        this.variables = Map.copyOf(variables);
    }

    /** Settings of a file of at most 1 MiB. */
    public Config load(Path file) {
        return load(SettingsYaml.read(file));
    }

    /** Settings without a file: defaults and variables. */
    public Config load() {
        return load("");
    }

    /** Settings of the text of a file. */
    public Config load(String yaml) {
        return decode(yaml).config();
    }

    /** Where the secrets of the settings are. */
    public SecretLocations secrets(Optional<Path> file) {
        return secrets(file.map(SettingsYaml::read).orElse(""));
    }

    /** The same for the text of a file. */
    public SecretLocations secrets(String yaml) {
        return decode(yaml).decoding().secrets();
    }

    /** Reads every file that the text names. */
    public void readFiles(String yaml, FileChecks checks) {
        Decoding decoding = decode(yaml).decoding();
        checks.read(List.copyOf(decoding.files()), decoding.secrets());
    }

    /**
     * What counts in the end, as the tree of a file: defaults, file and variables together. Secrets
     * are hidden.
     */
    public Value.Mapping effective(Optional<Path> file) {
        return decode(file.map(SettingsYaml::read).orElse("")).decoding().effective();
    }

    private record Decoded(Config config, Decoding decoding) {}

    private Decoded decode(String yaml) {
        SettingProblems problems = new SettingProblems();
        Environment environment = ServerEnvironment.of(variables);
        Decoding decoding = new Decoding(environment, problems);
        Section root = Section.root(decoding, layers(root(yaml)));
        Config config = Config.decode(mode, root);
        root.reportUnknown();
        environment.reportUnknown(ServerEnvironment.PREFIX, problems);
        ConsistencyRules.check(config, problems);
        if (mode == Mode.PRODUCTION) {
            ProductionRules.check(config, problems);
            UnusedSettings.check(decoding.changed(), problems);
        }
        problems.throwIfAny();
        return new Decoded(config, decoding);
    }

    private static MappingNode root(String yaml) {
        return SettingsYaml.parse(yaml)
                .orElse(new MappingNode(new Position(1, 1), false, List.of()));
    }

    /**
     * The section {@code database} of a file and nothing else: other sections may be incomplete or
     * name what does not exist here.
     */
    public DatabaseConfig loadDatabase(Optional<Path> file) {
        SettingProblems problems = new SettingProblems();
        Environment environment = ServerEnvironment.of(variables);
        Decoding decoding = new Decoding(environment, problems);
        Section root =
                Section.root(decoding, layers(root(file.map(SettingsYaml::read).orElse(""))));
        DatabaseConfig database = root.section("database", DatabaseConfig::decode);
        environment.reportUnknown(ServerEnvironment.PREFIX + "DATABASE_", problems);
        problems.throwIfAny();
        return database;
    }

    /** The setting {@code artifacts.dir}, whatever is wrong with other settings. */
    public Optional<Path> loadArtifactsDir(Optional<Path> file) {
        Decoding decoding = new Decoding(ServerEnvironment.of(variables), new SettingProblems());
        return Section.root(decoding, layers(root(file.map(SettingsYaml::read).orElse(""))))
                .section("artifacts", section -> section.path("dir"));
    }

    /** Every key with type, default of the production mode and variable, in the order of a file. */
    public static List<Setting> settings() {
        Decoding decoding = new Decoding(ServerEnvironment.of(Map.of()), new SettingProblems());
        Config.decode(Mode.PRODUCTION, Section.root(decoding, List.of()));
        return decoding.settings().stream().map(UnusedSettings::annotate).toList();
    }

    /** The file with every default, as it is shipped. */
    public static String defaultFile() {
        return resource("myriarchd.yaml");
    }

    private List<MappingNode> layers(MappingNode file) {
        List<MappingNode> layers = new ArrayList<>();
        layers.add(file);
        if (mode == Mode.DEVELOPMENT) {
            SettingsYaml.parse(resource("development.yaml")).ifPresent(layers::add);
        }
        return layers;
    }

    private static String resource(String name) {
        try (InputStream in = ConfigLoader.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("no resource " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read resource " + name, e);
        }
    }
}
