package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.db.Jdbc;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The files of earlier revisions. A file that several revisions share is stored once. */
final class KeptRevisionsPg {
    private static final String NAMES = "SELECT revision FROM kept_revisions";

    private static final String FILES =
            """
            SELECT file.path, f.body
            FROM kept_revisions r, unnest(r.paths, r.hashes) AS file (path, hash)
            JOIN kept_files f ON f.hash = file.hash
            WHERE r.revision = ? ORDER BY file.path
            """;

    private static final String ADD_REVISION =
            """
            INSERT INTO kept_revisions (revision, paths, hashes)
            SELECT ?, COALESCE(array_agg(path ORDER BY path), '{}'),
              COALESCE(array_agg(sha256(body) ORDER BY path), '{}')
            FROM gitops_files ON CONFLICT DO NOTHING
            """;

    private static final String ADD_FILES =
            """
            INSERT INTO kept_files (hash, body) SELECT sha256(body), body FROM gitops_files
            ON CONFLICT DO NOTHING
            """;

    private static final String DELETE_REVISIONS =
            """
            DELETE FROM kept_revisions k WHERE revision <> ? AND revision NOT IN (SELECT revision FROM fleet_revisions)
              AND revision NOT IN (SELECT unnest(kept) FROM fleet_promotions)
              AND revision NOT IN (SELECT revision FROM fleet_histories)
              AND NOT EXISTS (SELECT FROM fleet_pins p WHERE k.revision IN (p.revision, p.reverted_revision, p.checked_revision) AND %s)
              AND revision NOT IN (%s)
            """
                    .formatted(FleetRevisionsPg.IS_OPEN, ChangeHoldsPg.REVISIONS);

    private static final String DELETE_FILES =
            """
            DELETE FROM kept_files f
            WHERE NOT EXISTS (SELECT FROM (SELECT unnest(hashes) FROM kept_revisions) AS used (hash) WHERE used.hash = f.hash)
            """;

    private KeptRevisionsPg() {}

    static Set<String> names(Jdbc jdbc) {
        return Set.copyOf(jdbc.list(NAMES, Jdbc.Binder.NONE, row -> row.text("revision")));
    }

    static Optional<List<RepositoryFile>> files(Jdbc jdbc, String revision) {
        return Optional.of(
                        jdbc.list(
                                FILES,
                                parameters -> parameters.text(revision),
                                row -> new RepositoryFile(row.text("path"), row.bytes("body"))))
                .filter(files -> !files.isEmpty());
    }

    /** The caller holds the lock of the applied revision. */
    static void keepApplied(Jdbc transaction, String revision) {
        if (transaction.update(ADD_REVISION, parameters -> parameters.text(revision)) == 1) {
            transaction.update(ADD_FILES, Jdbc.Binder.NONE);
        }
    }

    static void deleteUnused(Jdbc transaction, String applied) {
        if (transaction.update(DELETE_REVISIONS, parameters -> parameters.text(applied)) > 0) {
            transaction.update(DELETE_FILES, Jdbc.Binder.NONE);
        }
    }
}
