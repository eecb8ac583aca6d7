package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.controller.TargetWorkQueue;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.AgentView.History;
import dev.myriarch.delivery.rollout.decision.AgentView.Link;
import dev.myriarch.delivery.rollout.decision.AgentView.Place;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Timing;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Windows;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Gates;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Mistakes that somebody could make in the code that decides. Each hides a fact from it, or changes
 * what it says, and the simulation has to notice.
 */
enum PlantedMistake implements Mind {
    STARTS_EVERYBODY_AT_ONCE {
        @Override
        PolicySnapshot policy(PolicySnapshot real) {
            return with(
                    real, 0, real.timing(), real.failureThreshold(), real.windows(), real.gates());
        }
    },
    FORGETS_THE_LIMIT_OF_SITES {
        @Override
        PolicySnapshot policy(PolicySnapshot real) {
            return with(
                    real,
                    real.maxConcurrent(),
                    real.timing(),
                    real.failureThreshold(),
                    real.windows(),
                    Policies.gates(
                            real.gates().runningProof(),
                            Optional.empty(),
                            real.gates().freezes(),
                            false));
        }
    },
    FORGETS_WINDOWS {
        @Override
        PolicySnapshot policy(PolicySnapshot real) {
            return with(
                    real,
                    real.maxConcurrent(),
                    real.timing(),
                    real.failureThreshold(),
                    new Windows("site.timezone", "UTC", List.of()),
                    real.gates());
        }
    },
    FORGETS_FREEZES {
        @Override
        PolicySnapshot policy(PolicySnapshot real) {
            Gates gates = real.gates();
            return with(
                    real,
                    real.maxConcurrent(),
                    real.timing(),
                    real.failureThreshold(),
                    real.windows(),
                    Policies.gates(
                            gates.runningProof(),
                            gates.siteLimit(),
                            List.of(),
                            gates.differentPerson()));
        }
    },
    BELIEVES_WHAT_AN_AGENT_SAYS {
        @Override
        PolicySnapshot policy(PolicySnapshot real) {
            Gates gates = real.gates();
            return with(
                    real,
                    real.maxConcurrent(),
                    real.timing(),
                    real.failureThreshold(),
                    real.windows(),
                    Policies.gates(
                            false, gates.siteLimit(), gates.freezes(), gates.differentPerson()));
        }
    },
    BLAMES_THE_CHANGE_FOR_EVERYTHING {
        @Override
        Optional<RolloutChange> change(RolloutChange real) {
            return Optional.of(
                    real instanceof RolloutChange.UpdateTarget(var target)
                            ? new RolloutChange.UpdateTarget(
                                    target.with(
                                            target.state(),
                                            with(target.observations(), Observations.Before.WELL)))
                            : real);
        }
    },
    SHORTENS_THE_HEALTH_WAIT {
        @Override
        PolicySnapshot policy(PolicySnapshot real) {
            Timing timing = real.timing();
            return with(
                    real,
                    real.maxConcurrent(),
                    new Timing(
                            timing.healthWait().dividedBy(2),
                            timing.applyTimeout(),
                            timing.offlineGracePeriod()),
                    real.failureThreshold(),
                    real.windows(),
                    real.gates());
        }
    },
    TOLERATES_ANOTHER_FAILURE {
        @Override
        PolicySnapshot policy(PolicySnapshot real) {
            FailureThreshold threshold = real.failureThreshold();
            return with(
                    real,
                    real.maxConcurrent(),
                    real.timing(),
                    new FailureThreshold(threshold.maxFailed() + 1, threshold.maxFailedPercent()),
                    real.windows(),
                    real.gates());
        }
    },
    TAKES_THE_TIME_OF_THE_SERVER {
        @Override
        AgentView agent(AgentView real) {
            return with(real, real.link(), new Place("", real.place().site()));
        }
    },
    BLAMES_AGENTS_FOR_THE_END_OF_A_REPLICA {
        @Override
        AgentView agent(AgentView real) {
            Link link = real.link();
            return with(
                    real,
                    new Link(
                            link.online(),
                            link.since(),
                            link.cause().map(_ -> DisconnectCause.NETWORK),
                            Optional.empty()),
                    real.place());
        }
    },
    SEES_ONLY_THE_LATEST_HEALTH {
        @Override
        AgentView agent(AgentView real) {
            History history = real.history();
            return with(
                    real,
                    new History(
                            Optional.empty(),
                            history.rejection(),
                            history.longGapEndedAt(),
                            history.processChangedAt(),
                            history.restartedAt()));
        }
    },
    RESTARTS_THE_HEALTH_WAIT_WITH_EVERY_RECONNECT {
        @Override
        AgentView agent(AgentView real) {
            History history = real.history();
            return with(
                    real,
                    new History(
                            history.fault(),
                            history.rejection(),
                            Optional.of(real.link().since()),
                            history.processChangedAt(),
                            history.restartedAt()));
        }
    },
    FAILS_A_TARGET_AT_THE_FIRST_GAP {
        @Override
        AgentView agent(AgentView real) {
            Link link = real.link();
            return link.online() || link.isLostByServer()
                    ? real
                    : with(
                            real,
                            new Link(
                                    false,
                                    link.since().minusSeconds(30),
                                    link.cause(),
                                    Optional.empty()),
                            real.place());
        }
    },
    PUTS_OFFLINE_AGENTS_INTO_EARLY_WAVES {
        @Override
        Candidate candidate(Candidate real) {
            AgentView agent = real.agent();
            return new Candidate(
                    with(
                            agent,
                            new Link(
                                    true, agent.link().since(), Optional.empty(), Optional.empty()),
                            agent.place()),
                    real.hostName(),
                    real.attributes(),
                    real.latest());
        }
    },
    WAITS_FOR_AGENTS_THAT_ARE_LONG_GONE {
        @Override
        PolicySnapshot policy(PolicySnapshot real) {
            Timing timing = real.timing();
            return with(
                    real,
                    real.maxConcurrent(),
                    new Timing(
                            timing.healthWait(),
                            timing.applyTimeout(),
                            timing.offlineGracePeriod().multipliedBy(2)),
                    real.failureThreshold(),
                    real.windows(),
                    real.gates());
        }
    },
    COUNTS_SKIPPED_AGENTS_IN_THE_THRESHOLD {
        @Override
        Rollout rollout(Rollout real) {
            return withCounts(
                    real,
                    counts ->
                            counts.of(TargetStatus.SUCCEEDED) == 0
                                    ? counts
                                    : plus(
                                            counts,
                                            TargetStatus.SUCCEEDED,
                                            counts.of(TargetStatus.SKIPPED)));
        }
    },
    TRUSTS_A_WAVE_WITHOUT_SUCCESS {
        @Override
        Rollout rollout(Rollout real) {
            return withCounts(
                    real,
                    counts ->
                            plus(
                                    counts,
                                    TargetStatus.SUCCEEDED,
                                    counts.total() > 0 && counts.eligible() == 0 ? 1 : 0));
        }
    },
    COMPLETES_WHEN_ONLY_UNHEALTHY_AGENTS_FAILED {
        @Override
        Rollout rollout(Rollout real) {
            return withCounts(real, counts -> new TargetCounts(counts.byStatus(), -counts.total()));
        }
    },
    EXCUSES_EVERY_REJECTION_OF_AN_UNHEALTHY_AGENT {
        @Override
        Optional<RolloutChange> change(RolloutChange real) {
            return Optional.of(
                    real instanceof RolloutChange.UpdateTarget(var target)
                                    && target.observations().before() == Observations.Before.UNWELL
                            ? new RolloutChange.UpdateTarget(
                                    target.with(
                                            target.state(),
                                            with(
                                                    target.observations(),
                                                    Observations.Before.REJECTING)))
                            : real);
        }
    },
    GIVES_NEW_AGENTS_THE_ACTIVE_REVISION(Focus.COMMITS, "whose rollout failed") {
        @Override
        public AssignmentHistory history(AssignmentHistory real) {
            return new AssignmentHistory(
                    real.evaluated(),
                    real.pins(),
                    () ->
                            new RevisionStore.State(
                                    real.evaluated().revision(), Instant.MIN, Map.of()),
                    real.kept(),
                    real.replaced());
        }
    },
    ENDS_A_PIN_WHEN_COMPONENTS_ARE_RENAMED(Focus.REVERTS, "a pin ends although") {
        @Override
        public Pin pin(Pin decided, Pin before, Git git) {
            String team = FleetSpec.teamOf(decided.fleet());
            boolean isRenamed =
                    git.teams().contains(team)
                            && git.head().spec(team).naming()
                                    != git.find(decided.reverted().revision()).spec(team).naming();
            return decided.holds() && isRenamed ? decided.with(Pin.State.RELEASING) : decided;
        }
    },
    LEAVES_THE_PIN_WITH_THE_OLD_FLEET_NAME(Focus.REVERTS, "is offered a reverted change") {
        @Override
        public FleetRevisions revisions(FleetRevisions decided, FleetRevisions before) {
            return decided.withPin(
                    decided.pin().filter(pin -> pin.fleet().equals(pin.reverted().declaredAs())));
        }
    },
    FORGETS_A_PIN_BEFORE_THE_FIX_IS_GOOD(Focus.REVERTS, "is offered a reverted change") {
        @Override
        public boolean suspendsPins() {
            return false;
        }
    },
    KEEPS_A_PIN_AFTER_THE_FIX(Focus.REVERTS, "outlasts a git revert") {
        @Override
        public Pin pin(Pin decided, Pin before, Git git) {
            boolean isCheck =
                    before.holds() && !before.reverted().checked().equals(git.head().revision());
            return isCheck ? before.checked(git.head().revision(), List.of()) : decided;
        }
    },
    KEEPS_A_REVERTED_REVISION_AS_GOOD(Focus.REVERTS, "a reverted change") {
        @Override
        public FleetRevisions revisions(FleetRevisions decided, FleetRevisions before) {
            return decided.isReverted() && before.good().isPresent()
                    ? before.withPin(decided.pin())
                    : decided;
        }
    },
    FORGETS_HELD_COMMITS_WITH_A_FURTHER_REVERT(Focus.REVERTS, "whose pin holds commits back") {
        @Override
        public Pin pin(Pin decided, Pin before, Git git) {
            Pin.Reverted change = decided.reverted();
            String head = git.head().revision();
            return change.at().equals(decided.request().at())
                    ? decided
                    : new Pin(
                            decided.id(),
                            decided.fleet(),
                            decided.state(),
                            decided.revision(),
                            decided.declaredAs(),
                            new Pin.Reverted(
                                    head,
                                    decided.fleet(),
                                    change.at(),
                                    change.gitRange(),
                                    head,
                                    List.of()),
                            decided.request());
        }
    },
    RENDERS_NEW_HOSTS_WITH_THE_PINNED_INVENTORY(
            Focus.REVERTS, "a host of the inventory gets no configuration") {
        @Override
        public AssignmentHistory history(AssignmentHistory real) {
            return real.pins().values().stream()
                    .filter(Pin::holds)
                    .findFirst()
                    .flatMap(pin -> real.kept().apply(pin.revision()))
                    .map(pinned ->
                            new AssignmentHistory(
                                    pinned,
                                    real.pins(),
                                    real.state(),
                                    real.kept(),
                                    real.replaced()))
                    .orElse(real);
        }
    },
    ROLLS_BACK_A_FAILING_REVERT(Focus.REVERTS, "a failing revert rolls back") {
        @Override
        PolicySnapshot policy(PolicySnapshot real, RolloutPurpose purpose) {
            return purpose == RolloutPurpose.REVERT
                    ? new PolicySnapshot(
                            real.source(),
                            real.waves(),
                            real.maxConcurrent(),
                            real.timing(),
                            real.failureThreshold(),
                            RolloutPolicy.OnFailure.ROLLBACK,
                            real.windows(),
                            real.gates())
                    : real;
        }
    },
    UNDOES_A_REVERT_WITH_THE_ROLLBACK_OF_A_FIX(
            Focus.REVERTS, "would roll back to a reverted change") {
        @Override
        Candidate candidate(Candidate real) {
            return new Candidate(
                    real.agent(),
                    real.hostName(),
                    real.attributes(),
                    real.latest()
                            .map(each ->
                                    new RolloutStore.LatestTarget(
                                            each.rollout(),
                                            each.status(),
                                            false,
                                            each.target(),
                                            each.isSkippedUnproven())));
        }
    },
    REVERTS_DURING_A_FREEZE(Focus.REVERTS, "inside of a freeze") {
        @Override
        PolicySnapshot policy(PolicySnapshot real, RolloutPurpose purpose) {
            return purpose == RolloutPurpose.REVERT ? FORGETS_FREEZES.policy(real) : real;
        }
    },
    RESTARTS_DURING_A_FREEZE(Focus.REVERTS, "inside of a freeze") {
        @Override
        PolicySnapshot policy(PolicySnapshot real, RolloutPurpose purpose) {
            return purpose == RolloutPurpose.RESTART ? FORGETS_FREEZES.policy(real) : real;
        }
    },
    TAKES_A_RESTART_FOR_GRANTED(Focus.REVERTS, "before its restart") {
        @Override
        AgentView agent(AgentView real) {
            return new TestAgent(real).confirmsRestart(Optional.of(Instant.EPOCH)).view();
        }
    },
    FORGETS_THE_AUTHOR_OF_A_COMMIT(Focus.APPROVALS, "an author approves their own commit") {
        @Override
        public RolloutAuthors authors(RolloutAuthors real, Git git) {
            return real.areAllKnown()
                    ? new RolloutAuthors(
                            List.of("nobody@example.com"), true, real.unpinnedBy(), List.of())
                    : real;
        }
    },
    FORGETS_WHO_REVERTED_OR_RESTARTED(Focus.APPROVALS, "an operator approves their own request") {
        @Override
        public Rollout toApprove(Rollout real) {
            Rollout.Request request = real.request();
            return new Rollout(
                    real.id(),
                    real.change(),
                    new Rollout.Request(
                            request.purpose(),
                            request.origin(),
                            "user:nobody",
                            request.reason(),
                            request.createdAt()),
                    real.policy(),
                    real.notes(),
                    real.state(),
                    real.waves(),
                    real.analysis());
        }
    },
    FORGETS_WHO_UNPINNED(Focus.APPROVALS, "the operator who unpinned approves") {
        @Override
        public RolloutAuthors authors(RolloutAuthors real, Git git) {
            return new RolloutAuthors(
                    real.emails(), real.areAllKnown(), Optional.empty(), List.of());
        }
    },
    FORGETS_THE_AUTHORS_THAT_AN_UNPIN_RELEASES(
            Focus.APPROVALS, "the author of a reverted change approves") {
        @Override
        public RolloutAuthors authors(RolloutAuthors real, Git git) {
            Optional<String> last = git.head().author();
            return real.unpinnedBy().isEmpty()
                    ? real
                    : new RolloutAuthors(
                            last.stream().toList(), last.isPresent(), real.unpinnedBy(), List.of());
        }
    },
    NEVER_FORGETS_AN_UNKNOWN_AUTHOR(Focus.APPROVALS, "blocks approvals after an abort") {
        @Override
        public RolloutAuthors authors(RolloutAuthors real, Git git) {
            boolean everyCommitHasOne =
                    git.commits().stream().allMatch(commit -> commit.author().isPresent());
            return new RolloutAuthors(
                    real.emails(),
                    real.areAllKnown() && everyCommitHasOne,
                    real.unpinnedBy(),
                    List.of());
        }
    },
    MAKES_WAITING_AGENTS_THE_NEXT_CANARY(Focus.REVERTS, "skips the approval that it awaited") {
        @Override
        public Decision plan(FleetView view, Instant now) {
            return super.plan(view.withUnapproved(Set.of()), now);
        }
    },
    LETS_AN_OFFLINE_FLEET_CATCH_UP(Focus.COMMITS, "gets its change without waves") {
        @Override
        Candidate candidate(Candidate real) {
            return new Candidate(
                    real.agent(),
                    real.hostName(),
                    real.attributes(),
                    real.latest()
                            .map(each ->
                                    new RolloutStore.LatestTarget(
                                            each.rollout(),
                                            each.status(),
                                            each.isRevert(),
                                            each.target(),
                                            false)));
        }
    },
    MOVES_AGENTS_WITHOUT_WAVES(Focus.COMMITS, "changes outside the waves") {
        @Override
        public AssignmentHistory history(AssignmentHistory real) {
            Snapshot withoutPolicies =
                    new Snapshot(
                            real.evaluated().revision(),
                            real.evaluated().objects().stream()
                                    .filter(each -> !(each instanceof RolloutPolicy))
                                    .toList());
            return new AssignmentHistory(
                    withoutPolicies, real.pins(), real.state(), real.kept(), real.replaced());
        }
    },
    PASSES_A_TARGET_THAT_LOSES_DATA(Focus.ANALYSIS, "loses all data") {
        @Override
        EngineEvent event(EngineEvent real, RolloutView view) {
            return real instanceof EngineEvent.Analyzed round
                    ? new EngineEvent.Analyzed(
                            round.due(),
                            round.analysis(),
                            round.waves(),
                            round.targets().stream()
                                    .map(each ->
                                            new TargetFlow(
                                                    each.agent(),
                                                    each.attempt(),
                                                    TargetFlow.Verdict.PASS,
                                                    each.summary()))
                                    .toList(),
                            round.isSoaking(),
                            round.read())
                    : real;
        }
    },
    IGNORES_OPEN_FINDINGS(Focus.ANALYSIS, "despite an open finding") {
        @Override
        Rollout rollout(Rollout real) {
            return new Rollout(
                    real.id(),
                    real.change(),
                    real.request(),
                    real.policy(),
                    real.notes(),
                    real.state(),
                    real.waves(),
                    real.analysis().map(each -> each.with(List.of())));
        }
    },
    KEEPS_THE_ROLLOUT_OF_A_DELETED_FLEET(Focus.REVERTS, "a deleted fleet") {
        @Override
        public Decision plan(FleetView view, Instant now) {
            return RolloutPlanner.plan(view, now);
        }
    },
    NEEDS_NO_APPROVAL {
        @Override
        Rollout rollout(Rollout real) {
            return new Rollout(
                    real.id(),
                    real.change(),
                    real.request(),
                    real.policy(),
                    real.notes(),
                    real.state(),
                    real.waves().stream().map(PlantedMistake::withoutApproval).toList(),
                    real.analysis());
        }
    },
    FORGETS_WHOSE_TURN_IS_OVER {
        @Override
        Candidate candidate(Candidate real) {
            return new Candidate(
                    real.agent(), real.hostName(), real.attributes(), Optional.empty());
        }
    },
    OVERSLEEPS {
        @Override
        Optional<RolloutChange> change(RolloutChange real) {
            return Optional.of(
                    real instanceof RolloutChange.SetProgress set
                            ? new RolloutChange.SetProgress(
                                    set.expected(),
                                    set.currentWave(),
                                    set.wakeAt().map(at -> at.plusSeconds(60)),
                                    set.notes())
                            : real);
        }
    },
    LEAVES_TARGETS_OPEN {
        @Override
        Optional<RolloutChange> change(RolloutChange real) {
            return real instanceof RolloutChange.EndTargets ? Optional.empty() : Optional.of(real);
        }
    },
    /** Whoever does not answer has nothing against it. */
    TAKES_SILENCE_FOR_CONSENT {
        @Override
        EngineEvent event(EngineEvent real, RolloutView view) {
            return real instanceof EngineEvent.CheckAnswered answer
                            && answer.reply() instanceof CheckReply.Trouble
                    ? with(answer, answer.due(), new CheckReply.Measured(0, ""))
                    : real;
        }
    },
    COUNTS_AN_ANSWER_TWICE {
        @Override
        EngineEvent event(EngineEvent real, RolloutView view) {
            return real instanceof EngineEvent.CheckAnswered answer
                    ? view.rollout().waves().get(answer.wave()).checks().stream()
                            .filter(check -> check.name().equals(answer.check()))
                            .findFirst()
                            .<EngineEvent>map(check -> with(answer, check.nextAt(), answer.reply()))
                            .orElse(real)
                    : real;
        }
    },
    MISSES_THE_NEWS {
        @Override
        public boolean divides() {
            return true;
        }

        @Override
        public void hear(TargetWorkQueue workQueue, List<AgentId> news) {
            workQueue.hear(news.stream().skip(1).toList());
        }
    },
    OFFERS_NOTHING {
        @Override
        Decision decision(Decision real) {
            return new Decision(
                    real.changes().stream()
                            .filter(change -> !(change instanceof Change.OfferConfig))
                            .toList(),
                    real.effects(),
                    real.wakeAt(),
                    real.reason());
        }
    };

