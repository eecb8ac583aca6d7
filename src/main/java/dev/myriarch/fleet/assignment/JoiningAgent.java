package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.assignment.RevisionChoice.Membership;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.ContentSections;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An agent in its fleet. Finds its {@link RevisionChoice}, and the configuration that follows from
 * it when the agent joins. Pure.
 *
 * @param components what the agent's collector contains, when it is known
 */
record JoiningAgent(
        Fleet fleet, Agent agent, Optional<ComponentSet> components, AssignmentHistory history) {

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

    /** For an agent that has been evaluated. */
    RevisionChoice choice() {
        Optional<ConfigHash> desired = agent.assignment().desired();
        if (desired.isPresent() && desired.equals(agent.assignment().assigned())) {
            return choice(Membership.CURRENT);
        }
        boolean hasGood =
                desired.isPresent()
                        && origin().good()
                                .flatMap(history::source)
                                .filter(good -> good.renders(desired.get(), agent, components))
                                .isPresent();
        return choice(hasGood ? Membership.ON_LAST_GOOD : Membership.BEHIND);
    }

    private RevisionChoice choice(Membership membership) {
        Snapshot active = history.evaluated();
        FleetRevisions origin = origin();
        RevisionChoice choice =
                RevisionChoice.of(
                        active.revision(),
                        active.joining(fleet),
                        membership,
                        history.of(fleet.name()),
                        origin);
        RevisionStore.State state = history.state().get();
        if (state.paused().contains(fleet.name()) || state.paused().contains(origin.fleet())) {
            String why = "the rollout of a change to fleet %s is paused".formatted(fleet.name());
            choice = choice.withholding(why, membership, origin);
        } else if (state.isHeld(fleet.name()) || state.isHeld(origin.fleet())) {
            String why = "a change to fleet %s is held".formatted(fleet.name());
            choice = choice.withholding(why, membership, origin);
        }
        return choice.source() == RevisionChoice.Source.ACTIVE
                        && active.promoted(fleet.name()).isPresent()
                ? new RevisionChoice(
                        choice.source(),
                        Optional.of(active.revisionOf(fleet.name())),
                        "fleet %s follows its promoted revision".formatted(fleet.name()))
                : choice;
    }

    /**
     * For an agent that has no configuration of this fleet. A move that loses masking waits for a
     * rollout, which asks for consent.
     */
    Offer offer(RenderedConfig assigned, MaskingComparer masking) {
        Offer offer = offer(assigned.hash());
        Optional<ConfigHash> had = agent.assignment().desired();
        if (had.isEmpty() || offer.hash().isEmpty()) {
            return offer;
        }
        ConfigHash next = offer.hash().get();
        boolean loses =
                offer.rendering()
                        .or(() -> Optional.of(assigned).filter(each -> each.hash().equals(next)))
                        .map(each -> masking.between(had.get(), each))
                        .orElseGet(() -> masking.between(had.get(), next))
                        .loses();
        return loses
                ? waits("the move to fleet %s loses or alters masking".formatted(fleet.name()))
                : offer;
    }

    private Offer offer(ConfigHash assigned) {
        if (agent.assignment().desired().equals(Optional.of(assigned))) {
            return Offer.of(assigned);
        }
        RevisionChoice choice = choice(arrival());
        return switch (choice.source()) {
            case ACTIVE, PINNED -> Offer.of(assigned);
            case LAST_GOOD -> lastGood(origin(), assigned, choice);
            case NONE -> waits(choice.why());
        };
    }

    /**
     * For an agent that has a configuration of this fleet. That may have generated pipelines which
     * its collector cannot start, if it was rendered before the agent reported its components, or
     * before a rollback to another build. It gets the same revision without them.
     *
     * @param source what {@code assigned} was rendered from
     */
    Offer correction(FleetSource source, ConfigHash assigned) {
        // The content counters need every component that other generated pipelines need.
        boolean lacksComponent = !components.map(ContentSections::canRunWith).orElse(true);
        Optional<ConfigHash> desired =
                agent.assignment()
                        .desired()
                        .filter(hash -> lacksComponent && !hash.equals(assigned));
        return desired.flatMap(hash ->
                        renderedAgain(source, hash)
                                .or(() ->
                                        goodSource(origin())
                                                .flatMap(good -> renderedAgain(good, hash))))
                .map(each -> new Offer(Optional.of(each.hash()), Optional.of(each), ""))
                .orElse(Offer.none(""));
    }

    /** Empty unless the source renders {@code desired} only while the components are unknown. */
    private Optional<RenderedConfig> renderedAgain(FleetSource source, ConfigHash desired) {
        return source.renders(desired, agent, Optional.empty())
                        && source.render(agent, components) instanceof RenderResult.Rendered again
                        && !again.hash().equals(desired)
                ? Optional.of(
                        RenderedConfig.of(again, source.fleet(), source.revision().revision()))
                : Optional.empty();
    }

    private Optional<FleetSource> goodSource(FleetRevisions origin) {
        return origin.pin()
                .map(history::pinned)
                .orElseGet(() -> origin.good().flatMap(history::source));
    }

    private Membership arrival() {
        Assignment before = agent.assignment();
        boolean hasJoined =
                before.fleet().equals(Optional.of(fleet.name())) && before.assigned().isPresent();
        if (before.desired().isPresent()) {
            if (hasJoined) {
                return Membership.BEHIND;
            }
            Optional<String> replaced =
                    Optional.of(origin().fleet()).filter(name -> !name.equals(fleet.name()));
            boolean isDuringChange =
                    Stream.of(before.fleet(), before.desiredFleet(), replaced)
                            .flatMap(Optional::stream)
                            .map(history::of)
                            .anyMatch(each ->
                                    each.pin().isPresent()
                                            || !each.isAtRest()
                                            || history.state().get().isHeld(each.fleet()));
            return isDuringChange ? Membership.MOVED_DURING_CHANGE : Membership.MOVED;
        }
        if (hasJoined) {
            return Membership.WAITING;
        }
        return agent.createdAt().isBefore(history.state().get().appliedAt())
                ? Membership.MOVED
                : Membership.NEW;
    }

    private Offer waits(String why) {
        return Offer.none(
                RevisionChoice.none(why).message(agent.assignment().desired().isPresent()));
    }

    private Offer lastGood(FleetRevisions origin, ConfigHash assigned, RevisionChoice choice) {
        if (choice.revision().equals(Optional.of(history.evaluated().revisionOf(fleet.name())))) {
            return Offer.of(assigned);
        }
        Optional<FleetSource> good = goodSource(origin);
        if (good.isEmpty()) {
            return withoutRevision(origin, assigned, choice.why());
        }
        String revision = good.get().revision().revision();
        return switch (good.get().render(agent, components)) {
            case RenderResult.Failed failed ->
                    waits(
                            "%s, and %s does not render for this agent (%s)"
                                    .formatted(
                                            choice.why(),
                                            choice.lastRevision(ShortRevision.of(revision)),
                                            failed.summary()));
            case RenderResult.Rendered rendered when rendered.hash().equals(assigned) ->
                    Offer.of(assigned);
            case RenderResult.Rendered rendered ->
                    new Offer(
                            Optional.of(rendered.hash()),
                            Optional.of(RenderedConfig.of(rendered, good.get().fleet(), revision)),
                            choice.message(true));
        };
    }

    /** Without files, as after an upgrade, the rollout still knows what equal agents ran. */
    private Offer withoutRevision(FleetRevisions origin, ConfigHash assigned, String why) {
        String reason =
                why + ", so the agent gets what its fleet ran before until a rollout reaches it";
        return Stream.concat(
                        origin.stopped().stream(),
                        origin.afterLastGood().reversed().stream().limit(1))
                .flatMap(entry -> entry.rollout().stream())
                .flatMap(rollout ->
                        Stream.ofNullable(history.replaced().apply(rollout).get(assigned)))
                .findFirst()
                .map(hash -> new Offer(Optional.of(hash), Optional.empty(), reason))
                .orElseGet(() -> waits(why + ", and the fleet has no good revision"));
    }

    /**
     * The fleet, or the deleted or split one whose place it takes. The leader passes its revisions
     * on only after the commit, and only those of one fleet where several were merged.
     */
    private FleetRevisions origin() {
        FleetRevisions own = history.of(fleet.name());
        if (own.hasOwnGood() || own.isReverted() || selected(own)) {
            return own;
        }
        Predicate<Pin> maySplit = pin -> !history.restoresBeside(pin, fleet.name());
        Predicate<String> isReplaced =
                name ->
                        history.evaluated().fleet(name).isEmpty()
                                || (own.entries().isEmpty()
                                        && history.pin(name).filter(maySplit).isPresent());
        return history.state().get().fleets().keySet().stream()
                .filter(isReplaced)
                .sorted()
                .map(history::of)
                .filter(each -> passesPinOn(each) || selected(each))
                .min(Comparator.comparing(each -> !passesPinOn(each)))
                .orElse(own);
    }

    /** This fleet is about to inherit the pin, whichever fleet the agent comes from. */
    private boolean passesPinOn(FleetRevisions deleted) {
        return deleted.pin()
                .flatMap(history::lastDeclared)
                .filter(then -> then.fleet().match().selector().equals(fleet.match().selector()))
                .isPresent();
    }

    private boolean selected(FleetRevisions deleted) {
        Optional<Pin> pin = deleted.pin();
        return Stream.of(
                        pin.flatMap(history::lastDeclared),
                        pin.flatMap(history::pinned),
                        deleted.good()
                                .flatMap(history::source)
                                .or(() -> deleted.stopped().flatMap(history::source)))
                .flatMap(Optional::stream)
                .anyMatch(then -> then.selects(agent));
    }
}
