package dev.myriarch.lib.pem;

/**
 * PEM text cannot be used. The message follows the name of the file and says what to do. It quotes
 * nothing, and there is no cause, because the text may hold a key.
 */
public final class PemException extends RuntimeException {
    PemException(String problem) {
        super(problem);
    }
}
