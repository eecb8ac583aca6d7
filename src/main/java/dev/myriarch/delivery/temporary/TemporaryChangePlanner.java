package dev.myriarch.delivery.temporary;

import dev.myriarch.delivery.temporary.TemporaryChange.Terms;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.AgentFleet;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.collector.RestartCost;
import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.platform.domain.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says whether a temporary change can start, and what it costs. Changes nothing. */
public record TemporaryChangePlanner(AgentStore agents, RestartGuard guard) {
    static final int MAX_CONCURRENT = 20;
    private static final int MAX_ONE_IN = 1_000_000;

    /** Older collectors have other settings for the filter and for their own log. */
    private static final SemanticVersion OLDEST = SemanticVersion.parse("0.149.0").orElseThrow();

    private static final String RESTARTS =
            "the collector restarts twice, at the start and at the end; each time its receivers are"
                    + " closed for some seconds, and what waits in its memory is sent only if the"
                    + " backend accepts it at once";

    private static final String DEBUG_LOG =
            "the debug log can contain unmasked records; the collector also writes it on the host or"
                    + " to its pod's log, so whatever collects those logs gets them too; the"
                    + " level stays debug until the server has restarted the collector";

    /**
     * @param oneIn empty to choose it from the pipeline's rate
     * @param force start although the restart discards a backlog
     */
    public record Request(
            Probe probe,
            Duration duration,
            int maxRecords,
            Optional<Integer> oneIn,
            boolean force,
            String reason) {}

    /**
     * @param config present unless the agent has none that the server could extend
     */
    public record Plan(
            Terms terms,
            Optional<Obstacle> obstacle,
            List<String> warnings,
            Optional<TemporaryConfig> config) {}

    public Plan plan(Snapshot snapshot, Agent agent, Role role, Request request, Instant now) {
        Probe probe = request.probe();
        Optional<ConfigHash> base = agent.assignment().desired();
        Optional<TemporaryConfig> config = base.flatMap(hash -> config(agent, hash));
        Instant endsAt = now.plus(request.duration());
        String url = otlpUrl(snapshot, RestartGuard.selfTelemetry(snapshot, agent));
        Optional<Obstacle> obstacle =
                unsupported(agent)
                        .or(() -> forbidden(snapshot, agent, role, probe))
                        .or(() -> busy(agent))
                        .or(() ->
                                config.isEmpty() ? unreadable() : config.get().obstacle(probe, url))
                        .or(() -> unprocessed(snapshot, agent, role, probe, config.orElseThrow()))
                        .or(() -> guard.freeze(snapshot, agent, now))
                        .or(() -> guard.freeze(snapshot, agent, endsAt).map(Obstacle::atTheEnd))
                        .or(() -> guard.obstacle(snapshot, agent, base.orElseThrow(), now));
        List<String> warnings = new ArrayList<>(List.of(RESTARTS));
        config.ifPresent(each ->
                RestartCost.of(each.base(), each.base())
                        .forEach(cost -> warnings.add(cost.message())));
        if (probe instanceof Probe.DebugLog) {
            warnings.add(DEBUG_LOG);
        }
        if (request.force() && obstacle.filter(Obstacle::isForceable).isPresent()) {
            warnings.add(obstacle.get().reason());
            obstacle = Optional.empty();
        }
        int oneIn =
                request.oneIn().or(() -> config.map(each -> oneIn(agent, each, request))).orElse(1);
        return new Plan(
                new Terms(probe, request.maxRecords(), oneIn, now, endsAt),
                obstacle,
                List.copyOf(warnings),
                config);
    }

    static String otlpUrl(Snapshot snapshot, Optional<SelfTelemetry> settings) {
        return settings.flatMap(SelfTelemetry::endpoint)
                .orElseGet(() -> SelfTelemetry.endpointAt(snapshot.publicUrl()));
    }

    private static Optional<Obstacle> unsupported(Agent agent) {
        if (SemanticVersion.parse(agent.description().version())
                .filter(version -> version.compareTo(OLDEST) < 0)
                .isPresent()) {
            return Optional.of(
                    new Obstacle(
                            "not_supported", "this needs collector %s or newer".formatted(OLDEST)));
        }
        return agent.kind() == AgentKind.COLLECTOR
                ? Optional.empty()
                : Optional.of(
                        new Obstacle(
                                "not_supported",
                                "this needs a collector whose supervisor accepts configurations; the agent's kind is "
                                        + agent.kind().text()));
    }

