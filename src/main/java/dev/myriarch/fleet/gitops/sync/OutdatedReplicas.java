package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a revision waiting that a running replica of release 0.7 cannot parse. That replica would
 * keep its earlier snapshot, and assign agents configurations without the later commits. Pure.
 */
final class OutdatedReplicas {
    private OutdatedReplicas() {}

    /**
     * @param replicas asked only if the revision needs this release
     */
    static Optional<Issue> objection(Snapshot candidate, Supplier<List<String>> replicas) {
        Optional<Origin> first =
                candidate.blueprints().all().stream()
                        .flatMap(blueprint ->
                                Stream.concat(
                                        blueprint.references().stream().map(Reference::origin),
                                        blueprint.steps().stream()
                                                .filter(Step::hostSecrets)
                                                .map(Step::origin)))
                        .findFirst();
        List<String> outdated = first.isPresent() ? replicas.get() : List.of();
        return first.filter(_ -> !outdated.isEmpty())
                .map(origin ->
                        Issue.of(
                                Finding.error(
                                        IssueCode.REPLICA_OUTDATED,
                                        origin,
                                        "release 0.7 cannot read this, so the revision waits until you upgrade or stop these replicas: "
                                                + String.join(", ", outdated))));
    }
}
