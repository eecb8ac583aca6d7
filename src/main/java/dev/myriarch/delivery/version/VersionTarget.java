package dev.myriarch.delivery.version;

import dev.myriarch.delivery.version.SelectionRules.Verdict;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Objects;
import java.util.Optional;

/**
 * The collector version that a fleet is to have. Whoever needs to know it asks here: nothing else
 * puts Git and the choice in the UI together.
 *
 * @param version empty when versions are not managed, or the choice is suspended
 * @param selection the choice that counts, or that is suspended
 */
public record VersionTarget(
        Source source, Optional<SemanticVersion> version, Optional<VersionSelection> selection) {
    public VersionTarget {
        Objects.requireNonNull(source, "source");
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(selection, "selection");
    }

    /** Who chose the version. */
    public enum Source implements LowerCaseEnum {
        GIT,
        /** Somebody chose it in the UI, inside the frame that Git sets. */
        UI,
        /** Git no longer allows what was chosen: nothing changes until somebody decides. */
        HOLD,
        /** Versions are not managed. */
        NONE
    }

    /**
     * Right also before the leader has written down what the revision makes of the choice.
     *
     * @param fleet as the active revision has it
     */
    public static VersionTarget resolve(Fleet fleet, Optional<VersionSelection> selection) {
        if (selection.isEmpty()) {
            return git(fleet);
        }
        return switch (SelectionRules.judge(Optional.of(fleet), selection.get())) {
            case Verdict.End _ -> git(fleet);
            case Verdict.Invalidate _ -> hold(selection);
            case Verdict.Keep _ ->
                    selection.get().invalid().isPresent()
                            ? hold(selection)
                            : new VersionTarget(
                                    Source.UI, selection.map(VersionSelection::version), selection);
        };
    }

    private static VersionTarget git(Fleet fleet) {
        Optional<SemanticVersion> version = fleet.collector().version();
        return new VersionTarget(
                version.isPresent() ? Source.GIT : Source.NONE, version, Optional.empty());
    }

    private static VersionTarget hold(Optional<VersionSelection> selection) {
        return new VersionTarget(Source.HOLD, Optional.empty(), selection);
    }
}
