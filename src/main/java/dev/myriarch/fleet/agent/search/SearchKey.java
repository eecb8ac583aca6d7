package dev.myriarch.fleet.agent.search;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The built-in keys of a search. Any other key is that of an attribute or a label. */
enum SearchKey implements LowerCaseEnum {
    HOST("hostname"),
    ID,
    FLEET,
    BLUEPRINT,
    VERSION,
    HEALTH("healthstate"),
    SYNC("syncstate"),
    STATUS("state", "is"),
    COMPONENT,
    RECEIVER,
    PROCESSOR,
    EXPORTER,
    CONNECTOR,
    EXTENSION,
    KIND,
    OS,
    UPDATER,
    UPDATERVERSION,
    SUPERVISOR,
    ALLOWS,
    OUTDATED,
    CONNECTION,
    CONFIGSYNC,
    CONFIGPROOF,
    ENROLLMENTTOKEN;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> aliases;

    SearchKey(String... aliases) {
        this.aliases = List.of(aliases);
    }

    static Optional<SearchKey> of(String typed) {
        String name = typed.toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(key -> key.text().equals(name) || key.aliases.contains(name))
                .findFirst();
    }

    static List<String> texts() {
        return Arrays.stream(values()).map(SearchKey::text).toList();
    }
}
