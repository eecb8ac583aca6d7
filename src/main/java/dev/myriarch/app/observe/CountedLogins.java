package dev.myriarch.app.observe;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;

/** Counts the sign-ins that are recorded, successful or not. Thread-safe. */
public record CountedLogins(AuditLog log, Counter logins) implements AuditLog {
    public static CountedLogins of(AuditLog log, MetricRegistry metrics) {
        return new CountedLogins(
                log,
                metrics.counter(
                        "myriarch_auth_logins_total",
                        "Sign-ins by method (oidc, dev, bootstrap, bootstrap_token, program) and"
                                + " result (success, failure).",
                        "method",
                        "result"));
    }

    @Override
    public void record(AuditEvent event) {
        log.record(event);
        if (event.action().equals(AuditAction.LOGIN.text())
                && event.details().entries().get("method") instanceof Value.Text(String method)) {
            logins.increment(method, event.success() ? "success" : "failure");
        }
    }
}
