package dev.myriarch.delivery.notify.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.delivery.executor.VersionLab;
import dev.myriarch.delivery.history.ExportStops;
import dev.myriarch.delivery.history.FailedExports;
import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.notify.MessageBodies;
import dev.myriarch.delivery.notify.NotificationEvent.Severity;
import dev.myriarch.delivery.notify.NotificationRoute;
import dev.myriarch.delivery.notify.io.NotificationChannel;
import dev.myriarch.delivery.notify.io.Notifier;
import dev.myriarch.delivery.notify.pg.ChannelStatePg;
import dev.myriarch.delivery.notify.pg.DroppingFleetsPg;
import dev.myriarch.delivery.notify.pg.NotifiedOutagesPg;
import dev.myriarch.delivery.notify.pg.OfflineAgentsPg;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.pg.PendingNotices;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.distribution.release.pg.PendingReleases;
import dev.myriarch.distribution.release.pg.ReleaseStorePg;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.dataflow.pg.FleetRates;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.dataflow.pg.OutageStorePg;
import dev.myriarch.fleet.gitops.pg.GitopsStorePg;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.ServerAvailability;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.DroppingAgents;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a channel hears of agents and rollouts in a real database. */
class NotificationsPgTest {
    private static final HistoryReader.View NO_HISTORIES =
            new HistoryReader.View(Optional.empty(), Map.of(), List.of());
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Duration GRACE = Duration.ofMinutes(2);

    private final VersionLab lab = new VersionLab();
    private final KeyValueStorePg values = new KeyValueStorePg(lab.database(), lab.clock());
    private final List<String> heard = Collections.synchronizedList(new ArrayList<>());
    private HttpServer receiver;
    private HistoryReader.View histories = NO_HISTORIES;
    private Instant restoredAt = Instant.EPOCH;

