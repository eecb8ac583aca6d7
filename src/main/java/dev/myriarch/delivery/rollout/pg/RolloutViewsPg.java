package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.MissedTarget;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutView.Needed;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.decision.RolloutViews.Moving;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.SecretWaits;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Joins rollouts with the agents that they are about. Thread-safe. */
public final class RolloutViewsPg implements RolloutViews {
    private static final int MOST_SHOWN = 1000;

    private final Database database;
    private final RolloutStorePg rollouts;
    private final BacklogsPg backlogs;
    private final ExporterWaitsPg exporters;
    private final PeerRestartsPg restarts;
    private final SecretWaits secretWaits;

    /** For readers that neither start targets nor explain their waits. */
    public RolloutViewsPg(Database database) {
        this(database, SecretWaits.NONE);
    }

    public RolloutViewsPg(Database database, SecretWaits secretWaits) {
        this.secretWaits = secretWaits;
        this.database = database;
        this.rollouts = new RolloutStorePg(database);
        this.backlogs = new BacklogsPg(database);
        this.exporters = new ExporterWaitsPg(database, new FlowStorePg(database), backlogs::config);
        this.restarts = new PeerRestartsPg(database);
    }

    @Override
    public Optional<RolloutView> view(RolloutId id, EngineEvent event, Surroundings around) {
        if (event instanceof EngineEvent.ExecutorNeeded needed) {
            return view(id, List.of(), around).map(bare -> with(bare, concerned(bare, needed)));
        }
        return rollouts.find(id).map(rollout -> view(rollout, event, around));
    }

    /** An operator who had to read the queue first would lose every race against the leader. */
    private RolloutView view(Rollout rollout, EngineEvent event, Surroundings around) {
        Needed needed = RolloutView.needed(rollout, event);
        RolloutKind kind = rollout.change().kind();
        if (event instanceof EngineEvent.Requested request) {
            if (request.action() == OperatorAction.ABORT) {
                return underWay(rollout, needed.statuses(), around);
            }
            if (request.action() == OperatorAction.ROLLBACK) {
                return read(ViewSql.targetsForRollback(kind), rollout, needed, around);
            }
        }
        boolean areFew = rollout.counts().total() <= ViewSql.FEW_TARGETS;
        return read(
                areFew ? ViewSql.fewTargets(kind) : ViewSql.targets(kind), rollout, needed, around);
    }

    @Override
    public Optional<RolloutView> view(RolloutId id, List<AgentId> targets, Surroundings around) {
        return rollouts.find(id)
                .map(rollout ->
                        with(
                                RolloutView.of(rollout, List.of(), replaced(rollout, around)),
                                targets));
    }

    @Override
    public RolloutView with(RolloutView view, List<AgentId> targets) {
        if (targets.isEmpty()) {
            return view.with(List.of());
        }
        RolloutKind kind = view.rollout().change().kind();
        List<TargetView> found =
                database.list(
                        ViewSql.targetsOfAgents(kind),
                        parameters ->
                                AgentViewRow.bind(parameters, view.policy())
                                        .uuids(targets.stream().map(AgentId::uuid).toList())
                                        .uuid(view.rollout().id().uuid()),
                        row -> target(kind, row));
        return restarts.addTo(view.with(withObstacles(view.rollout(), found)));
    }

    @Override
    public RolloutView whole(RolloutView view) {
        return view(view.rollout(), new EngineEvent.Tick(), view.surroundings());
    }

    /**
     * The batch, and the targets that it competes with for slots; not the whole wave for each of
     * its batches.
     */
    private List<AgentId> concerned(RolloutView view, EngineEvent.ExecutorNeeded needed) {
        List<AgentId> agents = new ArrayList<>();
        needed.updates().forEach(update -> agents.add(update.agent()));
        if (view.limitsConcurrency()) {
            agents.addAll(
                    database.list(
                            ViewSql.HOLDING_SLOTS,
                            parameters -> parameters.uuid(view.rollout().id().uuid()),
                            RolloutViewsPg::agent));
        }
        return agents;
    }

