package dev.myriarch.lib.redaction;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Short texts in which a check found nothing. Every agent of a fleet reports the same few hundred
 * names, and looking at them took longer than all the rest of a report. A text takes the place of
 * another one, so this has a fixed size and no lock. Thread-safe.
 */
final class HarmlessTexts {
    private static final int PLACES = 1 << 13;
    private static final int LONGEST = 64;

    private final AtomicReferenceArray<String> texts = new AtomicReferenceArray<>(PLACES);

    boolean contain(String text) {
        return text.length() <= LONGEST && text.equals(texts.get(place(text)));
    }

    void add(String text) {
        if (text.length() <= LONGEST) {
            texts.set(place(text), text);
        }
    }

    private static int place(String text) {
        return Math.floorMod(text.hashCode(), PLACES);
    }
}
