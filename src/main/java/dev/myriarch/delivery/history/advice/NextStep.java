package dev.myriarch.delivery.history.advice;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What an operator should do now: wait, take one safe step, or answer a question.
 *
 * @param recommended one of the answers; empty if only the operator can know
 */
public record NextStep(
        String text,
        List<NextAnswer> answers,
        Optional<ChangeProblem> problem,
        Optional<NextAnswer> recommended) {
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
        return new NextStep(text, List.of(), Optional.empty(), Optional.empty());
    }

    static NextStep only(NextAnswer answer) {
        NextAnswer safe = answer.onlyIf("");
        return answer.kind() == NextAnswer.Kind.WAIT
                ? waiting(answer.text())
                : new NextStep(answer.text(), List.of(safe), Optional.empty(), Optional.of(safe));
    }

    /**
     * A single answer needs no question, so callers include one that is safe without its condition.
     */
    static NextStep ask(String question, List<NextAnswer> answers) {
        return answers.size() == 1
                ? only(answers.getFirst())
                : new NextStep(question, answers, Optional.empty(), Optional.empty());
    }

    /** The problem's title is the headline. Recommends the first answer that passes the test. */
    static NextStep of(
            ChangeProblem problem, List<NextAnswer> answers, Predicate<NextAnswer> isRecommended) {
        NextStep step = ask(problem.title(), answers);
        return new NextStep(
                step.text,
                step.answers,
                Optional.of(problem),
                step.recommended.or(() -> step.answers.stream().filter(isRecommended).findFirst()));
    }

    NextStep plus(NextAnswer last) {
        return new NextStep(
                text,
                Stream.concat(answers.stream(), Stream.of(last)).toList(),
                problem,
                recommended);
    }
}
