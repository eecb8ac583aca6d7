package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.recovery.EarlierRevision;
import dev.myriarch.delivery.recovery.RevertStore;
import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionStore;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link SimulatedStore} with the signatures of the real stores, for {@link PartialStore}. */
record StoreAdapter(World world) implements DecisionStore, RevertStore {
    @Override
    public boolean write(Decision decision, String actor, Instant now) {
        return world.write(decision, Optional.empty(), now);
    }

    @Override
    public boolean write(Decision decision, AuditEvent record) {
        return write(decision, record.actor(), world.now());
    }

    @Override
    public List<EarlierRevision> earlier(List<FleetRevisions.Replacement> replacements) {
        return replacements.stream()
                .filter(each ->
                        world.revisions().keptRevisions().contains(each.earlier().revision()))
                .map(each ->
                        new EarlierRevision(
                                commit(each.earlier()),
                                commit(each.by()),
                                each.by().at(),
                                each.by().byRevert(),
                                each.earlier().state() == FleetRevisions.State.GOOD))
                .toList();
    }

    private static Commit commit(FleetRevisions.Entry entry) {
        return new Commit(entry.revision(), "", "", entry.at());
    }

    /** Only the printed {@code git revert} command depends on it. */
    @Override
    public List<String> variables(String fleet) {
        return List.of();
    }

    @Override
    public boolean isGit() {
        return false;
    }

    @Override
    public boolean endsWithStoppedRevert(String fleet) {
        return world.store().rollouts(fleet).reversed().stream()
                .filter(each -> !each.isRestart())
                .findFirst()
                .filter(each -> each.purpose() == RolloutPurpose.REVERT)
                .map(each -> each.state().status())
                .filter(status ->
                        status == RolloutStatus.ABORTED || status == RolloutStatus.ROLLED_BACK)
                .isPresent();
    }

    List<Agent> findBriefly(Collection<AgentId> ids) {
        return ids.stream()
                .flatMap(id -> world.store().agent(id).stream())
                .map(AgentRow::toAgent)
                .toList();
    }

    Map<AgentId, AgentFlow> find(Collection<AgentId> ids) {
        return ids.stream()
                .filter(id ->
                        world.store().agent(id).isPresent() && !world.host(id).samples().isEmpty())
                .collect(
                        Collectors.toMap(
                                id -> id,
                                id ->
                                        new AgentFlow(
                                                world.host(id).samples(),
                                                Map.of(),
                                                Optional.empty())));
    }

    Optional<Rollout> find(RolloutId id) {
        return world.store().find(id).map(KeptRollout::rollout);
    }

    List<Rollout> live() {
        return world.store().live().stream().map(KeptRollout::rollout).toList();
    }

    Map<String, RolloutId> liveByFleet(RolloutKind kind) {
        return live().stream()
                .filter(each -> each.change().kind() == kind)
                .collect(Collectors.toMap(each -> each.change().fleet(), Rollout::id));
    }

    List<RolloutTarget> targets(RolloutId id) {
        return List.copyOf(world.store().find(id).orElseThrow().targets().values());
    }

    Optional<Rollout> findLive(String fleet, RolloutKind kind) {
        return live(fleet, kind, world.surroundings()).map(RolloutView::rollout);
    }

    Optional<RolloutView> live(String fleet, RolloutKind kind, RolloutView.Surroundings around) {
        return world.store()
                .live(fleet, around)
                .filter(each -> each.rollout().change().kind() == kind);
    }

    List<FleetView.Candidate> candidates(
            String fleet, PolicySnapshot policy, Collection<AgentId> ids) {
        return world.store().candidates(fleet, row -> ids.contains(row.id()));
    }

    Set<AgentId> unapproved(String fleet, RolloutKind kind, List<AgentId> ids) {
        Instant done =
                Stream.concat(
                                world.store().rollouts(fleet).stream()
                                        .filter(each ->
                                                !each.isRestart()
                                                        && each.state().status()
                                                                == RolloutStatus.COMPLETED)
                                        .map(each -> each.request().createdAt()),
                                world.revisions().of(fleet).entries().stream()
                                        .filter(each -> each.rollout().isEmpty())
                                        .filter(each -> each.state() == FleetRevisions.State.GOOD)
                                        .map(FleetRevisions.Entry::at))
                        .max(Instant::compareTo)
                        .orElse(Instant.MIN);
        List<KeptRollout> newestFirst = world.store().rollouts().reversed();
        return ids.stream()
                .filter(id ->
                        newestFirst.stream()
                                .filter(kept ->
                                        !kept.rollout().isRestart()
                                                && kept.targets().containsKey(id))
                                .findFirst()
                                .filter(kept -> kept.rollout().request().createdAt().isAfter(done))
                                .filter(kept ->
                                        isUnapproved(
                                                kept.rollout(),
                                                Objects.requireNonNull(kept.targets().get(id))))
                                .isPresent())
                .collect(Collectors.toSet());
    }

    private static boolean isUnapproved(Rollout rollout, RolloutTarget target) {
        return target.state().startedAt().isEmpty()
                && Set.of(TargetStatus.PENDING, TargetStatus.WAITING_WINDOW, TargetStatus.CANCELLED)
                        .contains(target.state().status())
                && WaveRules.lacksApproval(rollout, target.wave());
    }

    Optional<byte[]> config(ConfigHash hash) {
        return Optional.of(world.store().rendering(hash).text().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Set<AgentId> keptAfterRestore(String fleet) {
        return Set.of();
    }

    @Override
    public boolean isOutdatedByRestore(String fleet, String revision) {
        return false;
    }
}
