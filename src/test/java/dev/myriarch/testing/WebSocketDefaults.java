package dev.myriarch.testing;

import dev.myriarch.lib.websocket.WebSocketClientOptions;
import dev.myriarch.lib.websocket.WebSocketOptions;
import java.time.Duration;

/** Options for tests that are not about them. */
public final class WebSocketDefaults {
    public static final WebSocketClientOptions CLIENT =
            new WebSocketClientOptions(Duration.ofSeconds(30), WebSocketOptions.defaults());

    private WebSocketDefaults() {}
}
