package dev.myriarch.lib.base;

/** A failure whose class alone does not say what went wrong. */
public interface Classified {
    /** What callers branch on and logs tell apart. */
    Enum<?> kind();
}
