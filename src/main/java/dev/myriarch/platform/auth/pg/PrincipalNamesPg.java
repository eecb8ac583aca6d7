package dev.myriarch.platform.auth.pg;

import dev.myriarch.lib.db.Jdbc;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Names of users and tokens for people who read what these have done. Thread-safe. */
public final class PrincipalNamesPg {
    private static final String FIND =
            """
            SELECT 'user:' || id AS reference, display_name AS name FROM users WHERE id = ANY (?)
            UNION ALL SELECT 'token:' || id, name FROM api_tokens WHERE id = ANY (?)
            UNION ALL SELECT 'token:' || id, name FROM enrollment_tokens WHERE id = ANY (?)
            """;

    private final Jdbc jdbc;

    public PrincipalNamesPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * By reference; what names nobody, or somebody who is gone, is left out.
     *
     * @param references as in {@link dev.myriarch.platform.domain.Principal#reference}
     */
    public Map<String, String> find(Collection<String> references) {
        List<UUID> ids = references.stream().flatMap(PrincipalNamesPg::id).distinct().toList();
        Map<String, String> names = new HashMap<>();
        if (!ids.isEmpty()) {
            jdbc.list(
                            FIND,
                            parameters -> parameters.uuids(ids).uuids(ids).uuids(ids),
                            row -> Map.entry(row.text("reference"), row.text("name")))
                    .forEach(entry -> names.put(entry.getKey(), entry.getValue()));
        }
        names.keySet().retainAll(references);
        return names;
    }

    private static Stream<UUID> id(String reference) {
        return Optional.of(reference.substring(reference.indexOf(':') + 1))
                .filter(text -> text.length() == 36)
                .flatMap(PrincipalNamesPg::parse)
                .stream();
    }

    private static Optional<UUID> parse(String text) {
        try {
            return Optional.of(UUID.fromString(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
