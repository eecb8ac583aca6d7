package dev.myriarch.platform.audit.api;

import static java.util.Map.entry;

import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.gen.Operation;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the audit log calls the operations that change something. An operation that is not GET is in
 * one of the two lists; a test holds them against the contract.
 */
final class AuditedOperations {
    static final Map<Operation, AuditAction> CHANGES =
            Map.ofEntries(
                    entry(Operation.LOGOUT, AuditAction.LOGOUT),
                    entry(Operation.UPDATE_USER, AuditAction.UPDATE_USER),
                    entry(Operation.END_SESSIONS_OF_USER, AuditAction.END_SESSION),
                    entry(Operation.END_SESSION, AuditAction.END_SESSION),
                    entry(Operation.SET_READ_ONLY, AuditAction.SET_READ_ONLY),
                    entry(Operation.RESTART_AGENT, AuditAction.RESTART_AGENT),
                    entry(Operation.START_TEMPORARY_CHANGE, AuditAction.START_TEMPORARY_CHANGE),
                    entry(Operation.END_TEMPORARY_CHANGE, AuditAction.END_TEMPORARY_CHANGE),
                    entry(Operation.RESYNC_AGENT, AuditAction.RESYNC_AGENT),
                    entry(Operation.ADMIT_HOSTS, AuditAction.ADMIT_HOST),
                    entry(Operation.REENROLL_AGENT, AuditAction.REENROLL_AGENT),
                    entry(Operation.REVOKE_AGENT, AuditAction.REVOKE_AGENT),
                    entry(Operation.LIMIT_AGENT_CREDENTIAL, AuditAction.LIMIT_AGENT),
                    entry(Operation.UPDATE_ENROLLMENT_TOKEN, AuditAction.UPDATE_ENROLLMENT_TOKEN),
                    entry(Operation.DECOMMISSION_HOST, AuditAction.DECOMMISSION_AGENT),
                    entry(Operation.REVOKE_HOST_CREDENTIAL, AuditAction.REVOKE_HOST_CREDENTIAL),
                    entry(Operation.DELETE_AGENT, AuditAction.DELETE_AGENT),
                    entry(Operation.CREATE_SAVED_FILTER, AuditAction.CREATE_SAVED_FILTER),
                    entry(Operation.DELETE_SAVED_FILTER, AuditAction.DELETE_SAVED_FILTER),
                    entry(Operation.REVERT_FLEET, AuditAction.REVERT_FLEET),
                    entry(Operation.ACCEPT_FLEET_FAILURES, AuditAction.ACCEPT_FAILURE),
                    entry(Operation.UNPIN_FLEET, AuditAction.UNPIN_FLEET),
                    entry(Operation.PROMOTE_FLEET, AuditAction.SKIP_SOAK),
                    entry(Operation.RESTART_FLEET, AuditAction.RESTART_FLEET),
                    entry(Operation.CHANGE_CONNECTION, AuditAction.CHANGE_CONNECTION),
                    entry(Operation.CLEAR_CONNECTION, AuditAction.CLEAR_CONNECTION),
                    entry(Operation.SELECT_FLEET_VERSION, AuditAction.SELECT_VERSION),
                    entry(Operation.CLEAR_FLEET_VERSION_SELECTION, AuditAction.CLEAR_VERSION),
                    entry(Operation.CREATE_API_TOKEN, AuditAction.CREATE_API_TOKEN),
                    entry(Operation.REVOKE_API_TOKEN, AuditAction.REVOKE_API_TOKEN),
                    entry(Operation.APPLY_TOKEN_REVOCATION, AuditAction.REVOKE_API_TOKEN),
                    entry(Operation.CREATE_ENROLLMENT_TOKEN, AuditAction.CREATE_ENROLLMENT_TOKEN),
                    entry(Operation.REVOKE_ENROLLMENT_TOKEN, AuditAction.REVOKE_ENROLLMENT_TOKEN),
                    entry(Operation.PREFETCH_ARTIFACTS, AuditAction.PREFETCH_ARTIFACTS),
                    entry(Operation.DELETE_ARTIFACT, AuditAction.DELETE_ARTIFACT),
                    entry(Operation.TRIGGER_GIT_OPS_SYNC, AuditAction.SYNC),
                    entry(Operation.CONFIRM_GIT_OPS_REVISION, AuditAction.CONFIRM_REVISION),
                    entry(Operation.APPROVE_AGENT_MOVES, AuditAction.APPROVE_MOVES),
                    entry(Operation.PAUSE_ROLLOUT, AuditAction.PAUSE_ROLLOUT),
                    entry(Operation.RESUME_ROLLOUT, AuditAction.RESUME_ROLLOUT),
                    entry(Operation.ABORT_ROLLOUT, AuditAction.ABORT_ROLLOUT),
                    entry(Operation.APPROVE_ROLLOUT_WAVE, AuditAction.APPROVE_WAVE),
                    entry(Operation.APPROVE_COMMIT, AuditAction.APPROVE_WAVE),
                    entry(Operation.UNDO_COMMIT, AuditAction.REVERT_FLEET),
                    entry(Operation.ACCEPT_COMMIT, AuditAction.ACCEPT_FAILURE),
                    entry(Operation.PROMOTE_COMMIT, AuditAction.SKIP_SOAK),
                    entry(Operation.ROLLBACK_ROLLOUT, AuditAction.ROLL_BACK_ROLLOUT),
                    entry(Operation.RETRY_FAILED_ROLLOUT_TARGETS, AuditAction.RETRY_ROLLOUT),
                    entry(Operation.ACCEPT_ROLLOUT_VOLUME_DROP, AuditAction.ACCEPT_VOLUME_DROP),
                    entry(Operation.ACCEPT_ROLLOUT_FINDING, AuditAction.ACCEPT_FINDING),
                    entry(Operation.OVERRIDE_ROLLOUT_FREEZE, AuditAction.OVERRIDE_FREEZE),
                    entry(Operation.OVERRIDE_ROLLOUT_BACKLOG, AuditAction.OVERRIDE_BACKLOG),
                    entry(Operation.REFRESH_RELEASES, AuditAction.REFRESH_RELEASES),
                    entry(Operation.ACKNOWLEDGE_RELEASE, AuditAction.ACKNOWLEDGE_RELEASE),
                    entry(Operation.TEST_NOTIFICATION_CHANNEL, AuditAction.TEST_CHANNEL));

