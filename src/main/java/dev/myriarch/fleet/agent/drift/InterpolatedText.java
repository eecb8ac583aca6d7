package dev.myriarch.fleet.agent.drift;

import dev.myriarch.lib.base.names.ReferenceSyntax;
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
        int from = 0;
        while (true) {
            int start = ReferenceSyntax.start(text, from);
            int end = start < 0 ? -1 : ReferenceSyntax.closingBrace(text, start);
            literals.add(text.substring(from, end < 0 ? text.length() : start).replace("$$", "$"));
            if (end < 0) {
                return new InterpolatedText(List.copyOf(literals));
            }
            from = end + 1;
        }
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
