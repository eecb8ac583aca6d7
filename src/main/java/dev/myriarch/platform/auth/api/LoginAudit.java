package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.FailureLimiter;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.domain.Principal;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;

/** Records who signed in and out, and who tried to. Thread-safe. */
final class LoginAudit {
    private static final int LONGEST_REASON = 500;

    /** Anybody can be refused as often as they like, and must not fill the audit log with it. */
    private static final int REFUSALS_PER_MINUTE = 30;

    /** Of all clients together: somebody may have as many addresses as they like, too. */
    private static final int ALL_REFUSALS_PER_MINUTE = 600;

    private static final String ALL = "";

    private final AuditLog log;
    private final InstantSource clock;
    private final FailureLimiter refusals;
    private final FailureLimiter allRefusals;

    LoginAudit(AuditLog log, InstantSource clock) {
        this.log = log;
        this.clock = clock;
        refusals = new FailureLimiter(clock, REFUSALS_PER_MINUTE);
        allRefusals = new FailureLimiter(clock, ALL_REFUSALS_PER_MINUTE);
    }

    void signedIn(Principal principal, String method, ApiRequest request) {
        record(AuditAction.LOGIN, principal, details(method, request));
    }

    void signedOut(Principal principal, String method, ApiRequest request) {
        record(AuditAction.LOGOUT, principal, details(method, request));
    }

    /**
     * Records a refusal, but only so many of a client each minute.
     *
     * @param name that was given; may be empty
     * @param reason for operators; empty where the method says it all
     */
    void refused(String name, String method, String reason, ApiRequest request) {
        String client = ClientKey.of(request.clientAddress());
        if (refusals.count(client).isPositive() || allRefusals.count(ALL).isPositive()) {
            return;
        }
        Map<String, String> details = details(method, request);
        if (!reason.isEmpty()) {
            details.put("reason", Ellipsis.prefix(reason, LONGEST_REASON));
        }
        log.record(
                AuditAction.LOGIN.event(
                        clock.instant(), "anonymous", name, false, Value.ofTexts(details)));
    }

    private void record(AuditAction action, Principal principal, Map<String, String> details) {
        log.record(
                action.event(
                        clock.instant(),
                        principal.reference(),
                        principal.displayName(),
                        true,
                        Value.ofTexts(details)));
    }

    private static Map<String, String> details(String method, ApiRequest request) {
        Map<String, String> details = new LinkedHashMap<>();
        details.put("clientAddress", request.clientAddress().getHostAddress());
        details.put("method", method);
        return details;
    }
}
