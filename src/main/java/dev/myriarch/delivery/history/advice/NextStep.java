package dev.myriarch.delivery.history.advice;

import java.util.List;

/** What an operator should do now: wait, take one safe step, or answer a question. */
public record NextStep(String text, List<NextAnswer> answers) {
    static final NextStep NOTHING = waiting("nothing to do");

    public NextStep {
        answers = List.copyOf(answers);
    }

    public enum Kind {
        WAIT,
        COMMAND,
        QUESTION
    }

    public Kind kind() {
        return switch (answers.size()) {
            case 0 -> Kind.WAIT;
            case 1 -> Kind.COMMAND;
            default -> Kind.QUESTION;
        };
    }

    static NextStep waiting(String text) {
        return new NextStep(text, List.of());
    }

    static NextStep only(NextAnswer answer) {
        return answer.kind() == NextAnswer.Kind.WAIT
                ? waiting(answer.text())
                : new NextStep(answer.text(), List.of(answer.onlyIf("")));
    }

    /**
     * A single answer needs no question, so callers include one that is safe without its condition.
     */
    static NextStep ask(String question, List<NextAnswer> answers) {
        return answers.size() == 1 ? only(answers.getFirst()) : new NextStep(question, answers);
    }
}
