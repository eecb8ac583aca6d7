package dev.myriarch.lib.http.rest;

import java.io.IOException;

/**
 * Aborts a partly sent response for a reason that is not a server fault. The connection is closed
 * abruptly, so that the client does not mistake the partial body for a complete one.
 */
public final class ResponseAbortedException extends IOException {
    private static final long serialVersionUID = 1L;

    public ResponseAbortedException(String reason) {
        super(reason);
    }
}
