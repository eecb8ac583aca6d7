package dev.myriarch.platform.retention;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/** The kinds of data that are deleted after a retention period, in the order of deletion. */
public enum RetainedData implements LowerCaseEnum {
    AGENT_EVENTS,
    AUDIT_EVENTS,
    FINISHED_ROLLOUTS,
    GITOPS_SYNCS,
    /** The fleets' data flow in steps of one minute. */
    FLOW_MINUTES,
    /** The same in steps of 15 minutes. */
    FLOW_SERIES,
    AGENT_LOGS,
    /** The last figures of agents that have stopped reporting them. */
    AGENT_FLOWS,
    /** With their events and offers. */
    OFFLINE_AGENTS,
    /** Nothing refers to them; after what may refer to them. */
    RENDERED_CONFIGS,
    EFFECTIVE_CONFIGS,
    COMPONENT_SETS,
    /** Values of the key-value store whose time is over, such as markers of single use. */
    EXPIRED_KEYS
}
