package dev.myriarch.fleet.gitops.api;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RejectedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.VisibleObjects;
import dev.myriarch.fleet.gitops.sync.AgentMoves;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.fleet.gitops.sync.SyncResult;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.CommitBlockerDto;
import dev.myriarch.platform.gen.CommitPageDto;
import dev.myriarch.platform.gen.CommitRolloutResultDto;
import dev.myriarch.platform.gen.CommitSummaryDto;
import dev.myriarch.platform.gen.CommitTitleDto;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commits as one caller may see them. A caller who cannot see all fleets gets only those that
 * affect their fleets, with subject and author. The rest of a message may describe other fleets.
 * Confined to one request.
 */
public final class VisibleCommits {
    private static final Pattern HASH = Pattern.compile("[0-9a-z-]{4,100}");
    private static final String FLEET = ObjectMeta.key(ObjectKind.FLEET, "");
    private static final String BLUEPRINT = ObjectMeta.key(ObjectKind.BLUEPRINT, "");

    private final CommitHistory history;
    private final Optional<Snapshot> active;
    private final Optional<String> commitUrl;
    private final FleetScope scope;
    private final Set<String> known;
    private final Map<String, List<CommitChange>> ownByRevision = new HashMap<>();

    /**
     * @param commitUrl see {@link FileUrlTemplate#ofCommit}
     */
    public VisibleCommits(
            CommitHistory history,
            Optional<Snapshot> active,
            Optional<String> commitUrl,
            FleetScope scope) {
        this.history = history;
        this.active = active;
        this.commitUrl = commitUrl;
        this.scope = scope;
        this.known =
                active.filter(_ -> !scope.seesAll())
                        .map(snapshot -> VisibleObjects.keys(snapshot, scope))
                        .orElse(Set.of());
    }

