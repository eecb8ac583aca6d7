package dev.myriarch.delivery.opamp.wire;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.proto.AgentConfigFile;
import dev.myriarch.lib.proto.AgentConfigMap;
import dev.myriarch.lib.proto.AgentIdentification;
import dev.myriarch.lib.proto.AgentRemoteConfig;
import dev.myriarch.lib.proto.RetryInfo;
import dev.myriarch.lib.proto.ServerErrorResponse;
import dev.myriarch.lib.proto.ServerErrorResponseType;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.proto.ServerToAgentFlags;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;

/**
 * Builds {@code ServerToAgent} messages. Each has the instance UID and the server's capabilities.
 */
public final class ServerMessages {
    public static final long FULL_STATE =
            ServerToAgentFlags.ServerToAgentFlags_ReportFullState_VALUE;
    public static final long COMPONENTS =
            ServerToAgentFlags.ServerToAgentFlags_ReportAvailableComponents_VALUE;

    private static final String CONTENT_TYPE = "text/yaml";

    private ServerMessages() {}

    public static ServerToAgent.Builder to(AgentId id) {
        return to(ByteString.copyFrom(id.toBytes()));
    }

    public static ServerToAgent.Builder to(ByteString uid) {
        return ServerToAgent.newBuilder()
                .setInstanceUid(uid)
                .setCapabilities(CapabilityBits.OF_SERVER);
    }

    /**
     * A configuration of exactly one file.
     *
     * @param body not empty: a map without content would stop the collector
     */
    public static AgentRemoteConfig remoteConfig(ConfigHash hash, byte[] body) {
        AgentConfigFile file =
                AgentConfigFile.newBuilder()
                        .setBody(ByteString.copyFrom(body))
                        .setContentType(CONTENT_TYPE)
                        .build();
        return AgentRemoteConfig.newBuilder()
                .setConfig(AgentConfigMap.newBuilder().putConfigMap(Brand.CONFIG_KEY, file))
                .setConfigHash(ByteString.copyFrom(hash.toBytes()))
                .build();
    }

    /** The agent shall call itself {@code newId} from now on, and tell everything. */
    public static ServerToAgent newIdentity(AgentId id, AgentId newId) {
        return to(id).setFlags(FULL_STATE)
                .setAgentIdentification(
                        AgentIdentification.newBuilder()
                                .setNewInstanceUid(ByteString.copyFrom(newId.toBytes())))
                .build();
    }

    /** Nothing but the error may be set beside the UID, which is echoed as it came. */
    public static ServerToAgent badRequest(ByteString uid, String message) {
        return ServerToAgent.newBuilder()
                .setInstanceUid(uid)
                .setErrorResponse(
                        ServerErrorResponse.newBuilder()
                                .setType(ServerErrorResponseType.ServerErrorResponseType_BadRequest)
                                .setErrorMessage(message))
                .build();
    }

    public static ServerToAgent unavailable(ByteString uid, Duration retryAfter) {
        return ServerToAgent.newBuilder()
                .setInstanceUid(uid)
                .setErrorResponse(
                        ServerErrorResponse.newBuilder()
                                .setType(
                                        ServerErrorResponseType.ServerErrorResponseType_Unavailable)
                                .setErrorMessage("the server cannot process messages right now")
                                .setRetryInfo(
                                        RetryInfo.newBuilder()
                                                .setRetryAfterNanoseconds(retryAfter.toNanos())))
                .build();
    }

    /** True when a message tells the agent more than that it was heard. */
    public static boolean saysSomething(ServerToAgent.Builder answer) {
        return answer.getFlags() != 0
                || answer.hasRemoteConfig()
                || answer.hasPackagesAvailable()
                || answer.hasCommand()
                || answer.hasAgentIdentification();
    }
}
