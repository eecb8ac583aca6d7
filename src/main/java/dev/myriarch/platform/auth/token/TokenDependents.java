package dev.myriarch.platform.auth.token;

import java.time.Instant;
import java.util.List;

/**
 * What an API token has created or changed, itself or through the API tokens that it created.
 *
 * @param apiTokens the token and its descendants, unless they were revoked before
 * @param enrollmentTokens that were not revoked before
 * @param changes everything else, as far as the audit log still has it; no revocation undoes it
 */
public record TokenDependents(
        List<ApiToken> apiTokens, List<Enrollment> enrollmentTokens, List<Change> changes) {
    public TokenDependents {
        apiTokens = List.copyOf(apiTokens);
        enrollmentTokens = List.copyOf(enrollmentTokens);
        changes = List.copyOf(changes);
    }

    /** What the revocation of an API token does to an enrollment token. Most access first. */
    public enum Effect {
        /** It stays valid. */
        KEEP,
        /** It is expired afterwards, and its host credentials stay valid. */
        EXPIRE,
        REVOKE
    }

    /**
     * @param hostCredentials hosts with a valid credential that was issued for it
     * @param sharingAgents agents that connect with the token itself, online or not
     */
    public record Use(EnrollmentToken token, long hostCredentials, long sharingAgents) {
        /** Ends as much access as it can without disconnecting an agent. */
        Effect effect(boolean keep, Instant now) {
            if (token.isLive(now) && (keep || sharingAgents > 0)) {
                return Effect.KEEP;
            }
            return keep || hostCredentials > 0 ? Effect.EXPIRE : Effect.REVOKE;
        }
    }

    /** An enrollment token as it was before the revocation. */
    public record Enrollment(Use use, Effect effect) {}

    /**
     * The successful audit entries of one action.
     *
     * @param actor the reference of one of the API tokens
     */
    public record Change(String actor, String action, long count, Instant lastAt) {}
}