    /** What the active revision says, even in a pinned fleet: a withdrawal must apply at once. */
    static Optional<Obstacle> forbidden(Snapshot snapshot, Agent agent, Role role, Probe probe) {
        Optional<Fleet> fleet = AgentFleet.of(snapshot, agent);
        if (fleet.isEmpty()) {
            return Optional.of(new Obstacle("not_allowed", "the agent is in no fleet"));
        }
        Fleet.TemporaryChanges allowed = fleet.get().temporaryChanges();
        Map.Entry<String, Boolean> field =
                switch (probe) {
                    case Probe.Tap tap when tap.isBeforeProcessors() ->
                            Map.entry("tapBeforeProcessors", allowed.tapBeforeProcessors());
                    case Probe.Tap _ -> Map.entry("tap", allowed.tap());
                    case Probe.DebugLog _ -> Map.entry("debugLog", allowed.debugLog());
                };
        String name = fleet.get().name();
        if (!field.getValue()) {
            return Optional.of(
                    new Obstacle(
                            "not_allowed",
                            "the fleet %s does not allow this; set spec.temporaryChanges.%s: true in Git"
                                    .formatted(name, field.getKey())));
        }
        return role.compareTo(allowed.role()) >= 0
                ? Optional.empty()
                : Optional.of(
                        new Obstacle(
                                Obstacle.ROLE,
                                "the fleet %s allows this for administrators only; set spec.temporaryChanges.role: operator in Git"
                                        .formatted(name)));
    }

    /**
     * A team writes its fleet's {@code temporaryChanges}, so those cannot lift a boundary's rule.
     */
    private static Optional<Obstacle> unprocessed(
            Snapshot snapshot, Agent agent, Role role, Probe probe, TemporaryConfig config) {
        return AgentFleet.of(snapshot, agent)
                .map(snapshot::requiredProcessors)
                .orElse(List.of())
                .stream()
                .filter(required -> role != Role.ADMIN && config.bypasses(probe, required))
                .findFirst()
                .map(required ->
                        new Obstacle(
                                Obstacle.ROLE,
                                "this can show data that has not passed the processor %s, which boundary %s requires; tap after that processor, or ask an administrator"
                                        .formatted(required.id(), required.boundary())));
    }

    private Optional<Obstacle> busy(Agent agent) {
        if (agent.upkeep().temporaryChange().isPresent()) {
            return Optional.of(Obstacle.OCCUPIED);
        }
        if (agent.keepsConfig()) {
            return Optional.of(
                    new Obstacle(
                            "not_applied",
                            "the agent keeps its configuration after a restore; try again when a new commit has rolled out"));
        }
        boolean isApplied =
                agent.reported()
                        .remoteConfig()
                        .filter(status -> status.status() == RemoteConfigStatus.APPLIED)
                        .flatMap(status -> status.hash())
                        .filter(hash -> agent.assignment().desired().equals(Optional.of(hash)))
                        .isPresent();
        if (!isApplied) {
            return Optional.of(
                    new Obstacle(
                            "not_applied",
                            "the agent has not applied its desired configuration; try again when it has"));
        }
        return guard.changes().countNotEnded() >= MAX_CONCURRENT
                ? Optional.of(Obstacle.TOO_MANY)
                : Optional.empty();
    }

    private static Optional<Obstacle> unreadable() {
        return Optional.of(
                new Obstacle("not_supported", "the agent's configuration is too large to extend"));
    }

    private Optional<TemporaryConfig> config(Agent agent, ConfigHash base) {
        ComponentSet components =
                new ComponentSet(
                        agent.reported()
                                .components()
                                .flatMap(reported -> agents.components(reported.set()))
                                .orElse(Map.of()));
        return guard.rendered()
                .find(base)
                .flatMap(TemporaryChangePlanner::parse)
                .map(tree -> new TemporaryConfig(tree, components));
    }

    private static Optional<Value> parse(byte[] text) {
        try {
            return YamlReader.read(text, YamlLimits.defaults()).stream()
                    .findFirst()
                    .map(document -> document.toValue());
        } catch (YamlException beyondLimits) {
            return Optional.empty();
        }
    }

    /** Spreads the sample over the duration, so that a source that sends in bursts is in it. */
    private int oneIn(Agent agent, TemporaryConfig config, Request request) {
        if (!(request.probe() instanceof Probe.Tap tap)) {
            return 1;
        }
        double rate = TapRate.of(config.base(), FlowHistory.current(guard.history(agent)), tap);
        double expected = rate * request.duration().toSeconds();
        return Math.clamp((long) Math.ceil(expected / request.maxRecords()), 1, MAX_ONE_IN);
    }
}
