package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An agent that joins a fleet. Finds the configuration that {@link FirstConfig} chooses for it.
 * Pure.
 *
 * @param snapshot the evaluated revision
 * @param components what the agent's collector contains, when it is known
 */
record JoiningAgent(
        Snapshot snapshot,
        Fleet fleet,
        Agent agent,
        Optional<ComponentSet> components,
        AssignmentHistory history) {

    /**
     * @param hash empty when the agent keeps what it has
     * @param rendering present when {@code hash} may not be stored yet
     * @param reason why it is not the assigned configuration; empty when it is
     */
    record Offer(Optional<ConfigHash> hash, Optional<RenderedConfig> rendering, String reason) {
        static Offer of(ConfigHash assigned) {
            return new Offer(Optional.of(assigned), Optional.empty(), "");
        }

        static Offer none(String reason) {
            return new Offer(Optional.empty(), Optional.empty(), reason);
        }
    }

    /** A fleet with the baseline that the agent's configuration comes from. */
    private record Source(String fleet, FleetHistory history) {}

    Offer offer(ConfigHash assigned) {
        Assignment before = agent.assignment();
        if (before.desired().equals(Optional.of(assigned))) {
            return Offer.of(assigned);
        }
        FleetHistory own = history.fleets().getOrDefault(fleet.name(), FleetHistory.NONE);
        Optional<Source> predecessor =
                own.current().good().isEmpty() ? predecessor() : Optional.empty();
        // An agent that was left waiting may be a target of a rollout by now.
        boolean isWaiting =
                before.fleet().equals(Optional.of(fleet.name())) && before.assigned().isPresent();
        boolean isNew =
                !isWaiting
                        && before.desired().isEmpty()
                        && !agent.createdAt().isBefore(history.appliedAt());
        Optional<Baseline> earlier = predecessor.map(source -> source.history().current());
        String why =
                own.current().hasFailure() || earlier.filter(Baseline::hasFailure).isPresent()
                        ? "the rollout of a change to fleet %s failed or was stopped"
                                .formatted(fleet.name())
                        : "the policy of fleet %s has joining: waves".formatted(fleet.name());
        FirstConfig choice = FirstConfig.choose(snapshot.joining(fleet), isNew, own, earlier);
        if (choice != FirstConfig.ROLLOUT && history.pinned(fleet.name()).isPresent()) {
            // An operator has chosen the revision, and the last good one may be the reverted one.
            return Offer.of(assigned);
        }
        Optional<String> renamed =
                predecessor.map(Source::fleet).filter(name -> history.pinned(name).isPresent());
        if (renamed.isPresent()) {
            return Offer.none(
                    "the agent comes from the pinned fleet %s, so %s"
                            .formatted(renamed.get(), waits()));
        }
        return switch (choice) {
            case ASSIGNED -> Offer.of(assigned);
            case ROLLOUT -> Offer.none(why + ", so " + waits());
            case LAST_GOOD ->
                    isWaiting
                            ? Offer.none(why + ", so " + waits())
                            : lastGood(
                                    predecessor.orElse(new Source(fleet.name(), own)),
                                    assigned,
                                    why);
        };
    }

    private String waits() {
        return agent.assignment().desired().isPresent()
                ? "the agent keeps its configuration until a rollout reaches it"
                : "the agent has no configuration until a rollout reaches it";
    }

    private Offer lastGood(Source source, ConfigHash assigned, String why) {
        Optional<String> good = source.history().current().good();
        if (good.equals(Optional.of(snapshot.revision()))) {
            return Offer.of(assigned);
        }
        Optional<Snapshot> revision = good.flatMap(history::revision);
        Optional<Fleet> then = revision.flatMap(found -> found.fleet(source.fleet()));
        if (then.isEmpty()) {
            return withoutRevision(source.history(), assigned, why);
        }
        String name = ShortRevision.of(good.get());
        return switch (render(revision.get(), then.get(), agent, components)) {
            case RenderResult.Failed failed ->
                    Offer.none(
                            "%s, and the last good revision %s does not render for this agent (%s), so %s"
                                    .formatted(why, name, failed.summary(), waits()));
            case RenderResult.Rendered rendered ->
                    rendered.hash().equals(assigned)
                            ? Offer.of(assigned)
                            : new Offer(
                                    Optional.of(rendered.hash()),
                                    Optional.of(
                                            RenderedConfig.of(rendered, then.get(), good.get())),
                                    "%s, so the agent gets the last good revision %s until a rollout reaches it"
                                            .formatted(why, name));
        };
    }

    /** Without files, as after an upgrade, the rollout still knows what equal agents ran. */
    private Offer withoutRevision(FleetHistory source, ConfigHash assigned, String why) {
        return Stream.concat(
                        source.current().stop().map(Baseline.Stop::rollout).stream(),
                        source.outcomes().stream()
                                .filter(Baseline.Outcome::live)
                                .map(Baseline.Outcome::rollout))
                .flatMap(rollout -> history.replacedBy(rollout, assigned).stream())
                .findFirst()
                .map(hash ->
                        new Offer(
                                Optional.of(hash),
                                Optional.empty(),
                                why
                                        + ", so the agent gets what its fleet ran before until a rollout reaches it"))
                .orElseGet(() ->
                        Offer.none(why + ", and the fleet has no good revision, so " + waits()));
    }

    private Optional<Source> predecessor() {
        return history.fleets().entrySet().stream()
                .filter(entry -> snapshot.fleet(entry.getKey()).isEmpty())
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> new Source(entry.getKey(), entry.getValue()))
                .filter(this::selected)
                .findFirst();
    }

    private boolean selected(Source deleted) {
        Baseline baseline = deleted.history().current();
        return baseline.good()
                .flatMap(history::revision)
                .or(() -> baseline.stop().map(Baseline.Stop::revision).flatMap(history::revision))
                .filter(then ->
                        FleetMatcher.match(then.fleets(), AgentFacts.of(then, agent).view())
                                        instanceof FleetMatcher.Match.Member(Fleet member)
                                && member.name().equals(deleted.fleet()))
                .isPresent();
    }

    /** With the inventory of that revision. */
    static RenderResult render(
            Snapshot revision, Fleet fleet, Agent agent, Optional<ComponentSet> components) {
        return revision.render(fleet, AgentFacts.of(revision, agent).context(components));
    }
}
