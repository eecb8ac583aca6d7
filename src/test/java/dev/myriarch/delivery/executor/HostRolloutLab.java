package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.hostpackage.Host;
import dev.myriarch.delivery.hostpackage.HostPackageSource;
import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.controller.HostPlans;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.distribution.artifact.HostPackageOffer;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/** A {@link VersionLab} with host packages whose targets and updaters do what the test says. */
public final class HostRolloutLab implements AutoCloseable {
    static final String OLD = "1.0.0";

    public final VersionLab versions = new VersionLab();
    final Map<HostPackage, HostTarget> targets = new ConcurrentHashMap<>();
    final Map<AgentId, String> refusals = new ConcurrentHashMap<>();
    final Map<String, Preparation> artifacts = new ConcurrentHashMap<>();
    private final Map<Integer, Map<String, PackageReport.State>> reports = new HashMap<>();

    private final class FakeSource implements HostPackageSource {
        private final HostPackage hostPackage;

        FakeSource(HostPackage hostPackage) {
            this.hostPackage = hostPackage;
        }

        @Override
        public HostPackage hostPackage() {
            return hostPackage;
        }

        @Override
        public HostTarget target(Fleet fleet) {
            return targets.getOrDefault(hostPackage, new HostTarget.None());
        }

        @Override
        public Map<AgentId, String> refusals(Fleet fleet, String version, List<Host> hosts) {
            Map<AgentId, String> own = new HashMap<>(refusals);
            own.keySet().retainAll(hosts.stream().map(host -> host.collector().id()).toList());
            return own;
        }

        @Override
        public Optional<Preparation> artifact(String version, Host host) {
            return Optional.ofNullable(artifacts.get(version));
        }
    }

    public HostRolloutLab(String policy) {
        this(policy, List.of(HostPackage.values()));
    }

    /** The test registers the sources of the other packages. */
    HostRolloutLab(String policy, List<HostPackage> faked) {
        for (HostPackage each : faked) {
            versions.hostPackages().register(new FakeSource(each));
        }
        versions.apply("r1", "0.162.0", "{executor: updater}", policy, "");
    }

    public void want(HostPackage hostPackage, String version) {
        targets.put(hostPackage, new HostTarget.Wanted(version, "for the test", Optional.empty()));
    }

    static AgentId updater(int number) {
        return VersionLab.id(1000 + number);
    }

    /** Hosts that allow every package, and have {@link #OLD} of each. */
    public void hosts(int... numbers) {
        for (int number : numbers) {
            host(
                    number,
                    Map.of(
                            HostPackage.ACCEPTED_ATTRIBUTE,
                            "connection,secrets,supervisor,updater"));
            for (HostPackage each : HostPackage.values()) {
                has(number, each, OLD);
            }
        }
    }

    /** The host reports a version that it was not offered. */
    void has(int number, HostPackage hostPackage, String version) {
        report(
                number,
                hostPackage.text(),
                new PackageReport.State(
                        version,
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        PackageReport.Status.INSTALLED,
                        "",
                        OptionalInt.empty()));
    }

    /**
     * @param attributes of the updater
     */
    void host(int number, Map<String, String> attributes) {
        versions.report(number, "0.162.0");
        Description description =
                new Description(Map.of("service.version", OLD), attributes, Map.of(), Map.of(), 0);
        AgentReports.describe(
                versions.agents(), updater(number), AgentKind.UPDATER, description, "token", now());
        connect(updater(number));
        assertThat(
                        versions.database()
                                .update(
                                        "UPDATE agents SET linked_collector = ? WHERE id = ?",
                                        parameters ->
                                                parameters
                                                        .uuid(VersionLab.id(number).uuid())
                                                        .uuid(updater(number).uuid())))
                .isOne();
    }

    void connect(AgentId agent) {
        AgentReports.online(versions.agents(), agent, "replica", "websocket", "127.0.0.1", now());
    }

    void disconnect(AgentId agent) {
        AgentReports.offline(versions.agents(), agent, "replica", DisconnectCause.NETWORK, now());
    }

    Optional<HostPackageOffer> offer(int number) {
        return versions.packages().findHostPackage(updater(number));
    }

    /** Such as {@code secrets 2}; empty without an offer. */
    public String offered(int number) {
        return offer(number).map(offer -> offer.name() + " " + offer.version()).orElse("");
    }

    public void install(int number) {
        HostPackageOffer offer = offer(number).orElseThrow();
        report(
                number,
                offer.version(),
                Optional.of(offer.packageHash()),
                PackageReport.Status.INSTALLED);
    }

    void fail(int number) {
        report(number, OLD, Optional.empty(), PackageReport.Status.INSTALL_FAILED);
    }

    /** What the host has, and how far it is with its offer. */
    void report(
            int number, String version, Optional<ConfigHash> hash, PackageReport.Status status) {
        HostPackageOffer offer = offer(number).orElseThrow();
        String error = status == PackageReport.Status.INSTALL_FAILED ? "not healthy" : "";
        report(
                number,
                offer.name(),
                new PackageReport.State(
                        version,
                        hash,
                        offer.version(),
                        Optional.of(offer.packageHash()),
                        status,
                        error,
                        OptionalInt.empty()));
    }

    private void report(int number, String name, PackageReport.State state) {
        Map<String, PackageReport.State> all =
                reports.computeIfAbsent(number, _ -> new HashMap<>());
        all.put(name, state);
        AgentReports.packages(
                versions.agents(),
                updater(number),
                new PackageReport(Optional.empty(), "", all),
                now());
    }

    /** Plans as a new leader would, which remembers nothing. */
    void plan() {
        versions.leader().plans().plan();
        planHosts(versions.database());
    }

    void planHosts(Database database) {
        new HostPlans(
                        versions.hostPackages(),
                        new RolloutViewsPg(database),
                        new RolloutStorePg(database),
                        versions.leader().runner().planning(),
                        versions.clock())
                .plan(versions.snapshot().current().orElseThrow());
    }

    /** Plans, and ticks until no executor is being called. */
    public void run() {
        plan();
        for (int round = 0; round < 3; round++) {
            versions.leader().runner().tick();
            Await.until(
                    "the executor has answered",
                    Duration.ofSeconds(30),
                    () ->
                            all().stream()
                                    .noneMatch(
                                            each -> versions.leader().calls().isBusy(each.id())));
        }
    }

    void after(int seconds) {
        versions.clock().advance(Duration.ofSeconds(seconds));
        run();
    }

    /** Installs the offer and passes the health wait. */
    void succeed(int... numbers) {
        Arrays.stream(numbers).forEach(this::install);
        after(1);
        after(60);
    }

    /** The newest first. */
    List<Rollout> all() {
        return versions.rollouts()
                .list(
                        new RolloutStore.RolloutQuery(
                                List.of(), List.of(), List.of(), Optional.empty(), 100, 0))
                .items();
    }

    RolloutStatus status() {
        return all().getFirst().state().status();
    }

    public RolloutTarget.State state(int number) {
        return versions.rollouts()
                .targetsOf(all().getFirst().id(), List.of(VersionLab.id(number)))
                .getFirst()
                .state();
    }

    private Instant now() {
        return versions.clock().instant();
    }

    @Override
    public void close() {
        versions.close();
    }
}
