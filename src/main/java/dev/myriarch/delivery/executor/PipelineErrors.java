package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.CheckFacts;
import dev.myriarch.delivery.rollout.CheckFacts.NewError;
import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScopes;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Counts the agents of a wave and of earlier ones whose components report errors that are new, as
 * far as the change touches their pipelines. Thread-safe.
 *
 * @param rendered the text of a configuration that the server rendered
 */
record PipelineErrors(
        CheckFacts facts, RolloutStore rollouts, Function<ConfigHash, Optional<byte[]>> rendered) {
    /** If a rollout has more distinct changes, every pipeline counts as changed. */
    private static final int MAX_COMPARED_CHANGES = 50;

    private static final int MAX_LISTED_ERRORS = 3;

    CheckReply of(Rollout rollout, int wave) {
        List<NewError> errors = facts.newErrors(rollout.id(), firstWave(rollout, wave), wave);
        if (!errors.isEmpty()
                && rollout.change().kind() == RolloutKind.CONFIG
                && !rollout.isRestart()) {
            Optional<Set<String>> changed = changed(rollout);
            errors =
                    errors.stream()
                            .filter(error ->
                                    changed.map(names -> names.contains(error.pipeline()))
                                            .orElse(true))
                            .toList();
        }
        if (errors.isEmpty() && facts.reporting(rollout.id(), wave) == 0) {
            // A collector that has died reports no errors either.
            return new CheckReply.Nothing(
                    "no agent in the wave is connected and reporting pipeline health");
        }
        Set<String> agents = new HashSet<>();
        errors.forEach(error -> agents.addAll(error.agents()));
        String text =
                errors.stream()
                        .limit(MAX_LISTED_ERRORS)
                        .map(error -> words(error, wave))
                        .collect(Collectors.joining("; "));
        int more = errors.size() - MAX_LISTED_ERRORS;
        return new CheckReply.Measured(
                agents.size(), more > 0 ? "%s; and %d more".formatted(text, more) : text);
    }

    /** An operator who skips a pipeline check accepts the errors of all waves that it covers. */
    private static int firstWave(Rollout rollout, int wave) {
        List<Wave> declared = PolicyJson.read(rollout.policy()).waves();
        for (int index = wave - 1; index >= 0; index--) {
            List<String> skipped =
                    rollout.waves().get(index).checks().stream()
                            .filter(state -> state.standing() == CheckState.Standing.OVERRIDDEN)
                            .map(CheckState::name)
                            .toList();
            if (declared.get(index).checks().stream()
                    .anyMatch(check ->
                            check.question() instanceof Question.Pipeline
                                    && skipped.contains(check.name()))) {
                return index + 1;
            }
        }
        return 0;
    }

    private static String words(NewError error, int wave) {
        String cause = ShortCause.of(error.example());
        return "%s in pipeline %s reports errors on %d %s%s%s"
                .formatted(
                        error.component(),
                        error.pipeline(),
                        error.agents().size(),
                        error.agents().size() == 1 ? "agent" : "agents",
                        error.firstWave() < wave
                                ? ", starting in wave " + (error.firstWave() + 1)
                                : "",
                        cause.isEmpty() ? "" : " (" + cause + ")");
    }

    /** Empty for all: a text may be gone, or there are too many to compare. */
    private Optional<Set<String>> changed(Rollout rollout) {
        RolloutStore.RefChangePage changes =
                rollouts.changes(rollout.id(), MAX_COMPARED_CHANGES, 0);
        Set<String> changed = new HashSet<>();
        for (RolloutStore.RefChange change : changes.items()) {
            Optional<Set<String>> some =
                    text(change.refs().from())
                            .flatMap(before ->
                                    text(change.refs().to())
                                            .flatMap(after ->
                                                    ChangeScopes.changedPipelines(before, after)));
            if (some.isEmpty()) {
                return Optional.empty();
            }
            changed.addAll(some.get());
        }
        return changes.total() > MAX_COMPARED_CHANGES ? Optional.empty() : Optional.of(changed);
    }

    private Optional<byte[]> text(String hash) {
        return hash.isEmpty() ? Optional.of(new byte[0]) : rendered.apply(new ConfigHash(hash));
    }
}