    private static Needed forTick(Rollout rollout) {
        return RolloutView.needed(rollout, new EngineEvent.Tick());
    }

    @Override
    public SequencedMap<AgentId, TargetStatus> statuses(Rollout rollout) {
        return readStatuses(rollout, forTick(rollout));
    }

    @Override
    public List<AgentId> requested(Rollout rollout) {
        return database.list(
                ViewSql.REQUESTED,
                parameters -> parameters.uuid(rollout.id().uuid()),
                RolloutViewsPg::agent);
    }

    @Override
    public List<AgentId> needed(Rollout rollout, EngineEvent event) {
        return List.copyOf(readStatuses(rollout, RolloutView.needed(rollout, event)).keySet());
    }

    @Override
    public List<AgentId> unsettled(Rollout rollout) {
        return List.copyOf(readStatuses(rollout, new Needed(rollout.unsettled(), true)).keySet());
    }

    private SequencedMap<AgentId, TargetStatus> readStatuses(Rollout rollout, Needed needed) {
        List<String> wanted = needed.statuses().stream().map(TargetStatus::text).toList();
        SequencedMap<AgentId, TargetStatus> statuses = new LinkedHashMap<>();
        database.list(
                        ViewSql.STATUSES,
                        parameters ->
                                parameters
                                        .uuid(rollout.id().uuid())
                                        .texts(wanted)
                                        .bool(needed.laterWaves())
                                        .integer(rollout.state().currentWave()),
                        row -> Map.entry(agent(row), TargetStatus.of(row.text("status"))))
                .forEach(each -> statuses.put(each.getKey(), each.getValue()));
        return statuses;
    }

    @Override
    public Optional<RolloutView> shown(RolloutId id, Surroundings around) {
        return view(id, List.of(), around)
                .map(view ->
                        view.rollout().counts().total() <= MOST_SHOWN
                                ? whole(view)
                                : with(view, sample(view.rollout(), around)));
    }

    private List<AgentId> sample(Rollout rollout, Surroundings around) {
        List<AgentId> agents =
                new ArrayList<>(
                        database.list(
                                ViewSql.SAMPLE,
                                parameters ->
                                        parameters
                                                .uuid(rollout.id().uuid())
                                                .integer(rollout.state().currentWave()),
                                RolloutViewsPg::agent));
        if (rollout.state().status() == RolloutStatus.ROLLING_BACK) {
            // On the way back of a version, targets that are final wait for their executor too.
            listed(rollout, around).targets().forEach(each -> agents.add(each.target().agent()));
        }
        return agents;
    }

    private static AgentId agent(Row row) {
        return new AgentId(row.uuid("agent_id"));
    }

    @Override
    public Optional<RolloutView> live(String fleet, RolloutKind kind, Surroundings around) {
        return rollouts.findLive(fleet, kind)
                .map(rollout -> {
                    Set<TargetStatus> statuses = rollout.unsettled();
                    return kind == RolloutKind.CONFIG
                            ? outdated(rollout, statuses, around)
                            : underWay(rollout, statuses, around);
                });
    }

    @Override
    public RolloutView listed(Rollout rollout, Surroundings around) {
        PolicySnapshot policy = PolicyJson.read(rollout.policy());
        boolean isBack = rollout.state().status() == RolloutStatus.ROLLING_BACK;
        boolean isStill =
                rollout.state().status() == RolloutStatus.RUNNING
                        && rollout.counts().of(TargetStatus.IN_PROGRESS) == 0;
        boolean mayBeHeld = rollout.change().kind().isVersioned() && (isBack || isStill);
        List<TargetView> targets =
                mayBeHeld
                        ? database.list(
                                isBack ? ViewSql.AWAITING_MERGE_BACK : ViewSql.HELD_BY_EXECUTOR,
                                parameters ->
                                        AgentViewRow.bind(parameters, policy)
                                                .uuid(rollout.id().uuid())
                                                .integer(rollout.state().currentWave()),
                                row -> target(rollout.change().kind(), row))
                        : List.of();
        return new RolloutView(rollout, policy, targets, around);
    }

