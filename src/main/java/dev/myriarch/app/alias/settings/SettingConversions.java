package dev.myriarch.app.alias.settings;

import static dev.myriarch.app.alias.settings.SettingsTree.entry;
import static dev.myriarch.app.alias.settings.SettingsTree.mapping;
import static dev.myriarch.app.alias.settings.SettingsTree.sequence;
import static dev.myriarch.app.alias.settings.SettingsTree.text;

import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.Entry;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the value of each {@link SettingAlias.Form}. Confined to one thread. */
final class SettingConversions {
    private static final List<String> ROLES = List.of("admin", "operator", "viewer");
    private static final String DEV_SECTION = "auth.dev";
    private static final String FILE_HOSTS = "executors.secretFileHosts";
    private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Z_][A-Z0-9_]*");

    /** A URL prefix that covers a whole host. */
    private static final Pattern ORIGIN =
            Pattern.compile(
                    "(?i)(https?)://([a-z0-9][a-z0-9._-]*|\\[[0-9a-f:.]+])(:[0-9]{1,5})?/?");

    private final SettingsUpgrade upgrade;
    private final SettingsUpgrade.Variables environment;

    /** Fields of the development user, by name. */
    private final Map<String, YamlNode> devUser = new LinkedHashMap<>();

    SettingConversions(SettingsUpgrade upgrade, SettingsUpgrade.Variables environment) {
        this.upgrade = upgrade;
        this.environment = environment;
    }

    void convert(SettingAlias alias) {
        switch (alias.form()) {
            case RENAMED -> rename(alias);
            case DEV_USER -> devUserField(alias);
            case ROLE_BY_GROUP -> roles(alias);
            case URL_PREFIXES -> urlPrefixes(alias);
            case HOSTS_BY_SECRET -> secretHosts(alias);
        }
    }

    /** Writes the development user, which two deprecated settings describe together. */
    void finish() {
        if (SettingsTree.get(upgrade.file(), DEV_SECTION)
                .filter(node ->
                        SettingsTree.isNull(node)
                                || (node instanceof MappingNode map && map.entries().isEmpty()))
                .isPresent()) {
            upgrade.remove(DEV_SECTION);
        }
        if (devUser.isEmpty()) {
            return;
        }
        Position position = devUser.values().iterator().next().position();
        devUser.putIfAbsent("username", text(position, "dev"));
        devUser.put("role", text(position, "admin"));
        List<Entry> fields = new ArrayList<>();
        devUser.forEach((name, value) -> fields.add(entry(name, value)));
        upgrade.putKey(
                DEV_SECTION,
                "auth.devLogin.users",
                sequence(position, List.of(mapping(position, fields))));
    }

    private void rename(SettingAlias alias) {
        upgrade.takeKey(alias)
                .ifPresent(value -> upgrade.putKey(alias.name(), alias.replacement(), value));
        upgrade.takeVariable(alias, environment.variable(alias.replacement()))
                .ifPresent(variable ->
                        upgrade.putVariable(
                                variable.name(), alias.replacement(), variable.value()));
    }

    /** The list of users has no variable, so the file gets a reference to the deprecated one. */
    private void devUserField(SettingAlias alias) {
        String field = alias.name().substring(DEV_SECTION.length() + 1);
        upgrade.takeKey(alias).ifPresent(value -> devUser.put(field, value));
        upgrade.takeVariable(alias, alias.replacement())
                .ifPresent(variable ->
                        devUser.put(
                                field,
                                text(upgrade.file().position(), "${" + variable.name() + "}")));
    }

    /** An entry whose value is a role has the deprecated form; the current form has lists. */
    private void roles(SettingAlias alias) {
        if (!(SettingsTree.get(upgrade.file(), alias.name()).orElse(null)
                instanceof MappingNode mapping)) {
            return;
        }
        Map<String, List<YamlNode>> groups = new LinkedHashMap<>();
        List<Entry> others = new ArrayList<>();
        List<Entry> withoutRole = new ArrayList<>();
        for (Entry entry : mapping.entries()) {
            Optional<String> role = resolved(entry.value()).filter(ROLES::contains);
            if (role.isPresent()) {
                // References are resolved in a list element, but not in a key.
                groups.computeIfAbsent(role.get(), _ -> new ArrayList<>())
                        .add(text(entry.key().position(), entry.name().replace("${", "$${")));
            } else if (entry.value() instanceof YamlNode.ScalarNode
                    && !ROLES.contains(entry.name())
                    && !entry.name().equals("users")) {
                withoutRole.add(entry);
            } else {
                others.add(entry);
            }
        }
        if (groups.isEmpty()) {
            return;
        }
        withoutRole.forEach(entry ->
                upgrade.error(
                        alias.name() + "." + entry.name(),
                        Optional.of(entry.value().position()),
                        "must be one of " + String.join(", ", ROLES)));
        upgrade.warn(
                alias.name(),
                Optional.of(mapping.position()),
                "the form group: role is deprecated; list the groups under %s.admin, .operator and .viewer"
                        .formatted(alias.replacement()));
        upgrade.remove(alias.name());
        upgrade.putKey(alias.name(), alias.replacement(), mapping(mapping.position(), others));
        groups.forEach((role, names) ->
                upgrade.putKey(
                        alias.name(),
                        alias.replacement() + "." + role,
                        sequence(names.getFirst().position(), names)));
    }

    private void urlPrefixes(SettingAlias alias) {
        upgrade.takeKey(alias).ifPresent(value -> urlPrefixesOfFile(alias, value));
        upgrade.takeVariable(alias, environment.variable(alias.replacement()))
                .ifPresent(variable -> {
                    List<String> prefixes =
                            Arrays.stream(variable.value().split(","))
                                    .map(String::strip)
                                    .filter(text -> !text.isEmpty())
                                    .toList();
                    upgrade.putVariable(
                            variable.name(),
                            alias.replacement(),
                            String.join(",", hosts(variable.name(), prefixes)));
                });
    }

    private void urlPrefixesOfFile(SettingAlias alias, YamlNode value) {
        Position position = value.position();
        if (!(value instanceof SequenceNode list)
                || list.elements().stream().anyMatch(element -> resolved(element).isEmpty())) {
            upgrade.error(
                    alias.name(),
                    Optional.of(position),
                    "must be a list of strings whose variables are set");
            return;
        }
        List<String> prefixes =
                list.elements().stream().flatMap(element -> resolved(element).stream()).toList();
        upgrade.putKey(
                alias.name(),
                alias.replacement(),
                sequence(
                        position,
                        hosts(alias.name(), prefixes).stream()
                                .<YamlNode>map(host -> text(position, host))
                                .toList()));
    }

    /** A prefix with a path is left out: its host pattern would allow more than the prefix does. */
    private List<String> hosts(String name, List<String> prefixes) {
        List<String> hosts = new ArrayList<>();
        for (int index = 0; index < prefixes.size(); index++) {
            Matcher origin = ORIGIN.matcher(prefixes.get(index));
            if (origin.matches()) {
                boolean plain = origin.group(1).toLowerCase(Locale.ROOT).equals("http");
                String port = Optional.ofNullable(origin.group(3)).orElse(plain ? ":80" : ":443");
                hosts.add((plain ? "http://" : "") + origin.group(2) + port);
            } else {
                upgrade.warn(
                        name,
                        Optional.empty(),
                        "entry %d allows no calls, because only a whole host can be allowed, such as https://hooks.example.com/"
                                .formatted(index + 1));
            }
        }
        return hosts;
    }

    private void secretHosts(SettingAlias alias) {
        Optional<YamlNode> value = upgrade.takeKey(alias);
        if (value.isEmpty()) {
            return;
        }
        Position position = value.get().position();
        if (!(value.get() instanceof MappingNode secrets)) {
            upgrade.error(alias.name(), Optional.of(position), "must be a map");
            return;
        }
        upgrade.warn(alias.name(), Optional.of(position), "for files, use " + FILE_HOSTS);
        Map<String, List<Entry>> bySetting = new LinkedHashMap<>();
        for (Entry secret : secrets.entries()) {
            String setting =
                    VARIABLE_NAME.matcher(secret.name()).matches()
                            ? alias.replacement()
                            : FILE_HOSTS;
            bySetting.computeIfAbsent(setting, _ -> new ArrayList<>()).add(secret);
        }
        bySetting.forEach((setting, entries) ->
                upgrade.putKey(alias.name(), setting, mapping(position, entries)));
    }

    private Optional<String> resolved(YamlNode node) {
        return SettingsTree.textOf(node).flatMap(environment::resolve);
    }
}
