package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.edit.AuthorValidation;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.SamplePaths;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.parse.ParsedFileCache;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.lib.base.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The files on disk, to which a draft's operations apply.
 *
 * @param files empty if the fleet cannot be edited; {@code issues} then has the reason
 */
record DraftBase(
        Content disk,
        String fleet,
        Optional<String> sampleAgent,
        Optional<DraftFiles> files,
        List<Issue> issues,
        List<EditScope> scopes) {
    static DraftBase of(Content disk, String fleet, Optional<String> sampleAgent) {
        SnapshotValidator.Result result = AuthorValidation.validate(disk, Optional.empty());
        List<Issue> issues = new ArrayList<>(AuthorValidation.judge(result.issues()));
        Optional<DraftFiles> files = Optional.empty();
        try {
            files =
                    result.snapshot()
                            .map(snapshot -> files(disk, rendering(snapshot, fleet, sampleAgent)));
        } catch (EditRejectedException e) {
            issues.add(new Issue("", Issue.Severity.ERROR, e.getMessage(), "", 0, 0, "", ""));
        }
        return new DraftBase(
                disk,
                fleet,
                sampleAgent,
                files,
                issues,
                files.map(each -> EditScope.offered(each.rendering())).orElse(List.of()));
    }

    private static FleetRendering rendering(
            Snapshot snapshot, String name, Optional<String> sampleAgent) {
        Fleet fleet =
                snapshot.fleet(name)
                        .orElseThrow(() ->
                                new EditRejectedException(
                                        "the repository has no fleet "
                                                + Quote.of(name)
                                                + Nearest.hint(
                                                        name,
                                                        snapshot.fleets().stream()
                                                                .map(Fleet::name)
                                                                .toList())));
        return FleetRendering.all(snapshot, fleet)
                .filter(each ->
                        sampleAgent.isEmpty()
                                || each.sample().map(SampleAgent::name).equals(sampleAgent))
                .filter(each ->
                        each.sample().isPresent() || each.result() instanceof RenderResult.Rendered)
                .findFirst()
                .orElseThrow(() ->
                        new EditRejectedException(
                                "the fleet %s has no sample agent%s; add one in %s"
                                        .formatted(
                                                name,
                                                sampleAgent
                                                        .map(each -> " " + Quote.of(each))
                                                        .orElse(""),
                                                SamplePaths.AGENTS)))
                .requireRendered();
    }

    private static DraftFiles files(Content disk, FleetRendering rendering) {
        Map<String, RepositoryFile> byPath = new TreeMap<>();
        disk.files().forEach(each -> byPath.put(each.path(), each));
        return new DraftFiles(
                byPath,
                rendering,
                TeamDirectory.of(rendering.snapshot(), rendering.fleet()),
                new ParsedFileCache());
    }

    /**
     * Validates the whole repository, and returns the new warnings. Issues are compared by message,
     * because new lines move the old ones.
     */
    List<Issue> validate(DraftFiles edited) {
        var content =
                new Content(disk.commit(), List.copyOf(edited.byPath().values()), disk.issues());
        List<Issue> added =
                AuthorValidation.judge(
                                AuthorValidation.validate(content, Optional.empty()).issues())
                        .stream()
                        .filter(each ->
                                issues.stream()
                                        .noneMatch(old ->
                                                old.severity() == each.severity()
                                                        && old.message().equals(each.message())))
                        .toList();
        if (added.stream().anyMatch(Issue::isError)) {
            throw new EditRejectedException(added.stream().filter(Issue::isError).toList());
        }
        edited.rendering().requireRendered();
        return added.stream().filter(each -> each.severity() == Issue.Severity.WARNING).toList();
    }
}
