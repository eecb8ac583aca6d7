package dev.myriarch.delivery.rollout.flow;

import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.testing.TestRepository;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A {@link ReportingFleet} without a database: the engine of a {@link RolloutLab} with the real
 * analysis, for one rollout until it ends. Retries, later commits, backlogs and the choice of
 * canaries depend on SQL and need the {@link ReportingFleet}. Confined to a test.
 */
final class AnalysisLab {
    /** Whether a leader decides, and whether reports arrive. */
    boolean isServerUp = true;

    /** Whether the server claims to be discarding reports. */
    boolean isOverloaded;

    /** By the change that a host runs. */
    Function<String, Rates> rates;

    /** Rates of single hosts, by their number, whatever they run. */
    final Map<Integer, Rates> ownRates = new HashMap<>();

    /** Hosts that do not react to an offer. */
    final Set<Integer> stuck = new HashSet<>();

    private final String policy;
    private final Set<Integer> offline = new HashSet<>();
    private final Map<Integer, Host> hosts = new TreeMap<>();
    private final LabAnalysisSource source = new LabAnalysisSource(this::engine);
    private Optional<RolloutLab> engine = Optional.empty();
    private String committed = "good";
    private Instant now = RolloutLab.START.minus(ReportingFleet.INTERVAL.multipliedBy(3));

    private record Host(ConfigHash running, String change, FakeCollector collector) {}

    /** The fleet has run the change {@code good} with self-telemetry for three reports. */
    AnalysisLab(int agents, String policy, Rates rates) {
        this.policy = policy;
        this.rates = _ -> rates;
        for (int number = 1; number <= agents; number++) {
            hosts.put(number, new Host(TestAgent.OLD, "good", new FakeCollector(now)));
        }
        while (now.isBefore(RolloutLab.START)) {
            now = now.plus(ReportingFleet.INTERVAL);
            report();
        }
    }

    RolloutLab engine() {
        return engine.orElseThrow();
    }

    void commit(String change) {
        if (engine.isPresent()) {
            throw new AssertionError("a second commit needs ReportingFleet");
        }
        committed = change;
        Snapshot next = snapshot(change);
        source.addConfig(TestAgent.OLD, render(snapshot("good")));
        source.addConfig(TestAgent.NEW, render(next));
        Fleet fleet = next.fleets().getFirst();
        engine =
                Optional.of(
                        RolloutLab.withSettings(
                                PolicySnapshot.of(
                                        next,
                                        fleet.updates().configPolicy(),
                                        RolloutKind.CONFIG,
                                        "UTC"),
                                FleetNotes.of(fleet, fleet),
                                hosts.size()));
        engine().onChange = source::write;
    }

    private Snapshot snapshot(String change) {
        return TestRepository.empty()
                .object("RolloutPolicy", "default", policy)
                .blueprint("b", ReportingFleet.config(change, ""))
                .object("Fleet", "f", "selector: {}\nblueprint: b\n" + ReportingFleet.ON)
                .snapshot(change)
                .withPublicUrl("https://myriarch.test");
    }

    private static byte[] render(Snapshot snapshot) {
        RenderResult result =
                snapshot.render(
                        snapshot.fleets().getFirst(),
                        snapshot.hypothetical(Map.of(), Map.of(), Optional.empty()));
        return ((RenderResult.Rendered) result).body();
    }

    /** Commits a change with these rates, and runs until the rollout stops. */
    Rollout rollOut(String change, Rates after) {
        Function<String, Rates> before = rates;
        rates = each -> each.equals(change) ? after : before.apply(each);
        commit(change);
        return runUntilStopped();
    }

    Rollout runUntilStopped() {
        for (int step = 0; step < 200; step++) {
            step(ReportingFleet.STEP);
            if (engine().status() != RolloutStatus.RUNNING) {
                return rollout();
            }
        }
        throw new AssertionError("it does not stop: " + rollout());
    }

    void runFor(Duration time) {
        for (long step = 0; step < time.dividedBy(ReportingFleet.STEP); step++) {
            step(ReportingFleet.STEP);
        }
    }

    void step(Duration time) {
        now = now.plus(time);
        engine().now = now;
        if (isServerUp) {
            report();
            engine().tick();
            analyze();
            List.copyOf(hosts.keySet()).forEach(this::apply);
            engine().tick();
        }
    }