    /** They are no GET and change nothing, or say themselves what becomes of them. */
    static final Set<Operation> OTHERS =
            Set.of(
                    // Sign-ins are recorded with who tried, also without a caller.
                    Operation.DEV_LOGIN,
                    Operation.BOOTSTRAP_LOGIN,
                    Operation.PROGRAM_LOGIN,
                    // Becomes a sign-in or nothing.
                    Operation.CREATE_PROGRAM_CODE,
                    // Say how a host is installed; what then connects is an event of the agent.
                    Operation.GET_INSTALL_PLAN,
                    Operation.RENDER_INSTALL_COMMANDS,
                    // Compute what would be.
                    Operation.PLAN_GIT_OPS_REVISION,
                    Operation.PLAN_TEMPORARY_CHANGE,
                    Operation.MATCH_FLEETS,
                    Operation.RENDER_BLUEPRINT,
                    Operation.PREVIEW_CATALOGUE_ENTRY,
                    // A forge says that there may be a new revision; what is applied is recorded.
                    Operation.GITOPS_WEBHOOK);

    private AuditedOperations() {}

    /** Empty when the operation changes nothing. */
    static Optional<AuditAction> action(String operationId) {
        return CHANGES.entrySet().stream()
                .filter(each -> each.getKey().operationId().equals(operationId))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
