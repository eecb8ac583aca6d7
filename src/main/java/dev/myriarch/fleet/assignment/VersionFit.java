package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderRequest.AgentContext;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.IssueCode;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Whether the configurations of agents fit another release of their collectors, by the descriptions
 * of both. Thread-safe.
 */
public final class VersionFit {
    private static final String VERSION = "service.version";

    private final AgentStore agents;

    public VersionFit(AgentStore agents) {
        this.agents = agents;
    }

    /**
     * @param issues what the other release refuses and the present one takes, with file and line
     * @param oneWay what the present release refuses and the other one takes: a rollback would
     *     leave agents with it
     * @param unchecked components that nothing describes there, such as {@code receiver snmp}
     */
    public record Fit(List<String> issues, List<String> oneWay, List<String> unchecked) {
        public Fit {
            issues = List.copyOf(issues);
            oneWay = List.copyOf(oneWay);
            unchecked = List.copyOf(unchecked);
        }
    }

    /** The findings so far. */
    private record Found(Set<String> issues, Set<String> oneWay, Set<String> unchecked) {}

    private record Target(String version, Optional<ComponentSet> components) {}

    /** Agents with the same configuration and release, of which one is enough. */
    private record Group(ConfigHash config, String version) {}

    /**
     * @param version without v
     * @param components of the other release, if they are known
     */
    public Fit check(
            FleetSource source,
            List<AgentId> members,
            String version,
            Optional<ComponentSet> components) {
        Found found = new Found(new LinkedHashSet<>(), new LinkedHashSet<>(), new TreeSet<>());
        Set<Group> known = new HashSet<>();
        AgentScan.each(
                agents,
                members,
                agent -> {
                    Optional<Group> group =
                            agent.assignment()
                                    .assigned()
                                    .map(hash -> new Group(hash, agent.description().version()));
                    if (group.filter(known::add).isPresent()) {
                        check(source, agent, new Target(version, components), found);
                    }
                });
        return new Fit(
                List.copyOf(found.issues()),
                List.copyOf(found.oneWay()),
                List.copyOf(found.unchecked()));
    }

    /** Whether one of the agents reports an effective configuration that contains this text. */
    public boolean anyReports(List<AgentId> members, String text) {
        Set<ConfigHash> configs = new HashSet<>();
        AgentScan.each(
                agents,
                members,
                agent -> agent.reported().effectiveConfig().ifPresent(configs::add));
        return configs.stream()
                .map(agents::effectiveConfig)
                .flatMap(Optional::stream)
                .anyMatch(
                        config -> new String(config.body(), StandardCharsets.UTF_8).contains(text));
    }

    private void check(FleetSource source, Agent agent, Target target, Found found) {
        String version = target.version();
        // Without its components, so that one that both releases lack counts against the new one.
        AgentContext now = source.context(agent, Optional.empty());
        Map<String, String> attributes = new HashMap<>(now.attributes());
        attributes.put(VERSION, version);
        AgentContext then =
                new AgentContext(
                        now.id(),
                        attributes,
                        now.parameters(),
                        target.components(),
                        Optional.of(version));
        RenderResult before = source.revision().render(source.fleet(), now);
        RenderResult after = source.revision().render(source.fleet(), then);
        if (after instanceof RenderResult.Rendered rendered) {
            found.unchecked().addAll(rendered.unchecked());
        }
        found.issues().addAll(news(before, after));
        found.oneWay().addAll(news(after, before));
        RenderResult present = source.render(agent, new ComponentSets(agents).of(agent));
        contentCounters(present, after).ifPresent(found.issues()::add);
        // Without a list of components, the renderer assumes that the counters can run.
        contentCounters(after, present)
                .filter(_ -> target.components().isPresent())
                .ifPresent(found.oneWay()::add);
    }

    /**
     * The renderer leaves the content counters out for a collector that cannot run them, so {@link
     * #news} finds nothing. But the other release starts with the present configuration.
     */
    static Optional<String> contentCounters(RenderResult present, RenderResult other) {
        return present instanceof RenderResult.Rendered now
                        && other instanceof RenderResult.Rendered then
                        && ContentBranch.isIn(FleetRenderer.tree(now))
                        && !ContentBranch.isIn(FleetRenderer.tree(then))
                ? Optional.of(
                        "the configuration has content counters, which need a collector with self-telemetry,"
                                + " the connector forward, the processor filter and the exporter nop;"
                                + " remove selfTelemetry.contents from the fleet, or use such a collector")
                : Optional.empty();
    }

    /**
     * What speaks against the second result and not against the first. A finding that holds nothing
     * counts on neither side: an agent runs with a custom component although it gets a remark.
     */
    static List<String> news(RenderResult first, RenderResult second) {
        return findings(first, second).stream()
                .filter(finding -> finding.hold() != Finding.Hold.NONE)
                .filter(finding -> finding.code() != IssueCode.DEPRECATED_COMPONENT)
                .filter(finding -> finding.code() != IssueCode.SELF_TELEMETRY_SKIPPED)
                .filter(finding ->
                        all(first).stream()
                                .filter(each -> each.hold() != Finding.Hold.NONE)
                                .noneMatch(each ->
                                        each.code() == finding.code()
                                                && each.origin().equals(finding.origin())))
                .map(VersionFit::text)
                .toList();
    }

    /** A warning is news only where both releases are described equally well. */
    private static List<Finding> findings(RenderResult before, RenderResult after) {
        return switch (after) {
            case RenderResult.Failed failed ->
                    failed.findings().stream().filter(Finding::isError).toList();
            case RenderResult.Rendered rendered ->
                    before instanceof RenderResult.Rendered present
                                    && present.unchecked().equals(rendered.unchecked())
                            ? rendered.warnings()
                            : List.of();
        };
    }

    private static List<Finding> all(RenderResult result) {
        return switch (result) {
            case RenderResult.Failed failed -> failed.findings();
            case RenderResult.Rendered rendered -> rendered.warnings();
        };
    }

    static String text(Finding finding) {
        return "%s (%s:%d)"
                .formatted(finding.message(), finding.origin().file(), finding.origin().line());
    }
}
