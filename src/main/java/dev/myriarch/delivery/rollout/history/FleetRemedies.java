package dev.myriarch.delivery.rollout.history;

import dev.myriarch.delivery.rollout.history.HistoryAction.Kind;
import dev.myriarch.delivery.rollout.promotion.Stage;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Offers a command only if it would work. Confined to one fleet in one pass of the leader. */
final class FleetRemedies implements FleetFacts.Remedies {
    private static final int MAX_TITLES = 3;
    private static final int MAX_SUBJECT = 80;

    private final FleetHistory history;
    private final AssignmentHistory assignments;
    private final Function<String, CommitLog> logSince;
    private final Map<List<String>, HistoryAction> undos = new HashMap<>();

    FleetRemedies(
            FleetHistory history,
            AssignmentHistory assignments,
            Function<String, CommitLog> logSince) {
        this.history = history;
        this.assignments = assignments;
        this.logSince = logSince;
    }

    @Override
    public HistoryAction undo(String from, String to) {
        return undos.computeIfAbsent(
                List.of(from, to),
                _ -> {
                    GitRevert revert =
                            logSince.apply(from.isEmpty() ? to : from)
                                    .revert(history.fleet(), from, to, assignments.evaluated());
                    // Without an earlier revision, the command would delete the fleet.
                    if (from.isEmpty()
                            || revert.command().isEmpty()
                            || !revert.conflicts().isEmpty()) {
                        return HistoryAction.manual(
                                Kind.COMMIT, "commit an edit that undoes the change");
                    }
                    String text =
                            Stream.concat(
                                            Stream.of(
                                                    "revert %s in Git, and push"
                                                            .formatted(titles(revert.commits()))),
                                            revert.sideEffects().stream())
                                    .collect(Collectors.joining("; "));
                    return new HistoryAction(
                            Kind.GIT_REVERT,
                            text,
                            revert.command().get(),
                            revert.fleets(),
                            "",
                            to,
                            Optional.empty());
                });
    }

    private static String titles(List<FleetCommit> commits) {
        return commits.stream()
                        .limit(MAX_TITLES)
                        .map(each ->
                                "%s (%s)"
                                        .formatted(
                                                ShortRevision.compact(each.sha()),
                                                Ellipsis.inMiddle(each.subject(), MAX_SUBJECT)))
                        .collect(Collectors.joining(", "))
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
        List<String> changed =
                assignments.evaluated().fleets().stream()
                        .filter(each ->
                                each.name().equals(fleet) || each.upstreams().contains(fleet))
                        .map(Fleet::name)
                        .toList();
        return Optional.of(
                new HistoryAction(
                        Kind.ACCEPT,
                        "accept the failure in fleet %s as harmless".formatted(fleet),
                        Mark.acceptCommand(fleet, open) + HistoryAction.REASON,
                        changed,
                        fleet,
                        "",
                        Optional.empty()));
    }

    @Override
    public List<HistoryAction> of(Stage stage) {
        return List.of(
                HistoryAction.ofFleet(
                        Kind.PROMOTE,
                        "promote it to fleet %s now, with every earlier commit"
                                .formatted(history.fleet()),
                        history.fleet(),
                        "--revision",
                        stage.revision()));
    }
}
