package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Optional;

/**
 * A difference between two pipeline graphs that loses, repeats or exposes data without any error.
 *
 * @param signal empty for a change of a receiver, which concerns all of its signals
 * @param text has no value of a setting other than a port, so it holds no secret
 */
public record GraphChange(
        Kind kind, ComponentRef component, Optional<FlowSignal> signal, String text) {
    /** What a commit declares if it intends this. */
    public DeclaredEffect declaration() {
        return DeclaredEffect.of(
                component,
                signal,
                switch (kind) {
                    case SECOND_PATH -> DeclaredEffect.Type.SECOND_PATH;
                    case CLOSED_ADDRESS -> DeclaredEffect.Type.CLOSED_ADDRESS;
                    case LEAVES_PATH -> DeclaredEffect.Type.LEAVES_PATH;
                    case LOCAL_SINK -> DeclaredEffect.Type.LOCAL_SINK;
                    case SENT_AGAIN -> DeclaredEffect.Type.SENT_AGAIN;
                });
    }

    public enum Kind implements LowerCaseEnum {
        /** Of an exporter: the items of one source reach its destination more often than before. */
        SECOND_PATH,
        /** Of a receiver. */
        CLOSED_ADDRESS,
        /** Of a processor, which may stay on other paths. */
        LEAVES_PATH,
        /** Of an exporter that writes to the host's disk or to the collector's log. */
        LOCAL_SINK,
        /** Of a receiver that reads its files from the beginning. */
        SENT_AGAIN
    }
}
