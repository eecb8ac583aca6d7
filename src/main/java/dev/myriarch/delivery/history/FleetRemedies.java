package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryAction.Kind;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.GitRevertGuard;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Offers a command only if it would work. Confined to one fleet in one pass of the leader. */
final class FleetRemedies implements FleetFacts.Remedies {
    private static final int MAX_TITLES = 3;
    private static final int MAX_SUBJECT = 80;

    /** Each check validates a repository, so only the newest entries get one. */
    private static final int MAX_HOTFIX_CHECKS = 5;

    private final FleetHistory history;
    private final AssignmentHistory assignments;

    /** Unlike {@link #assignments}, it knows which revision is promoted. */
    private final AssignmentHistory withPromotions;

    private final Function<Set<String>, CommitLog> logs;

    private final Predicate<String> isAcceptedAsHotfix;
    private final Predicate<String> carriesOtherFailure;
    private final Map<List<String>, HistoryAction> undos = new HashMap<>();

    FleetRemedies(
            FleetHistory history,
            AssignmentHistory assignments,
            AssignmentHistory withPromotions,
            Function<Set<String>, CommitLog> logs,
            Predicate<String> isAcceptedAsHotfix,
            Predicate<String> carriesOtherFailure) {
        this.history = history;
        this.assignments = assignments;
        this.withPromotions = withPromotions;
        this.logs = logs;

        this.isAcceptedAsHotfix = isAcceptedAsHotfix;
        this.carriesOtherFailure = carriesOtherFailure;
    }

    @Override
    public HistoryAction undo(String from, String to) {
        return undos.computeIfAbsent(
                List.of(from, to),
                _ ->
                        action(
                                logs.apply(Set.of(from.isEmpty() ? to : from))
                                        .revert(history.fleet(), from, to, assignments.evaluated()),
                                to));
    }

    @Override
    public Optional<HistoryAction> undoCommit(String revision, String sha) {
        CommitLog log = logs.apply(Set.of(revision));
        return log.syncs().stream()
                .flatMap(sync ->
                        sync.commits().stream()
                                .filter(each -> each.sha().equals(sha))
                                .map(each ->
                                        log.revert(each, sync.revision(), assignments.evaluated())))
                .findFirst()
                .map(revert -> action(revert, revision));
    }

    private HistoryAction action(GitRevert revert, String revision) {
        if (new GitRevertGuard(assignments.state().get(), logs).restoresFailure(revert)) {
            return edit(
                    titles(revert.commits())
                            + ", except for what it fixes; git revert could restore a change that has failed or was undone",
                    revision);
        }
        return revert.command().isEmpty() || !revert.conflicts().isEmpty()
                ? undoByEdit(history.fleet(), revision, revert)
                : gitRevert(titles(revert.commits()), revert, revision);
    }

    /**
     * @param revert has a command
     */
    static HistoryAction gitRevert(String commits, GitRevert revert, String revision) {
        String text =
                Stream.concat(
                                Stream.of("revert %s in Git, and push".formatted(commits)),
                                revert.sideEffects().stream())
                        .collect(Collectors.joining("; "));
        return new HistoryAction(
                Kind.GIT_REVERT,
                text,
                revert.command().orElseThrow(),
                revert.fleets(),
                "",
                revision,
                Optional.empty());
    }

    /**
     * Advises undoing the fleet's change by hand. It names the fleet's own commits, because the
     * revision's last commit may belong to another team.
     */
    static HistoryAction undoByEdit(String fleet, String revision, GitRevert revert) {
        List<FleetCommit> commits = revert.commits();
        if (commits.isEmpty() || !commits.stream().allMatch(FleetCommit::hasTitle)) {
            return edit(
                    "what changed in fleet %s with revision %s"
                            .formatted(fleet, ShortRevision.compact(revision)),
                    revision);
        }
        // Without a command, a force push may have removed the hashes from Git.
        return edit(
                revert.command().isEmpty()
                        ? names(commits, FleetRemedies::subject)
                        : titles(commits)
                                + "; git revert may conflict with later edits of these lines",
                revision);
    }

    private static HistoryAction edit(String change, String revision) {
        return new HistoryAction(
                Kind.COMMIT,
                "commit an edit that undoes " + change,
                "",
                List.of(),
                "",
                revision,
                Optional.empty());
    }

    private static String titles(List<FleetCommit> commits) {
        return names(
                commits,
                each ->
                        each.subject().isEmpty()
                                ? subject(each)
                                : "%s (%s)"
                                        .formatted(
                                                subject(each), ShortRevision.compact(each.sha())));
    }

    private static String subject(FleetCommit commit) {
        return commit.subject().isEmpty()
                ? ShortRevision.compact(commit.sha())
                : '"' + Ellipsis.inMiddle(commit.subject(), MAX_SUBJECT) + '"';
    }

