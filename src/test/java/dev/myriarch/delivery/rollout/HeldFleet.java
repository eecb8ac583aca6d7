package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.ChangeHoldStore;
import dev.myriarch.fleet.assignment.pg.ChangeHoldsPg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A fleet whose blueprint has the settings {@code site}, {@code port} and {@code rate}. Every host
 * has a value of its own in the first. Revision r1 runs on hosts 0 to 2, and a canary goes first.
 */
final class HeldFleet implements AutoCloseable {
    static final String ADA = "user:ada";

    final FleetInDatabase database = new FleetInDatabase("");
    final ChangeHoldStore holds = new ChangeHoldsPg(database.database());
    final Set<Integer> hosts = new TreeSet<>();
    final Map<Integer, String> inventory = new TreeMap<>();
    String policy = "";
    String name = "f";
    String site = "good";
    int port = 1000;
    int rate = 1;
    private int commits;

    void start() {
        commit();
        List.of(0, 1, 2).forEach(this::enroll);
        run();
    }

    @Override
    public void close() {
        database.close();
    }

    TestRepository repository() {
        String config =
                TestRepository.MINIMAL_CONFIG
                        + """
                        extensions:
                          pprof:
                            save_to_file: "<[[ .params.site ]]>[[ index .agent.attributes `host.name` ]]"
                            endpoint: localhost:%d
                            block_profile_fraction: %d
                        """
                                .formatted(port, rate);
        String entries =
                inventory.entrySet().stream()
                        .map(each ->
                                "{match: {host.name: host-%d}, parameters: {site: %s}}"
                                        .formatted(each.getKey(), each.getValue()))
                        .collect(Collectors.joining(", ", "entries: [", "]"));
        TestRepository repository =
                TestRepository.empty()
                        .object(
                                "RolloutPolicy",
                                "default",
                                policy
                                        + "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n"
                                        + "healthWait: 1s")
                        .object(
                                "Blueprint",
                                "b",
                                "parameters: [{name: site, type: string, default: %s}]\nconfig:\n%s"
                                        .formatted(site, config.indent(2)))
                        .object("Fleet", name, "selector: {}\nblueprint: b");
        return inventory.isEmpty() ? repository : repository.object("Inventory", "i", entries);
    }

    /** Applies the present values as the next revision, and lets the leader work. */
    void commit() {
        database.clock().advance(Duration.ofSeconds(1));
        database.activate("r" + ++commits, repository());
        run();
    }

    void run() {
        database.runForSeconds(3, () -> {});
    }

    /** The connected hosts apply what they are offered, for as long as a rollout would take. */
    void settle() {
        for (int round = 0; round < 3; round++) {
            hosts.stream()
                    .filter(host -> database.assignment(host).desired().isPresent())
                    .filter(host -> database.assignment(host).sync().matches("pending|drift"))
                    .forEach(database::applied);
            run();
        }
    }

    void enroll(int host) {
        hosts.add(host);
        database.connect(host, Map.of());
        if (database.assignment(host).desired().isPresent()) {
            database.applied(host);
        }
    }

    void delete(int host) {
        hosts.remove(host);
        database.disconnect(host);
        assertThat(new AgentStorePg(database.database()).delete(FleetInDatabase.id(host))).isTrue();
    }

    void act(OperatorAction action) {
        var request = new EngineEvent.Requested(action, new Person(ADA, Optional.empty()), "why");
        assertThat(database.replica().act(live().id(), request, ActionPrecondition.NONE))
                .isNotNull();
        run();
    }

    /** The canary refuses the site that it was offered. */
    void failCanary() {
        int canary =
                hosts.stream().filter(host -> siteOf(host).equals(site)).findFirst().orElseThrow();
        database.refused(canary, "invalid site");
        run();
    }

    Rollout live() {
        return database.rollout();
    }

    boolean isPaused() {
        return database.rollouts().live().stream().anyMatch(OperatorPause::holds);
    }

    ChangeHold hold() {
        assertThat(holds.all()).hasSize(1);
        return holds.all().getFirst();
    }

    /** The sites that the hosts are offered. */
    List<String> sites() {
        return hosts.stream().map(this::siteOf).toList();
    }

    String siteOf(int host) {
        return database.assignment(host)
                .desired()
                .flatMap(new RenderedConfigStorePg(database.database())::find)
                .map(body -> new String(body, StandardCharsets.UTF_8))
                .map(text -> text.substring(text.indexOf('<') + 1, text.indexOf('>')))
                .orElse("none");
    }
}
