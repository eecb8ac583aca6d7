package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.AgentView.Health;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ReportedFields;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.InventoryAgents;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * An agent in the model of the database.
 *
 * @param offer counts what it was offered; a failure counts for the offer that it answers
 * @param desiredFleet the fleet that its desired configuration was rendered for
 */
record AgentRow(TestAgent agent, int offer, Optional<String> desiredFleet, Enrollment enrollment) {
    private static final long ALL_CAPABILITIES = 0xffff;

    /** What selectors and the inventory match, and when the agent first connected. */
    record Enrollment(String team, int rack, Instant at) {}

    /** Before its first evaluation. */
    static AgentRow enrolled(TestAgent agent, Enrollment enrollment) {
        return new AgentRow(
                agent.with(
                        new AgentView.Wanted(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                "",
                                AgentView.Restore.NONE)),
                0,
                Optional.empty(),
                enrollment);
    }

    AgentRow inTeam(String team) {
        return new AgentRow(
                agent,
                offer,
                desiredFleet,
                new Enrollment(team, enrollment.rack(), enrollment.at()));
    }

    AgentRow after(AssignmentChange change) {
        AgentRow next =
                with(
                        agent.in(change.fleet().orElseThrow())
                                .assigned(change.assigned().orElseThrow()));
        return change.desired().equals(desired())
                ? new AgentRow(next.agent, offer, change.desiredFleet(), enrollment)
                : next.offered(change.desired().orElseThrow());
    }

    /** As the inventory of agents returns it. */
    Agent toAgent() {
        Map<String, String> attributes =
                Map.of(
                        "team",
                        enrollment.team(),
                        "rack",
                        "r" + enrollment.rack(),
                        "group",
                        "backend" + group());
        AgentView.Wanted wanted = view().wanted();
        Assignment assignment =
                new Assignment(
                        view().fleet().filter(_ -> wanted.assigned().isPresent()),
                        wanted.assigned(),
                        desired(),
                        wanted.failed(),
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        "",
                        new Assignment.Offer(desiredFleet, Optional.empty()));
        Agent bare = InventoryAgents.online(id(), AgentKind.COLLECTOR, attributes, assignment);
        return new Agent(
                id(),
                bare.kind(),
                new Description(Map.of(), attributes, Map.of(), Map.of(), ALL_CAPABILITIES),
                bare.connection(),
                new Reported(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        view().running().config(),
                        Optional.empty(),
                        ReportedFields.NONE),
                assignment,
                bare.credential(),
                enrollment.at(),
                bare.upkeep(),
                bare.links());
    }

    int group() {
        return World.number(id()) % FleetSpec.GROUPS;
    }

    boolean isWaiting() {
        return !view().wanted().assigned().equals(desired());
    }

    boolean isAssigned(String hash) {
        return view().wanted().assigned().equals(Optional.of(new ConfigHash(hash)));
    }

    boolean isInSync() {
        return desired().filter(this::runs).isPresent();
    }

    boolean runs(ConfigHash config) {
        return view().running()
                .config()
                .filter(each ->
                        each.status() == RemoteConfigStatus.APPLIED
                                && each.hash().equals(Optional.of(config)))
                .isPresent();
    }

    AgentView view() {
        return agent.view();
    }

    AgentId id() {
        return agent.id();
    }

    Optional<ConfigHash> desired() {
        return view().wanted().desired();
    }

    String hostName() {
        return "host-" + id().uuid().getLeastSignificantBits();
    }

    Map<String, String> attributes() {
        return Map.of("site.id", view().place().site());
    }

    AgentRow with(TestAgent next) {
        return new AgentRow(next, offer, desiredFleet, enrollment);
    }

    AgentRow offered(ConfigHash hash) {
        TestAgent offered = agent.offered(hash);
        boolean isSame = desired().equals(Optional.of(hash));
        return new AgentRow(
                isSame ? offered : offered.unproven(), offer + 1, view().fleet(), enrollment);
    }

    /** What the agent says of a configuration. */
    AgentRow told(ConfigHash hash, RemoteConfigStatus status, int answered, Instant at) {
        boolean isRefusal =
                status == RemoteConfigStatus.FAILED
                        && answered == offer
                        && desired().equals(Optional.of(hash));
        boolean isKnown =
                view().running()
                        .config()
                        .filter(known -> known.status() == status)
                        .filter(known -> known.hash().equals(Optional.of(hash)))
                        .isPresent();
        if (isRefusal) {
            // As in ConfigDecider, a repeated report keeps the time of the first.
            Instant first = isKnown ? view().running().config().orElseThrow().at() : at;
            return with(agent.refuses("unknown exporter", first));
        }
        return isKnown ? this : with(agent.reports(hash, status, "", at));
    }

    /** The same report again is not stored. */
    AgentRow told(Health health) {
        boolean isKnown =
                view().running()
                        .health()
                        .filter(known -> known.healthy() == health.healthy())
                        .filter(known -> known.status().equals(health.status()))
                        .filter(known -> known.error().equals(health.error()))
                        .isPresent();
        if (isKnown) {
            return this;
        }
        Instant at = health.at();
        return with(
                health.healthy()
                        ? agent.healthy(at)
                        : health.error().isEmpty()
                                ? agent.starting(at)
                                : agent.unhealthy(health.error(), at));
    }

    /** For people who look into a run that failed. */
    String summary() {
        return "in %s, %s, offered %s of %s, says %s and %s"
                .formatted(
                        view().fleet().orElse("no fleet"),
                        view().link().online() ? "online" : view().link().cause(),
                        desired().map(ConfigHash::hex).orElse("nothing"),
                        view().wanted().assigned().map(ConfigHash::hex).orElse("nothing"),
                        view().running().config(),
                        view().running().health());
    }
}
