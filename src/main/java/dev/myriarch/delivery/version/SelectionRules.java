package dev.myriarch.delivery.version;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.audit.AuditAction;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What becomes of a version that somebody chose when Git changes: the latest explicit wish wins,
 * and nothing goes back to an older version by surprise. The first rule that matches counts.
 */
public final class SelectionRules {
    private SelectionRules() {}

    /** What a revision makes of a choice. */
    public sealed interface Verdict {
        /** It stays as it is, also when it was invalid before. */
        record Keep() implements Verdict {}

        /**
         * It is deleted.
         *
         * @param reason for people
         */
        record End(AuditAction action, String reason) implements Verdict {}

        /**
         * It stays and counts no more, and neither does Git, until somebody decides.
         *
         * @param reason for people
         */
        record Invalidate(String reason) implements Verdict {}
    }

    /**
     * @param fleet as the active revision has it; empty when it is gone
     */
    public static Verdict judge(Optional<Fleet> fleet, VersionSelection selection) {
        if (fleet.isEmpty()) {
            return new Verdict.End(AuditAction.REMOVE_VERSION, "the fleet was removed from Git");
        }
        Optional<SemanticVersion> git = fleet.get().collector().version();
        if (!git.equals(selection.gitTarget())) {
            return new Verdict.End(
                    AuditAction.SUPERSEDE_VERSION,
                    "Git changed the target from %s to %s"
                            .formatted(words(selection.gitTarget()), words(git)));
        }
        Fleet.Updates updates = fleet.get().updates();
        if (!updates.selection().enabled() || updates.executor() == Fleet.UpdateExecutor.NONE) {
            return new Verdict.End(
                    AuditAction.SUPERSEDE_VERSION, "Git no longer lets the UI choose the version");
        }
        return selection.invalid().isPresent() || updates.selection().allows(selection.version())
                ? new Verdict.Keep()
                : new Verdict.Invalidate(
                        "%s is not among the versions that Git now allows: %s"
                                .formatted(selection.version(), frame(updates.selection())));
    }

    private static String words(Optional<SemanticVersion> version) {
        return version.map(SemanticVersion::toString).orElse("none");
    }

    /** The versions that may be chosen, for people. */
    public static String frame(Fleet.Selection selection) {
        return selection
                .range()
                .map(Object::toString)
                .orElseGet(() ->
                        selection.versions().stream()
                                .map(SemanticVersion::toString)
                                .collect(Collectors.joining(", ")));
    }
}
