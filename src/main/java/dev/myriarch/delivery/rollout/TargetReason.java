package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/** Why a target has its status: {@link RolloutTarget.State#reason}. */
public enum TargetReason implements LowerCaseEnum {
    /** It was not connected for too long, or not any more while it had to stay healthy. */
    OFFLINE,
    /** It did not get there in time. */
    APPLY_TIMEOUT,
    /** The agent refused the configuration. */
    CONFIG_FAILED,
    /** The updater could not install the version. */
    INSTALL_FAILED,
    /** The collector was unhealthy afterwards. */
    UNHEALTHY,
    /** It was unhealthy already when it was offered the change, and that did not help it. */
    UNHEALTHY_BEFORE,
    /** The collector kept dying and being started again. */
    CRASH_LOOP,
    /** The agent runs something else than it was offered. */
    RUNNING_DIFFERS,
    /** The agent loses data with the change, or stopped reporting its data flow. */
    DATA_FLOW,
    /** It succeeded, but its data flow says nothing about the change. */
    UNPROVEN,
    /** The executor could not start the update, or its job failed. */
    EXECUTOR,
    /** The host has no updater that is connected. */
    UPDATER,
    /** The host does not allow the host package, or cannot take its version. */
    NOT_ELIGIBLE,
    /** The agent was deleted. */
    AGENT_DELETED,
    /** The agent belongs to another fleet. */
    FLEET_CHANGED,
    /** The fleet does not configure it any more, as a Bridge that it may not manage. */
    NOT_CONFIGURED,
    /** An operator ended the rollout. */
    ABORTED,
    /** Another rollout took its place. */
    SUPERSEDED,
    /** The rollout was taken back before the target began. */
    ROLLBACK,
    /** There is nothing that the agent could go back to. */
    NOTHING_BEFORE,
    /** A rollback has left the agent as it is, because it would lose masking without consent. */
    KEEPS_MASKING
}
