package dev.myriarch.lib.base.names;

/**
 * Finds the references that a collector resolves in a text, such as <code>
 * ${env:SITE:-${env:REGION}}</code>. References nest, and a doubled dollar sign escapes.
 */
public final class ReferenceSyntax {
    private ReferenceSyntax() {}

    /**
     * The index of the dollar sign of the next reference, or -1.
     *
     * @param from not between the two signs of an escape
     */
    public static int start(String text, int from) {
        int at = text.indexOf('$', from);
        while (at >= 0 && !text.startsWith("${", at)) {
            at = text.indexOf('$', at + (text.startsWith("$$", at) ? 2 : 1));
        }
        return at;
    }

    /** The index of the brace that closes the reference at {@code start}, or -1. */
    public static int closingBrace(String text, int start) {
        int depth = 0;
        for (int at = start; at < text.length(); at++) {
            if (text.startsWith("${", at)) {
                depth++;
            } else if (text.charAt(at) == '}' && --depth == 0) {
                return at;
            }
        }
        return -1;
    }
}
