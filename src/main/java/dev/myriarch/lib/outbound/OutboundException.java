package dev.myriarch.lib.outbound;

import java.io.IOException;

/**
 * A call that did not succeed. The message is for people: it names the host and what to do, and has
 * neither credentials nor anything that the peer said.
 */
public final class OutboundException extends IOException {
    private final Kind kind;

    /** What a caller may want to know. */
    public enum Kind {
        /** The address must not be called; another try gives the same. */
        REFUSED,
        /** Nobody could be reached there. */
        UNREACHABLE,
        /** The peer could not prove who it is. */
        UNTRUSTED,
        /** No whole answer in time. */
        TIMEOUT,
        /** The answer has more bytes than allowed. */
        TOO_LARGE,
        /** The connection ended early, or what came is no HTTP. */
        BROKEN
    }

    OutboundException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    OutboundException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /** Always there. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
