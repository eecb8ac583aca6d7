package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.expectation.ConfigChange;
import dev.myriarch.delivery.rollout.expectation.RenderedRevision;
import dev.myriarch.delivery.rollout.expectation.RolloutDeclarations;
import dev.myriarch.delivery.rollout.expectation.Undo;
import dev.myriarch.delivery.rollout.expectation.UndoRule;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.Lazy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The earlier revisions of one fleet with their declarations, each read at its first use. Confined
 * to one round of the analysis or one plan.
 */
public final class DeclarationHistory {
    private final Sources sources;
    private final AssignmentHistory history;
    private final FleetRevisions own;

    /** The newest first; empty if its files are gone. */
    private final List<Supplier<Optional<Earlier>>> earlier;

    /** For each upstream fleet, its revisions, the newest first. */
    private final List<List<Supplier<Optional<Earlier>>>> upstream;

    public record Sources(
            RevisionCache revisions,
            AgentStore agents,
            FleetRenderer renderer,
            RolloutStore rollouts,
            RenderedConfigs rendered) {}

    private record Earlier(FleetSource source, List<Declaration> declarations, boolean isGood) {}

    public DeclarationHistory(
            Sources sources,
            Snapshot active,
            String fleet,
            Predicate<FleetRevisions.Entry> isEarlier) {
        this.sources = sources;
        history = sources.revisions().before(active).readingOnce();
        own = sources.revisions().of(active, fleet);
        earlier =
                own.entries().reversed().stream()
                        .filter(isEarlier)
                        .<Supplier<Optional<Earlier>>>map(entry -> new Lazy<>(() -> read(entry)))
                        .toList();
        upstream =
                active.fleet(fleet).flatMap(each -> each.updates().after()).stream()
                        .flatMap(after -> after.fleets().stream())
                        .map(name -> revisionsOf(sources.revisions().of(active, name)))
                        .toList();
    }

    /** This fleet's source and declarations in each revision that the other fleet has had. */
    private List<Supplier<Optional<Earlier>>> revisionsOf(FleetRevisions other) {
        return other.entries().reversed().stream()
                .<Supplier<Optional<Earlier>>>map(entry ->
                        new Lazy<>(() ->
                                history.source(entry.revision(), own.fleet())
                                        .map(source ->
                                                new Earlier(
                                                        source,
                                                        source.revision()
                                                                .declarations(
                                                                        source.fleet().name()),
                                                        other.isKnownGood(entry)))))
                .toList();
    }

    private Optional<Earlier> read(FleetRevisions.Entry entry) {
        return history.source(entry.revision(), entry.declaredAs())
                .map(source ->
                        new Earlier(
                                source,
                                entry.rollout()
                                        .map(RolloutId::new)
                                        .flatMap(sources.rollouts()::declarations)
                                        .map(RolloutDeclarations::all)
                                        .orElseGet(() ->
                                                source.revision()
                                                        .declarations(source.fleet().name())),
                                own.isKnownGood(entry)));
    }

    /** Those in the files of a revision, under the name that the fleet has there. */
    List<Declaration> declaredIn(String revision) {
        return history.source(revision, own.nameIn(revision), own.fleet())
                .map(source -> source.revision().declarations(source.fleet().name()))
                .orElse(List.of());
    }

    boolean endsWithDeclarations() {
        return !earlier.isEmpty()
                && earlier.getFirst()
                        .get()
                        .filter(each -> !each.declarations().isEmpty())
                        .isPresent();
    }

    /** It may render every kept revision, so callers ask only about a change that would pause. */
    public Undo undo(ConfigChange change, Agent agent) {
        return UndoRule.of(change, renderedFor(agent), upstreamFor(agent));
    }

    public List<List<Supplier<RenderedRevision>>> upstreamFor(Agent agent) {
        return upstream.stream().map(each -> rendered(each, agent)).toList();
    }

    public List<Supplier<RenderedRevision>> renderedFor(Agent agent) {
        return rendered(earlier, agent);
    }

    private List<Supplier<RenderedRevision>> rendered(
            List<Supplier<Optional<Earlier>>> revisions, Agent agent) {
        return revisions.stream()
                .<Supplier<RenderedRevision>>map(revision ->
                        new Lazy<>(() ->
                                revision.get()
                                        .map(each ->
                                                RenderedRevision.of(
                                                        sources.renderer()
                                                                .render(each.source(), agent),
                                                        each.declarations(),
                                                        each.isGood()))
                                        .orElse(RenderedRevision.MISSING)))
                .toList();
    }
}
