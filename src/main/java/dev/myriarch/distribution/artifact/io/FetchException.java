package dev.myriarch.distribution.artifact.io;

/** An artifact that was not fetched; the message is for people, without credentials. */
public final class FetchException extends Exception {
    private final boolean refused;

    private FetchException(String message, boolean refused) {
        super(message);
        this.refused = refused;
    }

    private FetchException(String message, Throwable cause) {
        super(message, cause);
        this.refused = false;
    }

    /** Nothing came, or not all of it. */
    public static FetchException missing(String message, Throwable cause) {
        return new FetchException(message, cause);
    }

    public static FetchException missing(String message) {
        return new FetchException(message, false);
    }

    /** Something came that must not be used. */
    public static FetchException refused(String message) {
        return new FetchException(message, true);
    }

    public boolean isRefused() {
        return refused;
    }

    /** Always there. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
