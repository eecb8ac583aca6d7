package dev.myriarch.delivery.preview;

import dev.myriarch.delivery.preview.Preview.PlannedRollout;
import dev.myriarch.delivery.preview.Preview.PlannedWave;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.RolloutTarget.Refs;
import dev.myriarch.delivery.rollout.controller.Canaries;
import dev.myriarch.delivery.rollout.controller.Forecast;
import dev.myriarch.delivery.rollout.controller.HoldGuard;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Asks the planner of rollouts what it would do for a fleet, if the agents were assigned already.
 * Pure.
 *
 * @param changes what agents go from and to, the most common first
 * @param atOnce how many of them get it without the rollout
 */
record FleetRollout(List<RefChange> changes, int atOnce, Optional<PlannedRollout> rollout) {
    /**
     * What the planner is told of the fleet.
     *
     * @param live the rollout that is under way, without its targets
     * @param stopped as in {@link FleetView}
     */
    record Situation(
            String fleet,
            FleetView.Goal goal,
            Optional<RolloutView> live,
            RolloutView.Surroundings surroundings,
            RolloutId nextId,
            Set<AgentId> stopped,
            Canaries canaries,
            HoldGuard holds) {
        Situation withoutLive() {
            return new Situation(
                    fleet, goal, Optional.empty(), surroundings, nextId, stopped, canaries, holds);
        }
    }

    /**
     * @param touched what the agents are to have, by agent
     * @param due those of them that would be {@link AgentView.Restore#DUE}
     * @param present the same agents as they are
     */
    static FleetRollout of(
            Situation situation,
            Map<AgentId, AssignmentChange> touched,
            Set<AgentId> due,
            List<Candidate> present,
            Instant now) {
        List<Candidate> then = new ArrayList<>();
        Map<Refs, List<AgentId>> groups = new LinkedHashMap<>();
        for (Candidate candidate : present) {
            AssignmentChange change = touched.get(candidate.agent().id());
            if (change == null) {
                continue;
            }
            if (change.desired().equals(candidate.agent().wanted().desired())) {
                then.add(assigned(candidate, change, due));
            } else {
                add(groups, candidate.agent(), change.desired());
                if (!change.desired().equals(change.assigned())) {
                    // It starts on the last good revision, and a rollout may follow.
                    then.add(assigned(candidate, change, due));
                }
            }
        }
        List<Change> changes = plan(situation, then, now);
        Optional<Change.Create> created = created(changes);
        boolean replaces = created.isPresent() && situation.live().isPresent();
        if (created.isEmpty() && situation.live().isPresent()) {
            // The live rollout comes first; this plans the rollout after it.
            changes =
                    plan(
                            situation.withoutLive(),
                            withoutTargetsOf(situation.live().get(), then),
                            now);
            created = created(changes);
        }
        Map<AgentId, Candidate> byId =
                then.stream()
                        .collect(Collectors.toMap(each -> each.agent().id(), Function.identity()));
        for (Change change : changes) {
            if (change instanceof Change.OfferConfig offer) {
                Optional.ofNullable(byId.get(offer.agent()))
                        .ifPresent(each -> add(groups, each.agent(), Optional.of(offer.next())));
            }
        }
        int atOnce = groups.values().stream().mapToInt(List::size).sum();
        created.ifPresent(create ->
                create.targets()
                        .forEach(target ->
                                groups.computeIfAbsent(target.refs(), _ -> new ArrayList<>())
                                        .add(target.agent())));
        return new FleetRollout(
                sorted(groups),
                atOnce,
                created.map(create -> describe(situation, create, byId, replaces, now)));
    }

    private static void add(
            Map<Refs, List<AgentId>> groups, AgentView agent, Optional<ConfigHash> next) {
        Refs refs = new Refs(hex(agent.wanted().desired()), hex(next));
        groups.computeIfAbsent(refs, _ -> new ArrayList<>()).add(agent.id());
    }

    private static String hex(Optional<ConfigHash> hash) {
        return hash.map(ConfigHash::hex).orElse("");
    }

    private static List<RefChange> sorted(Map<Refs, List<AgentId>> groups) {
        return groups.entrySet().stream()
                .map(group ->
                        new RefChange(
                                group.getKey(),
                                group.getValue().size(),
                                group.getValue().getFirst()))
                .sorted(
                        Comparator.comparingInt(RefChange::agents)
                                .reversed()
                                .thenComparing(change -> change.refs().to()))
                .toList();
    }

    /** The candidate as it would be after this assignment. */
    private static Candidate assigned(
            Candidate candidate, AssignmentChange change, Set<AgentId> due) {
        AgentView agent = candidate.agent();
        AgentView then =
                new AgentView(
                        agent.id(),
                        change.fleet(),
                        agent.link(),
                        new AgentView.Wanted(
                                change.assigned(),
                                change.desired(),
                                agent.wanted().failed(),
                                change.error(),
                                due.contains(agent.id())
                                        ? AgentView.Restore.DUE
                                        : agent.wanted().restore()),
                        agent.running(),
                        agent.place(),
                        agent.updater(),
                        agent.history());
        return new Candidate(
                then,
                candidate.hostName(),
                Labels.replaced(candidate.attributes(), change.labels()),
                candidate.latest());
    }

