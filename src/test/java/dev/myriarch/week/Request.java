package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.Optional;

/**
 * What an operator's command asks of one fleet.
 *
 * @param plan the {@code ActionPlan} that the server showed just before; without fields if the
 *     command has none
 * @param commit the one that {@code myrctl commit} names
 * @param isAdvised whether the operator follows the next step
 */
record Request(
        Kind kind, FleetId fleet, Value plan, Optional<GitBranch.Entry> commit, boolean isAdvised) {
    enum Kind {
        REVERT,
        ROLLBACK,
        UNPIN,
        PROMOTION,
        HOTFIX,
        ACCEPT,
        OVERRIDE_BACKLOG,
        OVERRIDE_FREEZE,
        PAUSE,
        RESUME,
        RETRY,
        ABORT,
        OTHER
    }

    boolean takesBack() {
        return kind == Kind.REVERT || kind == Kind.ROLLBACK;
    }

    boolean accepts() {
        return kind == Kind.ACCEPT || kind == Kind.RESUME;
    }

    boolean skipsSoak() {
        return kind == Kind.PROMOTION || kind == Kind.HOTFIX;
    }

    /** What the week's own model renders for the revision that the plan names. */
    Optional<Settings> target(GitBranch git) {
        String revision = text(plan, "to");
        return revision.isEmpty()
                ? Optional.empty()
                : Optional.of(git.tree(revision).settings(fleet));
    }
}
