package dev.myriarch.fleet.agent.drift;

import java.util.ArrayList;
import java.util.List;

/**
 * An offered text, split at the references that the collector resolves, such as <code>
 * ${env:SITE:-${env:REGION}}</code>. The server cannot know what a reference resolves to.
 *
 * @param literals the text before, between and after the references, with {@code $$} unescaped
 */
record InterpolatedText(List<String> literals) {
    static InterpolatedText in(String text) {
        List<String> literals = new ArrayList<>();
        StringBuilder literal = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            if (text.startsWith("${", at)) {
                int end = end(text, at);
                if (end < 0) {
                    literal.append(text.substring(at).replace("$$", "$"));
                    break;
                }
                literals.add(literal.toString());
                literal.setLength(0);
                at = end;
            } else {
                literal.append(text.charAt(at));
                at += text.startsWith("$$", at) ? 2 : 1;
            }
        }
        literals.add(literal.toString());
        return new InterpolatedText(List.copyOf(literals));
    }

    /** The index after the brace that closes the reference at {@code start}, or -1. */
    private static int end(String text, int start) {
        int depth = 0;
        for (int at = start + 1; at < text.length(); at++) {
            char next = text.charAt(at);
            if (next == '{' && text.charAt(at - 1) == '$') {
                depth++;
            } else if (next == '}' && --depth == 0) {
                return at + 1;
            }
        }
        return -1;
    }

    boolean isEmpty() {
        return literals.size() == 1;
    }

    /** The text with {@code value} in the place of every reference. */
    String resolved(String value) {
        return String.join(value, literals);
    }

    /** Whether some values of the references give {@code text}. */
    boolean canResolveTo(String text) {
        if (isEmpty()) {
            return text.equals(literals.getFirst());
        }
        if (!text.startsWith(literals.getFirst())) {
            return false;
        }
        int from = literals.getFirst().length();
        for (String literal : literals.subList(1, literals.size() - 1)) {
            int found = text.indexOf(literal, from);
            if (found < 0) {
                return false;
            }
            from = found + literal.length();
        }
        return text.length() - literals.getLast().length() >= from
                && text.endsWith(literals.getLast());
    }
}
