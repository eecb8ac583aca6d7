package dev.myriarch.fleet.agent.api;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.Connection;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.platform.gen.AgentAssignmentDto;
import dev.myriarch.platform.gen.AgentConnectionDto;
import dev.myriarch.platform.gen.AgentDto;
import dev.myriarch.platform.gen.AgentHealthDto;
import dev.myriarch.platform.gen.PackageStatusDto;
import dev.myriarch.platform.gen.PackageStatusesDto;
import dev.myriarch.platform.gen.RemoteConfigStateDto;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Turns what agents reported, and what is assigned to them, into bodies of the API. */
final class ReportedBodies {
    private ReportedBodies() {}

    /**
     * @param partner the updater of a collector, or the collector of an updater
     */
    static AgentDto agent(Agent agent, Optional<Agent> partner) {
        Description description = agent.description();
        Reported reported = agent.reported();
        return AgentDto.withId(agent.id().uuid())
                .kind(agent.kind().text())
                .serviceName(description.serviceName())
                .version(description.version())
                .hostname(description.hostName())
                .osType(description.osType())
                .osDescription(description.attribute("os.description"))
                .arch(description.attribute("host.arch"))
                .identifyingAttributes(new TreeMap<>(description.identifying()))
                .nonIdentifyingAttributes(new TreeMap<>(description.nonIdentifying()))
                .labels(new TreeMap<>(description.labels()))
                .capabilities(description.capabilities())
                .connection(connection(agent.connection()))
                .health(health(reported))
                .remoteConfig(remoteConfig(reported))
                .assignment(assignment(agent.assignment()))
                .updater(UpdaterBodies.updater(agent, partner))
                .packageStatus(reported.packages().map(ReportedBodies::packages))
                .effectiveConfigHash(reported.effectiveConfig().map(ConfigHash::hex))
                .effectiveConfigUpdatedAt(reported.effectiveConfigAt())
                .availableComponentsHash(
                        reported.components().map(components -> components.set().hex()))
                .temporaryChangeId(agent.upkeep().temporaryChange())
                .firstSeenAt(agent.createdAt());
    }

    private static AgentConnectionDto connection(Connection connection) {
        return AgentConnectionDto.withStatus(status(connection))
                .replicaId(connection.replica())
                .transport(connection.transport())
                .remoteAddr(connection.remoteAddress())
                .connectedAt(connection.connectedAt())
                .disconnectedAt(connection.disconnectedAt())
                .cause(connection.cause().map(DisconnectCause::text))
                .lastSeenAt(connection.lastSeenAt());
    }

    static String status(Connection connection) {
        return connection.online() ? "online" : "offline";
    }

    private static Optional<AgentHealthDto> health(Reported reported) {
        if (reported.healthy().isEmpty() || reported.healthAt().isEmpty()) {
            return Optional.empty();
        }
        Value.Mapping tree =
                reported.health().orElse(Value.emptyMapping()) instanceof Value.Mapping mapping
                        ? mapping
                        : Value.emptyMapping();
        return Optional.of(
                AgentHealthDto.withHealthy(reported.healthy().get())
                        .status(text(tree, "status"))
                        .lastError(text(tree, "lastError"))
                        .startTime(text(tree, "startTime"))
                        .statusTime(text(tree, "statusTime"))
                        .components(
                                Optional.ofNullable(tree.entries().get("components"))
                                        .filter(Value.Mapping.class::isInstance)
                                        .map(Value.Mapping.class::cast))
                        .updatedAt(reported.healthAt().get()));
    }

    private static Optional<String> text(Value.Mapping tree, String key) {
        return tree.entries().get(key) instanceof Value.Text(String text)
                ? present(text)
                : Optional.empty();
    }

    private static RemoteConfigStateDto remoteConfig(Reported reported) {
        Optional<Reported.RemoteConfig> remote = reported.remoteConfig();
        return new RemoteConfigStateDto(
                remote.map(Reported.RemoteConfig::status).orElse(RemoteConfigStatus.UNSET).text(),
                remote.flatMap(Reported.RemoteConfig::hash).map(ConfigHash::hex),
                remote.map(Reported.RemoteConfig::error).flatMap(ReportedBodies::present),
                remote.map(Reported.RemoteConfig::at));
    }

    private static AgentAssignmentDto assignment(Assignment assignment) {
        return AgentAssignmentDto.withFleetName(assignment.fleet())
                .assignedConfigHash(assignment.assigned().map(ConfigHash::hex))
                .desiredConfigHash(assignment.desired().map(ConfigHash::hex))
                .failedConfigHash(assignment.failed().map(ConfigHash::hex))
                .targetVersion(assignment.targetVersion())
                .error(present(assignment.error()))
                .assignedAt(assignment.assignedAt());
    }

    private static PackageStatusesDto packages(PackageReport report) {
        Map<String, PackageStatusDto> packages = new LinkedHashMap<>();
        report.packages().forEach((name, state) -> packages.put(name, status(name, state)));
        return new PackageStatusesDto(
                report.offered().map(ConfigHash::hex), present(report.error()), packages);
    }

    private static PackageStatusDto status(String name, PackageReport.State state) {
        return PackageStatusDto.withName(name)
                .agentHasVersion(present(state.version()))
                .agentHasHash(state.hash().map(ConfigHash::hex))
                .serverOfferedVersion(present(state.offeredVersion()))
                .serverOfferedHash(state.offeredHash().map(ConfigHash::hex))
                .status(state.status().text())
                .errorMessage(present(state.error()))
                .downloadPercent(state.percent().stream().boxed().findFirst());
    }

    /** A text that is empty when there is nothing to say. */
    static Optional<String> present(String text) {
        return Optional.of(text).filter(each -> !each.isEmpty());
    }
}
