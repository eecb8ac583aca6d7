package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.List;
import java.util.Locale;

/** How a sync of the past ended. */
public enum SyncResult implements LowerCaseEnum {
    APPLIED,
    UNCHANGED,
    INVALID,
    /** Valid, but it waits for a confirmation or an approval. */
    HELD_BACK,
    /** The repository could not be read, or the sync did not come to an end. */
    ERROR;

    public static SyncResult of(String text) {
        // A replica of an older version writes "failed" while both run.
        return text.equals("failed") ? ERROR : valueOf(text.toUpperCase(Locale.ROOT));
    }

    /** Of a revision that was not applied for these issues. */
    public static SyncResult refused(List<Issue> issues) {
        return issues.stream().anyMatch(GitopsStatus::isHold) ? HELD_BACK : INVALID;
    }
}
