package dev.myriarch.bench.verdicts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * For scenario tests: sends about ten log records a second to each collector, and is the backend
 * that they export to. Confined to one thread.
 */
public final class Traffic implements AutoCloseable {
    private static final Source LOGS =
            new Source(
                    "app",
                    "logs",
                    "",
                    new Source.Pace(10, 1, 0, 1, false),
                    List.of(),
                    List.of(),
                    1,
                    Source.Sender.PLAIN);

    private final Ledger ledger = new Ledger(List.of(LOGS), Ledger.Limits.NONE);
    private final Backend backend = new Backend(ledger);
    private final List<Workload> workloads = new ArrayList<>();

    public Traffic() throws IOException {}

    /** The variables with which a collector's configuration finds the backend. */
    public Map<String, String> environment() {
        return backend.environment("any");
    }

    public void add(String host, int port) {
        workloads.add(new Workload(LOGS, new Workload.Inlet(host, Path.of(""), port, ledger), 1));
        workloads.getLast().start();
    }

    @Override
    public void close() throws IOException {
        workloads.forEach(Workload::close);
        backend.close();
    }
}
