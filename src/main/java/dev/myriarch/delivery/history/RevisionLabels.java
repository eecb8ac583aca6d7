package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names revisions after a fleet's own commits, as its status does. The revision itself is the last
 * commit of a sync, which may be that of another team. Thread-safe.
 */
public record RevisionLabels(HistoryStore store, CommitHistory commits) {
    private static final Pattern NAMED_REVISION = Pattern.compile("(?<=revision )\\w+");

    /** By revision, the fleet's latest commit up to it; absent if the history has none. */
    public Map<String, OwnCommit> ownCommits(String fleet, List<String> revisions) {
        FleetHistory history = store.all().getOrDefault(fleet, FleetHistory.empty(fleet));
        Map<String, HistoryStore.Sync> syncs = store.syncs(Set.copyOf(revisions));
        Map<String, OwnCommit> found = new HashMap<>();
        for (String revision : revisions) {
            history.at(history.indexOf(revision, Instant.MAX, syncs))
                    .flatMap(RevisionLabels::namingCommit)
                    .ifPresent(own -> found.put(revision, own));
        }
        return found;
    }

    /** Puts the fleet's own commit wherever a text names one of its entries as "revision X". */
    public UnaryOperator<String> inTexts(String fleet) {
        FleetHistory history = store.all().getOrDefault(fleet, FleetHistory.empty(fleet));
        return text -> withOwnCommits(text, history);
    }

    public static String withOwnCommits(String text, FleetHistory history) {
        return NAMED_REVISION
                .matcher(text)
                .replaceAll(name ->
                        history.at(
                                        history.lastIndex(each ->
                                                ShortRevision.of(each.revision())
                                                        .equals(name.group())))
                                .map(each -> ShortRevision.withLabel(each.revision(), each.label()))
                                .orElse(name.group()));
    }

    /** As {@link HoldStatus#text}, without the person and the hosts. */
    public String ofHold(String fleet, ChangeHold hold) {
        return new HoldStatus(hold, Set.of(fleet), "", HoldStatus.Hosts.NONE)
                .text(store.all().getOrDefault(fleet, FleetHistory.empty(fleet)));
    }

    /** The revisions of a directory have no subject. */
    private static Optional<OwnCommit> namingCommit(HistoryEntry entry) {
        return entry.commits().stream()
                .filter(each -> entry.label().endsWith(ShortRevision.compact(each.sha())))
                .filter(each -> !each.subject().isEmpty())
                .findFirst();
    }

    /** Also for a hotfix that is only planned, and so has no entry yet. */
    public String label(String fleet, String revision) {
        List<String> sources =
                HotfixId.parse(revision).map(this::sources).orElse(List.of(revision));
        Map<String, OwnCommit> own = ownCommits(fleet, sources);
        return sources.stream()
                .map(each -> Optional.ofNullable(own.get(each)).map(OwnCommit::sha).orElse(each))
                .map(ShortRevision::compact)
                .collect(Collectors.joining(" + "));
    }

    /** Falls back to the commit log for a revision that is promoted but not yet in the history. */
    public String label(HistoryReader.View view, String fleet, String revision) {
        String recorded = view.of(fleet).revision();
        return view.label(fleet, revision)
                .or(() ->
                        commits
                                .log(List.of(recorded, revision))
                                .between(fleet, recorded, revision)
                                .stream()
                                .filter(_ -> HotfixId.parse(revision).isEmpty())
                                .findFirst()
                                .map(each -> ShortRevision.compact(each.sha())))
                .or(() ->
                        isAfter(revision, view.of(fleet))
                                ? view.label(fleet, recorded)
                                : Optional.empty())
                .orElseGet(() -> label(fleet, revision));
    }

    private boolean isAfter(String revision, FleetHistory history) {
        HistoryStore.Sync sync = store.syncs(Set.of(revision)).get(revision);
        return sync != null && sync.fixes().isEmpty() && sync.position() > history.position();
    }

    private List<String> sources(HotfixId id) {
        return Stream.concat(Stream.of(id.base()), id.fixes().stream())
                .map(prefix -> {
                    List<CommitHistory.Entry> found = commits.find(prefix);
                    return found.size() == 1 ? found.getFirst().commit().sha() : prefix;
                })
                .toList();
    }
}
