package dev.myriarch.myrctl.view;

import java.util.regex.Pattern;

/** The notes that follow a text and explain its unusual terms. Pure. */
public final class TermNotes {
    private static final String WHILE_PINNED = "gets no new configuration until Git has a fix";

    /** Also for a plan that pins a fleet, whether or not it has the word. */
    public static final String PIN =
            "note: an undo pins the fleet: it %s, or you unpin it\n".formatted(WHILE_PINNED);

    private static final String DECLARATION =
            "note: a declaration goes into a Change object in Git, and marks an effect on the data as intended\n";
    private static final Pattern PIN_WORD = Pattern.compile(" (?:pin|pinned|unpin)[ ,;:\\n]");

    private TermNotes() {}

    /**
     * @param text empty, or with a line end
     */
    public static String appendedTo(String text) {
        return text
                + (PIN_WORD.matcher(text).find() && !text.contains(WHILE_PINNED) ? PIN : "")
                + (text.contains(" declaration ") ? DECLARATION : "");
    }
}
