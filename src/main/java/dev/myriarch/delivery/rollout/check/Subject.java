package dev.myriarch.delivery.rollout.check;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowSignal;
import java.util.Optional;

/**
 * What a {@link CheckFinding} is about. It is the same on all agents and in all waves.
 *
 * @param detail tells apart findings about one component, such as two warnings; may be empty
 * @param maskingLoss a hash of what a processor no longer masks, so that an acceptance covers no
 *     other loss; empty for other findings. It is only part of the {@link #exactId}
 */
public record Subject(
        FindingCode code,
        Optional<ComponentRef> component,
        Optional<FlowSignal> signal,
        String detail,
        String maskingLoss) {
    private static final int LOSS_DIGITS = 8;

    public Subject(
            FindingCode code,
            Optional<ComponentRef> component,
            Optional<FlowSignal> signal,
            String detail) {
        this(code, component, signal, detail, "");
    }

    public static Subject of(FindingCode code, ComponentSignal key) {
        return new Subject(code, Optional.of(key.component()), Optional.of(key.signal()), "");
    }

    public static Subject of(FindingCode code, String detail) {
        return new Subject(code, Optional.empty(), Optional.empty(), detail);
    }

    /** A finding about a component's signal can change its code, as when a fall becomes a stop. */
    boolean isSameSeries(Subject other) {
        return equals(other)
                || (component.isPresent()
                        && signal.isPresent()
                        && component.equals(other.component)
                        && signal.equals(other.signal));
    }

    /** Such as {@code volume_fell:receiver:file_log/app:logs}. */
    public String id() {
        return code.text()
                + component.map(each -> ":" + each.kind().text() + ":" + each.id()).orElse("")
                + signal.map(each -> ":" + each.text()).orElse("")
                + (detail.isEmpty() ? "" : ":" + detail);
    }

    /** The {@link #id}, with a suffix that tells apart the losses of masking of one processor. */
    public String exactId() {
        return maskingLoss.isEmpty() ? id() : id() + ":" + maskingLoss.substring(0, LOSS_DIGITS);
    }
}