    private final Focus focus;
    private final String rule;

    /** Any rule may find it. */
    PlantedMistake() {
        this(Focus.COMMITS, "");
    }

    PlantedMistake(Focus focus, String rule) {
        this.focus = focus;
        this.rule = rule;
    }

    /** Of the runs that can find it. */
    Focus focus() {
        return focus;
    }

    /** A part of the message of the rule that has to find it. */
    String rule() {
        return rule;
    }

    PolicySnapshot policy(PolicySnapshot real, RolloutPurpose purpose) {
        return policy(real);
    }

    PolicySnapshot policy(PolicySnapshot real) {
        return real;
    }

    AgentView agent(AgentView real) {
        return real;
    }

    Rollout rollout(Rollout real) {
        return real;
    }

    Candidate candidate(Candidate real) {
        return real;
    }

    Optional<RolloutChange> change(RolloutChange real) {
        return Optional.of(real);
    }

    /**
     * @param view that the decision stands on
     */
    EngineEvent event(EngineEvent real, RolloutView view) {
        return real;
    }

    private static EngineEvent with(EngineEvent.CheckAnswered real, Instant due, CheckReply reply) {
        return new EngineEvent.CheckAnswered(
                real.wave(), real.check(), due, reply, real.before(), real.query());
    }

    Decision decision(Decision real) {
        return new Decision(
                real.changes().stream().map(this::change).toList(),
                real.effects(),
                real.wakeAt(),
                real.reason());
    }

