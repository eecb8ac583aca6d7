package dev.myriarch.app.restore;

import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.refusal.LoggedRevocation;
import dev.myriarch.fleet.refusal.pg.RestoredCredentialsPg;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Requires admission for all hosts and enrollment tokens, and revokes those that the log names. */
record HostReplay(Database transaction, Instant now, ReviewReport report) {
    void apply(RevocationLog log) {
        List<LoggedRevocation> logged = new ArrayList<>(log.credentials());
        logged.addAll(corroborate(log));
        RestoredCredentialsPg credentials = new RestoredCredentialsPg(transaction);
        RestoredAccessPg access = new RestoredAccessPg(transaction);
        Set<RestoredAccessPg.Token> ended =
                new LinkedHashSet<>(access.validEnrollmentTokens(Instant.EPOCH));
        int restored = credentials.requireAdmission(now);
        RestoredCredentialsPg.Replay replay = credentials.replay(logged, now);
        new AuditLogPg(transaction)
                .record(
                        AuditAction.REQUIRE_ADMISSION.event(
                                now,
                                RestoreReview.ACTOR,
                                "",
                                true,
                                new Value.Mapping(
                                        Map.of(
                                                "credentials",
                                                Value.of(restored),
                                                "revocations",
                                                Value.of(replay.revocations())))));
        report.changed(
                "admission is required for %s; once the replicas run: myrctl host refused"
                        .formatted(Plural.of(restored, "credential")));
        if (!logged.isEmpty()) {
            report.changed(
                    "for host credentials and enrollment tokens, the log has %s, of which the backup lacked %d"
                            .formatted(
                                    Plural.of(logged.size(), "revocation"), replay.revocations()));
        }
        access.validEnrollmentTokens(Instant.EPOCH).forEach(ended::remove);
        ended.forEach(token ->
                report.changed(
                        "revoked the enrollment token %s: revoked after the backup"
                                .formatted(token.name())));
        replay.agents().forEach(this::revoke);
        for (AccessChange change : log.changes()) {
            if (change instanceof AccessChange.AgentRevoked agent) {
                revokeAgain(agent);
            }
        }
    }

    /**
     * Revokes an agent by its ID, because an agent that connects with a shared token has no
     * credential of its own to revoke.
     */
    private void revokeAgain(AccessChange.AgentRevoked agent) {
        RestoredAccessPg access = new RestoredAccessPg(transaction);
        if (access.isRevocationLost(agent.id(), agent.at())) {
            access.hostName(agent.id())
                    .ifPresentOrElse(
                            name ->
                                    revoke(
                                            new RestoredCredentialsPg.RevokedAgent(
                                                    agent.id(),
                                                    "agent",
                                                    name,
                                                    "revoked or decommissioned")),
                            () -> {
                                access.refuseUnknownAgent(agent.id());
                                audit(agent.id(), "", "revoked or decommissioned after the backup");
                                report.changed(
                                        "revoked the agent %s, which is newer than the backup"
                                                .formatted(agent.id()));
                            });
        }
    }

    private void audit(AgentId agent, String hostName, String reason) {
        new AuditLogPg(transaction)
                .record(
                        AuditAction.REVOKE_AGENT.event(
                                now,
                                RestoreReview.ACTOR,
                                agent.toString(),
                                true,
                                Value.ofTexts(Map.of("hostname", hostName, "reason", reason))));
    }

    /**
     * Checks unsigned log records against the backup. A viewer could forge one with an agent's ID,
     * but cannot read a credential's fingerprint. So a record always revokes the credential, but
     * revokes the host only if the backup links the two. Otherwise the host is only excluded from
     * bulk admission.
     */
    private List<LoggedRevocation> corroborate(RevocationLog log) {
        RestoredAccessPg access = new RestoredAccessPg(transaction);
        Map<String, AgentId> collectors =
                access.collectors(
                        log.unverified().stream().map(LoggedRevocation::fingerprint).toList());
        Set<String> verified =
                log.credentials().stream()
                        .map(LoggedRevocation::fingerprint)
                        .collect(Collectors.toSet());
        List<LoggedRevocation> corroborated = new ArrayList<>();
        for (LoggedRevocation each : log.unverified()) {
            if (verified.contains(each.fingerprint())) {
                continue;
            }
            boolean isLinked =
                    each.collector()
                            .map(id -> id.equals(collectors.get(each.fingerprint())))
                            .orElse(true);
            corroborated.add(
                    isLinked
                            ? each
                            : new LoggedRevocation(
                                    each.fingerprint(),
                                    LoggedRevocation.Cause.ENDED,
                                    each.collector()));
            if (!isLinked && each.cause().endsHost()) {
                each.collector()
                        .ifPresent(id ->
                                access.hostName(id)
                                        .ifPresent(name ->
                                                report.ask(
                                                        "an unsigned line says that the host %s was %s, which the backup cannot confirm; if it was: myrctl agent revoke %s"
                                                                .formatted(
                                                                        name,
                                                                        each.cause().text(),
                                                                        id))));
            }
        }
        return corroborated;
    }

    private void revoke(RestoredCredentialsPg.RevokedAgent agent) {
        if (new AgentStorePg(transaction).revoke(agent.id(), now)) {
            String reason = agent.cause() + " after the backup";
            audit(agent.id(), agent.name(), reason);
            report.changed(
                    "revoked the %s of %s: %s".formatted(agent.kind(), agent.name(), reason));
        }
    }
}
