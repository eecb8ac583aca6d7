package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.lib.base.Value;
import java.util.List;

/** An edit or a save that changed nothing, with the reason for the user. */
public final class EditRejectedException extends RuntimeException {
    private final List<Issue> issues;

    public EditRejectedException(String message) {
        super(message);
        this.issues = List.of();
    }

    /**
     * @param errors at least one
     */
    EditRejectedException(List<Issue> errors) {
        super(located(errors.getFirst()));
        this.issues = List.copyOf(errors);
    }

    private static String located(Issue issue) {
        String place = issue.file() + (issue.line() > 0 ? ":" + issue.line() : "");
        return place.isEmpty() ? issue.message() : place + ": " + issue.message();
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** The validation errors, with their lines in the rejected text. */
    public Value problems() {
        return DraftView.problems(issues);
    }
}
