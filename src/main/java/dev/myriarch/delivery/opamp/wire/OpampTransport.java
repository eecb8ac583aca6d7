package dev.myriarch.delivery.opamp.wire;

/** The two transports of OpAMP: WebSocket and plain HTTP polling. */
public enum OpampTransport {
    WEBSOCKET,
    HTTP;

    /** Text in the database. */
    public String text() {
        return switch (this) {
            case WEBSOCKET -> "websocket";
            case HTTP -> "http";
        };
    }
}
