package dev.myriarch.bench.scale;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A process of {@code src/test/go/load}. Its agents have the TLS and the retries of a supervisor,
 * and take little CPU from the server. Confined to one thread.
 */
final class GoAgents implements AutoCloseable {
    /** The default of both heartbeats and self-telemetry. */
    static final Duration INTERVAL = Duration.ofSeconds(30);

    static final String PROGRAM = "target/go/load";

    private static final Path REPORT =
            Path.of("src/test/resources/self-telemetry/0.164-healthy-metrics-2.pb.gz");

    private final Process process;

    /** What the agents have counted since they started. */
    record Counts(Value json) {
        long of(String name) {
            return number(json.at(name), name);
        }

        double cpuSeconds() {
            return json.at("cpuSeconds") instanceof Value.Decimal(double seconds)
                    ? seconds
                    : (double) of("cpuSeconds");
        }

        long allFailedReports() {
            return failedReports().values().stream().mapToLong(each -> each).sum();
        }

        /** By reason. */
        Map<String, Long> failedReports() {
            Map<String, Long> all = new TreeMap<>();
            if (json.at("reportsFailed") instanceof Value.Mapping(Map<String, Value> reasons)) {
                reasons.forEach((reason, count) -> all.put(reason, number(count, reason)));
                return all;
            }
            throw new AssertionError("the Go client does not count failed reports");
        }

        private static long number(Value value, String name) {
            if (value instanceof Value.Int(BigInteger count)) {
                return count.longValue();
            }
            throw new AssertionError("the Go client does not count " + name);
        }

        @Override
        public String toString() {
            return "%d connected, %d configured; %d attempts refused, %d without a response"
                    .formatted(of("connected"), of("configured"), of("refused"), of("unanswered"));
        }
    }

    /** Agents with minimal messages, which share an address. */
    GoAgents(URI server, String token, boolean polling) {
        this(server, token, List.of("-polling=" + polling, "-report=" + REPORT));
    }

    GoAgents(URI server, String token, List<String> flags) {
        List<String> command =
                new ArrayList<>(List.of(PROGRAM, "-url=" + server, "-token=" + token));
        command.addAll(flags);
        try {
            process =
                    new ProcessBuilder(ScaleMachine.asService(command))
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts more agents, one after each pause, and returns at once. */
    void connect(int agents, Duration pause) {
        ask("connect %d %dns".formatted(agents, pause.toNanos()));
    }

    /** Zero stops heartbeats. */
    void heartbeatEvery(Duration interval) {
        ask("heartbeat %dms".formatted(interval.toMillis()));
    }

    /** Each new connection goes to a random one of these, or is refused if there is none. */
    void connectTo(List<URI> endpoints) {
        ask(
                endpoints.stream()
                        .map(URI::getAuthority)
                        .collect(Collectors.joining(" ", "endpoints ", "")));
    }

    /**
     * Each collector sends its first report within the interval. Before the agents connect, or when
     * all are configured.
     */
    void startReports(Duration interval, int maxConnections) {
        ask("report %dms %d".formatted(interval.toMillis(), maxConnections));
    }

    /**
     * For each agent, the cause of each start of its collector, such as {@code revision-0 rejected
     * revision-0}.
     */
    List<String> histories() {
        return ask("histories").json().at("histories").textsOrEmpty();
    }

    /** Returns when every report has been counted. */
    Counts stopReports() {
        return ask("stop-reports");
    }

    /** From now on, {@code fewestConnected} is the minimum of {@code connected}. */
    Counts resetFewestConnected() {
        return ask("reset-fewest");
    }

    Counts counts() {
        return ask("counts");
    }

    private Counts ask(String command) {
        try {
            process.outputWriter().append(command).append('\n').flush();
            String line = process.inputReader().readLine();
            if (line == null) {
                throw new IOException("no answer");
            }
            return new Counts(Json.read(line));
        } catch (IOException e) {
            throw new AssertionError("the Go client has ended; its error is above", e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
