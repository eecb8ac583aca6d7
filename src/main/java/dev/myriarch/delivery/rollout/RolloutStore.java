package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.backlog.QueueContent;
import dev.myriarch.delivery.rollout.backlog.UncheckedQueues;
import dev.myriarch.delivery.rollout.expectation.RolloutDeclarations;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The stored rollouts. Thread-safe. */
public interface RolloutStore {
    /**
     * Stores a new rollout with its waves and targets.
     *
     * @return false when the fleet has a live rollout of this kind; nothing is stored then
     */
    boolean create(Rollout rollout, List<RolloutTarget> targets);

    Optional<Rollout> find(RolloutId id);

    /** The live rollout of a fleet and kind. */
    Optional<Rollout> findLive(String fleet, RolloutKind kind);

    /** The live rollout of this kind of every fleet that has one. */
    Map<String, RolloutId> liveByFleet(RolloutKind kind);

    /** Every live rollout, the oldest first. */
    List<Rollout> live();

    /**
     * As {@link #live()}, for display in lists. It omits the largest fields: the waves' data flow,
     * and the analysis's {@code proven} and {@code notChecked}. Never pass the result to the
     * engine, which would store the analysis without them.
     */
    List<Rollout> liveBriefly();

    /** The live rollouts of one fleet, in the order of their kinds. */
    List<Rollout> live(String fleet);

    /**
     * The completed rollouts whose analysis goes on: recent ones, those with an open regression,
     * and those that soak.
     */
    List<Watched> watched(Instant now, Set<RolloutId> soaking);

    /**
     * @param round the stored time of its next round, which stands still after completion
     */
    record Watched(RolloutId id, int wave, Instant round) {}

    /** Completed rollouts with an open regression, the oldest first. */
    List<Rollout> regressed(Instant now);

    /**
     * The started targets whose agents report the change now, or are still offered it. Unless the
     * rollout {@linkplain RolloutStatus#isStopped has stopped}, only the failed ones.
     */
    ChangedHosts stillChanged(Rollout rollout);

    /**
     * The failed targets that {@code rollbackFailedAgents} offered their previous configuration,
     * and whose agents report it now.
     */
    ChangedHosts rolledBackAfterFailure(Rollout rollout);

    /**
     * @param hosts the names of up to ten, failed ones first
     */
    record ChangedHosts(int agents, int failed, List<String> hosts) {
        public ChangedHosts {
            hosts = List.copyOf(hosts);
        }
    }

    /** What the restarts of a rollout dropped from exporter queues; empty if nothing is known. */
    Optional<DroppedData> droppedByRestarts(RolloutId id);

    /** Empty if every agent that could lose queued data had reported before its restart. */
    Optional<UncheckedQueues> uncheckedQueues(RolloutId id);

    /**
     * @param hosts the names of up to ten
     * @param queues sums over the agents; the largest twenty
     */
    record DroppedData(int agents, List<String> hosts, List<QueueContent> queues) {
        public DroppedData {
            hosts = List.copyOf(hosts);
            queues = List.copyOf(queues);
        }
    }

    RolloutPage list(RolloutQuery query);

    /** Leaves out the same as {@link #liveBriefly}. */
    RolloutPage listBriefly(RolloutQuery query);

    /** The latest rollouts of these kinds in one fleet, the latest first. */
    List<Rollout> newest(String fleet, List<RolloutKind> kinds, int limit);

    /** Reads nothing of a rollout that cannot have any. */
    RolloutFailures failures(Rollout rollout);

    /** What changes for how many agents, the most common first. */
    RefChangePage changes(RolloutId id, int limit, int offset);

    /**
     * @param agents how many targets go from one to the other
     * @param example one of them
     */
    record RefChange(RolloutTarget.Refs refs, int agents, AgentId example) {}

    /** One page of changes and how many there are in all. */
    record RefChangePage(List<RefChange> items, long total) {
        public RefChangePage {
            items = List.copyOf(items);
        }
    }

    /** All targets by wave, host name and agent. */
    List<RolloutTarget> targets(RolloutId id);

