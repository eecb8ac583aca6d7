package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.AgentView.Fault;
import dev.myriarch.delivery.rollout.decision.AgentView.Health;
import dev.myriarch.delivery.rollout.decision.AgentView.History;
import dev.myriarch.delivery.rollout.decision.AgentView.Link;
import dev.myriarch.delivery.rollout.decision.AgentView.Place;
import dev.myriarch.delivery.rollout.decision.AgentView.Proof;
import dev.myriarch.delivery.rollout.decision.AgentView.Running;
import dev.myriarch.delivery.rollout.decision.AgentView.Wanted;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.Connection;
import dev.myriarch.fleet.agent.ReplicaCount;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.platform.domain.ServerAvailability.ReplicaHeartbeat;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** An agent view that says what an agent would say. Immutable. */
public record TestAgent(AgentView view) {
    public static final String FLEET = "linux";
    public static final ConfigHash OLD = new ConfigHash("0a");
    public static final ConfigHash NEW = new ConfigHash("0b");

    /** A healthy collector that runs {@link #OLD} and is to have {@link #NEW}. */
    public static TestAgent number(int number, Instant connectedAt) {
        return new TestAgent(
                new AgentView(
                        new AgentId(new UUID(7, number)),
                        Optional.of(FLEET),
                        new Link(true, connectedAt, Optional.empty(), Optional.empty()),
                        new Wanted(
                                Optional.of(NEW),
                                Optional.of(OLD),
                                Optional.empty(),
                                "",
                                AgentView.Restore.NONE),
                        new Running(
                                "0.162.0",
                                Optional.of(
                                        report(OLD, RemoteConfigStatus.APPLIED, "", connectedAt)),
                                Optional.of(new Health(true, "StatusOK", "", connectedAt)),
                                Optional.empty(),
                                AgentView.Build.UNKNOWN),
                        Place.UNKNOWN,
                        Optional.empty(),
                        History.NONE));
    }

    private static Reported.RemoteConfig report(
            ConfigHash hash, RemoteConfigStatus status, String error, Instant at) {
        return new Reported.RemoteConfig(Optional.of(hash), status, error, at);
    }

    public AgentId id() {
        return view.id();
    }

    public TestAgent in(String fleet) {
        return new TestAgent(
                new AgentView(
                        view.id(),
                        Optional.of(fleet),
                        view.link(),
                        view.wanted(),
                        view.running(),
                        view.place(),
                        view.updater(),
                        view.history()));
    }

    public TestAgent at(String timezone, String site) {
        return new TestAgent(
                new AgentView(
                        view.id(),
                        view.fleet(),
                        view.link(),
                        view.wanted(),
                        view.running(),
                        new Place(timezone, site),
                        view.updater(),
                        view.history()));
    }

    public TestAgent with(UpdaterView updater) {
        return new TestAgent(
                new AgentView(
                        view.id(),
                        view.fleet(),
                        view.link(),
                        view.wanted(),
                        view.running(),
                        view.place(),
                        Optional.of(updater),
                        view.history()));
    }

    public TestAgent offline(DisconnectCause cause, Instant at) {
        return with(new Link(false, at, Optional.of(cause), Optional.empty()));
    }

    public TestAgent onFollower(Instant heartbeatAt) {
        return with(
                new Link(
                        true,
                        view.link().since(),
                        Optional.empty(),
                        Optional.of(new ReplicaHeartbeat("follower", heartbeatAt))));
    }

    public TestAgent online(Instant at) {
        History history = view.history();
        boolean wasLong =
                !view.link().online()
                        && view.link().since().plus(Connection.SHORT_GAP).isBefore(at);
        return with(new Link(true, at, Optional.empty(), Optional.empty()))
                .with(
                        new History(
                                history.fault(),
                                history.rejection(),
                                wasLong ? Optional.of(at) : history.longGapEndedAt(),
                                history.processChangedAt(),
                                history.restartedAt()));
    }

    /** It reconnects with another collector process, which is healthy already. */
    public TestAgent restarted(Instant at) {
        return online(at).healthy(at).processChanged(at);
    }

    private TestAgent processChanged(Instant at) {
        History history = view.history();
        return with(
                new History(
                        history.fault(),
                        history.rejection(),
                        history.longGapEndedAt(),
                        Optional.of(at),
                        history.restartedAt()));
    }

    /**
     * @param at empty while it has not confirmed the last restart command
     */
    public TestAgent confirmsRestart(Optional<Instant> at) {
        History history = view.history();
        return with(
                new History(
                        history.fault(),
                        history.rejection(),
                        history.longGapEndedAt(),
                        history.processChangedAt(),
                        at));
    }

    public TestAgent assigned(ConfigHash hash) {
        return with(
                new Wanted(
                        Optional.of(hash),
                        view.wanted().desired(),
                        view.wanted().failed(),
                        view.wanted().error(),
                        AgentView.Restore.NONE));
    }

    /** It turned out to be a Bridge that its fleet may not configure. */
    public TestAgent locked(String reason) {
        return with(
                new Wanted(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        reason,
                        AgentView.Restore.NONE));
    }

