package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.fleet.assignment.GitRevertGuard;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects.Part;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commits that rollouts bring to their fleets. They are for display: {@link
 * RolloutRunner.CommitAuthors} decides who may not approve. Immutable.
 */
public final class OwnCommits {
    private final CommitLog log;
    private final Map<RolloutId, Range> ranges;

    /**
     * @param from empty if the fleet has completed no revision before
     */
    private record Range(String fleet, Part part, String from, String to) {}

    private OwnCommits(CommitLog log, Map<RolloutId, Range> ranges) {
        this.log = log;
        this.ranges = Map.copyOf(ranges);
    }

    /** Takes at most four queries, for any number of rollouts. */
    public static OwnCommits read(
            CommitHistory history, RolloutCommits links, List<Rollout> rollouts) {
        List<Rollout> fromGit =
                rollouts.stream()
                        .filter(each ->
                                each.request().origin() == RolloutOrigin.GITOPS
                                        && each.purpose() == RolloutPurpose.CHANGE)
                        .toList();
        Map<RolloutId, String> previous =
                links.previousVersionRevisions(
                        fromGit.stream()
                                .filter(each -> each.change().kind() != RolloutKind.CONFIG)
                                .map(Rollout::id)
                                .toList());
        Map<RolloutId, Range> ranges = new HashMap<>();
        for (Rollout rollout : fromGit) {
            range(rollout, previous.getOrDefault(rollout.id(), ""))
                    .ifPresent(range -> ranges.put(rollout.id(), range));
        }
        return new OwnCommits(
                history.log(
                        ranges.values().stream()
                                .flatMap(each -> Stream.of(each.from(), each.to()))
                                .collect(Collectors.toSet())),
                ranges);
    }

    private static Optional<Range> range(Rollout rollout, String previous) {
        String fleet = rollout.change().fleet();
        String declared = VersionNotes.of(rollout).commit();
        return switch (rollout.change().kind()) {
            case CONFIG ->
                    Optional.of(
                            new Range(
                                    fleet,
                                    Part.CONFIG,
                                    RolloutPurpose.previousRevision(rollout).orElse(""),
                                    rollout.change().to()));
            case VERSION -> Optional.of(new Range(fleet, Part.COLLECTOR, previous, declared));
            case SUPERVISOR -> Optional.of(new Range(fleet, Part.SUPERVISOR, previous, declared));
            case UPDATER -> Optional.of(new Range(fleet, Part.UPDATER, previous, declared));
            case CONNECTION, SECRETS -> Optional.empty();
        };
    }

    /**
     * The newest first; empty for a directory, and if Git did not start it or the history is lost.
     */
    public List<FleetCommit> of(RolloutId rollout) {
        Range range = ranges.get(rollout);
        if (range == null) {
            return List.of();
        }
        List<FleetCommit> own =
                log.between(range.fleet(), Set.of(range.part()), range.from(), range.to());
        if (own.isEmpty()) {
            // A rename or another selector can start a rollout too.
            own = log.between(range.fleet(), Set.of(), range.from(), range.to());
        }
        return own.stream().anyMatch(FleetCommit::hasTitle) ? own : List.of();
    }

    /** Whether a revision was synced after the rollout's previous one, and not after its target. */
    public boolean includes(RolloutId rollout, String revision) {
        Range range = ranges.get(rollout);
        return range != null
                && log.syncs().reversed().stream()
                        .map(CommitLog.Sync::revision)
                        .dropWhile(each -> !each.equals(range.to()))
                        .takeWhile(each -> !each.equals(range.from()))
                        .anyMatch(revision::equals);
    }

    /** Empty if {@link #of} is. */
    public Optional<GitRevert> revert(RolloutId rollout, Snapshot active, GitRevertGuard guard) {
        return Optional.ofNullable(ranges.get(rollout))
                .filter(_ -> !of(rollout).isEmpty())
                .map(range ->
                        log.revert(
                                range.fleet(),
                                Set.of(range.part()),
                                range.from(),
                                range.to(),
                                active))
                .map(guard::checked);
    }
}
