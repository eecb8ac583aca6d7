package dev.myriarch.delivery.rollout.check;

import java.util.List;

/** A judge of a change: the data flow analysis, a Prometheus query, or the pipelines' errors. */
public interface Check {
    CheckResult result();

    /** Open findings before accepted ones, the most severe first. */
    List<CheckFinding> findings();

    static Check of(CheckResult result, List<CheckFinding> findings) {
        record Stated(CheckResult result, List<CheckFinding> findings) implements Check {}

        return new Stated(result, findings);
    }
}
