package dev.myriarch.bench.scale;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A process of {@code src/test/go/load}. Its agents have the TLS and the retries of a supervisor,
 * and take little CPU from the server. Confined to one thread.
 */
final class GoAgents implements AutoCloseable {
    /** The default of both heartbeats and self-telemetry. */
    static final Duration INTERVAL = Duration.ofSeconds(30);

    private static final Path REPORT =
            Path.of("src/test/resources/self-telemetry/0.164-healthy-metrics-2.pb.gz");

    private final Process process;

    /** What the agents have counted since they started. */
    record Counts(Value json) {
        long of(String name) {
            return number(json.at(name), name);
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

    GoAgents(URI server, String token, boolean polling) {
        List<String> command =
                List.of(
                        "target/go/load",
                        "-url=" + server,
                        "-token=" + token,
                        "-polling=" + polling);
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

    void dropConnections() {
        ask("reconnect");
    }

    /** Each agent sends its first report within {@link #INTERVAL}. */
    void startReports(int maxConnections) {
        ask("report %s %d".formatted(REPORT, maxConnections));
    }

    /** Returns when every report has been counted. */
    Counts stopReports() {
        return ask("stop-reports");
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
