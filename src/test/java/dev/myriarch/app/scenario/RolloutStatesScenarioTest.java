package dev.myriarch.app.scenario;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DevServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One change reaches a fleet for each state in which a rollout can be without a person; a browser
 * looks at all of them. web/e2e/states.mjs has the walk.
 */
class RolloutStatesScenarioTest {

    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int HOSTS = 4;

    /**
     * A fleet of the same name, with a policy of its own.
     *
     * @param policy beside the waves
     * @param text pattern of what the page says of the state
     */
    private record State(String name, String policy, String text) {}

    private final List<State> states = states(LocalDate.now(ZoneOffset.UTC));

    @TempDir private Path folder;

    @Test
    void eachStateOfARolloutIsClearAndAccessible() throws IOException {
        Browser.skipUnlessAvailable(getClass());
        Path profile = Files.writeString(folder.resolve("profile.yaml"), profile());
        Path repository = Files.createDirectories(folder.resolve("repository"));
        declare(Map.of(), "0.149.0");
        int agents = HOSTS * (states.size() - 1);
        try (DevServer server =
                DevServer.withFleet(repository, folder.resolve("state"), agents, profile)) {
            awaitTotal(server, "/agents?configSync=in_sync&limit=1", agents);
            connectAndLeave(server);
            Map<String, String> changed =
                    states.stream()
                            .filter(state -> !state.name().equals("failed"))
                            .collect(Collectors.toMap(State::name, _ -> "7s"));
            declare(changed, "0.149.1");
            awaitTotal(server, "/rollouts?limit=1", states.size());
            Value pages = pages(server);
            changed.put("replaced", "8s");
            declare(changed, "0.149.1");
            Browser.run(
                    server,
                    "states.mjs",
                    Map.of("PAGES", Json.write(pages)),
                    Duration.ofMinutes(8));
        }
    }

    /** In the order of the walk: what passes comes first, and last what takes a while. */
    private static List<State> states(LocalDate today) {
        return List.of(
                new State(
                        "rolling-back", "healthWait: 1s, onFailure: rollback", "Roll(ing|ed) back"),
                new State("health-wait", "healthWait: 30m", "Verifying health"),
                new State(
                        "window",
                        "maintenanceWindows: [{days: [%s], start: '01:00', end: '05:00'}]"
                                .formatted(day(today.plusDays(3))),
                        "No maintenance window"),
                new State(
                        "freeze",
                        "freezes: [{name: stocktaking, from: '%sT00:00', to: '%sT00:00'}]"
                                .formatted(today.minusDays(2), today.plusDays(3)),
                        "stocktaking"),
                new State("offline", "offlineGracePeriod: 1h", "not connected"),
                new State("replaced", "healthWait: 30m", "Superseded"),
                new State("failed", "healthWait: 1s", "could not start any agent"),
                new State("paused", "healthWait: 1s, onFailure: pause", "failed"),
                new State("completed", "healthWait: 1s", "Completed"),
                new State("rolled-back", "healthWait: 1s, onFailure: rollback", "Rolled back"));
    }

    private static String day(LocalDate date) {
        return date.getDayOfWeek().name().substring(0, 3);
    }

    /** Hosts for each fleet but the one whose host is offline; one in four refuses the change. */
    private String profile() {
        String groups =
                states.stream()
                        .map(State::name)
                        .filter(name -> !name.equals("offline"))
                        .map(name ->
                                group(name, 1, brokenBehavior(name))
                                        + group(name, HOSTS - 1, otherBehavior(name)))
                        .collect(Collectors.joining());
        return "behavior: {configApplyDelay: 1s, startupDuration: 100ms}\ngroups:\n" + groups;
    }

    private static String group(String name, int count, String behavior) {
        return """
          - name: %1$s-%2$d
            count: %2$d
            version: 0.149.0
            hostnamePattern: "%1$s-%2$d{n:2}"
            attributes: {state: %1$s}
            behavior: {%3$s}
        """
                .formatted(name, count, behavior);
    }

