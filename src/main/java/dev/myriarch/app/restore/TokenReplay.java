package dev.myriarch.app.restore;

import dev.myriarch.platform.auth.pg.ApiTokenRevocationPg;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.auth.pg.ApiTokenStorePg;
import java.util.Map;
import java.util.Set;
import dev.myriarch.platform.auth.token.TokenDependents;
import java.util.Comparator;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import java.util.List;
import dev.myriarch.lib.base.Value;
import java.time.Instant;
import java.util.UUID;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.token.EnrollmentToken;
import dev.myriarch.lib.db.Database;

/** Revokes API tokens with what they created, and expires enrollment tokens. */
record TokenReplay(Database transaction, Instant now, ReviewReport report) {
    /** In the original order, because one revocation may have kept what a later one would end. */
    void apply(List<AccessChange> changes) {
        for (AccessChange change :
                changes.stream().sorted(Comparator.comparing(AccessChange::at)).toList()) {
            if (change instanceof AccessChange.ApiTokenRevoked token) {
                revoke(token.id(), token.keepsEnrollmentTokens(), "revoked after the backup");
            } else if (change instanceof AccessChange.EnrollmentTokenExpired token) {
                expire(token.id());
            }
        }
    }

    /**
     * For an incomplete log. The token of the settings stays, so that the administrator can go on.
     * So do enrollment tokens, which await admission.
     */
    void revokeAll() {
        for (RestoredAccessPg.Token token : new RestoredAccessPg(transaction).validApiTokens(now)) {
            if (token.isByServer()) {
                report.ask(
                        "the API token of the settings stays valid; if you had revoked it, write a new one into auth.bootstrapAdmin.apiTokenFile and restart the replicas");
            } else {
                revoke(
                        token.id(),
                        true,
                        "the log is incomplete; if you need it, use myrctl token create");
            }
        }
    }

    private void revoke(UUID id, boolean keepEnrollmentTokens, String reason) {
        if (new ApiTokenStorePg(transaction)
                .find(id)
                .filter(token -> token.revokedAt().isEmpty())
                .isEmpty()) {
            return;
        }
        TokenDependents ended =
                ApiTokenRevocationPg.in(transaction, new AuditLogPg(transaction))
                        .revoke(id, keepEnrollmentTokens, RestoreReview.ACTOR, now)
                        .orElseThrow();
        ended.apiTokens()
                .forEach(token ->
                        report.changed(
                                "revoked the API token %s (%s): %s"
                                        .formatted(token.name(), token.role().text(), reason)));
        if (keepEnrollmentTokens) {
            return;
        }
        for (TokenDependents.Enrollment each : ended.enrollmentTokens()) {
            String token =
                    "the enrollment token %s, which a revoked API token created"
                            .formatted(each.use().token().name());
            switch (each.effect()) {
                case REVOKE -> report.changed("revoked " + token);
                case EXPIRE -> report.changed("expired " + token);
                case KEEP ->
                        report.ask(
                                "agents connect with %s; to end it: myrctl token revoke --enrollment %s"
                                        .formatted(token, each.use().token().id()));
            }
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
