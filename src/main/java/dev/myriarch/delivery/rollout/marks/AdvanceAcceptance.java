package dev.myriarch.delivery.rollout.marks;

import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import java.util.List;

/**
 * Accepts the findings of a commit in a fleet that has yet to show them. A rollout that brings the
 * commit starts with them as accepted findings, so it pauses only for a much larger deviation.
 * Thread-safe.
 */
public interface AdvanceAcceptance {
    /**
     * Only findings about volume, pipelines and contents follow from the change; any other depends
     * on the fleet.
     */
    static boolean appliesTo(CheckFinding finding) {
        return finding.subject().code().isEffect()
                && finding.severity() != CheckFinding.Severity.FAIL
                && !finding.subject().equals(Analysis.WHOLE_VOLUME);
    }

    /**
     * Repeating a call changes nothing. The caller checks the permission for the fleet.
     *
     * @param commit the full hash
     * @param findings of an earlier stage; those without {@link #appliesTo} are ignored
     * @param by reference of the principal
     */
    void accept(String commit, String fleet, List<CheckFinding> findings, String by, String reason);
}
