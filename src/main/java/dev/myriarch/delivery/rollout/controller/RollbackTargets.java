package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.controller.RollbackScope.Host;
import dev.myriarch.delivery.rollout.controller.RollbackScope.Masking;
import dev.myriarch.delivery.rollout.engine.RollbackRules;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.HeldChanges.Extent;
import dev.myriarch.fleet.assignment.HeldChanges.Move;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the {@link RollbackScope} of a configuration rollout, for the leader and for the plan. It
 * renders for each host, so call it outside transactions. Thread-safe.
 */
public record RollbackTargets(
        FleetRenderer renderer,
        RevisionCache revisions,
        RolloutStore rollouts,
        HeldChanges holds,
        MaskingComparer masking) {
    public RollbackScope scope(Snapshot active, Rollout rollout) {
        Search search = new Search(active, rollout);
        Map<AgentId, RolloutTarget> due = new LinkedHashMap<>();
        for (RolloutTarget each : rollouts.outcomes(rollout.id())) {
            if (RollbackRules.isDue(each)
                    || RollbackRules.isLost(each)
                    || RollbackRules.keepsMasking(each)) {
                due.put(each.agent(), each);
            }
        }
        List<RolloutTarget> added = search.outside();
        Map<AgentId, String> redirected = search.redirected(due.values());
        Set<AgentId> own = Set.copyOf(due.keySet());
        added.forEach(each -> due.put(each.agent(), each));

        Map<AgentId, Host> hosts = new LinkedHashMap<>();
        search.members(due.keySet())
                .forEach(agent -> {
                    RolloutTarget planned = Objects.requireNonNull(due.get(agent.id()));
                    RolloutTarget target =
                            planned.returningTo(
                                    redirected.getOrDefault(agent.id(), planned.refs().from()));
                    hosts.put(
                            agent.id(),
                            new Host(
                                    target,
                                    offered(agent),
                                    !own.contains(agent.id()),
                                    redirected.containsKey(agent.id()),
                                    search.masking(target, agent)));
                });
        return new RollbackScope(
                List.copyOf(hosts.values()), search.configs, search.keepsRevision(hosts));
    }

    /** The agents that got the change by entering the fleet with {@code joining: immediate}. */
    Found<List<RolloutTarget>> joined(Snapshot active, Rollout rollout) {
        Search search = new Search(active, rollout);
        return new Found<>(
                search.added(() -> revisions.store().offeredOutside(rollout.id().uuid())),
                search.configs.values());
    }

    /** The rollback target of those targets whose previous configuration has a held change. */
    Found<Map<AgentId, String>> redirected(
            Snapshot active, Rollout rollout, List<RolloutTarget> targets) {
        Search search = new Search(active, rollout);
        return new Found<>(search.redirected(targets), search.configs.values());
    }

    /**
     * @param configs must be stored before a target names them
     */
    record Found<T>(T result, Collection<RenderedConfig> configs) {}

    private static String offered(Agent agent) {
        return agent.assignment().desired().map(ConfigHash::hex).orElse("");
    }

    /** Confined to one caller. */
    private final class Search {
        private final Snapshot active;
        private final Rollout rollout;
        private final String fleet;
        private final AssignmentHistory history;
        private final Optional<FleetSource> good;
        private final Map<ConfigHash, RenderedConfig> configs = new HashMap<>();

        Search(Snapshot active, Rollout rollout) {
            this.active = active;
            this.rollout = rollout;
            this.fleet = rollout.change().fleet();
            this.history = revisions.before(active).readingOnce();
            // Without a previous revision, the rollout brings the last good one.
            String revision =
                    RolloutPurpose.previousRevision(rollout).orElse(rollout.change().to());
            this.good = history.source(revision, history.of(fleet).nameIn(revision));
        }

        /** The rollback of a revert would give the reverted change to further agents. */
        private boolean isChange() {
            return rollout.purpose() == RolloutPurpose.CHANGE;
        }

        Stream<Agent> members(Collection<AgentId> ids) {
            return renderer.load(List.copyOf(ids))
                    .filter(agent -> agent.assignment().fleet().equals(Optional.of(fleet)));
        }

        /** The hosts that have the rollout's change without being its targets. */
        List<RolloutTarget> outside() {
            UUID id = rollout.id().uuid();
            Map<AgentId, Boolean> changed = revisions.store().changedOutside(id);
            Set<AgentId> all = new LinkedHashSet<>(revisions.store().offeredOutside(id));
            all.addAll(changed.keySet());
            return added(() -> all).stream()
                    .map(each ->
                            changed.getOrDefault(each.agent(), true)
                                    ? each
                                    : each.with(
                                            each.state(),
                                            Observations.planned(Observations.Before.HARMED)
                                                    .marked(Observations.Mark.UNPROVEN)))
                    .toList();
        }

        /**
         * Without agents that the change does not affect, or for which the last good revision does
         * not render.
         */
        List<RolloutTarget> added(Supplier<Collection<AgentId>> ids) {
            Optional<FleetSource> changed = history.source(rollout.change().to(), fleet);
            if (!isChange()
                    || changed.isEmpty()
                    || RolloutPurpose.previousRevision(rollout).isEmpty()) {
                return List.of();
            }
            return members(ids.get())
                    .filter(agent -> !offered(agent).isEmpty())
                    .flatMap(agent ->
                            lastGood(agent)
                                    .filter(each -> !each.hash().hex().equals(offered(agent)))
                                    .filter(each ->
                                            !renderer.hash(changed.get(), agent)
                                                    .equals(Optional.of(each.hash())))
                                    .map(each -> target(agent, kept(each)))
                                    .stream())
                    .toList();
        }

        private RolloutTarget target(Agent agent, String from) {
            RolloutTarget planned =
                    RolloutTarget.planned(
                            agent.id(),
                            rollout.state().currentWave(),
                            agent.description().hostName(),
                            new RolloutTarget.Refs(from, offered(agent)),
                            rollout.state().updatedAt());
            return planned.with(
                    planned.state(), Observations.NONE.marked(Observations.Mark.UNPROVEN));
        }

        private Optional<RenderResult.Rendered> lastGood(Agent agent) {
            return good.map(source -> renderer.render(source, agent))
                    .filter(RenderResult.Rendered.class::isInstance)
                    .map(RenderResult.Rendered.class::cast);
        }

        private String kept(RenderResult.Rendered rendered) {
            FleetSource source = good.orElseThrow();
            configs.computeIfAbsent(
                    rendered.hash(),
                    _ -> RenderedConfig.of(rendered, source.fleet(), source.revision().revision()));
            return rendered.hash().hex();
        }

        /**
         * By agent, what replaces a previous configuration with a held change: that of the last
         * good revision, or an empty text if it does not render. The rollback of a revert is not
         * compared, because its purpose is to return to the change that the revert holds.
         */
        Map<AgentId, String> redirected(Collection<RolloutTarget> targets) {
            if (!isChange() || holds.store().open().stream().noneMatch(this::counts)) {
                return Map.of();
            }
            Map<AgentId, ConfigHash> previous =
                    targets.stream()
                            .filter(each -> !each.refs().from().isEmpty())
                            .collect(
                                    Collectors.toMap(
                                            RolloutTarget::agent,
                                            each -> new ConfigHash(each.refs().from())));
            List<Move> moves =
                    members(previous.keySet())
                            .filter(agent ->
                                    lastGood(agent)
                                            .filter(each ->
                                                    each.hash().equals(previous.get(agent.id())))
                                            .isEmpty())
                            .map(agent ->
                                    new Move(
                                            agent.id(),
                                            agent.assignment().desired(),
                                            Objects.requireNonNull(previous.get(agent.id()))))
                            .toList();
            Set<AgentId> held =
                    holds.compare(active, fleet, moves, Extent.ALL).stream()
                            .filter(each -> counts(each.hold()))
                            .flatMap(each -> each.agents().stream())
                            .collect(Collectors.toSet());
            return members(held)
                    .collect(
                            Collectors.toMap(
                                    Agent::id,
                                    agent -> lastGood(agent).map(this::kept).orElse("")));
        }

        /** The hold after a restore names no change that a rollback could avoid. */
        private boolean counts(ChangeHold hold) {
            return !hold.stopped(rollout.id().uuid())
                    && hold.stop().kind() != ChangeHold.Kind.RESTORE;
        }

        Masking masking(RolloutTarget target, Agent agent) {
            String changed =
                    target.state().startedAt().isPresent() ? target.refs().to() : offered(agent);
            if (changed.isEmpty() || target.refs().from().isEmpty()) {
                return Masking.KEPT;
            }
            var from = new ConfigHash(changed);
            var to = new ConfigHash(target.refs().from());
            RenderedConfig rendered = configs.get(to);
            if (!(rendered == null ? masking.between(from, to) : masking.between(from, rendered))
                    .loses()) {
                return Masking.KEPT;
            }
            return hasSucceeded(target, agent) ? Masking.NEEDS_CONSENT : Masking.LOST;
        }

        /** No wave has judged a host that joined with the change, so its own report decides. */
        private static boolean hasSucceeded(RolloutTarget target, Agent agent) {
            if (target.state().startedAt().isPresent()) {
                return target.state().status() == TargetStatus.SUCCEEDED;
            }
            return target.observations().before() != Observations.Before.HARMED
                    && agent.reported().healthy().orElse(true)
                    && agent.reported()
                            .remoteConfig()
                            .filter(each ->
                                    each.status() == RemoteConfigStatus.APPLIED
                                            && each.hash().equals(agent.assignment().desired()))
                            .isPresent();
        }

        boolean keepsRevision(Map<AgentId, Host> hosts) {
            Optional<String> kept = rollout.notes().plan().keptRevision();
            Map<AgentId, String> changed =
                    history.of(fleet).entries().stream()
                            .filter(entry -> kept.equals(Optional.of(entry.revision())))
                            .flatMap(entry -> entry.rollout().stream())
                            .flatMap(id -> rollouts.outcomes(new RolloutId(id)).stream())
                            .filter(each -> each.state().status() == TargetStatus.SUCCEEDED)
                            .collect(
                                    Collectors.toMap(
                                            RolloutTarget::agent,
                                            each -> each.refs().to(),
                                            (_, later) -> later));
            return members(changed.keySet())
                    .anyMatch(agent -> {
                        Host host = hosts.get(agent.id());
                        String after =
                                host == null || host.target().refs().from().isEmpty()
                                        ? offered(agent)
                                        : host.target().refs().from();
                        return after.equals(changed.get(agent.id()));
                    });
        }
    }
}
