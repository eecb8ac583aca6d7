package dev.myriarch.fleet.gitops.git;

import dev.myriarch.fleet.gitops.model.LineEdit;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.diff.EditList;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.treewalk.TreeWalk;

/** Finds the lines that a commit changes in a file, with the algorithm of Git's merges. */
final class GitLineEdits {
    private static final int MAX_FILE_BYTES = 256 << 10;
    private static final int MAX_EDITS = 50;

    private GitLineEdits() {}

    /**
     * @param walk of the trees before and after the commit, at the file
     * @return empty for a file that is added, deleted, binary or beyond the limits
     */
    static Optional<List<LineEdit>> of(TreeWalk walk) throws IOException {
        Optional<RawText> before = text(walk, 0);
        Optional<RawText> after = text(walk, 1);
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.empty();
        }
        var algorithm = new HistogramDiff();
        // The fallback for many equal lines takes quadratic time. Without it they are one edit.
        algorithm.setFallbackAlgorithm(null);
        EditList edits = algorithm.diff(RawTextComparator.DEFAULT, before.get(), after.get());
        if (edits.size() > MAX_EDITS) {
            return Optional.empty();
        }
        return Optional.of(
                edits.stream()
                        .map(each ->
                                new LineEdit(
                                        new LineEdit.Lines(each.getBeginA(), each.getEndA()),
                                        new LineEdit.Lines(each.getBeginB(), each.getEndB())))
                        .toList());
    }

    private static Optional<RawText> text(TreeWalk walk, int tree) throws IOException {
        if ((walk.getRawMode(tree) & FileMode.TYPE_MASK) != FileMode.TYPE_FILE
                || !walk.getObjectReader().has(walk.getObjectId(tree))
                || walk.getObjectReader().getObjectSize(walk.getObjectId(tree), Constants.OBJ_BLOB)
                        > MAX_FILE_BYTES) {
            return Optional.empty();
        }
        ObjectLoader file = walk.getObjectReader().open(walk.getObjectId(tree), Constants.OBJ_BLOB);
        return Optional.of(file.getCachedBytes(MAX_FILE_BYTES))
                .filter(bytes -> !RawText.isBinary(bytes))
                .map(RawText::new);
    }
}
