package dev.myriarch.platform.audit;

import dev.myriarch.lib.base.Value;
import java.time.Instant;

/**
 * What the audit log records. The texts are stored and others match on them, so an action keeps its
 * name.
 */
public enum AuditAction {
    LOGIN("auth.login", "user", "A user signed in or tried to."),
    LOGOUT("auth.logout", "user", "A user signed out."),
    UPDATE_USER(
            "user.update",
            "user",
            "A person's role or access changed, either manually or at sign-in."),
    END_SESSION("session.end", "user", "A user ended one or all sessions of a person."),
    CREATE_API_TOKEN("api_token.create", "api_token", "A user created an API token."),
    REVOKE_API_TOKEN("api_token.revoke", "api_token", "A user revoked an API token."),
    CREATE_ENROLLMENT_TOKEN(
            "enrollment_token.create", "enrollment_token", "A user created an enrollment token."),
    UPDATE_ENROLLMENT_TOKEN(
            "enrollment_token.update",
            "enrollment_token",
            "A user changed the fleet limit, the successor or the expiry of an enrollment token."),
    ADMIT_HOST(
            "host_credential.admit",
            "host_credential",
            "A user admitted a restored or unknown credential after a restore."),
    ISSUE_HOST_CREDENTIAL(
            "host_credential.issue",
            "host_credential",
            "A host got a credential, at its installation or by a renewal."),
    REVOKE_HOST_CREDENTIAL(
            "host_credential.revoke",
            "host_credential",
            "A user revoked all credentials of a host, or tried to."),
    EXPIRE_HOST_CREDENTIAL(
            "host_credential.expire",
            "host_credential",
            "The server revoked the credential of a host that stayed away."),
    CONFIRM_HOST_CREDENTIAL(
            "host_credential.confirm",
            "host_credential",
            "A host confirmed its renewed credential, which revoked its older ones."),
    REVOKE_ENROLLMENT_TOKEN(
            "enrollment_token.revoke", "enrollment_token", "A user revoked an enrollment token."),
    APPLY_REVISION("gitops.apply", "revision", "The server accepted a revision."),
    SYNC("gitops.sync", "repository", "A user asked for a sync of the repository."),
    CONFIRM_REVISION(
            "gitops.confirm",
            "repository",
            "A user confirmed the revision that awaited confirmation, or tried to confirm another one."),
    APPROVE_MOVES(
            "fleet.approve_moves",
            "fleet",
            "A user approved a revision that takes agents from a fleet, or tried to."),
    CREATE_ROLLOUT("rollout.create", "rollout", "A rollout started."),
    PAUSE_ROLLOUT("rollout.pause", "rollout", "A user paused a rollout or tried to."),
    RESUME_ROLLOUT("rollout.resume", "rollout", "A user resumed a rollout or tried to."),
    ABORT_ROLLOUT("rollout.abort", "rollout", "A user aborted a rollout or tried to."),
    APPROVE_WAVE("rollout.approve", "rollout", "A user approved a wave or tried to."),
    ROLL_BACK_ROLLOUT("rollout.rollback", "rollout", "A user rolled back a rollout or tried to."),
    RETRY_ROLLOUT("rollout.retry_failed", "rollout", "A user retried failed agents or tried to."),
    OVERRIDE_FREEZE(
            "rollout.override_freeze",
            "rollout",
            "A user overrode a rollout's freezes or tried to."),
    OVERRIDE_BACKLOG(
            "rollout.override_backlog",
            "rollout",
            "A user let a rollout discard queued data or tried to."),
    ACCEPT_VOLUME_DROP(
            "rollout.accept_volume_drop",
            "rollout",
            "An operator accepted a lower data volume for a rollout or tried to."),
    ACCEPT_FINDING(
            "rollout.accept_finding",
            "rollout",
            "An operator accepted a finding of a rollout's analysis or tried to."),
    CHECK_WAVE(
            "rollout.check",
            "rollout",
            "A wave check passed or failed; includes the query and its result."),
    OPEN_CHANGE_REQUEST(
            "rollout.change_request.opened",
            "rollout",
            "The server opened a merge request to change the collector version."),
    MERGE_CHANGE_REQUEST(
            "rollout.change_request.merged", "rollout", "A user merged such a request."),
    CLOSE_CHANGE_REQUEST(
            "rollout.change_request.closed",
            "rollout",
            "Such a request was closed without merging, by a user or because it is not needed."),
    REVERT_FLEET(
            "fleet.revert",
            "fleet",
            "An operator reverted a fleet to an earlier revision or tried to; says whether it was expedited."),
    ACCEPT_FAILURE(
            "fleet.accept",
            "fleet",
            "An operator accepted failures of a fleet's revisions or tried to; lists them."),
    UNPIN_FLEET(
            "fleet.unpin",
            "fleet",
            "An operator unpinned a fleet or tried to, or a commit ended the pin."),
    PROMOTE_FLEET(
            "fleet.promote",
            "fleet",
            "A fleet got a revision that had waited for upstream fleets, or returned to the one before."),
    SKIP_SOAK(
            "fleet.skip_soak",
            "fleet",
            "An operator promoted a revision without waiting for upstream fleets, or tried to."),
    RESTART_FLEET(
            "fleet.restart", "fleet", "An operator started a restart of a fleet or tried to."),
    CHANGE_CONNECTION(
            "fleet.connection.change",
            "fleet",
            "An administrator requested a new URL, CA bundle or credential for a fleet's hosts, or tried to."),
    CLEAR_CONNECTION(
            "fleet.connection.clear",
            "fleet",
            "An administrator cleared a fleet's connection request or tried to."),
    SELECT_VERSION(
            "fleet.version.select",
            "fleet",
            "A user chose the collector version of a fleet or tried to."),
    CLEAR_VERSION(
            "fleet.version.clear", "fleet", "A user cleared a fleet's chosen version or tried to."),
    SUPERSEDE_VERSION(
            "fleet.version.superseded",
            "fleet",
            "Git superseded a version that was chosen in the UI."),
    INVALIDATE_VERSION(
            "fleet.version.invalidated",
            "fleet",
            "Git no longer allows the version that was chosen; the choice is suspended."),
    REMOVE_VERSION(
            "fleet.version.removed",
            "fleet",
            "A chosen version was deleted, because its fleet was removed from Git."),
    CHANGE_HOST_SECRET(
            "host_secret.change",
            "host_secret",
            "A host secret was added or removed, or got another value or other fleets."),
    DOWNLOAD_HOST_SECRETS(
            "host_secret.download",
            "host_credential",
            "A host credential or an enrollment token downloaded a fleet's secrets; lists their names."),
    ACKNOWLEDGE_RELEASE("release.acknowledge", "release", "A user marked a release as reviewed."),
    REFRESH_RELEASES("release.refresh", "release", "A user triggered a check for new releases."),
    PREFETCH_ARTIFACTS("artifact.prefetch", "artifact", "A user prefetched a version."),
    DELETE_ARTIFACT(
            "artifact.delete",
            "artifact",
            "A user deleted an artifact and its content, or tried to."),
    TEST_CHANNEL("notification.test", "channel", "A user sent a test message to a channel."),
    SET_READ_ONLY(
            "system.read_only",
            "system",
            "A user stopped all agent changes, or allowed changes again."),
    REVIEW_RESTORE("system.review_restore", "system", "A user reviewed a restored backup."),
    REQUIRE_ADMISSION(
            "system.require_admission",
            "system",
            "A user required admission for the credentials of a restored backup."),
    DROP_OLD_OFFERS(
            "system.drop_old_offers",
            "system",
            "A user dropped the outdated offers of a restored backup."),
    ROTATE_SIGNING_KEY(
            "signing_key.rotate",
            "signing_key",
            "A user rotated the key that signs rollout evidence."),
    CONTINUE_LOG(
            "audit.continue",
            "audit",
            "The log continues after a backup of the database was restored, or after another database server took over: entries before this one may be missing."),
    RESTART_AGENT("agent.restart", "agent", "A user asked for the restart of a collector."),
    START_TEMPORARY_CHANGE(
            "temporary_change.start", "agent", "A user started a tap or a debug log, or tried to."),
    FINISH_TEMPORARY_CHANGE(
            "temporary_change.finish",
            "agent",
            "A tap or a debug log stopped collecting; the entry has the outcome and the number of records."),
    END_TEMPORARY_CHANGE(
            "temporary_change.end", "agent", "A user ended a tap or a debug log, or tried to."),
    RESYNC_AGENT("agent.resync", "agent", "A user asked an agent for its full state."),
    REENROLL_AGENT(
            "agent.reenroll", "agent", "A user let another credential enroll as this agent."),
    REVOKE_AGENT("agent.revoke", "agent", "A user revoked a host's access, or tried to."),
    LIMIT_AGENT("agent.limit", "agent", "A user changed the fleet limit of a host's credential."),
    DECOMMISSION_AGENT(
            "agent.decommission", "agent", "A user decommissioned the agent's host, or tried to."),
    DELETE_AGENT("agent.delete", "agent", "A user deleted an agent that was offline, or tried to."),
    CREATE_SAVED_FILTER("saved_filter.create", "saved_filter", "A user saved a filter of agents."),
    DELETE_SAVED_FILTER(
            "saved_filter.delete", "saved_filter", "A user deleted a saved filter or tried to."),
    REBIND_AGENT(
            "agent.rebind",
            "agent",
            "An agent moved to another enrollment token or host credential without a re-enroll."),
    CLAIM_AGENT(
            "agent.identity_conflict",
            "agent",
            "A client presented the instance UID of an agent without its credential and was"
                    + " rejected."),
    HOLD_BACK_FROM_BRIDGE(
            "agent.bridge_held_back",
            "agent",
            "The server did not send a configuration or restart to an OpAMP Bridge that it must not manage."),
    REFUSE("api.refused", "operation", "A user was denied a read-only request, such as a list.");

    private final String text;
    private final String targetType;
    private final String meaning;

    AuditAction(String text, String targetType, String meaning) {
        this.text = text;
        this.targetType = targetType;
        this.meaning = meaning;
    }

    /** {@code <object>.<verb>}, as it is stored. */
    public String text() {
        return text;
    }

    /** The kind of object that the action changes. */
    public String targetType() {
        return targetType;
    }

    /** One sentence for the reference. */
    public String meaning() {
        return meaning;
    }

    /**
     * An action that was taken, or refused.
     *
     * @param targetId of what it is done to, may be empty
     * @param details further facts, without secrets
     */
    public AuditEvent event(
            Instant at, String actor, String targetId, boolean success, Value.Mapping details) {
        return new AuditEvent(at, actor, text, targetType, targetId, success, details);
    }
}
