package dev.myriarch.delivery.rollout.analysis.series;

import dev.myriarch.fleet.dataflow.FlowSample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Reads the unplanned restarts of a collector from its reports. Pure. */
public final class UnplannedRestarts {
    /** One restart is a reboot, or an operator. */
    public static final int MIN_LOOP = 2;

    /** Restarts within this many intervals are a crash loop. */
    public static final int LOOP_INTERVALS = 20;

    private UnplannedRestarts() {}

    /** This excuses every later crash, so it takes more restarts than a finding does. */
    public static boolean isChronic(List<FlowSample> history, Duration interval, Instant now) {
        return since(history, now.minus(interval.multipliedBy(LOOP_INTERVALS))).size()
                > MIN_LOOP + 1;
    }

    /** The starts of all processes but the first, unless the server has caused them. */
    public static List<Instant> since(List<FlowSample> history, Instant since) {
        return history.stream()
                .filter(each -> !each.isStartPlanned())
                .map(FlowSample::processStart)
                .distinct()
                .filter(each -> !each.equals(history.getFirst().processStart()))
                .filter(since::isBefore)
                .toList();
    }
}