    private Change change(Change real) {
        return real instanceof Change.OfRollout of
                ? new Change.OfRollout(
                        of.rollout(),
                        of.readAt(),
                        of.changes().stream().flatMap(each -> change(each).stream()).toList())
                : real;
    }

    /** A rule has to find the mistake, not an agenda that knows better. */
    @Override
    public boolean divides() {
        return false;
    }

    @Override
    public Decision plan(FleetView view, Instant now) {
        FleetView seen =
                new FleetView(
                        view.fleet(),
                        view.kind(),
                        view.goal(),
                        view.candidates().stream().map(this::candidate).toList(),
                        view.live(),
                        view.plannedTarget(),
                        view.nextId(),
                        view.stopped(),
                        view.canaries(),
                        view.unapproved(),
                        view.catchUp(),
                        view.refusals());
        return decision(Mind.super.plan(seen, now));
    }

    @Override
    public Decision decide(RolloutView view, EngineEvent event, Instant now) {
        RolloutView seen =
                new RolloutView(
                        rollout(view.rollout()),
                        policy(view.policy(), view.rollout().purpose()),
                        view.targets().stream()
                                .map(each ->
                                        new TargetView(
                                                each.target(), each.agent().map(this::agent)))
                                .toList(),
                        view.surroundings());
        return decision(Mind.super.decide(seen, event(event, view), now));
    }

