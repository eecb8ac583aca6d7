package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the status of a fleet tells the operator to do.
 *
 * @param kind {@code wait}, {@code command} or {@code question}; empty if the status has no next
 *     step
 */
record NextStep(FleetId fleet, String kind, List<Answer> answers) {
    /**
     * @param commit the hash of the commit that it acts on, or empty
     */
    record Answer(Advice advice, String commit) {
        String kind() {
            return advice.kind();
        }

        /** It may be the upstream fleet. */
        FleetId fleet() {
            return FleetId.of(advice.fleets().getFirst());
        }
    }

    static NextStep of(FleetId fleet, Value status) {
        return new NextStep(
                fleet,
                text(status, "reason.next.kind"),
                list(status, "reason.next.answers").stream()
                        .map(each -> answer(fleet, each))
                        .toList());
    }

    private static Answer answer(FleetId fleet, Value answer) {
        String named = text(answer, "fleet");
        List<String> fleets =
                Stream.concat(
                                Stream.of(named.isEmpty() ? fleet.toString() : named),
                                answer.at("fleets").textsOrEmpty().stream())
                        .distinct()
                        .toList();
        // The server calls this promotion manual, because it is no action on a commit.
        boolean promotesFleet = text(answer, "command").startsWith("myrctl fleet promote ");
        return new Answer(
                new Advice(
                        fleet,
                        promotesFleet ? "promote" : text(answer, "kind"),
                        text(answer, "text"),
                        text(answer, "command"),
                        fleets),
                text(answer, "commit.sha"));
    }

    boolean isCommand() {
        return kind.equals("command");
    }

    boolean offers(String answerKind) {
        return answers.stream().anyMatch(each -> each.kind().equals(answerKind));
    }

    boolean allowsWaiting() {
        return answers.isEmpty() || offers("wait");
    }

    @Override
    public String toString() {
        return kind + " " + answers.stream().map(Answer::kind).toList();
    }
}
