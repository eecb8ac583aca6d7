package dev.myriarch.sim.torture;

import dev.myriarch.sim.connection.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Goes through all cases. */
public final class Torture {
    private static final List<TortureCase> CASES =
            Stream.of(StateCases.ALL, MessageCases.ALL, ConnectionCases.ALL)
                    .flatMap(List::stream)
                    .toList();

    private Torture() {}

    /**
     * A line of the matrix.
     *
     * @param result {@code pass}, {@code fail} or {@code skipped}
     * @param did what the server did
     */
    public record Row(String name, String rule, String severity, String result, String did) {
        public boolean failed() {
            return result.equals("fail");
        }
    }

    /**
     * Connects once, to see whether there is a server that lets agents in.
     *
     * @return the status with which it refused, empty when it did not
     * @throws IOException when nobody answers
     */
    public static OptionalInt refusal(Target target) throws IOException {
        try (RawPeer _ = new ServerUnderTest(target, 0, 0).connect()) {
            return OptionalInt.empty();
        } catch (RawPeer.RefusedException refused) {
            return OptionalInt.of(refused.status());
        }
    }

    /**
     * Does everything to a server, one case after the other.
     *
     * @param maxMessageBytes the largest message that it says it takes
     * @param burstSize the number of agents that connect at once
     * @param each gets every row as soon as it is there
     */
    public static List<Row> run(
            Target target, int maxMessageBytes, int burstSize, Consumer<Row> each) {
        ServerUnderTest server = new ServerUnderTest(target, maxMessageBytes, burstSize);
        List<Row> rows = new ArrayList<>();
        for (TortureCase one : CASES) {
            CaseOutcome outcome = run(one, server);
            Row row =
                    new Row(
                            one.name(),
                            one.rule(),
                            one.severity().text(),
                            outcome.result().text(),
                            outcome.did());
            rows.add(row);
            each.accept(row);
        }
        return List.copyOf(rows);
    }

    private static CaseOutcome run(TortureCase one, ServerUnderTest server) {
        try {
            return one.trial().run(server);
        } catch (IOException broken) {
            return CaseOutcome.of(false, "broke off: " + broken.getMessage());
        }
    }
}
