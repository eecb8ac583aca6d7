package dev.myriarch.lib.base;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Fresh digests of one algorithm. They are copies of an empty one: to look for the provider takes
 * longer than most digests. Thread-safe.
 */
public final class Digests {
    private final MessageDigest empty;

    /**
     * @param algorithm one that every Java platform has
     */
    public Digests(String algorithm) {
        empty = lookUp(algorithm);
    }

    public MessageDigest fresh() {
        try {
            return (MessageDigest) empty.clone();
        } catch (CloneNotSupportedException otherProvider) {
            return lookUp(empty.getAlgorithm());
        }
    }

    private static MessageDigest lookUp(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no " + algorithm, e);
        }
    }
}
