package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.db.Jdbc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/** The table {@code gitops_files}. */
final class StoredFiles {
    private static final String LIST =
            "SELECT path, encode(sha256(body), 'hex') AS hash FROM gitops_files";
    private static final String DELETE = "DELETE FROM gitops_files WHERE path = ?";
    private static final String UPSERT =
            """
            INSERT INTO gitops_files (path, body) VALUES (?, ?)
            ON CONFLICT (path) DO UPDATE SET body = excluded.body
            """;

    /** Files may have 4 MiB each, so one round trip takes a few only. */
    private static final int BATCH = 16;

    private StoredFiles() {}

    /** Writes what is new, gone or changed: most revisions change a few files of many. */
    static void replace(Jdbc jdbc, List<RepositoryFile> files) {
        Map<String, String> gone = stored(jdbc);
        List<RepositoryFile> changed = new ArrayList<>();
        for (RepositoryFile file : files) {
            if (!Sha256.hex(file.content()).equals(gone.remove(file.path()))) {
                changed.add(file);
            }
        }
        jdbc.batch(
                DELETE,
                gone.keySet().stream()
                        .<Jdbc.Binder>map(path -> parameters -> parameters.text(path))
                        .toList());
        changed.stream()
                .<Jdbc.Binder>map(
                        file -> parameters -> parameters.text(file.path()).bytes(file.content()))
                .gather(Gatherers.windowFixed(BATCH))
                .forEach(batch -> jdbc.batch(UPSERT, batch));
    }

    private static Map<String, String> stored(Jdbc jdbc) {
        Map<String, String> hashes = new HashMap<>();
        jdbc.list(LIST, Jdbc.Binder.NONE, row -> Map.entry(row.text("path"), row.text("hash")))
                .forEach(entry -> hashes.put(entry.getKey(), entry.getValue()));
        return hashes;
    }
}
