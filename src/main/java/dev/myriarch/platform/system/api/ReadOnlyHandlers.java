package dev.myriarch.platform.system.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.ReadOnlyDto;
import dev.myriarch.platform.gen.ReadOnlyRequestDto;
import dev.myriarch.platform.system.ReadOnly;
import dev.myriarch.platform.system.ReadOnlyStore;
import dev.myriarch.platform.system.ReadOnlySwitch;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Stops every change of agents, and allows changes again. Thread-safe. */
public final class ReadOnlyHandlers {
    private final Transactions<Stores> transactions;
    private final ReadOnlySwitch readOnly;
    private final Function<Set<String>, Map<String, String>> names;
    private final EventBus bus;
    private final InstantSource clock;

    /** What the switch writes to, all or nothing. */
    public record Stores(ReadOnlyStore states, AuditLog audit) {
        /** Sets the switch and records that in the audit log. */
        public ReadOnly set(boolean enabled, Instant now, String by, String reason) {
            ReadOnly next = states.read().next(enabled, now, by, reason);
            states.write(next);
            audit.record(AuditAction.SET_READ_ONLY.event(now, by, "", true, details(next)));
            return next;
        }
    }

    /**
     * @param names of principals by their references, without those who are gone
     */
    public ReadOnlyHandlers(
            Transactions<Stores> transactions,
            ReadOnlySwitch readOnly,
            Function<Set<String>, Map<String, String>> names,
            EventBus bus,
            InstantSource clock) {
        this.transactions = transactions;
        this.readOnly = readOnly;
        this.names = names;
        this.bus = bus;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(Operation.SET_READ_ONLY, this::set);
    }

    private ApiResponse set(ApiRequest request) throws IOException {
        ReadOnlyRequestDto body = ReadOnlyRequestDto.read(request.json());
        String reason = body.reason().orElse("").strip();
        if (body.enabled() && reason.isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "give a reason: all users see it for as long as changes are stopped");
        }
        String by = request.required(Principal.class).reference();
        Instant now = clock.instant();
        transactions.run(stores -> stores.set(body.enabled(), now, by, reason));
        ReadOnlyDto state = current();
        bus.publish(new BusEvent.ReadOnlyChanged());
        return ApiResponse.json(state.toValue());
    }

    /**
     * Reads the switch from the database, because the caller may be reacting to its change event.
     */
    public ReadOnlyDto current() {
        ReadOnly state = readOnly.refresh();
        boolean isKnown = !state.equals(ReadOnly.NEVER);
        return ReadOnlyDto.withEnabled(state.enabled())
                .since(Optional.of(state.since()).filter(_ -> isKnown))
                .by(Optional.of(state.by()).filter(_ -> isKnown))
                .byName(Optional.ofNullable(names.apply(Set.of(state.by())).get(state.by())))
                .reason(Optional.of(state.reason()).filter(text -> !text.isEmpty()))
                .restoreHold(Optional.of(true).filter(_ -> readOnly.isRestoreHold()));
    }

    private static Value.Mapping details(ReadOnly state) {
        Map<String, Value> details = new LinkedHashMap<>();
        details.put("enabled", Value.of(state.enabled()));
        details.put("reason", Value.of(state.reason()));
        return new Value.Mapping(details);
    }
}
