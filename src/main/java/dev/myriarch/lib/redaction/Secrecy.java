package dev.myriarch.lib.redaction;

/**
 * How sure the detector is that a value is a secret, in ascending order. A false positive costs
 * little on a page and fails a build in {@code validate --strict}, so each use has its threshold.
 */
public enum Secrecy {
    /** Grants no access, like a tenant header or a certificate. Only redacted when shown. */
    PRIVATE,
    /** May be a secret, like the value of an unknown header. Imports also keep it out of Git. */
    POSSIBLE,
    /** Validation also warns of it, and its copies are removed. */
    CERTAIN;

    public boolean isAtLeast(Secrecy other) {
        return compareTo(other) >= 0;
    }

    Secrecy atMost(Secrecy other) {
        return isAtLeast(other) ? other : this;
    }
}
