package dev.myriarch.platform.domain;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Locale;

/**
 * Why an agent is offline; only {@code AGENT} and {@code NETWORK} say something about the agent.
 */
public enum DisconnectCause implements LowerCaseEnum {
    /** The agent said good-bye, or closed its connection. */
    AGENT,
    /** The connection broke, or nothing was heard for too long. */
    NETWORK,
    /** The replica that held the connection was stopped, or closed it to rebalance. */
    REPLICA_STOPPED,
    /** The replica that held the connection is gone. */
    REPLICA_LOST;

    public static DisconnectCause of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }
}
