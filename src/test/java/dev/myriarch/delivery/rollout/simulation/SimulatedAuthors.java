package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.engine.SeparateApproverRule;
import dev.myriarch.fleet.assignment.FleetRevisions;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A model of the queries in {@code CommitAuthorsPg}. */
record SimulatedAuthors(World world) implements RolloutRunner.CommitAuthors {
    private static final Set<RolloutStatus> STOPPED =
            Set.of(RolloutStatus.ABORTED, RolloutStatus.FAILED, RolloutStatus.ROLLED_BACK);

    @Override
    public RolloutAuthors of(String fleet, RolloutKind kind, String revision) {
        Set<Optional<String>> authors = waiting(fleet);
        ofDeletedFleets(fleet).forEach(authors::add);
        authors.add(world.git().find(revision).author());
        FleetRevisions record = world.revisions().of(fleet);
        List<SimulatedRevisions.PinRow> unpinned =
                world.revisions().rows().stream()
                        .filter(row ->
                                SeparateApproverRule.isPerson(row.releasedBy())
                                        && world.revisions().of(row.pin().fleet()).isReverted())
                        .filter(row ->
                                row.pin().fleet().equals(fleet)
                                        || (!record.hasOwnGood()
                                                && !world.git()
                                                        .fleets()
                                                        .contains(row.pin().fleet())))
                        .toList();
        unpinned.forEach(row ->
                between(world.git().find(row.pin().revision()).at(), row.updatedAt())
                        .filter(author -> author.isPresent() || record.stopped().isEmpty())
                        .forEach(authors::add));
        return world.mind()
                .authors(
                        new RolloutAuthors(
                                authors.stream().flatMap(Optional::stream).sorted().toList(),
                                !authors.contains(Optional.<String>empty()),
                                unpinned.stream()
                                        .findFirst()
                                        .map(SimulatedRevisions.PinRow::releasedBy),
                                List.of()),
                        world.git());
    }

    /** A fleet without a good revision may be a deleted one under another name. */
    private Stream<Optional<String>> ofDeletedFleets(String fleet) {
        return world.revisions().read().fleets().values().stream()
                .filter(_ -> !world.revisions().of(fleet).hasOwnGood())
                .filter(deleted -> !world.git().fleets().contains(deleted.fleet()))
                .flatMap(deleted ->
                        world.store().rollouts(deleted.fleet()).reversed().stream()
                                .filter(each -> each.purpose() == RolloutPurpose.CHANGE)
                                .limit(1)
                                .filter(last ->
                                        deleted.entries().stream()
                                                .anyMatch(entry ->
                                                        entry.rollout()
                                                                        .equals(
                                                                                Optional.of(
                                                                                        last.id()
                                                                                                .uuid()))
                                                                && entry.state()
                                                                        != FleetRevisions.State.GOOD
                                                                && entry.state()
                                                                        != FleetRevisions.State
                                                                                .REVERTED)))
                .flatMap(last -> Stream.concat(during(last), passedOn(last)));
    }

    /** Of the last change unless it has completed, and of the commits that have waited since. */
    private Set<Optional<String>> waiting(String fleet) {
        Set<Optional<String>> authors = new HashSet<>();
        Instant lastChange = Instant.MIN;
        for (Rollout rollout : world.store().rollouts(fleet).reversed()) {
            during(rollout).forEach(authors::add);
            if (rollout.purpose() == RolloutPurpose.CHANGE) {
                lastChange = rollout.request().createdAt();
                passedOn(rollout).forEach(authors::add);
                break;
            }
        }
        Instant since = lastChange;
        world.revisions()
                .row(fleet)
                .filter(row -> row.updatedAt().isAfter(since))
                .ifPresent(row ->
                        between(row.since().isAfter(since) ? row.since() : since, row.updatedAt())
                                .forEach(authors::add));
        return authors;
    }

    private Stream<Optional<String>> during(Rollout rollout) {
        return between(
                rollout.request().createdAt(), rollout.state().finishedAt().orElse(Instant.MAX));
    }

    private static Stream<Optional<String>> passedOn(Rollout rollout) {
        boolean isUntried =
                rollout.policy().entries().containsKey("joining")
                        && rollout.counts().of(TargetStatus.SUCCEEDED) == 0;
        if (rollout.state().status() == RolloutStatus.COMPLETED && !isUntried) {
            return Stream.empty();
        }
        RolloutAuthors authors = rollout.notes().authors();
        Stream<Optional<String>> known = authors.emails().stream().map(Optional::of);
        return authors.areAllKnown() || STOPPED.contains(rollout.state().status())
                ? known
                : Stream.concat(known, Stream.of(Optional.empty()));
    }

    private Stream<Optional<String>> between(Instant after, Instant until) {
        return world.git().commits().stream()
                .filter(commit -> commit.at().isAfter(after) && !commit.at().isAfter(until))
                .map(Git.Commit::author);
    }
}
