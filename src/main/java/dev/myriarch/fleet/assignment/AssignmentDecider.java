package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Which fleet and which configuration an agent gets. Pure. */
public final class AssignmentDecider {
    private AssignmentDecider() {}

    /** How the evaluation of an agent went. */
    public enum Result {
        /** It has a fleet and a configuration. */
        ASSIGNED,
        /** No fleet selects it, or it is of a kind that none can. */
        UNASSIGNED,
        /** Several fleets select it with the same priority. */
        AMBIGUOUS,
        /** A Bridge whose configuration is not ours to give. */
        BRIDGE_LOCKED,
        /** Its configuration cannot be rendered. */
        RENDER_ERROR
    }

    /**
     * @param renderings what has to be stored before the change is
     * @param withheld why an agent that enters a fleet is not offered its assigned configuration;
     *     empty when it is
     */
    public record Decision(
            Result result,
            AssignmentChange change,
            List<RenderedConfig> renderings,
            String withheld) {
        public Decision {
            renderings = List.copyOf(renderings);
        }

        Decision(Result result, AssignmentChange change) {
            this(result, change, List.of(), "");
        }
    }

    /**
     * @param components what the agent's collector contains, when it is known
     * @param versions the target version of a fleet, which Git alone does not know
     * @param history asked about pins, and about an agent that enters a fleet
     * @param masking asked about an agent that enters a fleet with another configuration
     */
    public static Decision decide(
            Agent agent,
            Optional<ComponentSet> components,
            Function<Fleet, Optional<SemanticVersion>> versions,
            AssignmentHistory history,
            MaskingComparer masking) {
        Snapshot snapshot = history.evaluated();
        AgentFacts facts = AgentFacts.of(snapshot, agent);
        Map<String, String> labels = snapshot.secrets().redactStoredLabels(facts.labels());
        Outcome unassigned = Outcome.unassigned(agent.assignment(), labels);
        if (!facts.isAssignable()) {
            return unassigned.decision(Result.UNASSIGNED, "");
        }
        return switch (snapshot.match(facts.view())) {
            case FleetMatcher.Match.Unassigned _ -> unassigned.decision(Result.UNASSIGNED, "");
            case FleetMatcher.Match.Ambiguous ambiguous ->
                    unassigned.decision(Result.AMBIGUOUS, ambiguous.message());
            case FleetMatcher.Match.Member(Fleet fleet) -> {
                Optional<String> lock = facts.lock(fleet);
                yield lock.isPresent()
                        ? locked(labels, fleet, lock.get())
                        : member(
                                new Membership(
                                        snapshot, fleet, agent, labels, versions.apply(fleet)),
                                facts.context(components),
                                new JoiningAgent(fleet, agent, components, history),
                                masking);
            }
        };
    }

    private record Outcome(Assignment before, Map<String, String> labels) {
        static Outcome unassigned(Assignment before, Map<String, String> labels) {
            return new Outcome(before, labels);
        }

        /** The agent keeps its offered configuration. */
        Decision decision(Result result, String error) {
            AssignmentChange change =
                    new AssignmentChange(
                            labels,
                            Optional.empty(),
                            Optional.empty(),
                            before.desired(),
                            before.desiredFleet(),
                            Optional.empty(),
                            error);
            return new Decision(result, change);
        }
    }

    /** A locked Bridge is a member, and is offered nothing. */
    private static Decision locked(Map<String, String> labels, Fleet fleet, String reason) {
        AssignmentChange change =
                new AssignmentChange(
                        labels,
                        Optional.of(fleet.name()),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        reason);
        return new Decision(Result.BRIDGE_LOCKED, change);
    }

