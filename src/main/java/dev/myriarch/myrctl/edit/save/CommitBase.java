package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.FleetRendering;
import dev.myriarch.delivery.edit.draft.TeamDirectory;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.SamplePaths;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.myrctl.repo.Repository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The last commit, and how the working tree differs from it.
 *
 * @param dirty all uncommitted files of the GitOps directory
 */
record CommitBase(Content head, Set<String> dirty) {
    /**
     * The uncommitted files with objects that are the team's own. Saved records are never among
     * them.
     */
    List<String> includable(Content disk, TeamDirectory team) {
        return dirty.stream()
                .filter(team::contains)
                .filter(path ->
                        Stream.of(head, disk)
                                .anyMatch(each ->
                                        new RepositoryFile(path, bytes(each, path))
                                                        .namesApiVersion()
                                                || (SamplePaths.holdsAgents(path)
                                                        && bytes(each, path).length > 0)))
                .toList();
    }

    /**
     * Why these files cannot be a commit: it would take the user's other edits along, or not be
     * what the preview showed.
     */
    Optional<String> obstacle(
            List<PlannedFile> files,
            List<String> included,
            FleetRendering previewed,
            boolean hasTest) {
        String advice =
                "; include your uncommitted edits, commit them first, or save without a commit";
        for (PlannedFile file : files) {
            if (file.kind() == PlannedFile.Kind.EDIT
                    && dirty.contains(file.path())
                    && !included.contains(file.path())) {
                return Optional.of(file.path() + " has uncommitted edits" + advice);
            }
        }
        boolean isSame =
                snapshot(head, files)
                        .filter(each ->
                                !hasTest
                                        || each.samples().stream()
                                                .anyMatch(sample ->
                                                        sample.name()
                                                                .equals(
                                                                        previewed
                                                                                .sample()
                                                                                .orElseThrow()
                                                                                .name())))
                        .flatMap(previewed::in)
                        .filter(each -> each.config().equals(previewed.config()))
                        .isPresent();
        return isSame
                ? Optional.empty()
                : Optional.of("the preview depends on files that the commit would lack" + advice);
    }

    /** Empty unless the content is valid with these files. */
    static Optional<Snapshot> snapshot(Content content, List<PlannedFile> changed) {
        Map<String, RepositoryFile> files = new TreeMap<>();
        content.files().forEach(each -> files.put(each.path(), each));
        changed.stream()
                .filter(each ->
                        each.kind() != PlannedFile.Kind.TEST
                                && each.kind() != PlannedFile.Kind.GOLDEN)
                .forEach(each ->
                        files.put(each.path(), new RepositoryFile(each.path(), each.content())));
        files.values().removeIf(each -> each.content().length == 0);
        return Repository.of(
                        "",
                        new Content(
                                content.commit(), List.copyOf(files.values()), content.issues()),
                        Optional.empty())
                .result()
                .snapshot();
    }

    static byte[] bytes(Content content, String path) {
        return content.files().stream()
                .filter(each -> each.path().equals(path))
                .map(RepositoryFile::content)
                .findFirst()
                .orElse(PlannedFile.ABSENT);
    }
}
