package dev.myriarch.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The simulated supervisor beside the real one, in every recorded conversation. What the two tell
 * differently is listed here with the reason; anything else is a mistake of the simulator.
 */
class RecordedSupervisorTest {
    private static final List<Known> KNOWN =
            List.of(
                    new Known(
                            "(description: |::resource::)site\\.",
                            "simulated hosts have a place, by which fleets select them"),
                    new Known(
                            "service\\.name is .*otelcol",
                            "they have the distribution that most hosts run"),
                    new Known(
                            "::opamp::(ppid|server::ws::endpoint) is",
                            "no process and no port belongs to a simulated supervisor"),
                    new Known(
                            "^(websocket start|(websocket|http|restart) (a-)?001)\\.0 effective",
                            "with its first offer, and once before it, the real one tells the text"
                                    + " that it is about to start; ours tells what has run"),
                    new Known(
                            "(health|status) .*: error is (Agent [^\\n]*), simulated \\2\\nCollector log tail:",
                            "ours adds the crash log snippet, which 0.149.0 does not have"),
                    new Known(
                            "health StatusStopping: (extensions|pipeline:)|025.0 health"
                                    + " StatusStopping in the end|053.0 health StatusStopping in"
                                    + " the end",
                            "the real one tells in between how far its collector is"),
                    new Known(
                            "b-002.0 health StatusStopping: only the real one",
                            "ours does not wait for its collector when it ends"));

    /**
     * A difference that is meant.
     *
     * @param pattern found in its text
     */
    private record Known(Pattern pattern, String reason) {
        Known(String pattern, String reason) {
            this(Pattern.compile(pattern), reason);
        }

        boolean explains(String difference) {
            return pattern.matcher(difference).find();
        }
    }

    @Test
    void itTellsWhatTheRealOneToldExceptForWhatIsListed() {
        List<String> differences = new ArrayList<>();
        differences.addAll(new ConversationReplay("websocket").differences());
        differences.addAll(new ConversationReplay("http").differences());
        differences.addAll(
                new ConversationReplay("restart")
                        .before("a-012", each -> each.supervisor().crash(each.now()))
                        .before("b-000", ConversationReplay::connectAgain)
                        .before("b-002", each -> each.happens(each.supervisor()::stopping))
                        .before("b-008", ConversationReplay::startAgain)
                        .differences());

        assertThat(differences)
                .filteredOn(each -> KNOWN.stream().noneMatch(known -> known.explains(each)))
                .isEmpty();
        assertThat(KNOWN)
                .as("reasons for differences that are gone")
                .filteredOn(known -> differences.stream().noneMatch(known::explains))
                .isEmpty();
    }
}
