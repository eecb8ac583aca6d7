package dev.myriarch.updater;

import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.lib.websocket.WebSocketClient;
import dev.myriarch.updater.settings.ServerAccess;

/** Turns a failed connection attempt into a log message with the cause and the fix. */
final class ConnectionErrors {
    private ConnectionErrors() {}

    /**
     * @param status of the answer
     */
    static String explain(int status, ServerAccess access) {
        return switch (status) {
            case 401, 403 ->
                    "the server rejected the enrollment token (%d): put a valid one in %s"
                            .formatted(
                                    status,
                                    access.tokenFile()
                                            .map(SecretFile::file)
                                            .map(Object::toString)
                                            .orElse("server.token"));
            case 404 ->
                    "the server has no OpAMP endpoint at %s (404): correct server.endpoint"
                            .formatted(access.endpoint().getPath());
            case 407 -> "the proxy requires authentication (407): configure it to allow this host";
            case 429, 503 -> "the server is busy (%d): will retry".formatted(status);
            default ->
                    "the server returned %d: check its log and any proxies in between"
                            .formatted(status);
        };
    }

    static String explain(WebSocketClient.Result result) {
        if (!(result instanceof WebSocketClient.Result.Failed(String reason, _))) {
            return "there is no connection";
        }
        return reason.contains("certification path")
                ? "the server's certificate is signed by an unknown authority: set server.caFile"
                : reason;
    }
}
