package dev.myriarch.delivery.hostpackage.api;

import dev.myriarch.delivery.hostpackage.Host;
import dev.myriarch.delivery.hostpackage.HostPackages;
import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.HostState;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.gen.HostDto;
import dev.myriarch.platform.gen.HostPackageStatusDto;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Hosts as the API shows them. */
final class HostBodies {
    private static final String CANNOT =
            "the server cannot change the supervisor, the updater, the connection or secrets on this host";

    private HostBodies() {}

    /**
     * A fleet's target of one package.
     *
     * @param refusals by collector, why its host cannot take the target
     */
    record Desired(HostPackage hostPackage, HostTarget target, Map<AgentId, String> refusals) {}

    private record Standing(String state, String detail) {}

    static HostDto host(Agent collector, Optional<Host> host, List<Desired> desired) {
        Optional<HostState> state = host.map(Host::updater).map(HostState::of);
        return HostDto.withId(collector.id().uuid())
                .hostname(collector.description().hostName())
                .fleetName(collector.assignment().fleet())
                .collectorVersion(collector.description().version())
                .updaterId(host.map(each -> each.updater().id().uuid()))
                .allows(
                        state.flatMap(HostState::accepted)
                                .map(all -> all.stream().map(HostPackage::text).toList()))
                .limitation(limitation(state))
                .damagedFiles(
                        host.flatMap(each ->
                                present(
                                        each.updater()
                                                .description()
                                                .attribute(HostPackage.DAMAGED_FILES_ATTRIBUTE))))
                .packages(
                        desired.stream()
                                .map(each -> hostPackage(collector.id(), state, each))
                                .toList());
    }

    private static Optional<String> limitation(Optional<HostState> state) {
        if (state.isEmpty()) {
            return Optional.of(
                    "no updater is linked to the collector, so "
                            + CANNOT
                            + "; install the host with an updater");
        }
        return state.get().accepted().isPresent()
                ? Optional.empty()
                : Optional.of(
                        "the updater is too old for host packages, so "
                                + CANNOT
                                + "; run the installer there once more, with --allow");
    }

    private static HostPackageStatusDto hostPackage(
            AgentId collector, Optional<HostState> state, Desired desired) {
        Optional<HostTarget.Wanted> wanted =
                desired.target() instanceof HostTarget.Wanted each
                        ? Optional.of(each)
                        : Optional.empty();
        Standing standing =
                switch (desired.target()) {
                    case HostTarget.None _ -> new Standing("unmanaged", "");
                    case HostTarget.Unavailable(String reason) ->
                            new Standing("unavailable", reason);
                    case HostTarget.Wanted target ->
                            standing(collector, state, desired, target.version());
                };
        return HostPackageStatusDto.withName(desired.hostPackage().text())
                .installed(state.flatMap(each -> present(each.installed(desired.hostPackage()))))
                .desired(wanted.map(HostTarget.Wanted::version))
                .description(wanted.flatMap(each -> present(each.description())))
                .state(standing.state())
                .detail(
                        present(standing.detail())
                                .or(() ->
                                        state.flatMap(
                                                each -> each.missingKey(desired.hostPackage()))));
    }

    private static Standing standing(
            AgentId collector, Optional<HostState> state, Desired desired, String version) {
        HostPackage hostPackage = desired.hostPackage();
        Optional<PackageReport.State> offered =
                state.map(each -> each.packages().get(hostPackage.text()))
                        .filter(each -> each.offeredVersion().equals(version));
        if (offered.isPresent() && offered.get().status() != PackageReport.Status.INSTALLED) {
            return offered.get().status() == PackageReport.Status.INSTALL_FAILED
                    ? new Standing("failed", offered.get().error())
                    : new Standing("installing", "");
        }
        if (HostPackage.reportsOf(version)
                .contains(state.map(each -> each.installed(hostPackage)).orElse(""))) {
            return new Standing("in_sync", "");
        }
        String refusal =
                state.isEmpty()
                        ? HostPackages.withoutUpdater(hostPackage)
                        : desired.refusals().get(collector);
        return refusal == null ? new Standing("outdated", "") : new Standing("ineligible", refusal);
    }

    private static Optional<String> present(String text) {
        return Optional.of(text).filter(each -> !each.isEmpty());
    }
}
