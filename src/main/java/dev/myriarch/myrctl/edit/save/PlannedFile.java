package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.myrctl.repo.RepositoryFiles;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A file of a save. An empty array stands for a file that does not exist.
 *
 * @param base what the diff starts from: the file on disk, or in the last commit
 * @param disk what has to be on disk when it is written
 */
record PlannedFile(String path, Kind kind, byte[] base, byte[] disk, byte[] content) {
    static final byte[] ABSENT = new byte[0];

    enum Kind {
        EDIT,
        EFFECT,
        TEST,
        GOLDEN,
        UNCOMMITTED
    }

    static PlannedFile created(String path, Kind kind, String text) {
        return new PlannedFile(path, kind, ABSENT, ABSENT, text.getBytes(StandardCharsets.UTF_8));
    }

    PageObject view() {
        return new PageObject()
                .with("path", path)
                .with("kind", kind.name().toLowerCase(Locale.ROOT))
                .with("isNew", Value.of(base.length == 0))
                .with("diff", LineDiff.hunks(text(base), text(content)));
    }

    private String text(byte[] bytes) {
        return RepositoryFiles.text(new RepositoryFile(path, bytes)).orElse("");
    }
}