    @BeforeEach
    void start() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext(
                "/",
                exchange -> {
                    Value message = Json.read(exchange.getRequestBody().readAllBytes());
                    heard.add(
                            ApiClient.text(message, "event")
                                    + ": "
                                    + ApiClient.text(message, "title"));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        receiver.start();
        lab.apply("r1", "0.149.1", "{executor: manual}", "{}", "");
    }

    @AfterEach
    void stop() {
        receiver.stop(0);
        lab.close();
    }

    private Notifier notifier() {
        Secret url = new Secret("http://127.0.0.1:" + receiver.getAddress().getPort() + "/");
        return new Notifier(
                List.of(
                        new NotificationChannel(
                                "all",
                                MessageBodies.Form.WEBHOOK,
                                new NotificationRoute(List.of(), Severity.INFO),
                                () -> url,
                                Optional.empty())),
                new Outbound(
                                new Outbound.Settings(
                                        List.of(Cidr.parse("127.0.0.1")),
                                        Optional.empty(),
                                        Optional.empty()))
                        .http(),
                URI.create("https://fleet.example.com"),
                new Notifier.Memory(values, new ChannelStatePg(values), text -> text),
                lab.clock(),
                new Notifier.Patience(Duration.ofSeconds(10), Duration.ofMillis(1), Duration.ZERO),
                (_, _) -> {});
    }

    /** A leader that looks once, and ends when everything is sent. */
    private void look() {
        try (Notifier notifier = notifier()) {
            new AlertEvaluator(
                            new AlertEvaluator.OfflineThreshold(50, PATIENCE),
                            notifier,
                            () -> new GitopsStorePg(lab.database()).status(),
                            new OfflineAgentsPg(lab.database()),
                            new DroppingFleetsPg(lab.database(), new FlowStorePg(lab.database())),
                            new NotifiedOutagesPg(values),
                            lab.rollouts())
                    .evaluate(
                            lab.clock().instant(),
                            new ServerAvailability(GRACE, restoredAt, Instant.EPOCH, Instant.EPOCH),
                            () -> histories);
            new ExportStopNotifier(
                            new ExportStops(
                                    new FlowStorePg(lab.database()), lab.rollouts(), lab.clock()),
                            notifier)
                    .evaluate(lab.clock().instant(), () -> histories);
        }
    }

    @Test
    void aFleetThatStopsExportingIsOneMessage() {
        for (int sent : List.of(100, 100, 100, 0, 0, 0, 0, 0)) {
            lab.clock().advance(Duration.ofMinutes(1));
            FleetRates.storeMinute(lab.database(), "f", sent, lab.clock().instant());
            look();
        }

        assertThat(heard)
                .containsExactly("agent.dropping_data: Fleet f has stopped exporting traces");
    }

    @Test
    void manyAgentsThatAreGoneForAWhileAreSaidOnceUntilTheyAreBack() {
        for (int number = 1; number <= 4; number++) {
            lab.report(number, "0.149.1");
        }
        leave(1);
        lab.clock().advance(PATIENCE.plusSeconds(1));
        look();
        assertThat(heard).as("one of four").isEmpty();

        lab.report(2, "0.149.1");
        leave(2);
        look();
        assertThat(heard).as("the second one has only just gone").isEmpty();

        lab.clock().advance(PATIENCE.plusSeconds(1));
        look();
        look();
        assertThat(heard).containsExactly("agent.offline_many: 2 of 4 agents of f are offline");

        lab.report(2, "0.149.1");
        look();
        leave(2);
        lab.clock().advance(PATIENCE.plusSeconds(1));
        look();
        assertThat(heard).as("it was over in between").hasSize(2);
    }

    @Test
    void dataLossIsOneMessageForAFleetAndOneMoreWhenItIsWidespread() {
        for (int number = 1; number <= 6; number++) {
            lab.report(number, "0.149.1");
        }
        look();
        assertThat(heard).isEmpty();
        for (int number = 1; number <= 6; number++) {
            dropData(number);
            look();
        }
        assertThat(heard)
                .containsExactly(
                        "agent.dropping_data: 1 of 6 agents of f is dropping data",
                        "agent.dropping_data: 3 of 6 agents of f are dropping data");

        IntStream.rangeClosed(1, 6).forEach(this::leave);
        look();
        IntStream.rangeClosed(1, 6).forEach(number -> lab.report(number, "0.149.1"));
        look();
        assertThat(heard).as("a reconnect is no recovery").hasSize(2);

        DroppingAgents.stopAll(lab.database());
        look();
        IntStream.rangeClosed(1, 6).forEach(this::dropData);
        look();
        assertThat(heard)
                .hasSize(3)
                .last()
                .isEqualTo("agent.dropping_data: 6 of 6 agents of f are dropping data");
    }

    @Test
    void aFleetOutsideAnOutageIsNotifiedOnceItsRatesShowARecovery() {
        lab.report(1, "0.149.1");
        dropData(1);
        look();
        heard.clear();
        DroppingAgents.stopAll(lab.database());
        look();
        export(0, 0);
        look();
        export(10, 10);
        look();
        assertThat(heard).as("silent, idle, then still failing").isEmpty();

        export(10, 0);
        look();
        look();
        assertThat(heard)
                .containsExactly(
                        "agent.outage_ended: Fleet f is delivering data again; 1 of 1 agents report");
    }

    @Test
    void theEndOfAShortStallIsNotifiedOnlyIfARolloutReportedIt() {
        lab.report(1, "0.149.1");
        stallBriefly();
        assertThat(heard).isEmpty();

        histories = FailedExports.in("f");
        stallBriefly();
        assertThat(heard)
                .containsExactly(
                        "agent.outage_ended: Fleet f is delivering data again; 1 of 1 agents report");
    }

    private void stallBriefly() {
        dropData(1);
        lab.database()
                .update(
                        "WITH queued AS (UPDATE agent_flows SET is_queued = true) UPDATE agent_dropping SET since = ?",
                        parameters -> parameters.instant(lab.clock().instant()));
        look();
        DroppingAgents.stopAll(lab.database());
        export(10, 0);
        look();
    }

    private void export(double sent, double failed) {
        lab.clock().advance(Duration.ofSeconds(10));
        FleetRates.store(
                lab.database(),
                "f",
                new ComponentFigures(0, 0, sent, failed, 0, 0),
                lab.clock().instant());
    }

    private void dropData(int number) {
        AgentId agent = VersionLab.id(number);
        AgentReports.health(lab.agents(), agent, true, Value.emptyMapping(), lab.clock().instant());
        DroppingAgents.start(lab.database(), agent, Dropping.Reason.EXPORT_FAILED);
    }

    private void leave(int number) {
        assertThat(
                        AgentReports.offline(
                                lab.agents(),
                                VersionLab.id(number),
                                "replica",
                                DisconnectCause.NETWORK,
                                lab.clock().instant()))
                .isTrue();
    }

    @Test
    void anOutageOfTheServerIsNoAlertUntilAgentsHaveHadTimeToReturn() {
        lab.report(1, "0.149.0");
        lab.run();
        lab.awaitStates("host-1 in_progress");
        IntStream.rangeClosed(2, 4).forEach(number -> lab.report(number, "0.149.1"));
        IntStream.rangeClosed(1, 4).forEach(this::leave);
        lab.clock().advance(Duration.ofHours(6));
        restoredAt = lab.clock().instant();
        look();
        assertThat(heard).isEmpty();

        lab.clock().advance(GRACE);
        look();
        assertThat(heard).containsExactly("agent.offline_many: 4 of 4 agents of f are offline");

        lab.clock().advance(Duration.ofHours(6));
        look();
        assertThat(heard).contains("rollout.stuck: The rollout in f is stalled");
    }

    @Test
    void aRolloutThatDoesNotMoveIsSaidOnce() {
        lab.report(1, "0.149.0");
        lab.run();
        lab.awaitStates("host-1 in_progress");
        look();
        assertThat(heard).as("it has only just begun").isEmpty();

        // Nobody leads meanwhile, so nothing ends the target.
        lab.clock().advance(Duration.ofDays(2));
        look();
        look();
        assertThat(heard).containsExactly("rollout.stuck: The rollout in f is stalled");
    }

    @Test
    void aRolloutSaysThatItWaitsForAPersonAndThatItIsComplete() {
        lab.apply(
                "r2",
                "0.149.1",
                "{executor: manual}",
                "{healthWait: 1s, waves: [{name: all, percent: 100, requireApproval: true}]}",
                "");
        lab.report(1, "0.149.0");
        lab.run();
        assertThat(heardUntil(RolloutStatus.WAITING_APPROVAL))
                .contains("rollout.waiting_approval: A rollout in f is waiting for approval");

        lab.act(OperatorAction.APPROVE);
        lab.awaitStates("host-1 in_progress");
        lab.report(1, "0.149.1");
        assertThat(heardUntil(RolloutStatus.COMPLETED))
                .containsExactly("rollout.completed: The rollout in f is complete");
    }

    @Test
    void aRolloutSaysThatItStoppedAndThatItWasTakenBack() {
        failAndRollBack();
        lab.report(1, "0.149.0");
        assertThat(heardUntil(RolloutStatus.ROLLED_BACK))
                .containsExactly("rollout.rolled_back: The rollout in f was rolled back");
    }

    @Test
    void aRolloutWhoseAgentDoesNotGetBackSaysThatItFailed() {
        failAndRollBack();
        assertThat(heardUntil(RolloutStatus.FAILED))
                .containsExactly("rollout.failed: The rollout in f failed");
    }

    private void failAndRollBack() {
        lab.report(1, "0.149.0");
        lab.run();
        lab.awaitStates("host-1 in_progress");
        lab.report(1, "0.149.1");
        lab.health(1, false, "StatusPermanentError");
        assertThat(heardUntil(RolloutStatus.PAUSED))
                .containsExactlyInAnyOrder(
                        "rollout.started: A rollout started in f",
                        "rollout.paused: The rollout in f is paused");
        lab.act(OperatorAction.ROLLBACK);
        lab.run();
    }

    /** Lets time pass until the rollout is so; what the channel heard since it was asked last. */
    private List<String> heardUntil(RolloutStatus status) {
        lab.await(
                status.text(),
                rollout -> {
                    lab.clock().advance(Duration.ofMinutes(1));
                    return rollout.state().status() == status;
                });
        heard.clear();
        try (Notifier notifier = notifier()) {
            new RolloutNotifier(
                            new PendingNotices(values),
                            lab.rollouts(),
                            () -> NO_HISTORIES,
                            _ -> List.of(),
                            notifier)
                    .sendPending();
        }
        return List.copyOf(heard);
    }

    /** The leader stored the release with what is to be said of it, and ended. */
    @Test
    void aReleaseThatNobodyWasToldOfIsToldByTheNextLeader() {
        Release release =
                new Release(
                        "otelcol-contrib",
                        new SemanticVersion(0, 150, 0, "", ""),
                        new Release.Publication("v0.150.0", "", lab.clock().instant(), false),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        lab.clock().instant(),
                        Optional.empty());
        ReleaseStorePg releases = new ReleaseStorePg(lab.database());
        assertThat(releases.put(release, lab.clock().instant())).isTrue();
        PendingReleases pending = new PendingReleases(values);
        pending.add(release, lab.clock().instant());

        for (int leader = 0; leader < 2; leader++) {
            try (Notifier notifier = notifier()) {
                new ReleaseNotifier(pending, releases, notifier).sendPending();
            }
        }
        assertThat(heard).containsExactly("release.new: otelcol-contrib 0.150.0 is out");
        assertThat(pending.list()).isEmpty();
    }

    /** The engine of the lab tells nobody, as a leader that ends when it has written. */
    @Test
    void whatALeaderHadNoTimeToSayIsSaidOnceByTheNextOne() {
        PendingNotices pending = new PendingNotices(values);
        lab.report(1, "0.149.0");
        lab.run();
        assertThat(pending.list())
                .extracting(each -> each.notice().type())
                .containsExactly("rollout.started");

        Notifier stopped = notifier();
        stopped.close();
        new RolloutNotifier(pending, lab.rollouts(), () -> NO_HISTORIES, _ -> List.of(), stopped)
                .sendPending();
        assertThat(pending.list()).as("nobody took it").hasSize(1);

        for (int leader = 0; leader < 2; leader++) {
            try (Notifier notifier = notifier()) {
                new RolloutNotifier(
                                pending,
                                lab.rollouts(),
                                () -> NO_HISTORIES,
                                _ -> List.of(),
                                notifier)
                        .sendPending();
            }
        }
        assertThat(heard).containsExactly("rollout.started: A rollout started in f");
        assertThat(pending.list()).isEmpty();
    }

    @Test
    void messageIsBuiltOnceWhileItsReceiverIsSlow() {
        var release = new CompletableFuture<Boolean>();
        receiver.removeContext("/");
        receiver.createContext(
                "/",
                exchange -> {
                    release.join();
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        lab.report(1, "0.149.0");
        lab.run();
        PendingNotices pending = new PendingNotices(values);
        List<Rollout> built = new ArrayList<>();

        try (Notifier notifier = notifier()) {
            var notices =
                    new RolloutNotifier(
                            pending,
                            lab.rollouts(),
                            () -> NO_HISTORIES,
                            rollout -> {
                                built.add(rollout);
                                return List.of();
                            },
                            notifier);
            try {
                notices.sendPending();
                notices.sendPending();
            } finally {
                release.complete(true);
            }
        }

        assertThat(built).hasSize(1);
        assertThat(pending.list()).isEmpty();
    }

    @Test
    void anOutageIsOneMessageInPlaceOfThoseOfItsFleets() {
        lab.report(1, "0.149.1");
        dropData(1);
        Instant now = lab.clock().instant();
        Outage.Part part =
                new Outage.Part("f", Set.of("otlp/gateway"), 1, 0, Optional.empty(), "", true);
        new OutageStorePg(lab.database())
                .replace(
                        Map.of(
                                new Outage("backend.test:443", now, now, List.of(part)),
                                Map.of("f", List.of(VersionLab.id(1)))),
                        now);
        look();
        look();
        assertThat(heard)
                .containsExactly("agent.dropping_data: The destination backend.test:443 is down");

        new OutageStorePg(lab.database()).replace(Map.of(), now);
        look();
        assertThat(heard).as("the fleet still fails").noneMatch(each -> each.contains("ended"));
        heard.clear();
        DroppingAgents.stopAll(lab.database());
        export(10, 0);
        look();
        look();
        assertThat(heard)
                .containsExactly(
                        "agent.outage_ended: Exports have recovered from the outage of backend.test:443");
    }
}
