package dev.myriarch.myrctl.server.tap;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.server.RolloutWatch;
import dev.myriarch.platform.gen.view.SampledRecordListView;
import dev.myriarch.platform.gen.view.SampledRecordView;
import dev.myriarch.platform.gen.view.TemporaryChangeView;
import dev.myriarch.platform.gen.view.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Starts a tap, collects its records, and ends it whatever happens in between.
 *
 * @param agent the path parameter of the agent
 * @param remarks gets progress messages
 */
record TapSession(RestClient server, Map<String, String> agent, Consumer<String> remarks) {
    /** Beyond the longest tap, for a server that never reports its end. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(20);

    TapSample run(
            Value.Mapping request,
            BooleanSupplier isInterrupted,
            Consumer<SampledRecordView> onRecord) {
        TemporaryChangeView started =
                uninterruptibly(() ->
                        server.post(TemporaryChangeView.START_TEMPORARY_CHANGE, agent, request));
        Map<String, String> path = new HashMap<>(agent);
        path.put("change", started.id());
        try {
            long oneIn = started.oneIn();
            remarks.accept(
                    "waiting for the collector to restart; sampling %s until %s, or up to %s"
                            .formatted(
                                    oneIn > 1 ? "one record in " + oneIn : "every record",
                                    started.endsAt().replaceFirst("\\.\\d+", ""),
                                    Plural.of(started.maxRecords(), "record")));
            List<SampledRecordView> items = new ArrayList<>();
            List<TemporaryChangeView> states = new ArrayList<>(List.of(started));
            SamplingTime time = new SamplingTime(System.nanoTime());
            TemporaryChangeView last =
                    new RolloutWatch(TIMEOUT)
                            .until(
                                    "the server did not report the end of the tap",
                                    () -> {
                                        // Checked first, because the server may be unreachable.
                                        if (isInterrupted.getAsBoolean()) {
                                            return Optional.of(states.getLast());
                                        }
                                        states.add(timedPoll(path, items, onRecord, time));
                                        return Optional.of(states.getLast())
                                                .filter(TapSession::isOver);
                                    });
            if (!last.message().isEmpty()) {
                remarks.accept("the tap finished: " + last.message());
            }
            return new TapSample(
                    isOver(last) ? awaitCount(path, last, isInterrupted) : last,
                    items.stream().map(View::raw).toList(),
                    time.duration());
        } finally {
            end(path);
        }
    }

    /** The collector's count follows its last records. The sample is of use without it. */
    private TemporaryChangeView awaitCount(
            Map<String, String> path, TemporaryChangeView last, BooleanSupplier isInterrupted) {
        if (!isCounting(last)) {
            return last;
        }
        try {
            return new RolloutWatch(COUNT_TIMEOUT)
                    .until(
                            "no count",
                            () ->
                                    isInterrupted.getAsBoolean()
                                            ? Optional.of(last)
                                            : Optional.of(
                                                            server.get(
                                                                    TemporaryChangeView
                                                                            .GET_TEMPORARY_CHANGE,
                                                                    path,
                                                                    List.of()))
                                                    .filter(change -> !isCounting(change)));
        } catch (CommandException | RemoteException noCount) {
            return last;
        }
    }

    private static boolean isCounting(TemporaryChangeView change) {
        return change.state().equals("finished") && change.missingCount().equals("pending");
    }

    private TemporaryChangeView timedPoll(
            Map<String, String> path,
            List<SampledRecordView> items,
            Consumer<SampledRecordView> onRecord,
            SamplingTime time) {
        try {
            TemporaryChangeView change = poll(path, items, onRecord);
            time.answered(System.nanoTime(), change.state().equals("starting"), items.size());
            return change;
        } catch (RemoteException e) {
            if (e.kind() == RemoteException.Kind.UNREACHABLE && time.missed()) {
                remarks.accept(
                        "the server does not respond; trying again. While it is down, the sample gets no records");
            }
            throw e;
        }
    }

    /** Reads all new records. Returns the state of the tap. */
    private TemporaryChangeView poll(
            Map<String, String> path,
            List<SampledRecordView> items,
            Consumer<SampledRecordView> onRecord) {
        SampledRecordListView page;
        List<SampledRecordView> added;
        do {
            String after = items.isEmpty() ? "0" : items.getLast().sequenceText();
            page =
                    server.get(
                            SampledRecordListView.LIST_TEMPORARY_CHANGE_RECORDS,
                            path,
                            List.of(new RestClient.Parameter("after", after)));
            added = page.items();
            items.addAll(added);
            added.forEach(onRecord);
        } while (page.more() && !added.isEmpty());
        return page.change();
    }

    private static boolean isOver(TemporaryChangeView change) {
        return List.of("finished", "ended").contains(change.state());
    }

    /** An interrupt would abort the request, and could leave a tap that nothing ends. */
    private static TemporaryChangeView uninterruptibly(Supplier<TemporaryChangeView> request) {
        try {
            return CompletableFuture.supplyAsync(request, Thread::startVirtualThread).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private void end(Map<String, String> path) {
        try {
            TemporaryChangeView ended =
                    uninterruptibly(() ->
                            server.delete(
                                    TemporaryChangeView.END_TEMPORARY_CHANGE, path, List.of()));
            String waitsFor = ended.removalWaitsFor();
            if (!waitsFor.isEmpty()) {
                remarks.accept("the restart that removes the tap is waiting: " + waitsFor);
            }
        } catch (RemoteException e) {
            remarks.accept(
                    "the tap was not ended, and will stop on the host at its deadline: "
                            + e.getMessage());
        }
    }
}
