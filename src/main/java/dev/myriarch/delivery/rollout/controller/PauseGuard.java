package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.RolloutTarget.Refs;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.plan.PausedStart;
import dev.myriarch.fleet.assignment.RevertedSettings;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Starts a new rollout paused if it has, for any agent, the whole change that an operator has
 * paused or rolled back. It always compares with the rollout that the operator acted on, so editing
 * a commit that came later does not end the pause. Thread-safe.
 *
 * @param rendered the text of a configuration that the server rendered
 */
public record PauseGuard(RolloutStore rollouts, Function<ConfigHash, Optional<byte[]>> rendered) {
    /** Each one parses three configurations. */
    private static final int MAX_COMPARISONS = 200;

    private static final int BATCH = 500;

    /** What a new rollout means for a pause of its fleet or its agents. */
    public record Outcome(OperatorPause pause, boolean isKept) {}

    private record Comparison(Refs paused, String next) {}

    Decision apply(Decision plan, Instant now) {
        for (Change change : plan.changes()) {
            if (change instanceof Change.Create(var rollout, var targets)) {
                return outcome(rollout.change().fleet(), rollout.change().kind(), refsOf(targets))
                        .filter(Outcome::isKept)
                        .map(kept -> PausedStart.of(plan, rollout, kept.pause(), now))
                        .orElse(plan);
            }
        }
        return plan;
    }

    public static Map<AgentId, Refs> refsOf(List<RolloutTarget> targets) {
        return targets.stream()
                .collect(Collectors.toMap(RolloutTarget::agent, RolloutTarget::refs));
    }

    /** Empty if no pause concerns the rollout. Of several pauses, it returns one that is kept. */
    public Optional<Outcome> outcome(String fleet, RolloutKind kind, Map<AgentId, Refs> targets) {
        Optional<Outcome> ended = Optional.empty();
        for (OperatorPause pause : rollouts.openPauses(fleet, kind)) {
            List<Comparison> common = ofCommonAgents(pause, targets);
            if (common.isEmpty() && !pause.fleet().equals(fleet)) {
                continue;
            }
            if (common.isEmpty()
                    ? reachesOtherAgents(pause, kind, targets)
                    : keepsAny(kind, common)) {
                return Optional.of(new Outcome(pause, true));
            }
            ended = ended.or(() -> Optional.of(new Outcome(pause, false)));
        }
        return ended;
    }

    private List<Comparison> ofCommonAgents(OperatorPause pause, Map<AgentId, Refs> targets) {
        return targets.keySet().stream()
                .sorted(Comparator.comparing(AgentId::uuid))
                .gather(Gatherers.windowFixed(BATCH))
                .flatMap(agents -> rollouts.targetsOf(pause.origin(), agents).stream())
                .map(each ->
                        new Comparison(
                                each.refs(),
                                Objects.requireNonNull(targets.get(each.agent())).to()))
                .distinct()
                .limit(MAX_COMPARISONS)
                .toList();
    }

    /**
     * Whether any agent would still get the paused change. Also true if nothing can be compared, so
     * that the rollout pauses and the operator decides.
     */
    private boolean keepsAny(RolloutKind kind, List<Comparison> comparisons) {
        boolean hasCompared = false;
        for (Comparison each : comparisons) {
            Optional<Boolean> result = keeps(kind, each.paused(), each.next());
            if (result.orElse(false)) {
                return true;
            }
            hasCompared |= result.isPresent();
        }
        return !hasCompared;
    }

    /**
     * Whether the new rollout gives the paused change to any agent that lacks it. The two rollouts
     * may have no agent in common, as when all pods were replaced since the pause.
     */
    private boolean reachesOtherAgents(
            OperatorPause pause, RolloutKind kind, Map<AgentId, Refs> targets) {
        return rollouts.changes(pause.origin(), 1, 0).items().stream()
                .anyMatch(paused ->
                        targets.values().stream()
                                .distinct()
                                .limit(MAX_COMPARISONS)
                                .anyMatch(next ->
                                        keeps(kind, paused.refs(), next.to()).orElse(true)
                                                && !keeps(kind, paused.refs(), next.from())
                                                        .orElse(false)));
    }

    /** Empty if the text of a configuration is missing. */
    private Optional<Boolean> keeps(RolloutKind kind, Refs paused, String next) {
        if (paused.from().equals(paused.to())) {
            return Optional.of(false);
        }
        if (kind.isVersioned() || paused.to().equals(next)) {
            return Optional.of(paused.to().equals(next));
        }
        return tree(paused.from())
                .flatMap(before ->
                        tree(paused.to())
                                .flatMap(after ->
                                        tree(next)
                                                .map(later ->
                                                        RevertedSettings.remainsWhole(
                                                                before, after, later))));
    }

    private Optional<Value> tree(String hash) {
        return hash.isEmpty()
                ? Optional.of(Value.emptyMapping())
                : rendered.apply(new ConfigHash(hash))
                        .map(text ->
                                YamlReader.read(text, YamlLimits.defaults()).getFirst().toValue());
    }
}
