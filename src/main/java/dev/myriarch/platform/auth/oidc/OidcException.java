package dev.myriarch.platform.auth.oidc;

/** A sign-in that does not work. The message is for operators and holds no secrets. */
public final class OidcException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean away;

    private OidcException(boolean away, String message) {
        super(message);
        this.away = away;
    }

    /** The provider does not answer, or not as a provider does. */
    public static OidcException away(String message) {
        return new OidcException(true, message);
    }

    /** What came back proves nothing. */
    static OidcException refused(String message) {
        return new OidcException(false, message);
    }

    /** Whether it is the provider that does not work; trying again later may help. */
    public boolean isAway() {
        return away;
    }
}
