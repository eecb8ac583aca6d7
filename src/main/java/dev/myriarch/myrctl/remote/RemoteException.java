package dev.myriarch.myrctl.remote;

import java.util.Objects;

/** A server did not do what it was asked for; the message is for the user. */
public final class RemoteException extends RuntimeException {
    private final Kind kind;
    private final int status;

    /** What a caller can do about it. */
    public enum Kind {
        /** It understood and said no: the state is another one, or there is no such thing. */
        REFUSED,
        /** The request itself is wrong, or the server is. */
        TROUBLE,
        /** Nobody is signed in, or the role is not enough. */
        NOT_PERMITTED,
        /** No answer came. */
        UNREACHABLE
    }

    public RemoteException(Kind kind, String message) {
        this(kind, 0, message);
    }

    RemoteException(Kind kind, int status, String message) {
        super(message);
        this.status = status;
        this.kind = Objects.requireNonNull(kind, "kind");
    }

    /** Of the HTTP response; 0 without one. */
    public int status() {
        return status;
    }

    public Kind kind() {
        return kind;
    }
}
