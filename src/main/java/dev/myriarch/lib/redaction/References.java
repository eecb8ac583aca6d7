package dev.myriarch.lib.redaction;

import java.util.BitSet;

/** References that a collector resolves on its host, such as {@code ${env:NAME:-default}}. */
final class References {
    /** Stands for a reference without a default. */
    static final String UNRESOLVED = "\0";

    private References() {}

    /**
     * The text with each reference replaced by its default, or by {@link #UNRESOLVED}. A text with
     * an unclosed reference is returned as it is. Linear in the length of the text.
     */
    static String withDefaults(String text) {
        if (!text.contains("${")) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        // By depth, the open references whose name is still being read.
        BitSet inName = new BitSet();
        int names = 0;
        int depth = 0;
        int at = 0;
        while (at < text.length()) {
            int length = 2;
            if (text.startsWith("${", at)) {
                inName.set(depth++);
                names++;
            } else if (depth > 0 && inName.get(depth - 1) && text.startsWith(":-", at)) {
                inName.clear(depth - 1);
                names--;
            } else {
                length = 1;
                if (depth == 0 || text.charAt(at) != '}') {
                    out.append(text, at, names == 0 ? at + 1 : at);
                } else if (inName.get(--depth) && --names == 0) {
                    out.append(UNRESOLVED);
                }
            }
            at += length;
        }
        return depth == 0 ? out.toString() : text;
    }
}
