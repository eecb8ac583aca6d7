package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.analysis.Analyzer;
import dev.myriarch.delivery.rollout.analysis.RoundInput;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.delivery.rollout.decision.Estimate.TargetGroup;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.delivery.rollout.policy.StartTimes;
import dev.myriarch.delivery.rollout.policy.StartTimes.StartTime;
import dev.myriarch.delivery.rollout.policy.Zones;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.lib.base.GoDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Lets a rollout run on a clock of its own, wave by wave and round by round, with the rules of the
 * engine for when agents may start. Its work grows with the number of time zones, not of agents.
 */
public final class Forecast {
    /** Rounds of a wave that are looked at one by one; of more, several are taken as one. */
    private static final int MOST_ROUNDS = 500;

    private final Rollout rollout;
    private final PolicySnapshot policy;
    private final List<TargetView> targets;
    private final List<Freeze> freezes;

    /** The longest time that the data flow check adds to a wave. */
    private final Duration dataFlowWait;

    /** Until the first host is judged; zero if there is no such check, or a host has started. */
    private final Duration trial;

    private Forecast(RolloutView view) {
        this.rollout = view.rollout();
        this.policy = view.policy();
        this.targets = view.targets();
        this.freezes = DecisionContext.freezes(rollout, policy);
        Duration interval =
                DataFlowNotes.interval(rollout)
                        .filter(_ -> view.checksDataFlow())
                        .orElse(Duration.ZERO);
        this.dataFlowWait = interval.multipliedBy(Analyzer.DELAY_INTERVALS);
        boolean hasStarted =
                rollout.counts().inProgress() + rollout.counts().of(TargetStatus.SUCCEEDED) > 0;
        this.trial = hasStarted ? Duration.ZERO : interval.multipliedBy(Analyzer.TRIAL_INTERVALS);
    }

    /** Whether {@link #of} needs to know in which time zones the agents are. */
    public static boolean needsZones(PolicySnapshot policy) {
        return !policy.windows().windows().isEmpty()
                || !policy.gates().freezes().isEmpty()
                || policy.gates().siteLimit().isPresent();
    }

    /**
     * Empty for a rollout that is over.
     *
     * @param view as for a tick: with the targets that are under way
     * @param waiting every target that was not started
     */
    public static Optional<Estimate> of(RolloutView view, List<TargetGroup> waiting, Instant now) {
        return switch (view.rollout().state().status()) {
            case PENDING, RUNNING, WAITING_APPROVAL ->
                    Optional.of(new Forecast(view).estimate(waiting, now));
            case PAUSED, FAILED ->
                    Optional.of(unknown("an operator has to decide how to continue"));
            case ROLLING_BACK -> Optional.of(unknown("agents are being rolled back"));
            case COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED -> Optional.empty();
        };
    }

    /** The groups of a rollout whose agents may all start at any time. */
    public static List<TargetGroup> anywhere(Rollout rollout) {
        List<TargetGroup> groups = new ArrayList<>();
        for (int wave = 0; wave < rollout.waves().size(); wave++) {
            TargetCounts counts = rollout.waves().get(wave).counts();
            int agents = counts.of(TargetStatus.PENDING) + counts.of(TargetStatus.WAITING_WINDOW);
            if (agents > 0) {
                groups.add(new TargetGroup(wave, "", agents, agents));
            }
        }
        return groups;
    }

    private static Estimate unknown(String because) {
        return new Estimate(Optional.empty(), Optional.empty(), because);
    }

    private Estimate estimate(List<TargetGroup> waiting, Instant now) {
        PolicySnapshot.Timing timing = policy.timing();
        Optional<Instant> earliest = end(waiting, now, timing.healthWait(), false);
        if (earliest.isEmpty()) {
            return unknown("some agents have no upcoming window");
        }
        long approvals = approvals();
        Optional<Instant> latest =
                approvals > 0
                        ? Optional.empty()
                        : end(waiting, now, timing.applyTimeout().plus(timing.healthWait()), true);
        return new Estimate(earliest, latest, because(approvals));
    }

