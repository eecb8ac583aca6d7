package dev.myriarch.fleet.gitops.api;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.FleetVerdict;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.sync.GitopsStatus;
import dev.myriarch.fleet.gitops.sync.GitopsStore;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.gen.FleetVerdictDto;
import dev.myriarch.platform.gen.GitOpsCommitDto;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.platform.gen.GitOpsObjectRefDto;
import dev.myriarch.platform.gen.GitOpsSyncDto;
import dev.myriarch.platform.gen.GitOpsSyncStatusDto;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns the state of the repository into bodies of the API. */
public final class GitopsBodies {
    private GitopsBodies() {}

    /**
     * @param objects of the active revision
     * @param least weight of the issues that are told
     */
    static GitOpsSyncStatusDto status(
            GitopsStatus status,
            GitopsHandlers.Source source,
            List<ObjectMeta> objects,
            Issue.Severity least) {
        return GitOpsSyncStatusDto.withState(status.state())
                .source(source.description())
                .branch(source.branch())
                .path(source.path())
                .fileUrl(source.fileUrl())
                .appliedCommit(status.applied().map(GitopsBodies::commit))
                .appliedAt(status.appliedAt())
                .latestCommit(status.latest().map(GitopsBodies::commit))
                .unconfirmedRevision(status.unconfirmed())
                .lastSyncAt(status.syncedAt())
                .lastSuccessAt(status.succeededAt())
                .message(status.message())
                .issues(
                        Stream.concat(failure(status).stream(), status.issues().stream())
                                .filter(issue -> issue.severity().compareTo(least) <= 0)
                                .map(GitopsBodies::issue)
                                .toList())
                .objectCounts(counts(objects));
    }

    private static GitOpsCommitDto commit(Commit commit) {
        return new GitOpsCommitDto(commit.sha(), commit.author(), commit.message(), commit.time());
    }

    private static Map<String, Integer> counts(List<ObjectMeta> objects) {
        Map<String, Integer> counts = new TreeMap<>();
        objects.forEach(object -> counts.merge(object.kind().text(), 1, Integer::sum));
        return counts;
    }

    static GitOpsObjectRefDto reference(ObjectMeta object) {
        return new GitOpsObjectRefDto(
                object.kind().text(),
                object.name(),
                object.origin().file(),
                object.origin().line());
    }

    /** A sync that failed is an issue too, for programs that look only at these. */
    private static Optional<Issue> failure(GitopsStatus status) {
        return Optional.of(status.message())
                .filter(message -> !message.isEmpty())
                .map(message -> Issue.error(IssueCode.SYNC_FAILED, "", message));
    }

    public static GitOpsIssueDto issue(Issue issue) {
        return issue(issue, false);
    }

    static GitOpsIssueDto issue(Issue issue, boolean preexisting) {
        return GitOpsIssueDto.withCode(issue.code())
                .severity(issue.severity().name().toLowerCase(Locale.ROOT))
                .message(issue.message())
                .file(issue.file())
                .line(issue.line())
                .column(issue.column())
                .object(issue.object())
                .path(issue.path())
                .preexisting(Optional.of(true).filter(_ -> preexisting));
    }

    public static FleetVerdictDto verdict(FleetVerdict verdict) {
        return new FleetVerdictDto(
                verdict.fleet().name(),
                verdict.fleet().match().priority(),
                verdict.result().text(),
                verdict.reasons());
    }

    static GitOpsSyncDto sync(GitopsStore.SyncRecord sync) {
        return GitOpsSyncDto.withId(sync.id())
                .at(sync.at())
                .commit(sync.commit().map(GitopsBodies::commit))
                .result(sync.result().text())
                .changedObjects(sync.changedObjects())
                .errors(sync.errors())
                .warnings(sync.warnings())
                .message(sync.message());
    }
}
