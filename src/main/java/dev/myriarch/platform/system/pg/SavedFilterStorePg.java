package dev.myriarch.platform.system.pg;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.system.SavedFilter;
import dev.myriarch.platform.system.SavedFilterStore;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The table {@code saved_filters}. Thread-safe. */
public final class SavedFilterStorePg implements SavedFilterStore {
    private static final String VISIBLE =
            """
            SELECT id, owner, name, page, query, shared, created_at FROM saved_filters
            WHERE (owner = ? OR shared) AND (?::text IS NULL OR page = ?)
            ORDER BY lower(name), created_at, id
            """;

    private static final String COUNT =
            "SELECT count(*) AS count FROM saved_filters WHERE owner = ?";

    private static final String ADD =
            """
            INSERT INTO saved_filters
              (id, owner, name, page, query, shared, created_at, updated_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (owner, page, name) DO NOTHING
            """;

    private static final String DELETE =
            "DELETE FROM saved_filters WHERE id = ? AND (owner = ? OR (shared AND ?))";

    private final Jdbc jdbc;

    public SavedFilterStorePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<SavedFilter> visibleTo(String owner, Optional<String> page) {
        return jdbc.list(
                VISIBLE,
                parameters ->
                        parameters.text(owner).text(page.orElse(null)).text(page.orElse(null)),
                SavedFilterStorePg::filter);
    }

    @Override
    public int count(String owner) {
        return jdbc.one(COUNT, parameters -> parameters.text(owner), row -> row.integer("count"))
                .orElse(0);
    }

    @Override
    public boolean add(SavedFilter filter) {
        return jdbc.update(
                        ADD,
                        parameters ->
                                parameters
                                        .uuid(filter.id())
                                        .text(filter.owner())
                                        .text(filter.name())
                                        .text(filter.page())
                                        .text(filter.query())
                                        .bool(filter.shared())
                                        .instant(filter.createdAt())
                                        .instant(filter.createdAt()))
                == 1;
    }

    @Override
    public boolean delete(UUID id, String owner, boolean orShared) {
        return jdbc.update(DELETE, parameters -> parameters.uuid(id).text(owner).bool(orShared))
                == 1;
    }

    private static SavedFilter filter(Row row) {
        return new SavedFilter(
                row.uuid("id"),
                row.text("owner"),
                row.text("name"),
                row.text("page"),
                row.text("query"),
                row.bool("shared"),
                row.instant("created_at"));
    }
}
