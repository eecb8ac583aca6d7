package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.names.HostPackage;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What an updater reports about the host packages of its host.
 *
 * @param accepted empty for an updater that is too old for host packages
 * @param packages by their OpAMP names
 */
public record HostState(
        Optional<Set<HostPackage>> accepted,
        String updaterVersion,
        String supervisorVersion,
        Map<String, PackageReport.State> packages,
        boolean trustsNoSigner) {

    public static HostState of(Agent updater) {
        Map<String, String> attributes = updater.description().nonIdentifying();
        return new HostState(
                Optional.ofNullable(attributes.get(HostPackage.ACCEPTED_ATTRIBUTE))
                        .map(HostPackage::parseList),
                updater.description().version(),
                attributes.getOrDefault(HostPackage.SUPERVISOR_VERSION_ATTRIBUTE, ""),
                updater.reported().packages().map(PackageReport::packages).orElse(Map.of()),
                "true".equals(attributes.get(HostPackage.NO_SIGNER_ATTRIBUTE)));
    }

    public boolean accepts(HostPackage hostPackage) {
        return accepted.filter(each -> each.contains(hostPackage)).isPresent();
    }

    public Optional<String> refusal(HostPackage hostPackage) {
        return refusal(accepted, hostPackage).or(() -> missingKey(hostPackage));
    }

    /** Present if the host allows the package, but can verify no version of it. */
    public Optional<String> missingKey(HostPackage hostPackage) {
        return hostPackage == HostPackage.UPDATER && trustsNoSigner
                ? Optional.of(
                        "the host has no key to verify updaters, so the server cannot upgrade its updater; build the server's package with MYRIARCH_UPDATER_KEY and run a new command from Add a host there, or run the installer with --updater-key")
                : Optional.empty();
    }

    /** Why an updater that accepts these packages does not take this one, and what to do. */
    public static Optional<String> refusal(
            Optional<Set<HostPackage>> accepted, HostPackage hostPackage) {
        String name = hostPackage.text();
        if (accepted.isEmpty()) {
            return Optional.of(
                    "the updater is too old for host packages; run the installer on the host with --allow "
                            + name);
        }
        return accepted.get().contains(hostPackage)
                ? Optional.empty()
                : Optional.of(
                        "the host does not allow the package %s; on Linux with systemd, run the installer with --allow %1$s"
                                .formatted(name));
    }

    /** The version on the host; empty when the updater reports none. */
    public String installed(HostPackage hostPackage) {
        PackageReport.State state = packages.get(hostPackage.text());
        if (state != null && !state.version().isEmpty()) {
            return state.version();
        }
        return switch (hostPackage) {
            case SUPERVISOR -> supervisorVersion;
            case UPDATER -> updaterVersion;
            case CONNECTION, SECRETS -> "";
        };
    }
}
