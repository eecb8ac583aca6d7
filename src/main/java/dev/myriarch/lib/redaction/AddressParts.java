package dev.myriarch.lib.redaction;

/**
 * Secrets in the path and the parameters of a URL that nothing names, as webhooks and the addresses
 * of tenants have them: whatever looks drawn.
 */
final class AddressParts {
    private static final String SCHEME_END = "://";
    private static final String ENDS = "\"'`<>";
    private static final String BETWEEN = "/?&=;,:#@()[]{}|\\$";

    private AddressParts() {}

    static String redact(String text, SecretRedactor redactor) {
        int scheme = text.indexOf(SCHEME_END);
        if (scheme < 0) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length());
        int copied = 0;
        while (scheme >= 0) {
            int at = partEnd(text, scheme + SCHEME_END.length());
            // Skips the user and the host, which end at the first slash.
            while (at < text.length() && "/?#".indexOf(text.charAt(at)) < 0 && !ends(text, at)) {
                at = partEnd(text, at + 1);
            }
            while (at < text.length() && !ends(text, at)) {
                int start = at + 1;
                at = partEnd(text, start);
                String part = text.substring(start, at);
                if (RandomText.isRandom(part)) {
                    out.append(text, copied, start).append(redactor.hide(part, Secrecy.POSSIBLE));
                    copied = at;
                }
            }
            scheme = text.indexOf(SCHEME_END, at);
        }
        return copied == 0 ? text : out.append(text, copied, text.length()).toString();
    }

    private static int partEnd(String text, int from) {
        int at = from;
        while (at < text.length() && BETWEEN.indexOf(text.charAt(at)) < 0 && !ends(text, at)) {
            at++;
        }
        return at;
    }

    private static boolean ends(String text, int at) {
        char sign = text.charAt(at);
        return Character.isWhitespace(sign) || ENDS.indexOf(sign) >= 0;
    }
}