    private RolloutView outdated(Rollout rollout, Set<TargetStatus> statuses, Surroundings around) {
        PolicySnapshot policy = PolicyJson.read(rollout.policy());
        List<TargetView> targets =
                database.list(
                        ViewSql.OUTDATED,
                        parameters ->
                                AgentViewRow.bind(parameters, policy)
                                        .uuid(rollout.id().uuid())
                                        .texts(statuses.stream().map(TargetStatus::text).toList())
                                        .text(rollout.change().fleet()),
                        row -> target(rollout.change().kind(), row));
        return new RolloutView(rollout, policy, targets, replaced(rollout, around));
    }

    /** Enough to take updates back: targets without their agents. */
    private RolloutView underWay(Rollout rollout, Set<TargetStatus> statuses, Surroundings around) {
        ValueInterner interner = new ValueInterner();
        List<TargetView> targets =
                statuses.isEmpty()
                        ? List.of()
                        : database.list(
                                TargetSql.UNDER_WAY,
                                parameters ->
                                        parameters
                                                .uuid(rollout.id().uuid())
                                                .texts(
                                                        statuses.stream()
                                                                .map(TargetStatus::text)
                                                                .toList()),
                                row ->
                                        new TargetView(
                                                interner.target(RolloutRows.target(row)),
                                                Optional.empty()));
        return RolloutView.of(rollout, targets, replaced(rollout, around));
    }

    private RolloutView read(String sql, Rollout rollout, Needed needed, Surroundings around) {
        PolicySnapshot policy = PolicyJson.read(rollout.policy());
        List<String> statuses = needed.statuses().stream().map(TargetStatus::text).toList();
        List<TargetView> targets =
                statuses.isEmpty()
                        ? List.of()
                        : database.list(
                                sql,
                                parameters ->
                                        AgentViewRow.bind(parameters, policy)
                                                .uuid(rollout.id().uuid())
                                                .texts(statuses)
                                                .bool(needed.laterWaves())
                                                .integer(rollout.state().currentWave()),
                                row -> target(rollout.change().kind(), row));
        return restarts.addTo(
                new RolloutView(
                        rollout,
                        policy,
                        withObstacles(rollout, targets),
                        replaced(rollout, around)));
    }

    private List<TargetView> withObstacles(Rollout rollout, List<TargetView> targets) {
        Map<AgentId, ConfigHash> configs = new HashMap<>();
        for (TargetView each : targets) {
            TargetStatus status = each.target().state().status();
            if (!rollout.keepsConfiguration() && status.isOpen() && !status.isRunning()) {
                configs.put(each.target().agent(), new ConfigHash(each.target().refs().to()));
            }
        }
        Map<AgentId, String> waits = secretWaits.of(configs);
        return exporters.addTo(rollout, backlogs.addTo(rollout, targets)).stream()
                .map(each ->
                        each.withSecretWait(Optional.ofNullable(waits.get(each.target().agent()))))
                .toList();
    }

    @Override
    public boolean isOfRevertedMove(Rollout rollout) {
        return Set.of(RolloutStatus.PAUSED, RolloutStatus.WAITING_APPROVAL, RolloutStatus.FAILED)
                        .contains(rollout.state().status())
                && database.one(
                                SecretSql.IS_OF_REVERTED_MOVE,
                                parameters ->
                                        parameters
                                                .text(rollout.change().fleet())
                                                .bool(rollout.change().kind() == RolloutKind.CONFIG)
                                                .uuid(rollout.id().uuid()),
                                row -> row.bool("reverted"))
                        .orElse(false);
    }

    /** Only a rollout that is over can have been replaced. */
    private Surroundings replaced(Rollout rollout, Surroundings around) {
        boolean replaced =
                !rollout.state().status().isLive()
                        && database.one(
                                        ViewSql.IS_REPLACED,
                                        parameters -> parameters.uuid(rollout.id().uuid()),
                                        row -> row.bool("replaced"))
                                .orElse(false);
        return around.withReplaced(replaced);
    }