    /**
     * @param object a key such as {@code Fleet/edge}; empty for all
     * @param rollouts returns the results of the rollouts of these revisions
     */
    public CommitPageDto page(
            String text,
            String object,
            int limit,
            int offset,
            Function<List<String>, Map<String, List<CommitRolloutResultDto>>> rollouts) {
        if ((text + object).indexOf(0) >= 0) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "query parameters must not contain the character U+0000");
        }
        Set<String> objects = object.isEmpty() ? known : Set.of(object);
        if (!scope.seesAll() && objects.stream().noneMatch(known::contains)) {
            return new CommitPageDto(List.of(), 0, limit, offset);
        }
        CommitHistory.Page page =
                history.list(
                        new CommitHistory.Filter(
                                text, scope.seesAll(), objects, dependencies(object)),
                        limit,
                        offset);
        load(page.items().stream().map(entry -> entry.commit().sha()).toList());
        Map<String, List<Issue>> issues = issuesOf(page.items());
        Map<String, List<CommitRolloutResultDto>> results =
                rollouts.apply(page.items().stream().map(entry -> entry.commit().sha()).toList());
        List<CommitSummaryDto> items = new ArrayList<>();
        for (CommitHistory.Entry entry : page.items()) {
            List<CommitRolloutResultDto> own =
                    results.getOrDefault(entry.commit().sha(), List.of());
            items.add(summary(entry, issues, Optional.of(own), AgentMoves.NONE));
        }
        return new CommitPageDto(items, page.total(), limit, offset);
    }

    /** The blueprints and inventories that a fleet or blueprint is rendered from now. */
    private Set<String> dependencies(String object) {
        Set<String> keys = new HashSet<>();
        active.ifPresent(snapshot ->
                blueprintOf(snapshot, object)
                        .flatMap(snapshot.blueprints()::chain)
                        .ifPresent(chain -> {
                            chain.layers().forEach(layer -> keys.add(BLUEPRINT + layer.name()));
                            snapshot.inventories()
                                    .forEach(inventory -> keys.add(inventory.meta().key()));
                        }));
        return keys;
    }

    private static Optional<String> blueprintOf(Snapshot snapshot, String object) {
        return nameOf(object, FLEET)
                .flatMap(snapshot::fleet)
                .map(Fleet::blueprint)
                .or(() -> nameOf(object, BLUEPRINT));
    }

    private static Optional<String> nameOf(String key, String prefix) {
        return key.startsWith(prefix)
                ? Optional.of(key.substring(prefix.length()))
                : Optional.empty();
    }

    /**
     * @param hash whole, or its beginning
     * @throws MyriarchException if there is no such commit, or more than one
     */
    public CommitSummaryDto find(String hash) {
        String prefix = hash.toLowerCase(Locale.ROOT);
        List<CommitHistory.Entry> found =
                HASH.matcher(prefix).matches() ? history.find(prefix) : List.of();
        if (found.isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.NOT_FOUND,
                    "the sync history has no such commit; give at least four characters of a commit that the server has synced");
        }
        if (found.size() > 1) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "several commits begin with " + prefix + "; give more characters");
        }
        CommitHistory.Entry entry = found.getFirst();
        return summary(
                entry, issuesOf(found), Optional.empty(), history.moves(entry.commit().sha()));
    }

    /** See {@link CommitHistory#contains}. */
    public boolean contains(String revision, String hash) {
        String prefix = hash.toLowerCase(Locale.ROOT);
        if (!HASH.matcher(prefix).matches()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "contains must be a commit hash, or at least its first four characters");
        }
        return history.contains(revision, prefix);
    }

    /** The revision that was applied before this commit. */
    public Optional<String> previous(String sha) {
        return history.find(sha).stream().findFirst().flatMap(CommitHistory.Entry::previous);
    }

    /** The issues of a revision, compared with those of the one before. */
    public List<GitOpsIssueDto> issues(String revision) {
        Optional<String> previous = previous(revision);
        return compared(issuesOf(revision, previous), revision, previous);
    }

    /**
     * The warnings of a revision, except those about objects that the fleet does not use.
     *
     * @param replaced the revision whose warnings count as preexisting
     */
    public List<GitOpsIssueDto> warnings(String revision, Optional<String> replaced, String fleet) {
        List<GitOpsIssueDto> issues = compared(issuesOf(revision, replaced), revision, replaced);
        if (issues.isEmpty()) {
            return List.of();
        }
        FleetScope one = new FleetScope(Optional.of(Set.of(fleet)), Optional.empty());
        Set<String> used =
                active.map(snapshot -> VisibleObjects.keys(snapshot, one)).orElse(Set.of());
        String inventory = ObjectMeta.key(ObjectKind.INVENTORY, "");
        return issues.stream()
                .filter(issue ->
                        issue.object().isEmpty()
                                || issue.object().startsWith(inventory)
                                || used.contains(issue.object()))
                .toList();
    }

    private Map<String, List<Issue>> issuesOf(String revision, Optional<String> previous) {
        return history.issues(Stream.concat(Stream.of(revision), previous.stream()).toList());
    }

    private List<GitOpsIssueDto> compared(
            Map<String, List<Issue>> issues, String revision, Optional<String> previous) {
        Set<Issue> before =
                previous.map(issues::get).orElse(List.of()).stream()
                        .map(Issue::withoutPosition)
                        .collect(Collectors.toSet());
        return issues.getOrDefault(revision, List.of()).stream()
                .filter(issue -> sees(issue.object()))
                .map(issue ->
                        GitopsBodies.issue(
                                scope.seesAll() ? issue : issue.withoutSample(),
                                before.contains(issue.withoutPosition())))
                .toList();
    }

    /** Reads only what {@link #summary} needs to count new warnings and to name invalid files. */
    private Map<String, List<Issue>> issuesOf(List<CommitHistory.Entry> entries) {
        return history.issues(
                entries.stream()
                        .filter(entry -> entry.warnings() + entry.errors() > 0)
                        .flatMap(entry ->
                                Stream.concat(
                                        Stream.of(entry.commit().sha()), entry.previous().stream()))
                        .collect(Collectors.toSet()));
    }

    public CommitTitleDto title(Commit commit) {
        Commit shown = shown(commit);
        return new CommitTitleDto(shown.sha(), shown.subject(), shown.author());
    }

    private CommitSummaryDto summary(
            CommitHistory.Entry entry,
            Map<String, List<Issue>> issues,
            Optional<List<CommitRolloutResultDto>> rollouts,
            AgentMoves moves) {
        Commit commit = shown(entry.commit());
        Optional<String> lastChange = lastChange(entry);
        List<GitOpsIssueDto> warnings =
                compared(issues, commit.sha(), entry.previous()).stream()
                        .filter(issue -> issue.severity().equals(Issue.Severity.WARNING.text()))
                        .toList();
        long newWarnings = warnings.stream().filter(issue -> issue.preexisting().isEmpty()).count();
        return CommitSummaryDto.withSha(commit.sha())
                .lastChange(lastChange)
                .subject(commit.subject())
                .message(commit.message())
                .author(commit.author())
                .time(commit.time())
                .url(
                        commitUrl.map(template ->
                                template.replace("{commit}", lastChange.orElse(commit.sha()))))
                .result(entry.result().text())
                .syncedAt(entry.syncedAt())
                .active(active.map(Snapshot::revision).equals(Optional.of(commit.sha())))
                .changedObjects(entry.changedObjects().stream().filter(this::sees).toList())
                .fleets(entry.result() == SyncResult.APPLIED ? visibleFleets(entry) : List.of())
                .errors(entry.errors())
                .warnings(scope.seesAll() ? entry.warnings() : warnings.size())
                .newWarnings(Optional.of(Math.toIntExact(newWarnings)))
                .moves(MoveBodies.moves(moves, scope))
                .moveApprovals(MoveBodies.approvals(moves, scope))
                .rolloutResults(rollouts)
                .commits(
                        Optional.of(
                                        CommitBodies.commits(
                                                ownChanges(commit.sha()).stream()
                                                        .map(each -> each.in(commit.sha()))
                                                        .toList(),
                                                scope))
                                .filter(commits -> !commits.isEmpty()))
                .shippedWith(entry.shippedWith())
                .blockedBy(blocker(entry, issues));
    }

    /** A limited caller learns of other teams' files only if they block a change of their own. */
    private Optional<CommitBlockerDto> blocker(
            CommitHistory.Entry entry, Map<String, List<Issue>> issues) {
        String revision = entry.commit().sha();
        boolean isConcerned =
                scope.seesAll()
                        || !ownChanges(revision).isEmpty()
                        || entry.affectedObjects().stream().anyMatch(this::isOwn);
        if (entry.result() != SyncResult.INVALID
                || entry.shippedWith().isPresent()
                || !isConcerned) {
            return Optional.empty();
        }
        return Optional.of(
                CommitBodies.blocker(
                        RejectedRevision.of(
                                revision,
                                List.of(),
                                issues.getOrDefault(revision, List.of()),
                                active.map(Snapshot::boundaries).orElse(List.of()))));
    }

    /**
     * The revision without what the caller may not see. For a limited caller it has the subject and
     * author of their latest commit in it, and the message lists their earlier ones.
     */
    public Commit shown(Commit commit) {
        if (scope.seesAll()) {
            return commit;
        }
        List<CommitChange> own = ownChanges(commit.sha());
        if (own.isEmpty()) {
            return commit.withoutWords();
        }
        String earlier =
                own.stream()
                        .skip(1)
                        .map(each -> "%s (%s)".formatted(each.subject(), each.author()))
                        .collect(Collectors.joining("\n"));
        CommitChange latest = own.getFirst();
        return new Commit(
                commit.sha(),
                latest.author(),
                (latest.subject() + "\n\n" + earlier).stripTrailing(),
                commit.time());
    }

    /** The commit that gives the revision its title for this caller, if that is an earlier one. */
    private Optional<String> lastChange(CommitHistory.Entry entry) {
        String revision = entry.commit().sha();
        return scope.seesAll()
                ? entry.lastChange()
                : ownChanges(revision).stream()
                        .findFirst()
                        .map(CommitChange::sha)
                        .filter(sha -> !sha.equals(revision));
    }

    /**
     * The commits that change a fleet that the caller sees, or an object that it uses; the latest
     * first.
     */
    private List<CommitChange> ownChanges(String revision) {
        load(List.of(revision));
        return ownByRevision.getOrDefault(revision, List.of());
    }

    /** Reads the commits of these revisions in one query, for the calls that follow. */
    public void load(List<String> revisions) {
        List<String> missing =
                revisions.stream().filter(each -> !ownByRevision.containsKey(each)).toList();
        Map<String, List<CommitChange>> changes =
                missing.isEmpty() ? Map.of() : history.changes(missing);
        for (String revision : missing) {
            ownByRevision.put(
                    revision,
                    changes.getOrDefault(revision, List.of()).reversed().stream()
                            .filter(CommitChange::hasTitle)
                            .filter(change ->
                                    scope.seesAll()
                                            || change.objects().stream().anyMatch(this::isOwn))
                            .toList());
        }
    }

    private boolean isOwn(String key) {
        return known.contains(key) || nameOf(key, FLEET).filter(scope::sees).isPresent();
    }

    private List<String> visibleFleets(CommitHistory.Entry entry) {
        return entry.affectedObjects().stream()
                .flatMap(key -> nameOf(key, FLEET).stream())
                .filter(scope::sees)
                .toList();
    }

    private boolean sees(String object) {
        return scope.seesAll() || known.contains(object);
    }
}
