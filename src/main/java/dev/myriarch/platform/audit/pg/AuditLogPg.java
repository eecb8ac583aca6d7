package dev.myriarch.platform.audit.pg;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.audit.AuditedRequest;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Table {@code audit_events}. An event names the request that is being answered. */
public final class AuditLogPg implements AuditLog {
    private static final String INSERT =
            """
            INSERT INTO audit_events (
              at, actor, action, target_type, target_id, result, details, request_id, source_ip)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
            """;

    private final Jdbc jdbc;

    public AuditLogPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public void record(AuditEvent event) {
        Optional<AuditedRequest> request = AuditedRequest.current();
        int hits =
                jdbc.update(
                        INSERT,
                        parameters ->
                                parameters
                                        // As exact as the API shows it, which the chain is made of.
                                        .instant(event.at().truncatedTo(ChronoUnit.MILLIS))
                                        .text(event.actor())
                                        .text(event.action())
                                        .text(event.targetType())
                                        .text(StoredText.of(event.targetId()))
                                        .text(event.success() ? "success" : "failure")
                                        .json(
                                                StoredText.json(
                                                        request.map(each -> each.details(event))
                                                                .orElse(event.details())))
                                        .text(request.map(AuditedRequest::id).orElse(""))
                                        .text(request.map(AuditedRequest::sourceIp).orElse("")));
        if (hits != 1) {
            throw new IllegalStateException("the audit event was not stored");
        }
        request.ifPresent(each -> each.note(event));
    }
}
