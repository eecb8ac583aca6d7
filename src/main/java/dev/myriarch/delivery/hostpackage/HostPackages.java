package dev.myriarch.delivery.hostpackage;

import dev.myriarch.distribution.artifact.HostPackageOffer;
import dev.myriarch.distribution.artifact.PackageOfferStore;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentCondition;
import dev.myriarch.fleet.agent.AgentPage;
import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.HostState;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/** The sources of host packages, and what they say about fleets and hosts. Thread-safe. */
public final class HostPackages {
    /** Hosts whose agents are in memory at the same time. */
    private static final int PAGE = 500;

    /** Limits the hosts that each request for a fleet's status reads. */
    private static final int MAX_CANDIDATES = 100;

    private final Map<HostPackage, HostPackageSource> sources = new ConcurrentHashMap<>();
    private final AgentStore agents;
    private final PackageOfferStore offers;

    public HostPackages(AgentStore agents, PackageOfferStore offers) {
        this.agents = agents;
        this.offers = offers;
    }

    /** Called once for each package, before the server starts. */
    public void register(HostPackageSource source) {
        if (sources.putIfAbsent(source.hostPackage(), source) != null) {
            throw new IllegalStateException("a second source of " + source.hostPackage().text());
        }
    }

    public HostTarget target(Fleet fleet, HostPackage hostPackage) {
        return source(hostPackage)
                .map(source -> source.target(fleet))
                .orElseGet(HostTarget.None::new);
    }

    /** The target version in each of the fleets that has one. */
    public Map<String, String> versions(List<Fleet> fleets, HostPackage hostPackage) {
        Map<String, String> versions = new HashMap<>();
        for (Fleet fleet : fleets) {
            if (target(fleet, hostPackage) instanceof HostTarget.Wanted wanted) {
                versions.put(fleet.name(), wanted.version());
            }
        }
        return versions;
    }

    /** See {@link HostPackageSource#newerVersions}. */
    public Predicate<String> newerVersions(Fleet fleet, HostPackage hostPackage) {
        return source(hostPackage).map(source -> source.newerVersions(fleet)).orElse(_ -> false);
    }

    /** See {@link HostPackageSource#artifact}. */
    public Optional<Preparation> artifact(HostPackage hostPackage, String version, Host host) {
        return source(hostPackage).flatMap(source -> source.artifact(version, host));
    }

    private Optional<HostPackageSource> source(HostPackage hostPackage) {
        return Optional.ofNullable(sources.get(hostPackage));
    }

    /** By collector, without those that have no updater. */
    public Map<AgentId, Host> hosts(List<AgentId> collectors) {
        List<Agent> found = agents.findAll(collectors);
        Map<AgentId, Agent> updaters = new HashMap<>();
        agents.findAll(found.stream().flatMap(each -> each.links().updater().stream()).toList())
                .forEach(updater -> updaters.put(updater.id(), updater));
        Map<AgentId, Host> hosts = new HashMap<>();
        for (Agent collector : found) {
            collector
                    .links()
                    .updater()
                    .map(updaters::get)
                    .ifPresent(updater -> hosts.put(collector.id(), new Host(collector, updater)));
        }
        return hosts;
    }

    /** Why the hosts of these collectors cannot take the version; those that can are left out. */
    public Map<AgentId, String> refusals(
            Fleet fleet, HostPackage hostPackage, String version, List<AgentId> collectors) {
        Map<AgentId, String> refusals = new HashMap<>();
        for (List<AgentId> page :
                collectors.stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
            Map<AgentId, Host> hosts = hosts(page);
            page.stream()
                    .filter(collector -> !hosts.containsKey(collector))
                    .forEach(collector -> refusals.put(collector, withoutUpdater(hostPackage)));
            refusals.putAll(refusalsOf(fleet, hostPackage, version, hosts.values()));
        }
        return refusals;
    }

    /** The same for hosts that were read already. */
    public Map<AgentId, String> refusalsOf(
            Fleet fleet, HostPackage hostPackage, String version, Collection<Host> hosts) {
        Map<AgentId, String> refusals = new HashMap<>();
        List<Host> accepting = new ArrayList<>();
        for (Host host : hosts) {
            HostState.of(host.updater())
                    .refusal(hostPackage)
                    .ifPresentOrElse(
                            reason -> refusals.put(host.collector().id(), reason),
                            () -> accepting.add(host));
        }
        source(hostPackage)
                .filter(_ -> !accepting.isEmpty())
                .ifPresent(source -> refusals.putAll(source.refusals(fleet, version, accepting)));
        return refusals;
    }

    /** How many hosts lack a program that Git names, and why the first does; empty for none. */
    public Optional<String> missing(Fleet fleet, HostPackage program) {
        if (!(target(fleet, program) instanceof HostTarget.Wanted wanted)) {
            return Optional.empty();
        }
        AgentPage page = firstLacking(fleet, program, wanted.version(), List.of(), 1);
        if (page.items().isEmpty()) {
            return Optional.empty();
        }
        Agent first = page.items().getFirst();
        String refusal =
                refusals(fleet, program, wanted.version(), List.of(first.id())).get(first.id());
        return Optional.of(
                "%s %s is missing on %s%s"
                        .formatted(
                                program.text(),
                                wanted.version(),
                                Plural.of(page.total(), "host"),
                                refusal == null
                                        ? ""
                                        : "; %s cannot take it: %s"
                                                .formatted(
                                                        first.description().hostName(), refusal)));
    }

    /**
     * The program's target version, if a host that lacks it can install it. Checks at most {@link
     * #MAX_CANDIDATES} hosts.
     */
    public Optional<String> installable(Fleet fleet, HostPackage program) {
        if (!(target(fleet, program) instanceof HostTarget.Wanted wanted)) {
            return Optional.empty();
        }
        String version = wanted.version();
        List<AgentId> lacking =
                firstLacking(
                                fleet,
                                program,
                                version,
                                List.of(new AgentCondition.Allows(program)),
                                MAX_CANDIDATES)
                        .items()
                        .stream()
                        .map(Agent::id)
                        .toList();
        return refusals(fleet, program, version, lacking).keySet().containsAll(lacking)
                ? Optional.empty()
                : Optional.of(version);
    }

    private AgentPage firstLacking(
            Fleet fleet,
            HostPackage program,
            String version,
            List<AgentCondition> further,
            int limit) {
        List<AgentCondition> conditions = new ArrayList<>(further);
        conditions.add(new AgentCondition.Outdated(program, Map.of(fleet.name(), version)));
        return agents.list(
                AgentQuery.all()
                        .where(conditions)
                        .with("fleet", List.of(fleet.name()))
                        .page("hostname", limit, 0));
    }

    public static String withoutUpdater(HostPackage hostPackage) {
        return "no updater is linked to the collector; install the host with an updater and --allow "
                + hostPackage.text();
    }

    /** Whether the updater may download this version: a rollout offers it, or the host has it. */
    public boolean isOfferedOrInstalled(AgentId updater, HostPackage hostPackage, String version) {
        return offers.findHostPackage(updater)
                        .map(HostPackageOffer::request)
                        .filter(offer ->
                                offer.hostPackage() == hostPackage
                                        && offer.version().equals(version))
                        .isPresent()
                || agents.find(updater)
                        .map(HostState::of)
                        .filter(state ->
                                !version.isEmpty() && state.installed(hostPackage).equals(version))
                        .isPresent();
    }
}
