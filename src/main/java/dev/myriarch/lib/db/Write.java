package dev.myriarch.lib.db;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** A statement that changes something, with its parameters. */
public sealed interface Write {
    String sql();

    /** Runs it alone; returns its hits. */
    int run(Jdbc jdbc);

    /** Runs once for each set of parameters. */
    record Single(String sql, Jdbc.Binder binder) implements Write {
        @Override
        public int run(Jdbc jdbc) {
            return jdbc.update(sql, binder);
        }
    }

    /** Runs once for the rows of all callers; made by {@link BatchRow#in}. */
    record Shared(String sql, UUID id, String row) implements Write {
        @Override
        public int run(Jdbc jdbc) {
            return runAll(jdbc, List.of(this)).contains(id) ? 1 : 0;
        }

        /** Runs writes that have the same statement; returns the ids that were hit. */
        public static Set<UUID> runAll(Jdbc jdbc, List<Shared> alike) {
            if (alike.isEmpty()) {
                return Set.of();
            }
            String rows =
                    alike.stream().map(Shared::row).collect(Collectors.joining(",", "[", "]"));
            return Set.copyOf(
                    jdbc.list(
                            alike.getFirst().sql(),
                            parameters -> parameters.json(rows),
                            row -> row.uuid("id")));
        }
    }
}
