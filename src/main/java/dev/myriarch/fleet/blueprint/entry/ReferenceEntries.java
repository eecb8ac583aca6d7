package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The entries that a blueprint's {@code sources} and {@code destinations} can use. */
public final class ReferenceEntries {
    private ReferenceEntries() {}

    /** Empty for an entry that processes data. */
    public static Optional<Reference.Role> role(CatalogueEntry entry) {
        return switch (entry.category()) {
            case SOURCE -> Optional.of(Reference.Role.SOURCE);
            case DESTINATION -> Optional.of(Reference.Role.DESTINATION);
            case PROCESSING -> Optional.empty();
        };
    }

    public static List<CatalogueEntry> of(Reference.Role role) {
        return Catalogue.bundled().entries().stream()
                .filter(entry -> role(entry).equals(Optional.of(role)))
                .toList();
    }

    public static Optional<CatalogueEntry> find(Reference.Role role, String name) {
        return of(role).stream().filter(entry -> entry.name().equals(name)).findFirst();
    }

    /** The message for a name that {@link #find} does not know. */
    public static String notFound(Reference.Role role, String name) {
        for (CatalogueEntry entry : Catalogue.bundled().entries()) {
            if (entry.name().equals(name)) {
                return "%s is not a %s; %s"
                        .formatted(
                                name,
                                role.text(),
                                role(entry)
                                        .map(other -> "list it under " + other.field())
                                        .orElse("\"myrctl add %s\" adds it".formatted(name)));
            }
        }
        List<String> names = of(role).stream().map(CatalogueEntry::name).toList();
        String hint = Nearest.hint(name, names);
        return "the catalogue has no %s %s%s"
                .formatted(
                        role.text(),
                        Quote.of(name),
                        hint.isEmpty()
                                ? "; it has %s. For an entry of a newer release, upgrade myrctl and all server replicas"
                                        .formatted(String.join(", ", names))
                                : hint);
    }

    /** The value of every parameter of the reference's entry, by its name without prefix. */
    public static Map<String, Value> values(Reference reference) {
        var name = new InstanceName(reference.name());
        Map<String, Value> values = new LinkedHashMap<>();
        for (CatalogueEntry.Parameter each :
                Catalogue.bundled().entry(reference.entry()).parameters()) {
            values.put(
                    each.name(),
                    reference.arguments().getOrDefault(each.name(), name.expand(each.value())));
        }
        return values;
    }
}