    /** The same without their progress, which for a large fleet would not fit in memory. */
    List<RolloutTarget> outcomes(RolloutId id);

    TargetPage targets(RolloutId id, TargetQuery query);

    /** The agents of all targets that match, in the order of the query, regardless of its page. */
    List<AgentId> matching(RolloutId id, TargetQuery query);

    /** The targets of these agents, in no particular order. */
    List<RolloutTarget> targetsOf(RolloutId id, Collection<AgentId> agents);

    /**
     * The newest target of each of these agents in a rollout of this fleet and kind; none where it
     * has none. Other fleets that an agent was in meanwhile do not count, except that a rollout
     * completed there outdates a superseded one of this fleet. Their progress is left out.
     */
    Map<AgentId, LatestTarget> latestTargets(
            String fleet, RolloutKind kind, Collection<AgentId> agents);

    /**
     * Those of these agents, of any fleets, whose assigned configuration is a target of their
     * fleet's newest rollout, if that is neither finished nor rolling back.
     */
    Set<AgentId> inLiveConfigRollout(Collection<AgentId> agents);

    /**
     * The newest events first.
     *
     * @param before only events with a smaller number; {@link Long#MAX_VALUE} for all
     */
    List<NumberedEvent> events(RolloutId id, long before, int limit);

    /** Numbers grow with time. */
    record NumberedEvent(long number, RolloutEvent event) {}

    /**
     * A target and the rollout that it belongs to.
     *
     * @param isSkippedUnproven it was skipped, and no target of the rollout has succeeded
     */
    record LatestTarget(
            RolloutId rollout,
            RolloutStatus status,
            boolean isRevert,
            RolloutTarget target,
            boolean isSkippedUnproven) {
        public LatestTarget(RolloutId rollout, RolloutStatus status, RolloutTarget target) {
            this(rollout, status, false, target, false);
        }
    }

    /** One page of rollouts and how many match in all. */
    record RolloutPage(List<Rollout> items, long total) {
        public RolloutPage {
            items = List.copyOf(items);
        }
    }

    /** One page of targets and how many match in all. */
    record TargetPage(List<RolloutTarget> items, long total) {
        public TargetPage {
            items = List.copyOf(items);
        }
    }

    /**
     * The newest first; an empty list is no filter.
     *
     * @param after only what follows this one in the list; it does not change the total
     * @param limit 1 to 500
     * @param offset how many come before the page
     */
    record RolloutQuery(
            List<String> fleets,
            List<RolloutKind> kinds,
            List<RolloutStatus> statuses,
            Optional<UUID> after,
            int limit,
            int offset) {
        public RolloutQuery {
            fleets = List.copyOf(fleets);
            kinds = List.copyOf(kinds);
            statuses = List.copyOf(statuses);
            Pages.check(limit, offset);
        }
    }

    /** The order of targets; both end with the host name and the agent. */
    enum TargetSort {
        WAVE,
        /** Targets that change now first, finished ones last. */
        ACTIVITY
    }

    /**
     * @param limit 1 to 500
     * @param offset how many come before the page
     */
    record TargetQuery(
            Optional<AgentId> agent,
            Optional<Integer> wave,
            List<TargetStatus> statuses,
            TargetSort sort,
            int limit,
            int offset) {
        public TargetQuery {
            statuses = List.copyOf(statuses);
            Pages.check(limit, offset);
        }
    }

    /** Empty while no declaration holds for the rollout and no commit has corrected one. */
    Optional<RolloutDeclarations> declarations(RolloutId id);

    /** False if others than {@code expected} are stored. */
    boolean replaceDeclarations(
            RolloutId id, RolloutDeclarations expected, RolloutDeclarations next);

    /** It expires after 30 days. */
    void addConsent(String fleet, MaskingConsent consent);

    List<MaskingConsent> consents(String fleet, Instant now);

    /** The hashes of the commits that a rollout brings to its fleet. It need not be stored yet. */
    Set<String> commits(Rollout rollout);
}
