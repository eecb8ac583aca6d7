package dev.myriarch.delivery.catalogue.loss;

import dev.myriarch.delivery.temporary.TemporaryChange;
import dev.myriarch.delivery.temporary.TemporaryConfig;
import dev.myriarch.delivery.temporary.TemporaryConfigs;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** Runs the trials of one plan on real collectors, each time with the same traffic. */
record Experiment(
        Distribution distribution, Path directory, Plan plan, Rendered rendered, Traffic traffic) {
    private static final Duration POLL = Duration.ofMillis(200);

    /** The polls during which the source retries against a full queue. */
    private static final int FULL_POLLS = 6;

    /** Records are missing if none arrives during so many polls, while all queues are empty. */
    private static final int QUIET_POLLS = 61;

    private static final int POLLS_PER_VERDICT = 5;

    /** On a busy machine, the tap may expire before the queue is full. It must be safe then too. */
    private static final Duration EXPIRING_TAP = Duration.ofSeconds(4);

    /** Runs the reference and the trials side by side, because they often wait. */
    List<String> faults() throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<SortedMap<String, Exported>> reference = threads.submit(this::reference);
            List<Future<List<String>>> trials =
                    plan.trials().stream()
                            .map(trial -> threads.submit(() -> run(trial, reference)))
                            .toList();
            List<String> faults = new ArrayList<>();
            for (int number = 0; number < trials.size(); number++) {
                for (String fault : trials.get(number).get()) {
                    faults.add("%s%n    %s%n".formatted(plan.trials().get(number), fault));
                }
            }
            return faults;
        }
    }

    /**
     * What the backend gets without outage, gateway, temporary change, samplers and content
     * counters.
     */
    private SortedMap<String, Exported> reference() throws IOException {
        try (Backend backend = new Backend()) {
            var local =
                    new LocalConfig(
                            backend.url(),
                            Optional.empty(),
                            Optional.empty(),
                            LocalConfig.Ports.next());
            try (Collector agent = start("agent", local.adapt(rendered.reference()), local, true)) {
                agent.awaitStart();
                agent.write(plan.source(), traffic.lines);
                traffic.requests.forEach(agent::sendUntilAccepted);
                agent.await(
                        "all records arrive that no step is meant to drop",
                        () ->
                                Judge.byId(backend.got(Backend.MAIN))
                                        .keySet()
                                        .containsAll(traffic.wanted));
                return Judge.byId(backend.got(Backend.MAIN));
            }
        }
    }

    /** Returns the faults. */
    private List<String> run(Plan.Trial trial, Future<SortedMap<String, Exported>> reference)
            throws IOException, InterruptedException, ExecutionException {
        List<Collector> tiers = new ArrayList<>();
        try (Backend backend = new Backend()) {
            try {
                trial.down().ifPresent(backend::stop);
                Instant expiry = start(trial, backend, tiers);
                Collector agent = tiers.getLast();
                List<Traffic.Request> unsent = new ArrayList<>(traffic.requests);
                Traffic.Request last = unsent.removeLast();
                if (trial.down().isPresent()) {
                    String down = trial.down().get();
                    fillQueues(tiers, down);
                    unsent.removeIf(agent::send);
                    writeIntoFullQueue(agent, down, expiry);
                    backend.recover();
                } else {
                    agent.write(plan.source(), traffic.lines);
                }
                unsent.forEach(agent::sendUntilAccepted);
                // A counter's total arrives with its next point, which a full queue would drop.
                agent.await("the queues drain", () -> areEmpty(tiers));
                agent.sendUntilAccepted(last);
                return awaitResult(new Verdict(plan, trial, reference.get()), backend, tiers);
            } finally {
                for (Collector collector : tiers) {
                    collector.close();
                }
            }
        }
    }

    /** Adds the gateway, then the agent. Returns the time until which the outage has to last. */
    private Instant start(Plan.Trial trial, Backend backend, List<Collector> tiers)
            throws IOException {
        Optional<Integer> gatewayPort = Optional.empty();
        if (trial.gateway() != Plan.Gateway.NONE) {
            var local =
                    new LocalConfig(
                            backend.url(),
                            Optional.empty(),
                            trial.down(),
                            LocalConfig.Ports.next());
            tiers.add(start("gateway", local.adapt(rendered.gateway()), local, true));
            tiers.getLast().awaitStart();
            gatewayPort = Optional.of(local.ports().grpc());
        }
        var local =
                new LocalConfig(backend.url(), gatewayPort, trial.down(), LocalConfig.Ports.next());
        Value config =
                local.adapt(
                        trial.countsContents()
                                ? rendered.agent()
                                : ContentBranch.without(rendered.agent()));
        Instant now = Instant.now();
        boolean expires = trial.temporary().filter(Plan.Temporary::expires).isPresent();
        Instant endsAt = now.plus(expires ? EXPIRING_TAP : Duration.ofHours(1));
        if (trial.temporary().isPresent()) {
            Plan.Temporary temporary = trial.temporary().get();
            var terms =
                    new TemporaryChange.Terms(
                            temporary.probe(),
                            TemporaryChange.MAX_RECORDS,
                            temporary.oneIn(),
                            now,
                            endsAt);
            config = TemporaryConfigs.with(config, distribution.components(), terms, backend.url());
        }
        tiers.add(start("agent", config, local, trial.hasGate()));
        tiers.getLast().awaitStart();
        return expires ? endsAt : now;
    }

    private Collector start(String tier, Value config, LocalConfig local, boolean hasGate)
            throws IOException {
        Path home = Files.createTempDirectory(directory, "run").resolve(tier);
        return new Collector(
                distribution.binary(),
                home,
                distribution.withOwnNames(config),
                local.ports(),
                hasGate);
    }

    /** Until the collectors' own metrics show that each queue of the destination rejects data. */
    private static void fillQueues(List<Collector> tiers, String down) {
        Random random = new Random(0);
        Collector agent = tiers.getLast();
        for (String signal :
                down.equals(Backend.MAIN) ? TemporaryConfig.SIGNALS : List.of("logs")) {
            agent.await(
                    "the queues of %s for %s are full".formatted(down, signal),
                    () -> {
                        for (int request = 0; request < 4; request++) {
                            agent.send(Traffic.filler(signal, random));
                        }
                        return tiers.stream().allMatch(each -> each.rejected(down, signal) > 0);
                    });
        }
    }

    /** Proves that the full queue rejects lines of the source, and lets the source retry. */
    private void writeIntoFullQueue(Collector agent, String down, Instant expiry)
            throws IOException {
        long before = agent.rejected(down, "logs");
        agent.write(plan.source(), traffic.lines);
        agent.await(
                "the full queue rejects lines of " + plan.source(),
                () -> agent.rejected(down, "logs") > before);
        agent.await("the tap expires", () -> Instant.now().isAfter(expiry));
        for (int poll = 0; poll < FULL_POLLS; poll++) {
            LockSupport.parkNanos(POLL.toNanos());
            agent.rejected(down, "logs");
        }
    }

    /** Each poll needs a response of the collectors, so a busy machine gets more time. */
    private static List<String> awaitResult(
            Verdict verdict, Backend backend, List<Collector> tiers) {
        Instant deadline = Instant.now().plus(Collector.LIMIT);
        List<String> faults = List.of("the queues do not drain");
        long progress = -1;
        int quiet = 0;
        while (!faults.isEmpty() && quiet < QUIET_POLLS && Instant.now().isBefore(deadline)) {
            LockSupport.parkNanos(POLL.toNanos());
            long previous = progress;
            progress = backend.progress();
            if (progress != previous) {
                quiet = 0;
            } else if (areEmpty(tiers) && quiet++ % POLLS_PER_VERDICT == 0) {
                faults = verdict.faults(backend);
            }
        }
        return faults;
    }

    private static boolean areEmpty(List<Collector> tiers) {
        return tiers.reversed().stream().allMatch(Collector::hasEmptyQueues);
    }
}