    /** The approval of a wave without agents is due at the next one that has some. */
    private long approvals() {
        long approvals = 0;
        boolean isDue = false;
        for (Rollout.Wave wave : rollout.waves()) {
            isDue |= wave.requireApproval();
            if (wave.status() == WaveStatus.WAITING_APPROVAL
                    || (wave.status() == WaveStatus.PENDING && isDue)) {
                approvals++;
            }
            isDue &= wave.status() == WaveStatus.SKIPPED;
        }
        return approvals;
    }

    private String because(long approvals) {
        List<String> reasons = new ArrayList<>();
        if (approvals > 0) {
            reasons.add(
                    approvals == 1
                            ? "1 wave requires approval"
                            : approvals + " waves require approval");
            DataFlowNotes.whyUnchecked(rollout).ifPresent(reasons::add);
        }
        reasons.add(
                policy.maxConcurrent() == 0
                        ? "all agents in a wave change at once"
                        : "agents change " + policy.maxConcurrent() + " at a time");
        reasons.add(
                "each has to stay healthy for " + GoDuration.format(policy.timing().healthWait()));
        if (policy.waves().stream().anyMatch(wave -> !wave.checks().isEmpty())) {
            reasons.add("checks have to pass");
        }
        if (!policy.windows().windows().isEmpty()) {
            reasons.add("they only start during their windows");
        }
        return String.join(", ", reasons);
    }

    /**
     * @param each what an agent takes
     * @param isSlow whether agents that run now have just begun, and some are offline
     */
    private Optional<Instant> end(
            List<TargetGroup> waiting, Instant now, Duration each, boolean isSlow) {
        Optional<Instant> at = Optional.of(now);
        int first = waiting.stream().mapToInt(TargetGroup::wave).min().orElse(-1);
        for (int wave = 0; wave < rollout.waves().size() && at.isPresent(); wave++) {
            int index = wave;
            List<TargetGroup> groups =
                    waiting.stream().filter(group -> group.wave() == index).toList();
            int running = isSlow ? rollout.waves().get(wave).counts().inProgress() : 0;
            Instant begin = at.get();
            at = new Rounds(groups, each, isSlow).end(begin, running);
            if (wave == first && trial.isPositive()) {
                at = at.map(end -> withTrial(groups, begin, end, isSlow));
            }
            if (!isSlow) {
                Instant proven = provenAt(wave, now);
                at = at.map(end -> later(end, proven));
            } else if (!groups.isEmpty()) {
                Instant skipped = begin.plus(policy.timing().offlineGracePeriod());
                at = at.map(end -> later(end, skipped));
            }
            Duration checked = checked(wave, isSlow);
            at = at.map(end -> end.plus(checked));
        }
        return at;
    }

    /** The end of the first wave, whose other agents wait for the judgement of one host. */
    private Instant withTrial(
            List<TargetGroup> groups, Instant begin, Instant end, boolean isSlow) {
        boolean othersWait =
                AnalysisRounds.mode(rollout) == RoundInput.Mode.ONE_FIRST
                        && groups.stream().mapToInt(TargetGroup::agents).sum() > 1;
        PolicySnapshot.Timing timing = policy.timing();
        if (isSlow) {
            return othersWait ? end.plus(timing.applyTimeout()).plus(dataFlowWait) : end;
        }
        return later(end, begin.plus(trial).plus(othersWait ? timing.healthWait() : Duration.ZERO));
    }

