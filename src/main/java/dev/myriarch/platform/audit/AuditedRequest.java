package dev.myriarch.platform.audit;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The request that the running work answers. Its audit events name it without being told, and it
 * knows whether it has any. Holds for the thread and time of a call; confined to that thread.
 */
public final class AuditedRequest {
    private static final ScopedValue<AuditedRequest> CURRENT = ScopedValue.newInstance();

    private final String id;
    private final String sourceIp;
    private final Optional<String> assistant;
    private boolean hasEvent;
    private boolean hasRefusal;

    /**
     * @param id as in the answer's {@code X-Request-Id}
     * @param sourceIp where it comes from
     * @param assistant the program that acts for the caller, as it calls itself; empty for people
     */
    public AuditedRequest(String id, String sourceIp, Optional<String> assistant) {
        this.id = id;
        this.sourceIp = sourceIp;
        this.assistant = assistant;
    }

    /** Empty where no request is answered: jobs, and conversations with agents. */
    public static Optional<AuditedRequest> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** Runs {@code work} as this request. */
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        return ScopedValue.where(CURRENT, this).call(work);
    }

    /**
     * An event of the request is in the log, or will be with the transaction that it is part of.
     */
    public void note(AuditEvent event) {
        hasEvent = true;
        hasRefusal |= !event.success();
    }

    public String id() {
        return id;
    }

    public String sourceIp() {
        return sourceIp;
    }

    /** What is known of an event, and which assistant it was. */
    public Value.Mapping details(AuditEvent event) {
        if (assistant.isEmpty()) {
            return event.details();
        }
        Map<String, Value> details = new LinkedHashMap<>(event.details().entries());
        details.put("assistant", Value.of(assistant.get()));
        return new Value.Mapping(details);
    }

    public boolean hasEvent() {
        return hasEvent;
    }

    /**
     * Whether a refusal was recorded. A success event does not count, because its transaction may
     * have been rolled back.
     */
    public boolean hasRefusal() {
        return hasRefusal;
    }
}
