package dev.myriarch.fleet.agent.host;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/** Why all credentials of a host were revoked. */
public enum RevocationCause implements LowerCaseEnum {
    REVOKED,
    DECOMMISSIONED,
    IDLE
}