    /** How long the checks of a wave take when they pass, at once or only at the timeout. */
    private Duration checked(int index, boolean isSlow) {
        Rollout.Wave wave = rollout.waves().get(index);
        boolean isAhead =
                switch (wave.status()) {
                    case PENDING, WAITING_APPROVAL, RUNNING -> true;
                    case COMPLETED, FAILED, SKIPPED -> false;
                };
        Duration least = isAhead && isSlow ? dataFlowWait : Duration.ZERO;
        return policy.waves().get(index).checks().stream()
                .filter(_ -> isAhead)
                .map(check ->
                        isSlow
                                ? check.timeout()
                                : check.interval().multipliedBy(check.passes() - 1L))
                .max(Duration::compareTo)
                .filter(longest -> longest.compareTo(least) > 0)
                .orElse(least);
    }

    /** When those of a wave that are under way have stayed healthy for long enough. */
    private Instant provenAt(int wave, Instant now) {
        return targets.stream()
                .map(TargetView::target)
                .filter(target -> target.wave() == wave && target.state().status().isRunning())
                .map(target -> target.state().verifiedAt().orElse(now))
                .map(since -> since.plus(policy.timing().healthWait()))
                .reduce(now, Forecast::later);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** One wave. Confined to one forecast. */
    private final class Rounds {
        private final List<TargetGroup> groups;
        private final Duration each;
        private final boolean isSlow;
        private final int[] left;

        Rounds(List<TargetGroup> groups, Duration each, boolean isSlow) {
            this.groups = groups;
            this.isSlow = isSlow;
            this.each = each;
            this.left = groups.stream().mapToInt(TargetGroup::agents).toArray();
        }

        Optional<Instant> end(Instant begin, int running) {
            int slots = policy.maxConcurrent() == 0 ? Integer.MAX_VALUE : policy.maxConcurrent();
            long rounds = (sum() + (long) running + slots - 1) / slots;
            int step = Math.toIntExact(Math.max(1, rounds / MOST_ROUNDS));
            int free = Math.max(0, slots - running);
            Instant at = running > 0 ? begin.plus(each) : begin;
            if (running > 0) {
                take(begin, free);
            }
            while (sum() > 0) {
                if (take(at, (int) Math.min(Integer.MAX_VALUE, (long) slots * step))) {
                    at = at.plus(each.multipliedBy(step));
                } else {
                    Optional<Instant> next = next(at);
                    if (next.isEmpty()) {
                        return Optional.empty();
                    }
                    at = next.get();
                }
            }
            Duration turns = each.multipliedBy(turnsOfSite());
            Instant last = (isSlow ? at : begin).plus(turns);
            return Optional.of(later(last, at));
        }

        private int sum() {
            int sum = 0;
            for (int agents : left) {
                sum += agents;
            }
            return sum;
        }

        /** Starts as many as there are slots; false when none may start now. */
        private boolean take(Instant at, int slots) {
            int free = slots;
            for (int index = 0; index < left.length && free > 0; index++) {
                if (left[index] > 0 && startTime(groups.get(index), at).obstacle().isEmpty()) {
                    int taken = Math.min(free, left[index]);
                    left[index] -= taken;
                    free -= taken;
                }
            }
            return free < slots;
        }

        /** The next time at which one of the remaining agents may start. */
        private Optional<Instant> next(Instant at) {
            return IntStream.range(0, left.length)
                    .filter(index -> left[index] > 0)
                    .mapToObj(index -> startTime(groups.get(index), at).next())
                    .flatMap(Optional::stream)
                    .min(Instant::compareTo);
        }

        private StartTime startTime(TargetGroup group, Instant at) {
            PolicySnapshot.Windows windows = policy.windows();
            return StartTimes.ofAgent(
                    windows.windows(),
                    freezes,
                    Zones.of(group.timezone(), windows.defaultTimezone()),
                    at);
        }

        /** How often the largest site has to take its turn. */
        private long turnsOfSite() {
            long most = groups.stream().mapToLong(TargetGroup::largestSite).max().orElse(0);
            return policy.gates()
                    .siteLimit()
                    .map(limit -> (most + limit.limit() - 1) / limit.limit())
                    .orElse(0L);
        }
    }
}
