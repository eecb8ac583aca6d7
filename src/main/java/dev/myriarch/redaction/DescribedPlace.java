package dev.myriarch.redaction;

/**
 * What the component descriptions of collector releases record about a location in a configuration.
 * The root is the whole configuration, with {@code exporters} and the other sections below it.
 * Immutable.
 */
public interface DescribedPlace {
    /** A location of which nothing is known, nor of anything below it. */
    DescribedPlace UNKNOWN =
            new DescribedPlace() {
                @Override
                public Handling handling() {
                    return Handling.UNKNOWN;
                }

                @Override
                public DescribedPlace below(String key) {
                    return this;
                }

                @Override
                public DescribedPlace element() {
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

    DescribedPlace below(String key);

    /** The elements of the list that stands here. */
    DescribedPlace element();
}
