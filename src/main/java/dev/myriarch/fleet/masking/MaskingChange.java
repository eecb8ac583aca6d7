package dev.myriarch.fleet.masking;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Masking that a change loses, alters or gains. Losses sort first.
 *
 * @param processor of the old configuration, unless the masking is gained
 * @param text such as "logs: mask no longer finds secrets"; quotes no pattern, condition or
 *     replacement, which can hold a secret
 * @param ids one for each value that is lost or altered, the same for any host and fleet. A consent
 *     names them, because different losses can have one text
 */
public record MaskingChange(
        Kind kind, FlowSignal signal, ComponentRef processor, String text, Set<String> ids)
        implements Comparable<MaskingChange> {
    private static final Comparator<MaskingChange> ORDER =
            Comparator.comparing(MaskingChange::kind)
                    .thenComparing(MaskingChange::text)
                    .thenComparing(MaskingChange::processor)
                    .thenComparing(MaskingChange::signal);

    private static final int ID_DIGITS = 16;

    public MaskingChange {
        ids = Set.copyOf(ids);
    }

    public enum Kind implements LowerCaseEnum {
        LOST,
        /** The configurations do not show whether it masks more or less. */
        ALTERED,
        GAINED
    }

    /**
     * @param facts what exactly changes; they can hold a secret, and are only hashed
     */
    static MaskingChange of(
            Kind kind, FlowSignal signal, String processor, String text, Stream<String> facts) {
        return new MaskingChange(
                kind,
                signal,
                new ComponentRef(FlowComponentKind.PROCESSOR, processor),
                signal.text() + ": " + text,
                facts.filter(_ -> kind != Kind.GAINED)
                        .map(each -> String.join("\n", signal.text(), processor, each))
                        .map(each -> Sha256.hex(each).substring(0, ID_DIGITS))
                        .collect(Collectors.toSet()));
    }

    /** Of changes that differ only in their IDs. */
    static MaskingChange merged(List<MaskingChange> equal) {
        MaskingChange first = equal.getFirst();
        return new MaskingChange(
                first.kind,
                first.signal,
                first.processor,
                first.text,
                equal.stream().flatMap(each -> each.ids.stream()).collect(Collectors.toSet()));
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
        return new MaskingChange(kind, signal, processor, asMissing(text), Set.of());
    }

    static String asMissing(String text) {
        return text.replaceFirst(" no longer (find|mask|delete)s\\b", " does not $1");
    }

    @Override
    public int compareTo(MaskingChange other) {
        return ORDER.compare(this, other);
    }
}
