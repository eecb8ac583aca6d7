package dev.myriarch.app.restore;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.ApiTokenRevocationPg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.token.EnrollmentToken;
import dev.myriarch.platform.auth.token.TokenDependents;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Revokes API tokens with what they created, and expires enrollment tokens. */
record TokenReplay(Database transaction, Instant now, ReviewReport report) {
    void apply(List<AccessChange> changes) {
        for (AccessChange change : changes) {
            if (change instanceof AccessChange.ApiTokenRevoked token) {
                // Revoke only the enrollment tokens that it created after its revocation. Earlier
                // ones have their own log records, and may have been used since the backup.
                revoke(token.id(), "revoked after the backup").stream()
                        .filter(created -> created.createdAt().isAfter(token.at()))
                        .forEach(this::revokeWithHosts);
            } else if (change instanceof AccessChange.EnrollmentTokenExpired token) {
                expire(token.id());
            }
        }
    }

    /**
     * Revokes the API tokens when the log is incomplete. The bootstrap token stays valid, so that
     * the administrator keeps access. Enrollment tokens stay too, and await admission.
     */
    void revokeAll() {
        for (RestoredAccessPg.Token token : new RestoredAccessPg(transaction).validApiTokens(now)) {
            if (token.isByServer()) {
                report.ask(
                        "the API token of the settings stays valid; if you had revoked it, write a new one into auth.bootstrapAdmin.apiTokenFile and restart the replicas");
            } else {
                List<EnrollmentToken> _ =
                        revoke(
                                token.id(),
                                "the log is incomplete; if you need it, use myrctl token create");
            }
        }
    }

    /**
     * Revokes an API token. Returns the enrollment tokens that it created, without revoking them.
     */
    private List<EnrollmentToken> revoke(UUID id, String reason) {
        TokenDependents ended =
                ApiTokenRevocationPg.in(transaction, new AuditLogPg(transaction))
                        .revoke(id, true, RestoreReview.ACTOR, now)
                        .orElseGet(() -> new TokenDependents(List.of(), List.of(), List.of()));
        ended.apiTokens()
                .forEach(token ->
                        report.changed(
                                "revoked the API token %s (%s): %s"
                                        .formatted(token.name(), token.role().text(), reason)));
        return ended.enrollmentTokens().stream().map(each -> each.use().token()).toList();
    }

    /** For a token that a revoked API token created after an undetected restore. */
    private void revokeWithHosts(EnrollmentToken token) {
        if (new EnrollmentTokenStorePg(transaction).revoke(token.id(), now)) {
            new AuditLogPg(transaction)
                    .record(
                            AuditAction.REVOKE_ENROLLMENT_TOKEN.event(
                                    now,
                                    RestoreReview.ACTOR,
                                    token.id().toString(),
                                    true,
                                    Value.ofTexts(
                                            Map.of(
                                                    "name",
                                                    token.name(),
                                                    "prefix",
                                                    token.prefix()))));
            report.changed(
                    "revoked the enrollment token %s with its hosts: an API token created it after its own revocation"
                            .formatted(token.name()));
        }
    }

    private void expire(UUID id) {
        EnrollmentTokenStorePg tokens = new EnrollmentTokenStorePg(transaction);
        if (tokens.expire(id, now)) {
            for (EnrollmentToken token : tokens.findAll(Set.of(id))) {
                new AuditLogPg(transaction)
                        .record(
                                AuditAction.UPDATE_ENROLLMENT_TOKEN.event(
                                        now,
                                        RestoreReview.ACTOR,
                                        id.toString(),
                                        true,
                                        Value.ofTexts(
                                                Map.of(
                                                        "name",
                                                        token.name(),
                                                        "expiresAt",
                                                        now.toString()))));
                report.changed(
                        "expired the enrollment token %s: expired after the backup"
                                .formatted(token.name()));
            }
        }
    }
}
