package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.CheckFacts;
import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.EngineEvent.CheckAnswered;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.platform.domain.ConfigHash;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the checks of waves and the rounds of the data flow analysis, each on its own thread, so
 * that a slow server does not delay other checks. Keeps no state: the next leader asks again.
 * Thread-safe.
 */
public final class CheckCalls implements AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.executor");

    /** Questions at the same time to one Prometheus, or to the database about pipelines. */
    static final int MOST = 10;

    private static final int SHOWN = 500;

    private final PrometheusCalls prometheus;
    private final PipelineErrors pipelines;
    private final CheckFacts facts;
    private final RolloutStore rollouts;
    private final AnalysisRounds rounds;
    private final BiConsumer<RolloutId, EngineEvent.CheckEvent> answered;
    private final InstantSource clock;
    private final CallThreads<Effect.AskCheck> threads;
    private final Semaphore placesOfPipelines = new Semaphore(MOST);

    /** By the addresses that policies have named. */
    private final Map<String, Semaphore> placesOfServers = new ConcurrentHashMap<>();

    /**
     * @param rendered the text of a configuration that the server rendered
     * @param answered takes what came back
     */
    public CheckCalls(
            ExecutorService threads,
            PrometheusCalls prometheus,
            CheckFacts facts,
            RolloutStore rollouts,
            Function<ConfigHash, Optional<byte[]>> rendered,
            AnalysisRounds rounds,
            BiConsumer<RolloutId, EngineEvent.CheckEvent> answered,
            InstantSource clock) {
        this.threads = new CallThreads<>(threads);
        this.prometheus = prometheus;
        this.pipelines = new PipelineErrors(facts, rollouts, rendered);
        this.facts = facts;
        this.rounds = rounds;
        this.rollouts = rollouts;
        this.answered = answered;
        this.clock = clock;
    }

    /** Returns at once; while the same question is being asked, nothing happens. */
    public void ask(Effect.AskCheck question) {
        threads.runAlone(
                question,
                "run check " + question,
                () -> {
                    if (question.check().equals(Analysis.NAME)) {
                        rounds.run(question)
                                .ifPresent(round -> answered.accept(question.rollout(), round));
                    } else {
                        answered.accept(question.rollout(), answerAnyway(question));
                    }
                });
    }

    /** Without any answer the wave would wait, and nobody who looks at it could tell for what. */
    private CheckAnswered answerAnyway(Effect.AskCheck question) throws InterruptedException {
        try {
            return answer(question);
        } catch (RuntimeException e) {
            if (threads.isShutdown()) {
                throw e;
            }
            LOG.log(Level.ERROR, "could not run check " + question, e);
            return answer(
                    question,
                    new CheckReply.Trouble("the server could not run the check; see its log"),
                    Optional.empty(),
                    "");
        }
    }

    private CheckAnswered answer(Effect.AskCheck question) throws InterruptedException {
        Rollout rollout = rollouts.find(question.rollout()).orElseThrow();
        WaveCheck check =
                PolicyJson.read(rollout.policy()).waves().get(question.wave()).checks().stream()
                        .filter(each -> each.name().equals(question.check()))
                        .findFirst()
                        .orElseThrow();
        return switch (check.question()) {
            case Question.Pipeline _ ->
                    inTurn(
                            placesOfPipelines,
                            () ->
                                    answer(
                                            question,
                                            pipelines.of(rollout, question.wave()),
                                            Optional.empty(),
                                            ""));
            case Question.Metrics metrics ->
                    inTurn(
                            placesOfServers.computeIfAbsent(
                                    metrics.server().url(), _ -> new Semaphore(MOST)),
                            () -> ask(question, rollout, metrics));
        };
    }

    private static CheckAnswered inTurn(Semaphore places, Supplier<CheckAnswered> question)
            throws InterruptedException {
        places.acquire();
        try {
            return question.get();
        } finally {
            places.release();
        }
    }

    /** Prometheus still knows what the query said when the wave began. */
    private CheckAnswered ask(Effect.AskCheck question, Rollout rollout, Question.Metrics metrics) {
        CheckFacts.Hosts hosts = facts.hosts(rollout.id(), question.wave());
        String query = metrics.query().with(hosts.wave(), hosts.others());
        Rollout.Wave wave = rollout.waves().get(question.wave());
        boolean isKnown =
                wave.checks().stream()
                        .filter(state -> state.name().equals(question.check()))
                        .map(CheckState::before)
                        .anyMatch(Optional::isPresent);
        CheckReply reply =
                explained(
                        prometheus.ask(metrics.server(), query, clock.instant()),
                        hosts.others().isEmpty() && metrics.query().comparesWithOthers());
        Optional<Instant> start =
                isKnown || reply instanceof CheckReply.Trouble
                        ? Optional.empty()
                        : facts.harmedSince(rollout.id()).or(wave::startedAt);
        Optional<CheckReply> before = start.map(at -> prometheus.ask(metrics.server(), query, at));
        boolean needsBefore = metrics.passWhen().subject() != CheckCondition.Subject.VALUE;
        return answer(
                question,
                // A failed query for the baseline is an error, not "no data".
                before.filter(_ -> needsBefore)
                        .filter(CheckReply.Trouble.class::isInstance)
                        .orElse(reply),
                before.flatMap(CheckCalls::number),
                Ellipsis.atEnd(query, SHOWN));
    }

    /** Nothing is wrong with a Prometheus that finds nothing about nobody. */
    private static CheckReply explained(CheckReply reply, boolean isAboutNobody) {
        return isAboutNobody && reply instanceof CheckReply.Nothing(String text)
                ? new CheckReply.Nothing(
                        text + "; every host already has the change, so [[ others ]] is empty")
                : reply;
    }

    private static Optional<Double> number(CheckReply reply) {
        return reply instanceof CheckReply.Measured(double value, String _)
                        && Double.isFinite(value)
                ? Optional.of(value)
                : Optional.empty();
    }

    private static CheckAnswered answer(
            Effect.AskCheck question, CheckReply reply, Optional<Double> before, String query) {
        return new CheckAnswered(
                question.wave(), question.check(), question.due(), reply, before, query);
    }

    /** Questions that are under way end; the next leader repeats them. */
    @Override
    public void close() {
        threads.close();
    }
}
