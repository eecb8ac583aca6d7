package dev.myriarch.delivery.rollout.api;

import static dev.myriarch.delivery.rollout.api.RolloutBodies.present;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.lib.base.LineDiff;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.gen.RolloutChangeDto;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says what a rollout changes in the configurations of its agents. Thread-safe.
 *
 * @param rendered the text of a configuration that the server rendered
 * @param redactor takes secrets out; equal ones look equal, so a new secret is a difference
 */
public record RolloutChanges(
        Function<ConfigHash, Optional<byte[]>> rendered, SecretRedactor redactor) {
    /** Bytes of configurations that one answer compares; a common one has 30 KB. */
    static final int MOST_BYTES = 4 << 20;

    /** The first change is compared in any case, the others as long as there is room. */
    public List<RolloutChangeDto> compare(RolloutKind kind, List<RefChange> changes) {
        List<RolloutChangeDto> bodies = new ArrayList<>();
        long room = MOST_BYTES;
        for (RefChange change : changes) {
            Optional<String> diff = Optional.empty();
            boolean leftOut = room <= 0;
            if (kind == RolloutKind.CONFIG && !leftOut) {
                Optional<byte[]> before = bytes(change.refs().from());
                Optional<byte[]> after = bytes(change.refs().to());
                room -= before.map(body -> body.length).orElse(0);
                room -= after.map(body -> body.length).orElse(0);
                diff = before.flatMap(old -> after.map(now -> diff(old, now)));
            }
            bodies.add(body(change, diff, kind == RolloutKind.CONFIG && leftOut));
        }
        return bodies;
    }

    private static RolloutChangeDto body(RefChange change, Optional<String> diff, boolean leftOut) {
        return new RolloutChangeDto(
                present(change.refs().from()),
                change.refs().to(),
                change.agents(),
                change.example().uuid(),
                diff,
                leftOut);
    }

    /** No text for no configuration; empty when the text is not stored any more. */
    private Optional<byte[]> bytes(String hash) {
        return hash.isEmpty() ? Optional.of(new byte[0]) : rendered.apply(new ConfigHash(hash));
    }

    private String diff(byte[] before, byte[] after) {
        return LineDiff.hunks(redacted(before), redacted(after));
    }

    private String redacted(byte[] body) {
        return redactor.redactForReview(new String(body, StandardCharsets.UTF_8));
    }
}
