package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.fleet.dataflow.ErrorCause;

/** Findings name a failed export in the same words as the data flow API. */
final class ExportErrors {
    private ExportErrors() {}

    static String cause(String message) {
        return ErrorCause.of(message);
    }
}
