package dev.myriarch.sim.agent;

import java.time.Instant;
import java.util.Collection;

/**
 * Every error that a simulated supervisor reports, in the form of supervisor 0.164.1 with the crash
 * log snippet. A snippet has only its last line.
 */
final class FailureTexts {
    static final String APPLY_TIMEOUT = "Config apply timeout exceeded";

    /**
     * Exporters of the usual distributions report no errors in their health; this processor does.
     */
    static final String MEMORY_LIMITER = "data refused due to high memory usage";

    static final String NOT_A_MAP = "retrieved value (type=string) cannot be used as a Conf";

    /** For a failure to which the profile gives no reason. */
    static final String BUSY_PORT =
            "cannot start pipelines: failed to start \"otlp\" receiver: listen tcp 0.0.0.0:4317: bind: address already in use";

    private static final String LOG_TAIL = "\nCollector log tail:\n";

    private FailureTexts() {}

    /** How a collector ended: its exit code and the last line of its log. */
    record Exit(int code, String lastLine) {
        static Exit withError(String error) {
            return new Exit(1, "Error: " + error);
        }

        static Exit killed(Instant startedAt) {
            return new Exit(
                    -1,
                    "{\"level\":\"info\",\"ts\":\"%s\",\"msg\":\"Everything is ready. Begin running and processing data.\"}"
                            .formatted(startedAt));
        }

        String asHealth(long processId) {
            return "Agent process PID=%d exited unexpectedly, exit code=%d. Will restart in a bit..."
                            .formatted(processId, code)
                    + LOG_TAIL
                    + lastLine;
        }

        String asStatus() {
            return "Agent exited unexpectedly with exit code %d while applying configuration"
                            .formatted(code)
                    + LOG_TAIL
                    + lastLine;
        }
    }

    static String notYaml(int line) {
        return NOT_A_MAP
                + ": assuming string type since contents are not valid YAML: yaml: line %d: did not find expected node content"
                        .formatted(line);
    }

    static String unknownType(String kind, String id, Collection<String> valid) {
        return "failed to get config: cannot unmarshal the configuration: decoding failed due to the following error(s):\n\n"
                + "'%s' unknown type: \"%s\" for id: \"%s\" (valid values: [%s])"
                        .formatted(kind, Defaults.type(id), id, String.join(" ", valid));
    }

    static String notConfigured(String place, String kind, String id) {
        return "invalid configuration: %s: references %s \"%s\" which is not configured"
                .formatted(place, kind, id);
    }

    static String missingRole(String place, String kind) {
        return "invalid configuration: %s: must have at least one %s".formatted(place, kind);
    }
}
