package dev.myriarch.lib.redaction;

/**
 * Splits command lines in free text into arguments, and redacts those that {@link CommandWords}
 * identifies as secrets. Confined to one call.
 */
final class CommandLineScanner {
    private static final String QUOTES = "\"'`";
    private static final String TRAILING = "\"'`)],;";
    private static final int NONE = CommandWords.NONE;

    private final String text;
    private final SecretRedactor redactor;
    private final CommandWords words = new CommandWords("");
    private final StringBuilder out = new StringBuilder();
    private int copied;

    private CommandLineScanner(String text, SecretRedactor redactor) {
        this.text = text;
        this.redactor = redactor;
    }

    static String redact(String text, SecretRedactor redactor) {
        boolean options = text.startsWith("-") || text.contains(" -") || text.contains("\n-");
        return options ? new CommandLineScanner(text, redactor).redact() : text;
    }

    private String redact() {
        int at = 0;
        while (at < text.length()) {
            at = Character.isWhitespace(text.charAt(at)) ? at + 1 : word(at);
        }
        return copied == 0 ? text : out.append(text, copied, text.length()).toString();
    }

    /** Where to go on after the word at {@code at}. */
    private int word(int at) {
        boolean quoted = isQuote(at);
        int start = quoted ? at + 1 : at;
        int closing = quoted && words.isValueNext() ? closing(at) : NONE;
        int wordEnd = closing == NONE ? wordEnd(start) : closing;
        int end = closing == NONE ? withoutSigns(start, wordEnd) : closing;
        int secret = end > start ? words.secretIn(text.substring(start, end)) : NONE;
        // What is assigned is found as such, with its quotes.
        if (secret == NONE || (secret > 0 && text.charAt(start + secret - 1) == '=')) {
            return Math.max(wordEnd, start);
        }
        int from = start + secret;
        int last = isQuote(from) ? closing(from) : NONE;
        return last == NONE ? hide(from, end) : hide(from + 1, last);
    }

    private int hide(int from, int to) {
        if (from < to) {
            out.append(text, copied, from).append(redactor.hide(text.substring(from, to)));
            copied = to;
        }
        return to;
    }

    private boolean isQuote(int at) {
        return at < text.length() && QUOTES.indexOf(text.charAt(at)) >= 0;
    }

    /** The quote that ends the value which begins at {@code quote}, on the same line. */
    private int closing(int quote) {
        for (int i = quote + 1; i < text.length() && text.charAt(i) != '\n'; i++) {
            if (text.charAt(i) == text.charAt(quote)) {
                return i;
            }
        }
        return NONE;
    }

    private int wordEnd(int from) {
        int end = from;
        while (end < text.length() && !Character.isWhitespace(text.charAt(end))) {
            end++;
        }
        return end;
    }

    /** A command may itself stand in quotes or brackets. */
    private int withoutSigns(int start, int wordEnd) {
        int end = wordEnd;
        while (end > start && TRAILING.indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return end;
    }
}
