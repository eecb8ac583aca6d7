package dev.myriarch.app.module;

import dev.myriarch.delivery.history.ExportStops;
import dev.myriarch.delivery.history.FleetObserver;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.HistoryRecorder;
import dev.myriarch.delivery.history.HostFaults;
import dev.myriarch.delivery.history.MissingMasking;
import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.history.StatusWarnings;
import dev.myriarch.delivery.history.advice.NextSteps;
import dev.myriarch.delivery.history.api.HistoryHandlers;
import dev.myriarch.delivery.history.api.HoldBodies;
import dev.myriarch.delivery.history.api.NextStepBodies;
import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.api.RolloutHandlers;
import dev.myriarch.delivery.rollout.pg.RolloutCommitsPg;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.fleet.gitops.pg.FleetMembersPg;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.system.ReadOnlySwitch;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Builds the histories of fleets on behalf of {@link RolloutCapability}, and decides when the
 * leader writes them.
 */
final class HistoryWiring {
    private static final Logger LOG = System.getLogger("dev.myriarch.rollout");

    /** Between two plans, recording takes at most a fifth of the time. */
    private static final int REST_FACTOR = 4;

    private static final Duration MAX_REST = Duration.ofSeconds(5);

    private final InstantSource clock;
    private final HistoryRecorder recorder;
    private final HistoryHandlers handlers;
    private final AtomicBoolean isDue = new AtomicBoolean();

    /** Confined to the job that plans, like {@link #restUntil}. */
    private Optional<Snapshot> planned = Optional.empty();

    private Instant restUntil = Instant.MIN;

    HistoryWiring(
            Core core,
            FleetObserver observer,
            PromotionWiring promotions,
            RolloutHandlers rollouts,
            StatusWarnings warnings) {
        RevisionCache revisions = core.repository().revisions();
        AgentStore agents = core.stores().inventory().agents();
        CommitHistory commits = new CommitHistoryPg(core.database());
        this.clock = core.clock();
        this.recorder =
                new HistoryRecorder(
                        observer,
                        new HistoryRecorder.Sources(
                                revisions,
                                agents,
                                promotions.store(),
                                promotions.hotfixes(),
                                commits,
                                new RolloutCommitsPg(core.database()),
                                new HostFaults(
                                        observer.rollouts(), new FlowStorePg(core.database()))),
                        fleet -> core.bus().publish(new BusEvent.FleetHistoryChanged(fleet)),
                        (fleet, e) ->
                                LOG.log(
                                        Level.ERROR,
                                        "could not record the history of fleet " + fleet,
                                        e),
                        clock);
        this.handlers =
                new HistoryHandlers(
                        new HistoryReader(
                                core.repository().snapshot(),
                                observer.store(),
                                commits,
                                revisions,
                                new FleetRenderer(agents, revisions)),
                        observer.rollouts(),
                        promotions.store(),
                        rollouts,
                        new MissingMasking(
                                new FleetRenderer(agents, revisions),
                                core.stores().repository().rendered()),
                        warnings);
    }

    static StatusWarnings warnings(
            Core core, GitopsCapability gitops, ReadOnlySwitch readOnly, RolloutStore rollouts) {
        return new StatusWarnings(
                gitops::syncStatus,
                readOnly::restoreHoldSince,
                new FleetMembersPg(core.database()),
                exportStops(core, rollouts));
    }

    static ExportStops exportStops(Core core, RolloutStore rollouts) {
        return new ExportStops(new FlowStorePg(core.database()), rollouts, core.clock());
    }

    static Supplier<HistoryReader.View> views(Core core) {
        HistoryStorePg store = new HistoryStorePg(core.database());
        return () ->
                new HistoryReader.View(
                        core.repository().snapshot().current(), store.all(), store.holds());
    }

    static RolloutHandlers.Adviser adviser(Core core) {
        Supplier<HistoryReader.View> views = views(core);
        return (rollout, wait, scope) -> {
            HistoryReader.View view = views.get();
            return new RolloutHandlers.Advice(
                    NextSteps.ofRollout(view, scope, rollout, wait)
                            .map(step -> NextStepBodies.of(step, scope)),
                    HoldBodies.of(view.holdsOf(rollout), view, scope));
        };
    }

    static RevisionLabels labels(Core core) {
        return new RevisionLabels(
                new HistoryStorePg(core.database()), new CommitHistoryPg(core.database()));
    }

    /** Every agent has been evaluated with this revision and its promotions. */
    void planned(Snapshot active) {
        if (!planned.map(Snapshot::revision).equals(Optional.of(active.revision()))) {
            restUntil = Instant.MIN;
        }
        planned = Optional.of(active);
        recordSoon();
    }

    /** Any thread may call it. */
    void recordSoon() {
        isDue.set(true);
    }

    /** A failure must not delay the rollouts, which share the job; the next plan tries again. */
    void recordIfDue() {
        Instant start = clock.instant();
        if (planned.isEmpty() || start.isBefore(restUntil) || !isDue.getAndSet(false)) {
            return;
        }
        try {
            recorder.record(planned.get());
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "could not record the histories of fleets", e);
        }
        Instant end = clock.instant();
        restUntil =
                end.plus(
                        Collections.min(
                                List.of(
                                        MAX_REST,
                                        Duration.between(start, end).multipliedBy(REST_FACTOR))));
    }

    HistoryHandlers handlers() {
        return handlers;
    }
}