    private static TargetView target(RolloutKind kind, Row row) {
        Optional<UpdaterView> updater =
                switch (kind) {
                    case CONFIG -> Optional.empty();
                    case VERSION, SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                            UpdaterViewRow.read(kind, row);
                };
        return new TargetView(
                RolloutRows.target(row),
                AgentViewRow.read(kind, row, updater),
                row.optionalInstant("busy_elsewhere_until"));
    }

    @Override
    public List<Estimate.TargetGroup> waiting(RolloutId id, PolicySnapshot policy) {
        return database.list(
                ViewSql.WAITING,
                parameters -> AgentViewRow.bind(parameters, policy).uuid(id.uuid()),
                row ->
                        new Estimate.TargetGroup(
                                row.integer("wave"),
                                row.text("timezone"),
                                row.integer("agents"),
                                row.integer("most")));
    }

    @Override
    public Map<String, Long> zones(List<String> fleets, String attribute) {
        Map<String, Long> zones = new HashMap<>();
        database.list(
                        ViewSql.ZONES,
                        parameters -> AgentViewRow.attribute(parameters, attribute).texts(fleets),
                        row -> Map.entry(row.text("timezone"), row.bigint("agents")))
                .forEach(each -> zones.put(each.getKey(), each.getValue()));
        return zones;
    }

    @Override
    public List<Moving> moving(Optional<String> mark) {
        return database.list(
                ViewSql.MOVING,
                parameters -> parameters.text(mark.orElse(null)).text(mark.orElse(null)),
                RolloutViewsPg::readMoving);
    }

    private static Moving readMoving(Row row) {
        List<AgentId> news =
                row.optionalText("agents").stream()
                        .flatMap(all -> Arrays.stream(all.split(" ")))
                        .map(id -> new AgentId(UUID.fromString(id)))
                        .toList();
        return new Moving(new RolloutId(row.uuid("id")), row.text("state"), news, row.text("mark"));
    }

    @Override
    public Set<String> fleetsWithOpenConfigs() {
        return fleets(ViewSql.FLEETS_WITH_OPEN_CONFIGS);
    }

    @Override
    public Set<String> fleetsWithOpenVersions() {
        return fleets(ViewSql.FLEETS_WITH_OPEN_VERSIONS);
    }

    @Override
    public Set<String> fleetsCoveredByRollout() {
        return fleets(ViewSql.FLEETS_COVERED_BY_ROLLOUT);
    }

    private Set<String> fleets(String sql) {
        return new LinkedHashSet<>(database.list(sql, Jdbc.Binder.NONE, row -> row.text("fleet")));
    }

    @Override
    public List<Candidate> withOpenConfigs(
            String fleet, PolicySnapshot policy, Optional<RolloutId> covering) {
        UUID rollout = covering.map(RolloutId::uuid).orElse(null);
        List<AgentId> agents =
                database.list(
                        ViewSql.WITH_OPEN_CONFIGS,
                        parameters -> {
                            parameters.text(fleet).uuid(rollout).text(fleet);
                            parameters.text(fleet).uuid(rollout).text(fleet).text(fleet);
                        },
                        RolloutViewsPg::agent);
        List<Candidate> open =
                new CandidateReader(database, policy).read(fleet, RolloutKind.CONFIG, agents);
        if (open.isEmpty() || covering.isPresent()) {
            return open;
        }
        Set<AgentId> unfinished =
                new HashSet<>(
                        database.list(
                                ViewSql.WITH_UNFINISHED_CONFIGS,
                                parameters -> parameters.text(fleet).text(fleet),
                                RolloutViewsPg::agent));
        // An agent may have been offered its configuration between the two queries.
        open.forEach(each -> unfinished.remove(each.agent().id()));
        return Stream.concat(open.stream(), candidates(fleet, policy, unfinished).stream())
                .toList();
    }

    @Override
    public Set<AgentId> unapproved(String fleet, RolloutKind kind, List<AgentId> agents) {
        Set<AgentId> found = new HashSet<>();
        for (List<AgentId> piece : StatementBatches.of(agents)) {
            found.addAll(
                    database.list(
                            ViewSql.UNAPPROVED,
                            parameters ->
                                    StoredKey.of(fleet, kind)
                                            .bind(parameters)
                                            .uuids(piece.stream().map(AgentId::uuid).toList()),
                            RolloutViewsPg::agent));
        }
        return found;
    }

