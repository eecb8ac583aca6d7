package dev.myriarch.testing;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.AnyValue;
import dev.myriarch.lib.proto.KeyValue;
import dev.myriarch.platform.domain.AgentId;

/** Messages of agents as they are on the wire. */
public final class AgentMessages {
    /** The capabilities that a real supervisor announces. */
    public static final long SUPERVISOR = 0x7d47;

    private AgentMessages() {}

    /** A heartbeat of a supervisor, to which a test adds its reports. */
    public static AgentToServer.Builder of(AgentId id, long sequence) {
        return of(id, sequence, SUPERVISOR);
    }

    public static AgentToServer.Builder of(AgentId id, long sequence, long capabilities) {
        return AgentToServer.newBuilder()
                .setInstanceUid(ByteString.copyFrom(id.toBytes()))
                .setSequenceNum(sequence)
                .setCapabilities(capabilities);
    }

    /** An attribute of a description. */
    public static KeyValue attribute(String key, String value) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }
}
