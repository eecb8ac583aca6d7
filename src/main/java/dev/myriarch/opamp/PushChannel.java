package dev.myriarch.opamp;

import dev.myriarch.opamp.proto.ServerToAgent;
import java.io.IOException;

/** An agent's WebSocket, for messages that are not responses and for closing it. Thread-safe. */
interface PushChannel {
    void send(ServerToAgent message) throws IOException;

    void close(int code, String reason);
}
