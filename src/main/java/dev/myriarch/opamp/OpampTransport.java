package dev.myriarch.opamp;

/** The two transports of OpAMP: WebSocket and plain HTTP polling. */
enum OpampTransport {
    WEBSOCKET,
    HTTP;

    /** Text in the database. */
    String text() {
        return switch (this) {
            case WEBSOCKET -> "websocket";
            case HTTP -> "http";
        };
    }
}