    private void report() {
        hosts.forEach((number, host) -> {
            Rates current = ownRates.getOrDefault(number, rates.apply(host.change()));
            boolean isDue =
                    !host.collector().reportedAt().plus(ReportingFleet.INTERVAL).isAfter(now);
            if (isDue && !offline.contains(number) && !current.equals(Rates.SILENT)) {
                source.addReport(id(number), host.collector().report(current, now), now);
            }
        });
    }

    /** Every round is run by another replica, and its result is delivered twice. */
    private void analyze() {
        List<Effect> effects = engine().effects.stream().distinct().toList();
        engine().effects.clear();
        for (Effect effect : effects) {
            if (effect instanceof Effect.AskCheck round) {
                var rounds =
                        new AnalysisRounds(
                                store(),
                                _ -> source,
                                () -> isOverloaded ? now : Instant.EPOCH,
                                () -> now,
                                engine().surroundings::availability);
                ReportingFleet.run(rounds, round)
                        .map(AnalysisLab::asStored)
                        .ifPresent(result -> engine().decide(result).decide(result));
            }
        }
    }

    /** The next round must not depend on anything that the stored form leaves out. */
    private static EngineEvent.Analyzed asStored(EngineEvent.Analyzed round) {
        Analysis stored = AnalysisJson.read(StoredText.json(AnalysisJson.write(round.analysis())));
        return new EngineEvent.Analyzed(
                round.due(), stored, round.waves(), round.targets(), false, Optional.empty());
    }

    /** A round calls only {@link RolloutStore#find}. */
    private RolloutStore store() {
        return (RolloutStore)
                Proxy.newProxyInstance(
                        RolloutStore.class.getClassLoader(),
                        new Class<?>[] {RolloutStore.class},
                        (_, method, _) -> {
                            if (!method.getName().equals("find")) {
                                throw new AssertionError("unexpected call: " + method);
                            }
                            return Optional.of(rollout());
                        });
    }

    private void apply(int number) {
        ConfigHash desired =
                engine().agentOf(engine().target(number - 1))
                        .view()
                        .wanted()
                        .desired()
                        .orElseThrow();
        if (!host(number).running().equals(desired)
                && !stuck.contains(number)
                && !offline.contains(number)) {
            String change = desired.equals(TestAgent.NEW) ? committed : "good";
            hosts.put(number, new Host(desired, change, new FakeCollector(now)));
            engine().agent(id(number), agent -> agent.applies(now).healthy(now));
        }
    }

    /** The host neither reports nor applies an offer until it reconnects. */
    void disconnect(int number) {
        offline.add(number);
        engine().agent(id(number), agent -> agent.offline(DisconnectCause.AGENT, now));
    }

    /** The host has lost its connection, and the server has not noticed. */
    void cutOff(int number) {
        offline.add(number);
    }

    void reconnect(int number) {
        offline.remove(number);
        engine().agent(id(number), agent -> agent.online(now));
    }

    /** Another process runs the same configuration, with the rates of {@code change}. */
    void restart(int number, String change) {
        hosts.put(number, new Host(host(number).running(), change, new FakeCollector(now)));
        engine().agent(id(number), agent -> agent.restarted(now));
    }

    void act(OperatorAction action) {
        act(action, "");
    }

    void act(OperatorAction action, String finding) {
        // Without a tick, which the leader runs in the next step.
        var request =
                new EngineEvent.Requested(
                        action, new Person("user:1", Optional.empty()), "", finding);
        engine().write(RolloutDecider.decide(engine().view(request), request, now));
    }

    Rollout rollout() {
        return engine().kept().rollout();
    }

    /** Status and reason of each target that was started, by wave. */
    List<String> started() {
        return ReportingFleet.started(
                engine().kept().targets().values().stream()
                        .sorted(Comparator.comparingInt(RolloutTarget::wave))
                        .toList());
    }

    List<FlowFinding> findings(int wave) {
        return source.wave(wave).summary().findings().stream()
                .map(FlowSummary.Group::finding)
                .toList();
    }

    /** The change that a host runs. */
    String runs(int number) {
        return host(number).change();
    }

    private Host host(int number) {
        return Objects.requireNonNull(hosts.get(number));
    }

    static AgentId id(int number) {
        return RolloutLab.id(number - 1);
    }
}
