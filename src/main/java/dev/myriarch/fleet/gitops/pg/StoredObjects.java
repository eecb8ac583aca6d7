package dev.myriarch.fleet.gitops.pg;

import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.db.Jdbc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The table {@code gitops_objects}. */
final class StoredObjects {
    private static final String LIST =
            "SELECT kind, name, content_hash, file, line FROM gitops_objects";
    private static final String DELETE = "DELETE FROM gitops_objects WHERE kind = ? AND name = ?";
    private static final String UPSERT =
            """
            INSERT INTO gitops_objects (kind, name, content_hash, content, file, line, revision)
            VALUES (?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (kind, name) DO UPDATE
            SET content_hash = excluded.content_hash, content = excluded.content,
                file = excluded.file, line = excluded.line, revision = excluded.revision
            """;

    private StoredObjects() {}

    private record Key(String kind, String name) {
        String text() {
            return kind + "/" + name;
        }
    }

    /** What a row has to say of an object; {@code revision} tells when it last did not. */
    private record Stored(String hash, String file, int line) {
        static Stored of(ObjectMeta meta) {
            return new Stored(meta.contentHash(), meta.origin().file(), meta.origin().line());
        }
    }

    /** Returns the keys of what is new, gone or changed, sorted. */
    static List<String> replace(Jdbc jdbc, Snapshot snapshot) {
        Map<Key, Stored> gone = stored(jdbc);
        TreeSet<String> changed = new TreeSet<>();
        List<Jdbc.Binder> upserts = new ArrayList<>();
        for (RepositoryObject object : snapshot.objects()) {
            ObjectMeta meta = object.meta();
            if (meta.kind() == ObjectKind.SAMPLE_AGENT) {
                continue;
            }
            Stored before = gone.remove(new Key(meta.kind().text(), meta.name()));
            if (before == null || !before.hash().equals(meta.contentHash())) {
                changed.add(meta.key());
            }
            if (!Stored.of(meta).equals(before)) {
                upserts.add(upsert(meta, snapshot.revision()));
            }
        }
        gone.keySet().forEach(key -> changed.add(key.text()));
        jdbc.batch(
                DELETE,
                gone.keySet().stream()
                        .<Jdbc.Binder>map(
                                key -> parameters -> parameters.text(key.kind()).text(key.name()))
                        .toList());
        jdbc.batch(UPSERT, upserts);
        return List.copyOf(changed);
    }

    private static Map<Key, Stored> stored(Jdbc jdbc) {
        Map<Key, Stored> objects = new HashMap<>();
        jdbc.list(
                        LIST,
                        Jdbc.Binder.NONE,
                        row ->
                                Map.entry(
                                        new Key(row.text("kind"), row.text("name")),
                                        new Stored(
                                                row.text("content_hash"),
                                                row.text("file"),
                                                row.integer("line"))))
                .forEach(entry -> objects.put(entry.getKey(), entry.getValue()));
        return objects;
    }

    private static Jdbc.Binder upsert(ObjectMeta meta, String revision) {
        return parameters ->
                parameters
                        .text(meta.kind().text())
                        .text(meta.name())
                        .text(meta.contentHash())
                        .json(StorableJson.write(meta.content()))
                        .text(meta.origin().file())
                        .integer(meta.origin().line())
                        .text(revision);
    }
}
