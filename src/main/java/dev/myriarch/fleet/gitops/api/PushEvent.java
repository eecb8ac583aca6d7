package dev.myriarch.fleet.gitops.api;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.json.JsonObject;
import java.util.Optional;

/**
 * The branch and commit in the body of a push webhook. GitHub, GitLab, Gitea and Forgejo use the
 * same fields; any other body leaves both empty and still triggers a sync.
 *
 * @param branch the branch that was pushed to; empty if unknown
 * @param commit its new head; empty if unknown, or if the branch was deleted
 */
record PushEvent(Optional<String> branch, Optional<String> commit) {
    private static final String BRANCH = "refs/heads/";

    /** Such as a tag: it says which branch it is about, and that is none. */
    private static final String NO_BRANCH = "";

    static PushEvent read(byte[] body) {
        try {
            JsonObject json = JsonObject.readRequest(body);
            Optional<String> branch =
                    json.optionalText("ref")
                            .map(ref ->
                                    ref.startsWith(BRANCH)
                                            ? ref.substring(BRANCH.length())
                                            : NO_BRANCH);
            return new PushEvent(
                    branch,
                    json.optionalText("after")
                            .filter(commit -> commit.matches("[0-9a-f]{40}|[0-9a-f]{64}"))
                            .filter(commit -> !commit.matches("0+")));
        } catch (MyriarchException noJson) {
            return new PushEvent(Optional.empty(), Optional.empty());
        }
    }
}
