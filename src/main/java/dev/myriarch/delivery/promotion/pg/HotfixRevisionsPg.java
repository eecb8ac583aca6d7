package dev.myriarch.delivery.promotion.pg;

import dev.myriarch.delivery.promotion.hotfix.Hotfix;
import dev.myriarch.delivery.promotion.hotfix.HotfixSources;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import java.util.List;

/** The sources and files of revisions with hotfixes. */
public final class HotfixRevisionsPg {
    /** Unused files are deleted under this lock. */
    private static final String LOCK = "SELECT 1 AS found FROM gitops_status FOR UPDATE";

    private static final String ADD =
            "INSERT INTO hotfix_revisions (revision, sources, parents) VALUES (?, ?, ?) ON CONFLICT DO NOTHING";

    /** Each file is that of a source, so {@code kept_files} has its content. */
    private static final String KEEP =
            """
            INSERT INTO kept_revisions (revision, paths, hashes)
            SELECT ?, array_agg(path ORDER BY path), array_agg(decode(hash, 'hex') ORDER BY path)
            FROM unnest(?::text[], ?::text[]) AS file (path, hash) ON CONFLICT DO NOTHING
            """;

    /** Until the promotion is written, which a renamed fleet does under another name. */
    private static final String RESERVE =
            "UPDATE fleet_promotions SET kept = kept || ?::text WHERE hotfixes <> '{}' AND ? = ANY (kept)";

    private static final String SOURCES =
            """
            SELECT source FROM hotfix_revisions, unnest(sources) WITH ORDINALITY AS listed (source, position)
            WHERE revision = ? ORDER BY position
            """;

    private HotfixRevisionsPg() {}

    static void keep(
            Database database, String revision, HotfixSources sources, List<RepositoryFile> files) {
        List<String> paths = files.stream().map(RepositoryFile::path).toList();
        List<String> hashes = files.stream().map(file -> Sha256.hex(file.content())).toList();
        List<String> parents = sources.patches().stream().map(Hotfix.Patch::parent).toList();
        int _ =
                database.inTransaction(transaction -> {
                    transaction.list(LOCK, Jdbc.Binder.NONE, row -> row.integer("found"));
                    transaction.update(
                            ADD,
                            parameters ->
                                    parameters
                                            .text(revision)
                                            .texts(sources.revisions())
                                            .texts(parents));
                    transaction.update(
                            KEEP,
                            parameters -> parameters.text(revision).texts(paths).texts(hashes));
                    return transaction.update(
                            RESERVE,
                            parameters ->
                                    parameters.text(revision).text(sources.base().revision()));
                });
    }

    /** The promoted revision, then each hotfix; empty for a revision without hotfixes. */
    public static List<String> sources(Jdbc jdbc, String revision) {
        return jdbc.list(
                SOURCES, parameters -> parameters.text(revision), row -> row.text("source"));
    }
}