    private static String brokenBehavior(String name) {
        return List.of("rolling-back", "rolled-back", "paused").contains(name)
                ? "failConfigsContaining: 7s, failureReason: port 4317 is already in use"
                : "";
    }

    private static String otherBehavior(String name) {
        return name.equals("rolling-back") ? "configApplyDelay: 10s" : "";
    }

    /** A host that has its configuration and is gone before the change comes. */
    private static void connectAndLeave(DevServer server) {
        try (TestAgent agent =
                TestAgent.connect(
                        URI.create("ws://127.0.0.1:" + server.port() + "/v1/opamp"),
                        server.enrollmentToken(),
                        "offline-host")) {
            Await.until("a configuration", SOON, () -> !agent.configs().isEmpty());
        }
    }

    private static void awaitTotal(DevServer server, String path, int expected) {
        Await.until(
                path + " has " + expected,
                SOON,
                () ->
                        ApiClient.at(server.api().get(path), "total")
                                .equals(Optional.of(Value.of(expected))));
    }

    /** What the walk looks at, with the rollout of each fleet. */
    private Value pages(DevServer server) {
        return new Value.Sequence(
                states.stream()
                        .map(state -> {
                            Value found =
                                    server.api().get("/rollouts?limit=1&fleet=" + state.name());
                            return Value.ofTexts(
                                    Map.of(
                                            "name",
                                            state.name(),
                                            "path",
                                            "/rollouts/" + ApiClient.text(found, "items.0.id"),
                                            "text",
                                            state.text()));
                        })
                        .map(Value.class::cast)
                        .toList());
    }

    /**
     * Writes the repository in one step.
     *
     * @param timeouts in the configurations of fleets, where it is not the first one
     * @param version that the fleet gets whose executor cannot be reached
     */
    private void declare(Map<String, String> timeouts, String version) throws IOException {
        String fleets =
                states.stream()
                        .map(state ->
                                fleet(
                                        state,
                                        timeouts.getOrDefault(state.name(), "6s"),
                                        state.name().equals("failed")
                                                ? Optional.of(version)
                                                : Optional.empty()))
                        .collect(Collectors.joining());
        Path part = Files.writeString(folder.resolve("all.part"), fleets + COMMON);
        Files.move(part, folder.resolve("repository/all.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static String fleet(State state, String timeout, Optional<String> version) {
        String selector =
                state.name().equals("offline")
                        ? "host.name: offline-host"
                        : "state: " + state.name();
        String update =
                version.map(wanted ->
                                "  collector: {version: %s}\n".formatted(wanted)
                                        + "  update: {executor: webhook, executorRef: away}\n")
                        .orElse("");
        return """
        apiVersion: myriarch.dev/v1alpha1
        kind: Fleet
        metadata: {name: %1$s}
        spec:
          selector: {matchAttributes: {%2$s}}
          blueprint: small
          parameters: {timeout: %3$s}
          rollout: {configPolicy: %1$s, versionPolicy: %1$s}
        %4$s---
        apiVersion: myriarch.dev/v1alpha1
        kind: RolloutPolicy
        metadata: {name: %1$s}
        spec: {waves: [{name: all, percent: 100}], %5$s}
        ---
        """
                .formatted(state.name(), selector, timeout, update, state.policy());
    }

    private static final String COMMON =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Executor
            metadata: {name: away}
            spec:
              type: webhook
              webhook: {url: "http://127.0.0.1:9/update", secretEnv: MYRIARCH_EXEC_NOBODY}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: small}
            spec:
              parameters: [{name: timeout, type: duration, default: 6s}]
              config:
                receivers: {nop: {}}
                processors: {batch: {timeout: "[[ .params.timeout ]]"}}
                exporters: {nop: {}}
                service:
                  telemetry: {metrics: {level: none}}
                  pipelines: {logs: {receivers: [nop], processors: [batch], exporters: [nop]}}
            """;
}
