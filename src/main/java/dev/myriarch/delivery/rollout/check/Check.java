package dev.myriarch.delivery.rollout.check;

import java.util.List;

/** A judge of a change: the data flow analysis, a Prometheus query, or the pipelines' errors. */
public interface Check {
    CheckResult result();

    /** Open findings before accepted ones, the most severe first. */
    List<CheckFinding> findings();
}
