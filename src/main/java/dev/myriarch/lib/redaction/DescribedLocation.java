package dev.myriarch.lib.redaction;

/**
 * What the component descriptions of collector releases record about a location in a configuration.
 * The root is the whole configuration, with {@code exporters} and the other sections below it.
 * Immutable.
 */
public interface DescribedLocation {
    /** A location of which nothing is known, nor of anything below it. */
    DescribedLocation UNKNOWN =
            new DescribedLocation() {
                @Override
                public Handling handling() {
                    return Handling.UNKNOWN;
                }

                @Override
                public DescribedLocation below(String key) {
                    return this;
                }

                @Override
                public DescribedLocation element() {
                    return this;
                }
            };

    /** How the collector treats the value that stands here. */
    enum Handling {
        /** It never shows the value. */
        HIDDEN,
        /** It shows the value. Some components do so with passwords. */
        SHOWN,
        /** No value stands here, or nobody knows. */
        UNKNOWN
    }

    Handling handling();

    DescribedLocation below(String key);

    /** The elements of the list that stands here. */
    DescribedLocation element();
}