    /** What {@code Change.OfferConfig} does. */
    public TestAgent offered(ConfigHash hash) {
        return with(
                new Wanted(
                        view.wanted().assigned(),
                        Optional.of(hash),
                        Optional.empty(),
                        view.wanted().error(),
                        AgentView.Restore.NONE));
    }

    /** It reports that it runs what it is offered. */
    public TestAgent applies(Instant at) {
        ConfigHash hash = view.wanted().desired().orElseThrow();
        return with(report(hash, RemoteConfigStatus.APPLIED, "", at));
    }

    /** It says this of a configuration, which need not be the one that it is offered. */
    public TestAgent reports(ConfigHash hash, RemoteConfigStatus status, String error, Instant at) {
        return with(report(hash, status, error, at));
    }

    public TestAgent applying(Instant at) {
        ConfigHash hash = view.wanted().desired().orElseThrow();
        return with(report(hash, RemoteConfigStatus.APPLYING, "", at));
    }

    /** It refuses what it is offered. */
    public TestAgent refuses(String error, Instant at) {
        ConfigHash hash = view.wanted().desired().orElseThrow();
        History history = view.history();
        return with(report(hash, RemoteConfigStatus.FAILED, error, at))
                .with(
                        new History(
                                history.fault(),
                                error,
                                history.longGapEndedAt(),
                                history.processChangedAt(),
                                history.restartedAt()))
                .with(
                        new Wanted(
                                view.wanted().assigned(),
                                view.wanted().desired(),
                                Optional.of(hash),
                                view.wanted().error(),
                                AgentView.Restore.NONE));
    }

    public TestAgent healthy(Instant at) {
        return with(new Health(true, "StatusOK", "", at));
    }

    /** It is on its way up. */
    public TestAgent starting(Instant at) {
        return with(new Health(false, "StatusStarting", "", at));
    }

    public TestAgent unhealthy(String error, Instant at) {
        return faulty(new Health(false, "StatusPermanentError", error, at), error);
    }

    /** The health of a standalone Bridge. */
    public TestAgent readyPods(int ready, int desired, Instant at) {
        Health health = new Health(ready == desired, ready + "/" + desired, "", at);
        boolean rose =
                view.running()
                        .health()
                        .flatMap(last -> ReplicaCount.parse(last.status()))
                        .filter(last -> ready > last.ready())
                        .isPresent();
        TestAgent agent = rose ? processChanged(at) : this;
        return health.healthy() ? agent.with(health) : agent.faulty(health, health.status());
    }

    private TestAgent faulty(Health health, String cause) {
        History history = view.history();
        return with(health)
                .with(
                        new History(
                                Optional.of(new Fault(cause, health.at())),
                                history.rejection(),
                                history.longGapEndedAt(),
                                history.processChangedAt(),
                                history.restartedAt()));
    }

    /** The last report of a supervisor that was told to stop. */
    public TestAgent shutsDown(Instant at) {
        return with(new Health(false, "", "Supervisor is shutdown", at));
    }

    public TestAgent proof(ConfigProof.Result result, String... paths) {
        Running running = view.running();
        return with(
                new Running(
                        running.version(),
                        running.config(),
                        running.health(),
                        Optional.of(new Proof(result, List.of(paths))),
                        running.build()));
    }

    /** It runs something else than it is offered. */
    public TestAgent differs() {
        return proof(ConfigProof.Result.DIFFERS, "exporters");
    }

    /** What it runs was not compared with what it is offered now. */
    public TestAgent unproven() {
        Running running = view.running();
        return with(
                new Running(
                        running.version(),
                        running.config(),
                        running.health(),
                        Optional.empty(),
                        running.build()));
    }

    public TestAgent version(String version) {
        Running running = view.running();
        return with(
                new Running(
                        version,
                        running.config(),
                        running.health(),
                        running.proof(),
                        running.build()));
    }

    private TestAgent with(Reported.RemoteConfig config) {
        Running running = view.running();
        return with(
                new Running(
                        running.version(),
                        Optional.of(config),
                        running.health(),
                        running.proof(),
                        running.build()));
    }

    private TestAgent with(Health health) {
        Running running = view.running();
        return with(
                new Running(
                        running.version(),
                        running.config(),
                        Optional.of(health),
                        running.proof(),
                        running.build()));
    }

    private TestAgent with(Running running) {
        return with(view.link(), view.wanted(), running);
    }

    public TestAgent with(Wanted wanted) {
        return with(view.link(), wanted, view.running());
    }

    private TestAgent with(Link link) {
        return with(link, view.wanted(), view.running());
    }

    private TestAgent with(Link link, Wanted wanted, Running running) {
        return new TestAgent(
                new AgentView(
                        view.id(),
                        view.fleet(),
                        link,
                        wanted,
                        running,
                        view.place(),
                        view.updater(),
                        view.history()));
    }

    private TestAgent with(History history) {
        return new TestAgent(
                new AgentView(
                        view.id(),
                        view.fleet(),
                        view.link(),
                        view.wanted(),
                        view.running(),
                        view.place(),
                        view.updater(),
                        history));
    }
}
