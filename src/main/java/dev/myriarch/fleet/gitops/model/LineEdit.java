package dev.myriarch.fleet.gitops.model;

import java.util.List;

/**
 * Adjacent lines of a file that a commit replaces. Pure.
 *
 * @param before in the file before the commit
 * @param after in the file after it
 */
public record LineEdit(Lines before, Lines after) {
    /** Stands for the edits of a file that was not compared. */
    static final LineEdit WHOLE_FILE = new LineEdit(Lines.ALL, Lines.ALL);

    /** Counted from 0, without {@code end}. An empty range is the position between two lines. */
    public record Lines(int begin, int end) {
        private static final Lines ALL = new Lines(0, Integer.MAX_VALUE);

        /** Git merges two edits only if an unchanged line separates them. */
        boolean conflictWith(LineEdit edit) {
            return edit.before.begin <= end && begin <= edit.before.end;
        }

        /**
         * Where these lines are after a commit. They grow by each edit that conflicts with them.
         *
         * @param edits in the order of the file
         */
        Lines after(List<LineEdit> edits) {
            if (equals(ALL) || edits.contains(WHOLE_FILE)) {
                return ALL;
            }
            int first = begin;
            int last = end;
            for (LineEdit edit : edits) {
                int shift = edit.after.end - edit.before.end;
                if (edit.before.end < begin) {
                    first = begin + shift;
                } else if (edit.before.begin <= begin) {
                    first = edit.after.begin;
                }
                if (edit.before.begin <= end) {
                    last = Math.max(end + shift, edit.after.end);
                }
            }
            return new Lines(first, last);
        }
    }
}
