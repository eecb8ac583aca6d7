package dev.myriarch.lib.template;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the {@code [[} that begin an action. Collector configurations are full of others, most of
 * all in regular expressions such as {@code \[[^\]]+\]}; those are text.
 */
final class Delimiter {
    static final String LEFT = "[[";
    static final String RIGHT = "]]";

    /** White space, or whatever an expression, a comment or a keyword may begin with. */
    private static final Pattern BEGINNING =
            Pattern.compile(
                    """
                    \\s
                    | -[\\s.$]
                    | /\\*
                    | [$"'`]
                    | \\.(?: [A-Za-z_\\s|)] | ]] )
                    | \\((?= [\\s.$"'`A-Za-z(0-9] )
                    | [A-Za-z_]\\w*+ (?= [\\s|] | ]] )
                    | [-+]?[0-9][\\w.]*+ (?= [\\s|] | ]] )
                    | ]]
                    """,
                    Pattern.COMMENTS);

    private Delimiter() {}

    /** The next beginning of an action at or behind {@code from}, -1 when there is none. */
    static int next(String text, int from) {
        int found = text.indexOf(LEFT, from);
        if (found < 0) {
            return -1;
        }
        Matcher matcher = BEGINNING.matcher(text);
        while (found >= 0) {
            matcher.region(found + LEFT.length(), text.length());
            if (matcher.lookingAt() || found + LEFT.length() == text.length()) {
                return found;
            }
            found = text.indexOf(LEFT, found + 1);
        }
        return -1;
    }
}
