package dev.myriarch.delivery.history.api;

import dev.myriarch.delivery.history.CommitStates;
import dev.myriarch.delivery.history.HistoryAction;
import dev.myriarch.delivery.history.HistoryEntry;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.HoldStatus;
import dev.myriarch.delivery.history.RevisionStatus;
import dev.myriarch.delivery.history.StatusWarning;
import dev.myriarch.delivery.history.advice.NextStep;
import dev.myriarch.delivery.history.advice.NextSteps;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.api.MaskingBodies;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.CommitFleetStateDto;
import dev.myriarch.platform.gen.CommitSummaryDto;
import dev.myriarch.platform.gen.CommitTitleDto;
import dev.myriarch.platform.gen.HistoryActionDto;
import dev.myriarch.platform.gen.HistoryEntryDto;
import dev.myriarch.platform.gen.HistoryReasonDto;
import dev.myriarch.platform.gen.NextStepDto;
import dev.myriarch.platform.gen.RevisionLookupDto;
import dev.myriarch.platform.gen.RevisionStatusDto;
import dev.myriarch.platform.gen.RevisionTitleDto;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.gen.StatusWarningDto;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Turns a fleet's history into bodies of the API, without what the caller may not see of other
 * fleets.
 */
public record HistoryBodies(
        HistoryReader.View view, FleetScope scope, String fleet, List<String> upstreams) {
    public static HistoryBodies of(HistoryReader.View view, String fleet, FleetScope scope) {
        return new HistoryBodies(
                view, scope, fleet, view.fleet(fleet).map(Fleet::upstreams).orElse(List.of()));
    }

    /** Empty if the fleet's history has no commit with this prefix. */
    public Optional<CommitFleetStateDto> commitState(String prefix) {
        CommitStates commits = new CommitStates(view.of(fleet));
        return commits.entryOfCommit(prefix)
                .map(entry -> {
                    HistoryEntry.OwnCommit commit =
                            CommitStates.of(entry).stream()
                                    .filter(each -> each.sha().startsWith(prefix))
                                    .findFirst()
                                    .orElseThrow();
                    HistoryReason reason = commits.reasonOf(entry, commit);
                    return new CommitFleetStateDto(
                            fleet,
                            text(commits.stateOf(entry, commit)),
                            commit(commit, scope),
                            reason.text(),
                            next(reason));
                });
    }

    /** For a sync that the leader has yet to record; empty unless the commit touches the fleet. */
    public Optional<CommitFleetStateDto> unrecordedState(CommitSummaryDto sync, String prefix) {
        Optional<CommitTitleDto> own =
                sync.commits().isEmpty()
                        ? Optional.of(new CommitTitleDto(sync.sha(), sync.subject(), sync.author()))
                        : sync.commits().get().stream()
                                .filter(each -> each.fleets().contains(fleet))
                                .filter(each ->
                                        sync.sha().startsWith(prefix)
                                                || each.sha().startsWith(prefix))
                                .findFirst()
                                .map(each ->
                                        new CommitTitleDto(
                                                each.sha(), each.subject(), each.author()));
        return own.filter(_ -> sync.fleets().contains(fleet))
                .flatMap(commit ->
                        view.status(fleet)
                                .reason()
                                .map(reason ->
                                        new CommitFleetStateDto(
                                                fleet,
                                                text(CommitStates.State.WAITING),
                                                commit,
                                                reason.text(),
                                                next(reason))));
    }

    private NextStepDto next(HistoryReason reason) {
        return NextStepBodies.of(NextSteps.choose(view, scope, fleet, reason), scope);
    }

    static CommitTitleDto commit(HistoryEntry.OwnCommit commit, FleetScope scope) {
        return new CommitTitleDto(commit.sha(), commit.subjectFor(scope), commit.author());
    }

    RevisionStatusDto status(
            RevisionStatus status,
            List<MaskingChange> missingMasking,
            List<StatusWarning> warnings,
            List<HoldStatus> holds) {
        return RevisionStatusDto.withText(status.text(warnings))
                .state(text(status.state()))
                .upToDate(status.isUpToDate())
                .well(status.reason().isEmpty())
                .commitsBehind(status.commitsBehind())
                .running(status.running().map(each -> title(each, scope)))
                .reason(status.reason().map(each -> reason(each, status)))
                .missingMasking(
                        Optional.of(MaskingBodies.changes(missingMasking))
                                .filter(each -> !each.isEmpty()))
                .warnings(warnings(warnings))
                .holds(HoldBodies.of(holds, view, scope));
    }

    static Optional<List<StatusWarningDto>> warnings(List<StatusWarning> warnings) {
        return Optional.of(
                        warnings.stream()
                                .map(each ->
                                        new StatusWarningDto(
                                                text(each.code()),
                                                each.title(),
                                                each.text(),
                                                each.since(),
                                                each.details()))
                                .toList())
                .filter(all -> !all.isEmpty());
    }

    static RevisionTitleDto title(HistoryEntry entry, FleetScope scope) {
        Optional<HistoryEntry.OwnCommit> latest = entry.commits().stream().findFirst();
        return new RevisionTitleDto(
                entry.revision(),
                entry.label(),
                latest.map(each -> each.subjectFor(scope)).orElse(""),
                latest.map(HistoryEntry.OwnCommit::author).orElse(""));
    }

    /** Reads the commit states once, for any number of entries. */
    Function<HistoryEntry, HistoryEntryDto> entryMapper() {
        CommitStates commits = new CommitStates(view.of(fleet));
        return each -> entry(each, commits);
    }

    private HistoryEntryDto entry(HistoryEntry entry, CommitStates commits) {
        HistoryEntry.Status status = entry.status();
        return HistoryEntryDto.withTitle(title(entry, scope))
                .commits(entry.commits().stream().map(each -> commit(each, scope)).toList())
                .commitCount(entry.commitCount())
                .syncedAt(entry.source().syncedAt())
                .state(text(status.state()))
                .well(status.isWell())
                .ran(status.ran())
                .reason(reason(status.reason()))
                .rolloutIds(status.rollouts().stream().map(RolloutId::uuid).toList())
                .commitState(text(commits.stateOf(entry)));
    }

    RevisionLookupDto lookup(HistoryReader.Lookup lookup, List<RolloutSummaryDto> rollouts) {
        HistoryReason reason = lookup.reason();
        String outcome =
                switch (reason.outlook()) {
                    case COMING, HELD -> "coming";
                    case BLOCKED -> "blocked";
                    case NEVER -> "never";
                };
        boolean isHeld =
                reason.code() == HistoryReason.Code.PROMOTION
                        && reason.outlook() != HistoryReason.Outlook.COMING;
        return new RevisionLookupDto(
                lookup.ran() ? "ran" : outcome,
                isHeld ? Optional.of(true) : Optional.empty(),
                reason(reason),
                lookup.entry().map(entryMapper()),
                Optional.of(rollouts));
    }

    private HistoryReasonDto reason(HistoryReason reason) {
        return reason(reason, NextSteps.choose(view, scope, fleet, reason));
    }

    private HistoryReasonDto reason(HistoryReason reason, RevisionStatus status) {
        return NextSteps.urgentFailure(view, scope, fleet, status)
                .map(failure ->
                        reason(
                                reason.withFindingOf(failure),
                                NextSteps.choose(view, scope, fleet, failure)))
                .orElseGet(() -> reason(reason));
    }

    private HistoryReasonDto reason(HistoryReason reason, NextStep next) {
        HistoryReason.Cause cause = reason.cause();
        boolean seesCause = cause.fleet().isEmpty() || scope.sees(cause.fleet());
        boolean showsUpstreams =
                seesCause
                        && upstreams.stream().allMatch(scope::sees)
                        && !reason.upstreamDetails().isEmpty();
        return HistoryReasonDto.withCode(text(reason.code()))
                .detailCode(present(cause.detailCode()))
                .text(reason.text())
                .details(showsUpstreams ? reason.upstreamDetails() : reason.details())
                .revision(present(cause.revision()))
                .fleet(present(cause.fleet()))
                .hosts(seesCause ? cause.hosts() : List.of())
                .rolloutId(cause.rollout().map(RolloutId::uuid))
                .until(cause.until())
                .actions(
                        reason.actions().stream()
                                .filter(each -> each.fleet().isEmpty() || scope.sees(each.fleet()))
                                .map(view::withLaterFleets)
                                .map(this::action)
                                .toList())
                .next(Optional.of(NextStepBodies.of(next, scope)));
    }

    private HistoryActionDto action(HistoryAction action) {
        List<String> visible = action.fleets().stream().filter(scope::sees).toList();
        return HistoryActionDto.withKind(text(action.kind()))
                .text(action.textFor(scope))
                .command(present(action.command()))
                .fleets(visible)
                .fleet(present(action.fleet()))
                .revision(present(action.revision()))
                .rolloutId(action.rollout().map(RolloutId::uuid));
    }

    static Optional<String> present(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    public static String text(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
