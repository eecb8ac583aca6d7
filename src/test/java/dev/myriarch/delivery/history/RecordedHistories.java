package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.delivery.hostpackage.HostPackages;
import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.pg.PendingPromotionEvents;
import dev.myriarch.delivery.promotion.pg.PromotionStorePg;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.pg.RolloutCommitsPg;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.distribution.artifact.pg.PackageOfferStorePg;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** The leader's recorder and another replica's reader, on a real database. */
public final class RecordedHistories {
    private final ActiveSnapshot snapshot;
    private final AgentStore agents;
    private final RolloutStore rollouts;
    private final PromotionStore promotions;
    private final HistoryRecorder recorder;
    private final HistoryReader reader;
    private final List<String> written = new ArrayList<>();
    private final Map<String, RuntimeException> failures = new TreeMap<>();
    private boolean areChangesStopped;

    public RecordedHistories(FleetInDatabase fleet) {
        this(
                fleet.database(),
                fleet.snapshot(),
                fleet.clock(),
                new HostPackages(
                        new AgentStorePg(fleet.database()),
                        new PackageOfferStorePg(fleet.database())),
                fleet::withholds);
    }

    public RecordedHistories(
            Database database,
            ActiveSnapshot snapshot,
            InstantSource clock,
            HostPackages packages,
            BiPredicate<String, String> withholds) {
        this.snapshot = snapshot;
        this.rollouts = new RolloutStorePg(database);
        this.agents = new AgentStorePg(database);
        RevisionCache revisions = TestRevisions.cache(database, clock);
        CommitHistory commits = new CommitHistoryPg(database);
        this.promotions =
                new PromotionStorePg(
                        database,
                        AuditLogPg::new,
                        transaction ->
                                new PendingPromotionEvents(
                                        new KeyValueStorePg(transaction, clock), clock));
        this.recorder =
                new HistoryRecorder(
                        new FleetObserver(
                                new HistoryStorePg(database),
                                rollouts,
                                new RolloutViewsPg(database),
                                this::surroundings,
                                packages,
                                _ -> List.of(),
                                withholds,
                                (_, _) -> Optional.empty()),
                        new HistoryRecorder.Sources(
                                revisions,
                                agents,
                                promotions,
                                new HotfixCheck(revisions.store(), clock),
                                commits,
                                new RolloutCommitsPg(database),
                                new HostFaults(rollouts, new FlowStorePg(database))),
                        written::add,
                        failures::put,
                        clock);
        this.reader =
                new HistoryReader(
                        snapshot,
                        new HistoryStorePg(database),
                        commits,
                        revisions,
                        new FleetRenderer(agents, revisions));
    }

    private RolloutView.Surroundings surroundings() {
        return new RolloutView.Surroundings(
                Duration.ofMinutes(2), true, areChangesStopped, Instant.EPOCH, false, false);
    }

    public void stopChanges(boolean areStopped) {
        areChangesStopped = areStopped;
    }

    /** Returns the fleets whose history it wrote. */
    public List<String> record() {
        recordWithFailures()
                .values()
                .forEach(failure -> {
                    throw failure;
                });
        return List.copyOf(written);
    }

    Map<String, RuntimeException> recordWithFailures() {
        written.clear();
        failures.clear();
        recorder.record(snapshot.reload().orElseThrow());
        return failures;
    }

    public HistoryReader reader() {
        return reader;
    }

    RevisionStatus ofFleet(String fleet) {
        return reader.read().status(fleet);
    }

    RevisionStatus ofAgent(int number) {
        Agent agent = agents.find(FleetInDatabase.id(number)).orElseThrow();
        return Objects.requireNonNull(
                reader.ofAgents(reader.read(), List.of(agent)).get(agent.id()));
    }

    /** Such as "ran", or "BLOCKED PINNED". */
    public String outcome(String fleet, String revision) {
        HistoryReader.Lookup found =
                new CommitFinder(reader, rollouts, promotions).find(reader.read(), fleet, revision);
        return found.ran() ? "ran" : found.reason().outlook() + " " + found.reason().code();
    }
}
