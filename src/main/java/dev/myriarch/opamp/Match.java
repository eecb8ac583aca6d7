package dev.myriarch.opamp;

/** How a reported value relates to an offered one. */
enum Match {
    SAME,
    /** Another text, which may be the collector's spelling of the same value. */
    UNSURE,
    DIFFERENT;

    static Match sure(boolean same) {
        return same ? SAME : DIFFERENT;
    }
}
