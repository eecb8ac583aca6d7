package dev.myriarch.delivery.rollout.api;

import static dev.myriarch.delivery.rollout.api.RolloutBodies.present;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.graph.StepDiff;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.gen.RolloutChangeDto;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says what a rollout changes in the configurations of its agents. Thread-safe.
 *
 * @param rendered the configurations that the server rendered
 * @param redactor takes secrets out; equal ones look equal, so a new secret is a difference
 */
public record RolloutChanges(RenderedConfigs rendered, SecretRedactor redactor) {
    /** Bytes of configurations that one answer compares; a common one has 30 KB. */
    static final int MOST_BYTES = 4 << 20;

    /** The first change is compared in any case, the others as long as there is room. */
    public List<RolloutChangeDto> compare(RolloutKind kind, List<RefChange> changes) {
        List<RolloutChangeDto> bodies = new ArrayList<>();
        long room = MOST_BYTES;
        for (RefChange change : changes) {
            Optional<String> diff = Optional.empty();
            Optional<StepDiff> steps = Optional.empty();
            boolean leftOut = room <= 0;
            if (kind == RolloutKind.CONFIG && !leftOut) {
                Optional<byte[]> before = bytes(change.refs().from());
                Optional<byte[]> after = bytes(change.refs().to());
                room -= before.map(body -> body.length).orElse(0);
                room -= after.map(body -> body.length).orElse(0);
                if (before.isPresent() && after.isPresent()) {
                    Text old = text(before.get());
                    Text now = text(after.get());
                    diff = Optional.of(LineDiff.hunks(old.redacted(), now.redacted()));
                    steps = steps(change, old, now);
                }
            }
            bodies.add(body(change, diff, steps, kind == RolloutKind.CONFIG && leftOut));
        }
        return bodies;
    }

    private static RolloutChangeDto body(
            RefChange change, Optional<String> diff, Optional<StepDiff> steps, boolean leftOut) {
        return RolloutChangeDto.withFromRef(present(change.refs().from()))
                .toRef(change.refs().to())
                .agents(change.agents())
                .exampleAgentId(change.example().uuid())
                .diff(diff)
                .diffLeftOut(leftOut)
                .steps(steps.map(StepBodies::changes))
                .foldedDiff(steps.map(StepDiff::foldedDiff));
    }

    /** No text for no configuration; empty when the text is not stored any more. */
    private Optional<byte[]> bytes(String hash) {
        return hash.isEmpty() ? Optional.of(new byte[0]) : rendered.find(new ConfigHash(hash));
    }

    private record Text(String plain, String redacted) {}

    private Text text(byte[] body) {
        String plain = new String(body, StandardCharsets.UTF_8);
        return new Text(plain, redactor.redactForReview(plain));
    }

    private Optional<StepDiff> steps(RefChange change, Text before, Text after) {
        return side(change.refs().from(), before)
                .flatMap(old ->
                        side(change.refs().to(), after)
                                .flatMap(now -> StepDiff.of(old, now, redactor::removeKnown)));
    }

    /** Empty for a configuration that was stored without its steps. */
    private Optional<StepDiff.Side> side(String hash, Text text) {
        Optional<ConfigSteps> steps =
                hash.isEmpty()
                        ? Optional.of(ConfigSteps.NONE)
                        : rendered.steps(new ConfigHash(hash));
        return steps.map(each -> new StepDiff.Side(each, text.plain(), text.redacted()));
    }
}
