package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.expectation.ConfigChange;
import dev.myriarch.delivery.rollout.expectation.CorrectionRules;
import dev.myriarch.delivery.rollout.expectation.ExpectationRules;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.expectation.RenderedRevision;
import dev.myriarch.delivery.rollout.expectation.RolloutDeclarations;
import dev.myriarch.delivery.rollout.expectation.Undo;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Lazy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Finds the expectations for the targets of one rollout, and stores corrections from later commits
 * until it ends. It remembers only what saves work. Not thread-safe.
 */
public final class RolloutExpectations implements AnalysisSource.Intents {
    private static final int MAX_SAMPLES = 20;
    private static final int BATCH = 500;

    private final DeclarationHistory.Sources sources;
    private final Supplier<Optional<Snapshot>> active;
    private final Rollout rollout;
    private final Map<Configs, Expectations> known = new HashMap<>();
    private final Map<Configs, Undo> undos = new HashMap<>();

    /** What {@link #known} was derived from. */
    private List<Declaration> basis = List.of();

    private Optional<List<Declaration>> ofRevision = Optional.empty();

    public RolloutExpectations(
            DeclarationHistory.Sources sources,
            Supplier<Optional<Snapshot>> active,
            Rollout rollout) {
        this.sources = sources;
        this.active = active;
        this.rollout = rollout;
    }

    /** Covers only the started targets and a few others, because each costs several renderings. */
    @Override
    public Map<Configs, Expectations> of(List<AnalyzedTarget> targets) {
        Optional<Snapshot> latest = active.get();
        if (rollout.keepsConfiguration() || latest.isEmpty()) {
            return Map.of();
        }
        Supplier<DeclarationHistory> history = new Lazy<>(() -> history(latest.get()));
        List<AnalyzedTarget> wanted = wanted(targets);
        ofRevision =
                ofRevision.or(() -> Optional.of(history.get().declaredIn(rollout.change().to())));
        RolloutDeclarations stored =
                sources.rollouts()
                        .declarations(rollout.id())
                        .orElse(new RolloutDeclarations(ofRevision.orElseThrow(), List.of()));
        List<Declaration> declared = corrected(stored.all(), latest.get(), wanted);
        if (!basis.equals(declared)) {
            known.clear();
            basis = declared;
        }
        wanted.stream()
                .filter(each -> !known.containsKey(each.configs()))
                .gather(Gatherers.windowFixed(BATCH))
                .forEach(batch -> resolve(batch, history.get()));
        store(stored);
        return Map.copyOf(known);
    }

    @Override
    public Undo undo(AnalyzedTarget target) {
        Optional<Snapshot> latest = active.get();
        if (rollout.keepsConfiguration() || latest.isEmpty() || target.configs().from().isEmpty()) {
            return Undo.NONE;
        }
        return undos.computeIfAbsent(
                target.configs(),
                configs ->
                        agents(List.of(target)).values().stream()
                                .findFirst()
                                .map(agent -> history(latest.get()).undo(change(configs), agent))
                                .orElse(Undo.NONE));
    }

    private DeclarationHistory history(Snapshot latest) {
        return new DeclarationHistory(sources, latest, rollout.change().fleet(), this::isEarlier);
    }

    private void store(RolloutDeclarations stored) {
        var next =
                new RolloutDeclarations(
                        basis,
                        Stream.concat(
                                        basis.equals(stored.all())
                                                ? stored.holding().stream()
                                                : Stream.empty(),
                                        known.values().stream()
                                                .flatMap(each -> each.required().stream()))
                                .distinct()
                                .toList());
        // The repeated check of an earlier failure asks about other changes than its own.
        if (!next.equals(stored) && live().isPresent()) {
            // After a lost compare-and-set, the next round starts from what the other writer
            // stored.
            boolean _ = sources.rollouts().replaceDeclarations(rollout.id(), stored, next);
        }
    }

