package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.catalogue.RetryCopyFragment;
import dev.myriarch.delivery.edit.blueprint.BlueprintFileEdit;
import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.yaml.format.FormatException;
import dev.myriarch.platform.domain.IssueCode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Adds the {@link RetryCopyFragment} to a blueprint whose receiver has the remark on retries. */
record RetryCopyRepair(BlueprintObject blueprint) {
    /** Parents come first, because their children inherit the fragment. */
    static List<RetryCopyRepair> of(Snapshot snapshot, List<Issue> issues) {
        Set<String> affected =
                issues.stream()
                        .filter(each ->
                                each.code().equals(IssueCode.RETRY_REPEATS_PROCESSOR.text()))
                        .map(Issue::object)
                        .collect(Collectors.toSet());
        return snapshot.objects().stream()
                .filter(each -> affected.contains(each.meta().origin().object()))
                .filter(BlueprintObject.class::isInstance)
                .map(each -> new RetryCopyRepair((BlueprintObject) each))
                .sorted(Comparator.comparingInt(each -> each.layers(snapshot).size()))
                .toList();
    }

    boolean isNeededIn(Snapshot snapshot) {
        return layers(snapshot).stream().noneMatch(RetryCopyFragment::has);
    }

    /** Empty if the file's layout leaves no place for new lines. */
    Optional<RepositoryFile> edit(Function<String, RepositoryFile> files) {
        try {
            return Optional.of(
                    BlueprintFileEdit.append(
                            files.apply(blueprint.meta().origin().file()),
                            blueprint.name(),
                            "fragments",
                            RetryCopyFragment.YAML));
        } catch (FormatException _) {
            return Optional.empty();
        }
    }

    String done() {
        return "blueprint %s with %s, so that a retry sends the original log lines"
                .formatted(blueprint.name(), RetryCopy.EXPORTER);
    }

    String kept(String problem) {
        return "blueprint %s, which can lose log lines in a retry: %s; define the exporter %s in it"
                .formatted(blueprint.name(), problem, RetryCopy.EXPORTER);
    }

    private List<Blueprint> layers(Snapshot snapshot) {
        return snapshot.blueprints().chain(blueprint.name()).orElseThrow().layers();
    }
}