    private static List<Change> plan(Situation situation, List<Candidate> agents, Instant now) {
        return situation
                .canaries()
                .plan(
                        new FleetView(
                                situation.fleet(),
                                RolloutKind.CONFIG,
                                Optional.of(situation.goal()),
                                agents,
                                situation.live().map(live -> withTargets(live, agents)),
                                Optional.empty(),
                                situation.nextId(),
                                situation.stopped()),
                        view -> RolloutPlanner.plan(view, now))
                .changes();
    }

    private static Optional<Change.Create> created(List<Change> changes) {
        return changes.stream()
                .filter(Change.Create.class::isInstance)
                .map(Change.Create.class::cast)
                .findFirst();
    }

    private static RolloutView withTargets(RolloutView live, List<Candidate> agents) {
        List<TargetView> targets =
                agents.stream()
                        .flatMap(each ->
                                targetIn(live, each).stream()
                                        .map(target ->
                                                new TargetView(target, Optional.of(each.agent()))))
                        .toList();
        return new RolloutView(live.rollout(), live.policy(), targets, live.surroundings());
    }

    private static Optional<RolloutTarget> targetIn(RolloutView live, Candidate candidate) {
        return candidate
                .latest()
                .filter(latest -> latest.rollout().equals(live.rollout().id()))
                .map(latest -> latest.target());
    }

    private static List<Candidate> withoutTargetsOf(RolloutView live, List<Candidate> agents) {
        return agents.stream()
                .filter(each ->
                        targetIn(live, each)
                                .filter(target ->
                                        target.refs()
                                                .to()
                                                .equals(hex(each.agent().wanted().assigned())))
                                .isEmpty())
                .toList();
    }

    private static PlannedRollout describe(
            Situation situation,
            Change.Create create,
            Map<AgentId, Candidate> agents,
            boolean replaces,
            Instant now) {
        Rollout rollout = create.rollout();
        int[] members = new int[rollout.waves().size()];
        int[] offline = new int[members.length];
        for (RolloutTarget target : create.targets()) {
            members[target.wave()]++;
            boolean isOnline =
                    Optional.ofNullable(agents.get(target.agent()))
                            .filter(each -> each.agent().link().online())
                            .isPresent();
            offline[target.wave()] += isOnline ? 0 : 1;
        }
        List<PlannedWave> waves = new ArrayList<>();
        boolean isDue = false;
        for (int wave = 0; wave < members.length; wave++) {
            Rollout.Wave declared = rollout.waves().get(wave);
            // The engine asks for the approval of an empty wave at the next wave that has agents.
            isDue |= declared.requireApproval();
            waves.add(
                    new PlannedWave(
                            declared.name(),
                            members[wave],
                            offline[wave],
                            isDue && members[wave] > 0));
            isDue &= members[wave] == 0;
        }
        List<ChangeHold> holds =
                situation
                        .holds()
                        .pausing(rollout, create.targets(), situation.live().filter(_ -> replaces));
        return new PlannedRollout(
                situation.goal().policy().source().name(),
                waves,
                !holds.isEmpty()
                        ? Optional.of(
                                new Estimate(
                                        Optional.empty(),
                                        Optional.empty(),
                                        "an operator has to resume it"))
                        : Forecast.of(
                                RolloutView.of(rollout, List.of(), situation.surroundings()),
                                targetGroups(create.targets(), agents),
                                now),
                situation.live().map(live -> live.rollout().id()),
                replaces,
                holds);
    }

    /** As the database counts them for a rollout that there is. */
    private static List<Estimate.TargetGroup> targetGroups(
            List<RolloutTarget> targets, Map<AgentId, Candidate> agents) {
        record Group(int wave, String timezone) {}

        Map<Group, Map<String, Integer>> sites = new HashMap<>();
        for (RolloutTarget target : targets) {
            AgentView.Place place =
                    Optional.ofNullable(agents.get(target.agent()))
                            .map(each -> each.agent().place())
                            .orElse(AgentView.Place.UNKNOWN);
            sites.computeIfAbsent(new Group(target.wave(), place.timezone()), _ -> new TreeMap<>())
                    .merge(place.site(), 1, Integer::sum);
        }
        List<Estimate.TargetGroup> groups = new ArrayList<>();
        sites.forEach((group, bySite) ->
                groups.add(
                        new Estimate.TargetGroup(
                                group.wave(),
                                group.timezone(),
                                bySite.values().stream().mapToInt(Integer::intValue).sum(),
                                bySite.values().stream()
                                        .mapToInt(Integer::intValue)
                                        .max()
                                        .orElse(0))));
        return groups;
    }
}
