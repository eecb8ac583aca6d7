package dev.myriarch.platform.auth.token;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Revokes an API token with the tokens that it created, and disconnects no agent. Confined to one
 * transaction of the caller.
 */
public record ApiTokenRevocation(Store store, EnrollmentTokenStore enrollment, AuditLog audit) {
    /** Follows {@code created_by}, which every release has recorded. */
    public interface Store {
        /**
         * Blocks the creation of enrollment tokens and host credentials until the transaction ends.
         */
        void lock();

        /** The token and its descendants, also revoked ones; empty for an unknown ID. */
        List<ApiToken> withDescendants(UUID id);

        /** The unrevoked enrollment tokens of these creators. */
        List<TokenDependents.Use> enrollmentTokensBy(List<String> creators);

        /** Newest first, without the creation of tokens. */
        List<TokenDependents.Change> changesBy(List<String> actors);

        /** False if the API token was revoked before. */
        boolean revoke(UUID id, Instant now);
    }

    /** What {@link #revoke} would do. */
    public Optional<TokenDependents> preview(UUID id, boolean keepEnrollmentTokens, Instant now) {
        List<ApiToken> tokens = store.withDescendants(id);
        if (tokens.isEmpty()) {
            return Optional.empty();
        }
        List<String> references =
                tokens.stream().map(each -> each.principal().reference()).toList();
        return Optional.of(
                new TokenDependents(
                        tokens.stream().filter(each -> each.revokedAt().isEmpty()).toList(),
                        store.enrollmentTokensBy(references).stream()
                                .map(use ->
                                        new TokenDependents.Enrollment(
                                                use, use.effect(keepEnrollmentTokens, now)))
                                .sorted(Comparator.comparing(TokenDependents.Enrollment::effect))
                                .toList(),
                        store.changesBy(references)));
    }

    /**
     * For a token that is revoked already, this ends what that revocation left.
     *
     * @param keepEnrollmentTokens for a planned rotation
     * @return empty for an unknown ID
     */
    public Optional<TokenDependents> revoke(
            UUID id, boolean keepEnrollmentTokens, String actor, Instant now) {
        store.lock();
        Optional<TokenDependents> found = preview(id, keepEnrollmentTokens, now);
        found.ifPresent(dependents -> {
            for (ApiToken token : dependents.apiTokens()) {
                Map<String, String> details = new TreeMap<>(token.auditDetails());
                if (!token.id().equals(id)) {
                    details.put("revokedApiToken", id.toString());
                }
                if (keepEnrollmentTokens) {
                    details.put("keepEnrollmentTokens", "true");
                }
                if (store.revoke(token.id(), now)) {
                    record(AuditAction.REVOKE_API_TOKEN, token.id(), details, actor, now);
                }
            }
            dependents.enrollmentTokens().forEach(each -> end(each, id, actor, now));
        });
        return found;
    }

    private void end(TokenDependents.Enrollment dependent, UUID cause, String actor, Instant now) {
        EnrollmentToken token = dependent.use().token();
        Map<String, String> details =
                new TreeMap<>(Map.of("name", token.name(), "prefix", token.prefix()));
        details.put("revokedApiToken", cause.toString());
        if (dependent.effect() == TokenDependents.Effect.REVOKE
                && enrollment.revoke(token.id(), now)) {
            record(AuditAction.REVOKE_ENROLLMENT_TOKEN, token.id(), details, actor, now);
        } else if (dependent.effect() == TokenDependents.Effect.EXPIRE
                && enrollment.expire(token.id(), now)) {
            details.put("expiresAt", now.toString());
            record(AuditAction.UPDATE_ENROLLMENT_TOKEN, token.id(), details, actor, now);
        }
    }

    private void record(
            AuditAction action,
            UUID target,
            Map<String, String> details,
            String actor,
            Instant now) {
        audit.record(action.event(now, actor, target.toString(), true, Value.ofTexts(details)));
    }
}
