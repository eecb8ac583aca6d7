package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.platform.audit.AuditEvent;
import java.time.Instant;

/** Writes what planner and engine decide. Thread-safe. */
public interface DecisionStore {
    /**
     * Writes all changes in one transaction, or none when one of them does not find what it
     * expects; then the caller reads and decides again. What people are to be told is written with
     * them, so that it is not lost with whoever decided.
     *
     * @param actor on whose behalf: reference of a principal, {@code gitops} or {@code system}
     */
    boolean write(Decision decision, String actor, Instant now);

    /** The same for what an operator did; the record is stored with the changes or not at all. */
    boolean write(Decision decision, AuditEvent record);
}