    private static PolicySnapshot with(
            PolicySnapshot real,
            int maxConcurrent,
            Timing timing,
            FailureThreshold threshold,
            Windows windows,
            Gates gates) {
        return new PolicySnapshot(
                real.source(),
                real.waves(),
                maxConcurrent,
                timing,
                threshold,
                real.onFailure(),
                windows,
                gates);
    }

    private static AgentView with(AgentView real, Link link, Place place) {
        return new AgentView(
                real.id(),
                real.fleet(),
                link,
                real.wanted(),
                real.running(),
                place,
                real.updater(),
                real.history());
    }

    private static Rollout.Wave withoutApproval(Rollout.Wave real) {
        return new Rollout.Wave(
                real.name(),
                false,
                real.status(),
                real.approval(),
                real.acknowledgedFailures(),
                real.startedAt(),
                real.finishedAt(),
                real.counts(),
                real.checks());
    }

    private static AgentView with(AgentView real, History history) {
        return new AgentView(
                real.id(),
                real.fleet(),
                real.link(),
                real.wanted(),
                real.running(),
                real.place(),
                real.updater(),
                history);
    }

    private static Observations with(Observations real, Observations.Before before) {
        return new Observations(
                real.wasHealthy(),
                real.isUnwell(),
                real.relapses(),
                before,
                real.waitingSince(),
                real.returningSince(),
                real.asked(),
                real.deferral(),
                real.mark());
    }

    private static TargetCounts plus(TargetCounts real, TargetStatus status, int targets) {
        return real.plus(new TargetCounts(Map.of(status, targets), 0));
    }

    private static Rollout withCounts(Rollout real, UnaryOperator<TargetCounts> counts) {
        return new Rollout(
                real.id(),
                real.change(),
                real.request(),
                real.policy(),
                real.notes(),
                real.state(),
                real.waves().stream()
                        .map(wave ->
                                new Rollout.Wave(
                                        wave.name(),
                                        wave.requireApproval(),
                                        wave.status(),
                                        wave.approval(),
                                        wave.acknowledgedFailures(),
                                        wave.startedAt(),
                                        wave.finishedAt(),
                                        counts.apply(wave.counts()),
                                        wave.checks()))
                        .toList(),
                real.analysis());
    }
}
