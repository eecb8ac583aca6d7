package dev.myriarch.platform.evidence;

/** Something is no evidence, or no key; the message says why. */
public final class EvidenceException extends RuntimeException {
    EvidenceException(String message) {
        super(message);
    }

    EvidenceException(String message, Throwable cause) {
        super(message, cause);
    }
}