    @Override
    public List<MissedTarget> missed(String fleet, List<RolloutId> completed) {
        return MissedTargetsPg.find(database, fleet, completed);
    }

    @Override
    public Map<String, Integer> applying(String fleet, PolicySnapshot policy, Instant now) {
        return MissedTargetsPg.applying(database, fleet, policy, now);
    }

    @Override
    public List<Candidate> withOpenVersions(
            String fleet, PolicySnapshot policy, Optional<RolloutId> covering) {
        return candidates(ViewSql.WITH_OPEN_VERSIONS, fleet, RolloutKind.VERSION, policy, covering);
    }

    @Override
    public List<Candidate> candidates(
            String fleet, PolicySnapshot policy, Collection<AgentId> agents) {
        return new CandidateReader(database, policy)
                .read(
                        fleet,
                        RolloutKind.CONFIG,
                        agents.stream().sorted(Comparator.comparing(AgentId::uuid)).toList());
    }

    @Override
    public List<Candidate> onOtherDistribution(
            String fleet, FleetView.Goal goal, Optional<RolloutId> covering) {
        VersionNotes notes = goal.notes().version();
        if (!notes.usesUpdater() && notes.previousDistributions().isEmpty()) {
            return List.of();
        }
        List<AgentId> agents =
                database.list(
                        ViewSql.ON_OTHER_DISTRIBUTION,
                        parameters ->
                                parameters
                                        .text(fleet)
                                        .text(notes.distribution())
                                        .bool(notes.usesUpdater())
                                        .texts(notes.previousDistributions())
                                        .uuid(covering.map(RolloutId::uuid).orElse(null)),
                        RolloutViewsPg::agent);
        return new CandidateReader(database, goal.policy())
                .read(fleet, RolloutKind.VERSION, agents);
    }

    @Override
    public List<Candidate> lackingHostPackage(
            String fleet,
            HostPackage hostPackage,
            FleetView.Goal goal,
            Optional<RolloutId> covering,
            boolean onlyAccepting) {
        List<AgentId> agents =
                database.list(
                        ViewSql.lackingHostPackage(hostPackage),
                        parameters ->
                                parameters
                                        .text(fleet)
                                        .texts(HostPackage.reportsOf(goal.to()))
                                        .bool(onlyAccepting)
                                        .uuid(covering.map(RolloutId::uuid).orElse(null)),
                        RolloutViewsPg::agent);
        return new CandidateReader(database, goal.policy())
                .read(fleet, RolloutKind.of(hostPackage), agents);
    }

    @Override
    public List<String> fleetsLacking(HostPackage hostPackage, Map<String, String> versions) {
        if (versions.isEmpty()) {
            return List.of();
        }
        List<String> fleets = List.copyOf(versions.keySet());
        // A version has no comma.
        List<String> reports =
                fleets.stream()
                        .map(versions::get)
                        .map(version -> String.join(",", HostPackage.reportsOf(version)))
                        .toList();
        return database.list(
                ViewSql.fleetsLacking(hostPackage),
                parameters -> parameters.texts(fleets).texts(reports),
                row -> row.text("fleet"));
    }

    @Override
    public List<AgentId> bridges(String fleet) {
        return database.list(
                ViewSql.BRIDGES,
                parameters -> parameters.text(fleet),
                row -> new AgentId(row.uuid("id")));
    }

    private List<Candidate> candidates(
            String sql,
            String fleet,
            RolloutKind kind,
            PolicySnapshot policy,
            Optional<RolloutId> covering) {
        List<AgentId> agents =
                database.list(
                        sql,
                        parameters ->
                                parameters
                                        .text(fleet)
                                        .uuid(covering.map(RolloutId::uuid).orElse(null))
                                        .text(fleet),
                        RolloutViewsPg::agent);
        return new CandidateReader(database, policy).read(fleet, kind, agents);
    }
}