    private record Membership(
            Snapshot snapshot,
            Fleet fleet,
            Agent agent,
            Map<String, String> labels,
            Optional<SemanticVersion> version) {
        /** A version is no matter of a Bridge. */
        Optional<String> targetVersion() {
            return agent.kind() == AgentKind.BRIDGE
                    ? Optional.empty()
                    : version.map(SemanticVersion::toString);
        }

        /** The agent keeps the configuration that it was offered before. */
        AssignmentChange keeps(Optional<ConfigHash> assigned, String error) {
            Assignment before = agent.assignment();
            return new AssignmentChange(
                    labels,
                    Optional.of(fleet.name()),
                    assigned,
                    before.desired(),
                    before.desiredFleet(),
                    targetVersion(),
                    error);
        }
    }

    /** A pinned fleet never falls back to the evaluated revision, which has the reverted change. */
    private static Decision member(
            Membership member,
            RenderRequest.AgentContext context,
            JoiningAgent joining,
            MaskingComparer masking) {
        Optional<String> pinned =
                joining.history()
                        .pin(member.fleet().name())
                        .map(pin ->
                                "the fleet is pinned to revision "
                                        + ShortRevision.of(pin.revision()));
        Optional<FleetSource> found = joining.history().assigned(member.fleet());
        if (found.isEmpty()) {
            return pinned.map(pin -> failed(member, pin + ", which the server cannot read"))
                    .orElseGet(() -> unpromoted(member));
        }
        FleetSource source = found.get();
        RenderResult result =
                pinned.isPresent()
                                || !source.revision()
                                        .revision()
                                        .equals(member.snapshot().revision())
                        ? source.render(member.agent(), joining.components())
                        : member.snapshot().render(member.fleet(), context);
        return switch (result) {
            case RenderResult.Failed failed ->
                    failed(
                            member,
                            failed.summary()
                                    + pinned.or(() -> following(member))
                                            .map("; "::concat)
                                            .orElse(""));
            case RenderResult.Rendered rendered ->
                    assigned(
                            member,
                            source,
                            RenderedConfig.of(
                                    rendered, source.fleet(), source.revision().revision()),
                            joining,
                            masking);
        };
    }

    private static Optional<String> following(Membership member) {
        return Optional.of(member.snapshot().revisionOf(member.fleet().name()))
                .filter(revision ->
                        !revision.isEmpty() && !revision.equals(member.snapshot().revision()))
                .map(revision ->
                        "the fleet follows its promoted revision " + ShortRevision.of(revision));
    }

    /**
     * The evaluated revision may have a change that has not soaked, so the agent keeps what it has.
     */
    private static Decision unpromoted(Membership member) {
        Assignment before = member.agent().assignment();
        boolean isMember = before.fleet().equals(Optional.of(member.fleet().name()));
        return following(member)
                .map(text -> failed(member, text + ", which the server cannot read"))
                .orElseGet(() ->
                        new Decision(
                                Result.ASSIGNED,
                                member.keeps(before.assigned().filter(_ -> isMember), "")));
    }

    private static Decision failed(Membership member, String error) {
        return new Decision(
                Result.RENDER_ERROR, member.keeps(member.agent().assignment().assigned(), error));
    }

    /**
     * A member's configuration changes by rollout. An agent is still entering while its offered
     * configuration belongs to another fleet, even if errors came in between.
     */
    private static Decision assigned(
            Membership member,
            FleetSource source,
            RenderedConfig rendered,
            JoiningAgent joining,
            MaskingComparer masking) {
        Optional<String> fleet = Optional.of(member.fleet().name());
        Optional<ConfigHash> assigned = Optional.of(rendered.hash());
        JoiningAgent.Offer offer =
                member.agent().assignment().desiredFleet().equals(fleet)
                        ? joining.correction(source, rendered.hash())
                        : joining.offer(rendered, masking);
        return new Decision(
                Result.ASSIGNED,
                offer.hash().isEmpty()
                        ? member.keeps(assigned, "")
                        : new AssignmentChange(
                                member.labels(),
                                fleet,
                                assigned,
                                offer.hash(),
                                member.targetVersion(),
                                ""),
                Stream.concat(Stream.of(rendered), offer.rendering().stream()).toList(),
                offer.reason());
    }
}
