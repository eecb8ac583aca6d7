package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutStore.TargetQuery;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.VersionRef;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.controller.EffectDispatcher;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.delivery.rollout.decision.EngineEvent.ExecutorAnswered;
import dev.myriarch.delivery.rollout.decision.EngineEvent.ExecutorFailure;
import dev.myriarch.delivery.rollout.engine.ExecutorFailureSteps;
import dev.myriarch.delivery.rollout.engine.RollbackRules;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.platform.domain.AgentId;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Calls executors, with one thread per rollout, so that a slow receiver delays no other rollout.
 * Answers go back to the rollout as they come. Keeps no state: the next leader asks again, and the
 * executor recognizes updates by their identity. Thread-safe.
 */
public final class ExecutorCalls implements EffectDispatcher, AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.executor");

    /** However many a launcher would take: their agents are in memory at the same time. */
    private static final int MOST_AGENTS = 1_000;

    /** How long somebody who cannot be asked now is waited for. */
    private static final Duration PATIENCE = Duration.ofHours(2);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final int PAGE_SIZE = 500;
    private static final int MAX_REPORTED_PROBLEMS = 10;

    private final Launchers launchers;
    private final AgentStore agents;
    private final RolloutStore rollouts;
    private final Requester requester;
    private final Consumer<Effect.Notify> notices;
    private final InstantSource clock;
    private final CallThreads<RolloutId> threads = new CallThreads<>();

    /** Apart from the other calls, because a poll must not delay the start of updates. */
    private final CallThreads<RolloutId> polls = new CallThreads<>();

    /** Rollouts whose last poll failed, so that the log reports an outage once. */
    private final Set<RolloutId> unreachable = ConcurrentHashMap.newKeySet();

    /** The rollouts that want the updates. */
    public interface Requester {
        /**
         * The updates that may still begin. Asked before each call to the executor, because a call
         * may take minutes. The returned updates count as under way, even after a change of leader.
         */
        List<Effect.Update> due(RolloutId rollout, int wave, List<Effect.Update> updates);

        /** Takes what an executor says. */
        void answered(RolloutId rollout, ExecutorAnswered event);

        /** Takes what went wrong after an update had started. */
        void failed(RolloutId rollout, ExecutorFailure event);
    }

    public ExecutorCalls(
            Launchers launchers,
            AgentStore agents,
            RolloutStore rollouts,
            Requester requester,
            Consumer<Effect.Notify> notices,
            InstantSource clock) {
        this.launchers = launchers;
        this.agents = agents;
        this.rollouts = rollouts;
        this.requester = requester;
        this.notices = notices;
        this.clock = clock;
    }

    @Override
    public void tell(Effect.Notify notice) {
        notices.accept(notice);
    }

    @Override
    public boolean isBusy(RolloutId rollout) {
        return threads.isBusy(rollout);
    }

    @Override
    public void start(Effect.StartUpdates updates) {
        threads.runAlone(
                updates.rollout(),
                "start updates of rollout " + updates.rollout(),
                () -> launch(updates));
    }

    @Override
    public void cancel(Effect.CancelUpdates updates) {
        threads.run(
                "cancel updates of rollout " + updates.rollout(), () -> withdrawPatiently(updates));
    }

    /** Starts a check for failed jobs in each rollout that has jobs, and returns immediately. */
    public void pollJobs() {
        List<Rollout> withJobs =
                launchers.hasJobs()
                        ? rollouts.live().stream()
                                .filter(each -> VersionNotes.of(each).executor().equals("awx"))
                                .toList()
                        : List.of();
        unreachable.retainAll(withJobs.stream().map(Rollout::id).toList());
        withJobs.forEach(rollout ->
                polls.runAlone(
                        rollout.id(),
                        "poll the jobs of rollout " + rollout.id(),
                        () -> poll(rollout)));
    }

    /** While the executor is unreachable, the targets wait for their timeout. */
    private void poll(Rollout rollout) throws InterruptedException {
        Map<Effect.Update, String> running = running(rollout.id());
        Optional<LaunchException> problem = Optional.empty();
        for (List<Effect.Update> part : byAttempt(running.keySet(), MOST_AGENTS)) {
            try {
                poll(rollout, part, references(part, running));
            } catch (LaunchException e) {
                problem = Optional.of(e);
            }
        }
        if (problem.isEmpty()) {
            unreachable.remove(rollout.id());
        } else if (unreachable.add(rollout.id())) {
            throw problem.get();
        }
    }

    private void poll(Rollout rollout, List<Effect.Update> part, Map<AgentId, String> references)
            throws InterruptedException {
        VersionNotes notes = VersionNotes.of(rollout);
        Map<AgentId, String> reasons =
                launchers
                        .of(notes)
                        .failures(
                                batch(rollout, notes, rollout.state().currentWave(), part),
                                references);
        Map<Effect.Update, String> failed = new HashMap<>();
        part.forEach(each ->
                Optional.ofNullable(reasons.get(each.agent()))
                        .ifPresent(reason -> failed.put(each, reason)));
        if (!failed.isEmpty()) {
            requester.failed(rollout.id(), new ExecutorFailure.OfUpdates(failed));
        }
    }

    /** The updates in progress, with their references. A rollback stores none. */
    private Map<Effect.Update, String> running(RolloutId rollout) {
        Map<Effect.Update, String> running = new HashMap<>();
        for (int offset = 0; ; offset += PAGE_SIZE) {
            TargetQuery query =
                    new TargetQuery(
                            Optional.empty(),
                            Optional.empty(),
                            List.of(TargetStatus.IN_PROGRESS),
                            RolloutStore.TargetSort.WAVE,
                            PAGE_SIZE,
                            offset);
            List<RolloutTarget> page = rollouts.targets(rollout, query).items();
            for (RolloutTarget target : page) {
                running.put(
                        ExecutorFailureSteps.running(target),
                        RollbackRules.isRollingBack(target)
                                ? ""
                                : target.state().executorReference().orElse(""));
            }
            if (page.size() < PAGE_SIZE) {
                return running;
            }
        }
    }

    private static Map<AgentId, String> references(
            List<Effect.Update> part, Map<Effect.Update, String> all) {
        Map<AgentId, String> references = new HashMap<>();
        part.forEach(each -> references.put(each.agent(), all.getOrDefault(each, "")));
        return references;
    }

    /** As {@link #parts}, with each agent at most once in a part. */
    private static List<List<Effect.Update>> byAttempt(Set<Effect.Update> updates, int size) {
        return updates.stream()
                .collect(Collectors.groupingBy(Effect.Update::attempt))
                .values()
                .stream()
                .flatMap(attempt -> parts(attempt, size).stream())
                .toList();
    }

    private void launch(Effect.StartUpdates updates) throws InterruptedException {
        Rollout rollout = rollouts.find(updates.rollout()).orElseThrow();
        VersionNotes notes = VersionNotes.of(rollout);
        Instant calledAt = clock.instant();
        Launcher launcher;
        try {
            launcher = launchers.of(notes);
        } catch (LaunchException e) {
            requester.answered(
                    updates.rollout(),
                    answered(calledAt, updates.updates(), failed(updates.updates(), e.text())));
            return;
        }
        for (List<Effect.Update> planned : parts(updates.updates(), launcher.batchSize())) {
            List<Effect.Update> part = requester.due(updates.rollout(), updates.wave(), planned);
            if (part.isEmpty()) {
                continue;
            }
            Batch batch = batch(rollout, notes, updates.wave(), part);
            Instant at = clock.instant();
            Map<AgentId, Answer> said =
                    failed(part, "the executor returned no result for this agent");
            said.keySet().retainAll(batch.updates().stream().map(Batch.Update::agent).toList());
            said.putAll(ask(launcher, batch, part));
            requester.answered(updates.rollout(), answered(at, part, said));
        }
    }

    private static ExecutorAnswered answered(
            Instant calledAt, List<Effect.Update> asked, Map<AgentId, Answer> said) {
        Map<Effect.Update, Answer> answers = new HashMap<>();
        for (Effect.Update each : asked) {
            Optional.ofNullable(said.get(each.agent()))
                    .ifPresent(answer -> answers.put(each, answer));
        }
        return new ExecutorAnswered(calledAt, answers);
    }

    private static Map<AgentId, Answer> ask(
            Launcher launcher, Batch batch, List<Effect.Update> part) throws InterruptedException {
        if (!launcher.isValid(batch.order())) {
            return failed(
                    part,
                    "the collector's previous version is not a valid version number; roll it back manually");
        }
        try {
            return batch.updates().isEmpty() ? Map.of() : launcher.start(batch);
        } catch (LaunchException e) {
            return failed(part, e.text());
        } catch (RuntimeException e) {
            LOG.log(
                    Level.ERROR,
                    "rollout " + batch.order().rollout() + ": the executor failed unexpectedly",
                    e);
            return failed(part, "the server could not call the executor; see its log");
        }
    }

    private static Map<AgentId, Answer> failed(List<Effect.Update> updates, String message) {
        Map<AgentId, Answer> failed = new HashMap<>();
        updates.forEach(each -> failed.put(each.agent(), new Answer.Failed(message)));
        return failed;
    }

    /** Agents that get the same version, in a stable order, as many as one call takes. */
    private static List<List<Effect.Update>> parts(List<Effect.Update> updates, int size) {
        Map<String, List<Effect.Update>> byVersion = new TreeMap<>();
        updates.stream()
                .sorted(Comparator.comparing(each -> each.agent().uuid()))
                .forEach(each ->
                        byVersion
                                .computeIfAbsent(each.version(), _ -> new ArrayList<>())
                                .add(each));
        int most = Math.min(size, MOST_AGENTS);
        return byVersion.values().stream()
                .flatMap(same -> same.stream().gather(Gatherers.windowFixed(most)))
                .toList();
    }

    /** Without agents that were deleted meanwhile. */
    private Batch batch(
            Rollout rollout, VersionNotes notes, int wave, List<Effect.Update> updates) {
        Map<AgentId, Agent> found = new HashMap<>();
        agents.findAll(updates.stream().map(Effect.Update::agent).toList())
                .forEach(agent -> found.put(agent.id(), agent));
        VersionRef wanted = VersionRef.parse(updates.getFirst().version());
        String distribution = wanted.distribution().orElse(notes.distribution());
        return new Batch(
                new Batch.Order(
                        rollout.id().uuid(),
                        wave,
                        rollout.change().fleet(),
                        distribution,
                        wanted.version(),
                        notes.parameters(),
                        !wanted.version().equals(rollout.change().to())
                                || !distribution.equals(notes.distribution()),
                        wanted.distribution().isPresent(),
                        RolloutFlag.REPLACES_NEWER.isOn(rollout)),
                updates.stream()
                        .flatMap(each ->
                                Optional.ofNullable(found.get(each.agent()))
                                        .map(agent -> update(agent, each.attempt()))
                                        .stream())
                        .toList());
    }

    private static Batch.Update update(Agent agent, int attempt) {
        Map<String, String> attributes = agent.description().attributeView();
        return new Batch.Update(
                agent.id(),
                agent.description().hostName(),
                agent.description().osType(),
                attributes.getOrDefault("host.arch", ""),
                agent.description().version(),
                attributes,
                attempt);
    }

    /** Nobody asks again later, and a request that stays open may still be merged. */
    private void withdrawPatiently(Effect.CancelUpdates updates) throws InterruptedException {
        Instant last = clock.instant().plus(PATIENCE);
        while (true) {
            try {
                withdraw(updates);
                return;
            } catch (LaunchException e) {
                if (!(e.getCause() instanceof ForgeBusyException busy)
                        || busy.until().isAfter(last)) {
                    requester.failed(
                            updates.rollout(), new ExecutorFailure.OfCancellation(e.text()));
                    throw e;
                }
                // In short pieces, because the time is that of the clock and not of this machine.
                while (clock.instant().isBefore(busy.until())) {
                    Thread.sleep(PAUSE);
                }
            }
        }
    }

    private void withdraw(Effect.CancelUpdates updates) throws InterruptedException {
        Rollout rollout = rollouts.find(updates.rollout()).orElseThrow();
        VersionNotes notes = VersionNotes.of(rollout);
        Launcher launcher = launchers.of(notes);
        Set<String> problems = new LinkedHashSet<>();
        for (List<Effect.Update> part :
                byAttempt(updates.references().keySet(), launcher.batchSize())) {
            Batch batch = batch(rollout, notes, rollout.state().currentWave(), part);
            try {
                if (!batch.updates().isEmpty() && launcher.isValid(batch.order())) {
                    launcher.cancel(batch, references(part, updates.references()));
                }
            } catch (LaunchException e) {
                problems.add(e.text());
            }
        }
        if (!problems.isEmpty()) {
            throw new LaunchException(
                    problems.stream()
                            .limit(MAX_REPORTED_PROBLEMS)
                            .collect(Collectors.joining("; ")));
        }
        launcher.end(
                rollout.id().uuid(),
                rollout.state().status() == RolloutStatus.ROLLING_BACK,
                () ->
                        rollouts.outcomes(rollout.id()).stream()
                                .map(target -> target.state().reason())
                                .anyMatch(Waiting.Code.MERGE.text()::equals));
    }

    /** Calls that are under way end; the next leader repeats them. */
    @Override
    public void close() {
        polls.close();
        threads.close();
    }
}
