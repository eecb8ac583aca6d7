package dev.myriarch.delivery.opamp.wire;

import dev.myriarch.lib.proto.AgentCapabilities;
import dev.myriarch.lib.proto.ServerCapabilities;

/** The OpAMP capability bits that the server checks in agents, and those that it announces. */
public final class CapabilityBits {
    public static final long ACCEPTS_REMOTE_CONFIG =
            AgentCapabilities.AgentCapabilities_AcceptsRemoteConfig_VALUE;
    public static final long ACCEPTS_PACKAGES =
            AgentCapabilities.AgentCapabilities_AcceptsPackages_VALUE;
    public static final long ACCEPTS_RESTART =
            AgentCapabilities.AgentCapabilities_AcceptsRestartCommand_VALUE;
    public static final long REPORTS_COMPONENTS =
            AgentCapabilities.AgentCapabilities_ReportsAvailableComponents_VALUE;

    /** The capabilities of the server, in every answer. */
    static final long OF_SERVER =
            ServerCapabilities.ServerCapabilities_AcceptsStatus_VALUE
                    | ServerCapabilities.ServerCapabilities_OffersRemoteConfig_VALUE
                    | ServerCapabilities.ServerCapabilities_AcceptsEffectiveConfig_VALUE
                    | ServerCapabilities.ServerCapabilities_OffersPackages_VALUE
                    | ServerCapabilities.ServerCapabilities_AcceptsPackagesStatus_VALUE;

    private CapabilityBits() {}

    public static boolean has(long set, long bit) {
        return (set & bit) != 0;
    }
}
