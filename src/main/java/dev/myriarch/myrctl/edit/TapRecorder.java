package dev.myriarch.myrctl.edit;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.edit.preview.PreviewSample;
import dev.myriarch.myrctl.pipeline.FleetTraffic;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.server.ServerTraffic;
import dev.myriarch.myrctl.server.tap.FleetTap;
import dev.myriarch.myrctl.server.tap.TapSample;
import dev.myriarch.platform.gen.view.ViewValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Takes a sample from a host in the background, one at a time. Closing ends the tap. Thread-safe.
 */
final class TapRecorder implements AutoCloseable {
    private static final int RECORDS = 1_000;

    private final ServerTraffic server;
    private final EditSession session;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean isCancelled;

    record Progress(boolean isRunning, String host, List<String> messages, Optional<String> error) {
        Progress {
            messages = List.copyOf(messages);
        }

        Value toValue() {
            Map<String, Value> fields = new TreeMap<>();
            fields.put("running", Value.of(isRunning));
            fields.put("host", Value.of(host));
            fields.put("messages", Value.ofTexts(messages));
            error.ifPresent(each -> fields.put("error", Value.of(each)));
            return new Value.Mapping(fields);
        }
    }

    TapRecorder(ServerTraffic server, EditSession session) {
        this.server = server;
        this.session = session;
    }

    /** What the user confirms before a collector restarts. */
    Value plan(Optional<String> agent) {
        EditTarget target = session.state().target();
        try (RestClient client = server.connect()) {
            FleetTap tap = FleetTap.plan(client, target.fleet(), target.pipeline(), agent);
            return new Value.Mapping(
                    Map.of(
                            "agent",
                            Value.of(tap.agentId()),
                            "host",
                            Value.of(tap.host()),
                            "warnings",
                            Value.ofTexts(tap.warnings())));
        }
    }

    void start(String agent, Duration duration) {
        String host = ViewValues.text(plan(Optional.of(agent)).at("host"));
        EditTarget target = session.beginTap(new Progress(true, host, List.of(), Optional.empty()));
        isCancelled = false;
        threads.execute(() -> record(target, agent, host, duration));
    }

    private void record(EditTarget target, String agent, String host, Duration duration) {
        List<String> messages = new ArrayList<>();
        Consumer<String> progress =
                message -> {
                    messages.add(message);
                    session.reportTap(
                            new Progress(true, host, messages, Optional.empty()), Optional.empty());
                };
        Optional<PreviewSample> sample = Optional.empty();
        Optional<String> error = Optional.empty();
        try (RestClient client = server.connect()) {
            // First, because the restarts of the tap distort the rates.
            FleetTraffic traffic = server.of(target.fleet());
            FleetTap tap =
                    FleetTap.plan(client, target.fleet(), target.pipeline(), Optional.of(agent));
            TapSample taken = tap.take(duration, RECORDS, () -> isCancelled, progress);
            sample = Optional.of(PreviewSample.tapped(tap.origin(taken), taken, traffic));
        } catch (CommandException | RemoteException | PipelineException e) {
            error = Optional.ofNullable(e.getMessage());
        } finally {
            session.reportTap(new Progress(false, host, messages, error), sample);
        }
    }

    /** The records so far become the sample. */
    void stop() {
        isCancelled = true;
    }

    @Override
    public void close() {
        stop();
        threads.close();
    }
}
