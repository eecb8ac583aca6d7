package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.contents.ContentDamage;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.lib.base.names.ContentCheck;
import java.util.Optional;

/**
 * What a rule asks the {@link ControlGroup}. The group answers equal questions once in a round, so
 * a record must hold everything that its answer depends on.
 */
sealed interface PeerQuestion {
    /** A period in half intervals. The agents of a wave report at nearly the same times. */
    record Window(long from, long to) {}

    /** Whether a peer newly loses a comparable part of the {@code percent} that the agent loses. */
    record Loses(SeriesKey metric, Window period, Optional<Window> baseline, long percent)
            implements PeerQuestion {}

    /** The same, and whether its backend may have answered with the agent's rejection. */
    record LosesWithError(Loses loss, String rejection) implements PeerQuestion {}

    /** Whether a peer that lost at least {@code percent} then loses nothing now. */
    record LossEnded(SeriesKey metric, Window then, Window now, long percent)
            implements PeerQuestion {}

    /** Whether a share of a peer's logs has moved by half of the agent's {@code percent}. */
    record ContentShifts(
            ContentDamage damage,
            ContentCheck check,
            boolean has,
            Window before,
            Window after,
            long percent)
            implements PeerQuestion {}

    record QueueGrows(SeriesKey metric, Window period, int steps) implements PeerQuestion {}

    /** Whether a peer logs the message with this {@code FlowBaseline.key}. */
    record Logs(int message) implements PeerQuestion {}

    /** Whether any process of a peer ended at this age. */
    record ProcessEnded(long intervals) implements PeerQuestion {}

    /** Whether a peer restarted this long after its own change. */
    record RestartsAfterChange(long intervals) implements PeerQuestion {}

    record RestartsSince(long epochSecond) implements PeerQuestion {}

    record SilentSince(long epochSecond) implements PeerQuestion {}

    /** By which factor a series changed between two periods. */
    record Factor(SeriesKey metric, Window before, Window after, boolean isFall)
            implements PeerQuestion {}

    record FactorWithoutBursts(Factor factor) implements PeerQuestion {}

    /** The factor since the agent last had its {@code normal} level. */
    record FactorSince(Factor factor, Window normal) implements PeerQuestion {}

    record Mean(SeriesKey metric, Window period) implements PeerQuestion {}

    /** A question to the peers that got the change at another time than {@code changedAt}. */
    record ChangedApart(long changedAt, PeerQuestion question) implements PeerQuestion {}
}
