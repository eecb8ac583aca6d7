package dev.myriarch.app.scenario;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.myriarch.lib.proto.AgentToServer;

/** A report of an agent in which every text tries to run a script in the browser of its reader. */
final class HostileTexts {
    /** The walk looks for the mark in every page, and for what the scripts leave behind. */
    static final String TEXT =
            "\"'><img src=x data-attack onerror=\"window.attacked=1\"><script data-attack>"
                    + "window.attacked=1</script>";

    private static final int DEPTH = 6;

    private HostileTexts() {}

    /** Fills each text of the protocol, so that one that is added later is there too. */
    static AgentToServer report() {
        try {
            return AgentToServer.parseFrom(message(AgentToServer.getDescriptor(), 0).toByteString())
                    .toBuilder()
                    // It would end the conversation.
                    .clearAgentDisconnect()
                    .build();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Message message(Descriptor type, int depth) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (FieldDescriptor field : type.getFields()) {
            boolean isNested = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            if (isNested && depth == DEPTH) {
                continue;
            }
            Object value =
                    switch (field.getJavaType()) {
                        case STRING -> TEXT;
                        case BYTE_STRING -> ByteString.copyFromUtf8(TEXT);
                        case MESSAGE -> message(field.getMessageType(), depth + 1);
                        default -> null;
                    };
            if (value != null && field.isRepeated()) {
                message.addRepeatedField(field, value);
            } else if (value != null) {
                message.setField(field, value);
            }
        }
        return message.build();
    }
}
