package dev.myriarch.delivery.opamp.session;

import dev.myriarch.lib.proto.ServerToAgent;
import java.io.IOException;

/** An agent's WebSocket, for messages that are not responses and for closing it. Thread-safe. */
public interface PushChannel {
    void send(ServerToAgent message) throws IOException;

    void close(int code, String reason);
}