    private boolean isEarlier(FleetRevisions.Entry entry) {
        return !entry.rollout().equals(Optional.of(rollout.id().uuid()))
                && !entry.at().isAfter(rollout.request().createdAt());
    }

    /** One for each pair of configurations, those that have started first. */
    private static List<AnalyzedTarget> wanted(List<AnalyzedTarget> targets) {
        Map<Configs, AnalyzedTarget> distinct = new LinkedHashMap<>();
        Stream.concat(
                        targets.stream()
                                .filter(each ->
                                        each.state()
                                                .startedAt()
                                                .or(each.state()::finishedAt)
                                                .isPresent()),
                        targets.stream().limit(MAX_SAMPLES))
                .filter(each -> !each.configs().from().isEmpty())
                .forEach(each ->
                        distinct.merge(
                                each.configs(),
                                each,
                                (first, other) -> first.presence().isReplaced() ? other : first));
        return List.copyOf(distinct.values());
    }

    private void resolve(List<AnalyzedTarget> targets, DeclarationHistory history) {
        if (basis.isEmpty()
                && !isRevert()
                && !PolicyJson.read(rollout.policy()).gates().dataFlow().pausesOnUndeclaredEffect()
                && !history.endsWithDeclarations()) {
            targets.forEach(each -> known.put(each.configs(), Expectations.NONE));
        } else {
            agents(targets)
                    .forEach((configs, agent) ->
                            known.put(configs, expected(configs, agent, history)));
        }
    }

    private Expectations expected(Configs configs, Agent agent, DeclarationHistory history) {
        var own = history.renderedFor(agent);
        var upstream = history.upstreamFor(agent);
        return RolloutFlag.CATCH_UP.isOn(rollout)
                ? ExpectationRules.ofCatchUp(change(configs), basis, own, upstream, isRevert())
                : ExpectationRules.of(change(configs), basis, own, upstream, isRevert());
    }

    private List<Declaration> corrected(
            List<Declaration> own, Snapshot latest, List<AnalyzedTarget> targets) {
        Optional<Fleet> fleet = latest.fleet(rollout.change().fleet());
        List<Declaration> inGit = latest.declarations(rollout.change().fleet());
        if (isRevert() || fleet.isEmpty() || Set.copyOf(own).equals(Set.copyOf(inGit))) {
            return own;
        }
        Optional<Rollout> live = live();
        if (live.isEmpty()) {
            return own;
        }
        var source = new FleetSource(latest, fleet.get());
        List<CorrectionRules.Sample> samples = new ArrayList<>();
        agents(
                        targets.stream()
                                .filter(each -> !each.presence().isReplaced())
                                .limit(MAX_SAMPLES)
                                .toList())
                .forEach((configs, agent) ->
                        samples.add(
                                new CorrectionRules.Sample(
                                        change(configs),
                                        RenderedRevision.of(
                                                sources.renderer().render(source, agent),
                                                inGit,
                                                false))));
        return CorrectionRules.corrected(
                own, inGit, samples, !DataFlowNotes.pausing(live.get()).isEmpty());
    }

    /** Without deleted agents. */
    private Map<Configs, Agent> agents(List<AnalyzedTarget> targets) {
        Map<AgentId, Configs> configs =
                targets.stream()
                        .collect(Collectors.toMap(AnalyzedTarget::agent, AnalyzedTarget::configs));
        return sources.agents().findBriefly(List.copyOf(configs.keySet())).stream()
                .collect(
                        Collectors.toMap(
                                each -> Objects.requireNonNull(configs.get(each.id())),
                                each -> each));
    }

    private ConfigChange change(Configs configs) {
        return ConfigChange.of(configs.from(), configs.to(), sources.rendered());
    }

    private Optional<Rollout> live() {
        return sources.rollouts().find(rollout.id()).filter(each -> each.state().status().isLive());
    }

    private boolean isRevert() {
        return rollout.purpose() == RolloutPurpose.REVERT;
    }
}
