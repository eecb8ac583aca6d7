package dev.myriarch.app.restore;

import dev.myriarch.platform.audit.AuditAction;
import java.util.Map;
import dev.myriarch.lib.base.Plural;
import java.util.Set;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import dev.myriarch.fleet.refusal.LoggedRevocation;
import java.util.stream.Collectors;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.refusal.pg.RestoredCredentialsPg;
import java.util.Optional;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.time.Instant;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.lib.db.Database;

/** Requires admission for all hosts and enrollment tokens, and revokes those that the log names. */
record HostReplay(Database transaction, Instant now, ReviewReport report) {
    void apply(RevocationLog log) {
        List<LoggedRevocation> logged = new ArrayList<>(log.credentials());
        logged.addAll(corroborate(log));
        RestoredCredentialsPg credentials = new RestoredCredentialsPg(transaction);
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
                    "the log has %s, of which the backup lacked %d"
                            .formatted(
                                    Plural.of(logged.size(), "revocation"), replay.revocations()));
        }
        replay.agents().forEach(this::revoke);
    }

    /**
     * Viewers can read an agent's ID, but not its credential's fingerprint. So an unverified record
     * always ends the credential, and ends the host only if the backup links the two.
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
            Optional<AgentId> collector =
                    each.collector().filter(id -> id.equals(collectors.get(each.fingerprint())));
            corroborated.add(new LoggedRevocation(each.fingerprint(), each.cause(), collector));
            if (collector.isEmpty() && each.cause().endsHost()) {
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
            new AuditLogPg(transaction)
                    .record(
                            AuditAction.REVOKE_AGENT.event(
                                    now,
                                    RestoreReview.ACTOR,
                                    agent.id().toString(),
                                    true,
                                    Value.ofTexts(
                                            Map.of("hostname", agent.name(), "reason", reason))));
            report.changed(
                    "revoked the %s of %s: %s".formatted(agent.kind(), agent.name(), reason));
        }
    }
}