    private static String names(List<FleetCommit> commits, Function<FleetCommit, String> name) {
        return commits.stream().limit(MAX_TITLES).map(name).collect(Collectors.joining(", "))
                + (commits.size() > MAX_TITLES
                        ? " and " + Plural.of(commits.size() - MAX_TITLES, "more commit")
                        : "");
    }

    /** Accepting lets the change go on to the fleets after this one. */
    @Override
    public Optional<HistoryAction> accept(String fleet) {
        List<Mark> open = assignments.of(fleet).openMarks();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new HistoryAction(
                        Kind.ACCEPT,
                        "accept the failure in fleet %s as harmless".formatted(fleet),
                        Mark.acceptCommand(fleet, open) + HistoryAction.REASON,
                        withDownstreams(fleet),
                        fleet,
                        "",
                        Optional.empty()));
    }

    @Override
    public List<HistoryAction> of(Stage stage) {
        List<HistoryAction> actions = new ArrayList<>();
        stage.remedies().forEach(remedy -> of(remedy).ifPresent(actions::add));
        stage.blocker()
                .filter(wait -> !wait.commands().isEmpty())
                .ifPresent(wait ->
                        // Skipping the wait stays the last resort.
                        actions.add(
                                Math.max(0, actions.size() - 1),
                                new HistoryAction(
                                        Kind.OTHER,
                                        "if the offline hosts are gone for good, delete their agents from fleet "
                                                + wait.upstream(),
                                        String.join(" && ", wait.commands()),
                                        withDownstreams(wait.upstream()),
                                        wait.upstream(),
                                        "",
                                        Optional.empty())));
        return actions;
    }

    @Override
    public boolean carriesFailure(Stage stage) {
        return stage.remedies().stream()
                .filter(each -> each.kind() == Stage.Remedy.Kind.PROMOTE)
                .map(Stage.Remedy::revision)
                .anyMatch(carriesOtherFailure);
    }

    @Override
    public boolean isPartOfLaterRevision(int index, FleetFacts.Followed followed) {
        Set<String> waiting =
                followed.stages().stream().map(Stage::revision).collect(Collectors.toSet());
        HistoryEntry entry = history.entries().get(index);
        // A commit that is itself a waiting revision needs no log.
        if (entry.commits().stream().allMatch(each -> waiting.contains(each.sha()))) {
            return false;
        }
        String since = followed.revision().isEmpty() ? entry.revision() : followed.revision();
        return logs
                .apply(Set.of(since))
                .between(history.fleet(), history.revisionBefore(index), entry.revision())
                .stream()
                .anyMatch(each -> !waiting.contains(each.revision()));
    }

    @Override
    public List<String> unenforced() {
        Snapshot active = assignments.evaluated();
        return active.fleet(history.fleet())
                .filter(fleet -> !active.requiredProcessors(fleet).isEmpty())
                .flatMap(fleet ->
                        withPromotions.assigned(fleet).map(each -> each.unenforced(active, fleet)))
                .orElse(List.of());
    }

    private Optional<HistoryAction> of(Stage.Remedy remedy) {
        String fleet = remedy.fleet();
        String revision = remedy.revision();
        int index = history.lastIndex(each -> each.revision().equals(revision));
        String name =
                history.at(index)
                        .map(HistoryEntry::label)
                        .filter(label -> !revision.startsWith(label))
                        .map(label ->
                                "%s (synced as revision %s)"
                                        .formatted(label, ShortRevision.compact(revision)))
                        .orElse(ShortRevision.compact(revision));
        return switch (remedy.kind()) {
            // Without an entry, the revision changes nothing in this fleet.
            case UNDO ->
                    Optional.of(
                            index < 0
                                    ? edit(
                                            "what changed in the upstream fleet with revision "
                                                    + name,
                                            revision)
                                    : undo(history.revisionBefore(index), revision));
            case ACCEPT -> accept(fleet);
            case HOTFIX ->
                    index >= history.entries().size() - MAX_HOTFIX_CHECKS
                                    && isAcceptedAsHotfix.test(revision)
                            ? Optional.of(
                                    HistoryAction.ofFleet(
                                            Kind.HOTFIX,
                                            "promote only %s to fleet %s, as a hotfix"
                                                    .formatted(name, fleet),
                                            fleet,
                                            "--only",
                                            revision))
                            : Optional.empty();
            case PROMOTE ->
                    Optional.of(
                            HistoryAction.ofFleet(
                                    Kind.PROMOTE,
                                    "promote %s and all earlier commits to fleet %s, also those that failed or have not soaked"
                                            .formatted(name, fleet),
                                    fleet,
                                    "--revision",
                                    revision));
        };
    }

    private List<String> withDownstreams(String fleet) {
        return assignments.evaluated().fleets().stream()
                .filter(each -> each.name().equals(fleet) || each.upstreams().contains(fleet))
                .map(Fleet::name)
                .toList();
    }
}
