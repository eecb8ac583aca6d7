package dev.myriarch.myrctl.fix;

import dev.myriarch.fleet.blueprint.collector.ComponentAliases.Alias;

/**
 * A component that gets the new name of its type.
 *
 * @param blueprint the topmost one; the rename also applies to those that extend it
 */
public record ComponentRename(String blueprint, Alias alias, String id) {
    public String newId() {
        return alias.rename(id);
    }

    /** Such as {@code exporter otlp/eu in blueprint base}. */
    public String subject() {
        return "%s %s in blueprint %s".formatted(alias.kind().singular(), id, blueprint);
    }
}
