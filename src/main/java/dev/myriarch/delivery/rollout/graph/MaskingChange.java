package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Comparator;
import java.util.Optional;

/**
 * Masking that a change loses, alters or gains. Losses sort first.
 *
 * @param processor of the old configuration, unless the masking is gained
 * @param text such as "logs: mask no longer finds secrets"; quotes no pattern, condition or
 *     replacement, which can hold a secret
 */
public record MaskingChange(Kind kind, FlowSignal signal, ComponentRef processor, String text)
        implements Comparable<MaskingChange> {
    private static final Comparator<MaskingChange> ORDER =
            Comparator.comparing(MaskingChange::kind)
                    .thenComparing(MaskingChange::text)
                    .thenComparing(MaskingChange::processor)
                    .thenComparing(MaskingChange::signal);

    public enum Kind implements LowerCaseEnum {
        LOST,
        /** The configurations do not show whether it masks more or less. */
        ALTERED,
        GAINED
    }

    /** Empty for a gain. */
    public Optional<String> warning() {
        return switch (kind) {
            case LOST -> Optional.of(text + ", so data may be exported unmasked");
            case ALTERED -> Optional.of(text + "; check that it does not mask less");
            case GAINED -> Optional.empty();
        };
    }

    /** In words for a fleet that may never have had the masking: "mask does not find secrets". */
    public MaskingChange asMissing() {
        String missing =
                text.replaceFirst(" no longer (find|mask)s\\b", " does not $1")
                        .replaceFirst(" goes back from (\\S+) to (\\S+)", " uses $2 instead of $1");
        return new MaskingChange(kind, signal, processor, missing);
    }

    @Override
    public int compareTo(MaskingChange other) {
        return ORDER.compare(this, other);
    }
}
