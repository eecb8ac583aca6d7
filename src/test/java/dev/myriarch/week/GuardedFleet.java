package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A fleet with one host in each of three waves, and at most one {@link Guard}. Not thread-safe. */
final class GuardedFleet {
    /** The freeze begins and the window closes. Every preparation has ended by then. */
    private static final Instant CLOSES = Instant.parse("2026-05-04T08:02:00Z");

    private static final int MAX_TICKS = 30;

    private static final String SHARED =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: shared}
            spec:
              config:
                receivers: {otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}}
                processors: {attributes/team: {actions: [{key: a, action: upsert, value: queue.v0}]}}
                exporters:
                  otlp_grpc: {endpoint: "backend.test:4317", sending_queue: {queue_size: 1000}} #= memoryQueue=on
                service: {pipelines: {logs: {receivers: [otlp], processors: [attributes/team], exporters: [otlp_grpc]}}}
            """;

    private static final String FLEET =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: $NAME}
            spec:
              extends: shared
              config:
                processors: {attributes/mask: {actions: [{key: b, action: upsert, value: batch.v0}]}}
                service: {pipelines: {logs: {processors: [attributes/team, attributes/mask]}}}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata:
              name: $NAME
            spec:
              priority: $PRIORITY
              selector: {matchAttributes: {$SELECTOR}}
              blueprint: $NAME
              selfTelemetry: {enabled: true, interval: 5s}
              rollout: {configPolicy: $NAME}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: $NAME}
            spec:
              joining: waves
              healthWait: 5s
              offlineGracePeriod: 10s
              dataFlow: {onUndeclaredEffect: pause}
              waves:
                - {name: first, selector: {matchAttributes: {host.name: web-production-1}}}
                - {name: second, selector: {matchAttributes: {host.name: web-production-2}}}
                - {name: rest, percent: 100}
            """;

    final World world;
    private final Optional<Guard> guard;
    private final Map<String, String> files = new HashMap<>();
    private String name = "shop";

    GuardedFleet(World world, Optional<Guard> guard) {
        this.world = world;
        this.guard = guard;
        files.put("all", SHARED);
        addFleet("shop", 1, "group: web-production");
        guard.ifPresent(this::declare);
    }

    private void declare(Guard declared) {
        switch (declared) {
            case FREEZE ->
                    edit(
                            "shop",
                            "  waves:",
                            "  freezes: [{name: sale, from: '2026-05-04T08:02', to: '2026-05-04T08:04'}]\n  waves:");
            case WINDOW ->
                    edit(
                            "shop",
                            "  waves:",
                            "  maintenanceWindows: [{start: '08:04', end: '08:02'}]\n  waves:");
            case APPROVAL -> edit("shop", "second,", "second, requireApproval: true,");
            case WAVE_CHECK ->
                    edit(
                            "shop",
                            "first,",
                            "first, checks: [{name: errors, pipeline: {}, interval: 5s, passes: 1, timeout: 15s}],");
            case PAUSE, BACKLOG, STOP_CHANGES -> {}
        }
    }

    boolean has(Guard wanted) {
        return guard.equals(Optional.of(wanted));
    }

    void addFleet(String fleet, int priority, String selector) {
        files.put(
                fleet,
                FLEET.replace("$NAME", fleet)
                        .replace("$PRIORITY", Integer.toString(priority))
                        .replace("$SELECTOR", selector));
    }

    void delete(String file) {
        files.remove(file);
    }

    void edit(String file, String before, String after) {
        String text = files.getOrDefault(file, "");
        assertThat(text).contains(before);
        files.put(file, text.replace(before, after));
    }

    void rename() {
        edit("shop", "  name: shop", "  name: store");
        name = "store";
    }

    /** Returns the hash of the commit. */
    String push() {
        world.git.commit(new Tree(files), "web", "Edit the fleets");
        world.push();
        world.settle();
        return world.git.head().sha();
    }

    void start(int hosts) {
        push();
        for (int i = 0; i < hosts; i++) {
            join();
        }
        world.tick();
        world.tick();
    }

    void join() {
        world.join(FleetId.WEB_PRODUCTION);
    }

    Host host(int number) {
        return world.host("web-production-" + number).orElseThrow();
    }

    /**
     * Puts the guard in force. A pause is for the live rollout, or else for that of a new change.
     */
    void engage() {
        guard.ifPresent(each -> {
            switch (each) {
                case PAUSE -> {
                    if (!List.of("running", "waiting_approval").contains(status())) {
                        edit("shop", "batch.v0", "batch.v9");
                        push();
                    }
                    run("rollout pause " + name);
                }
                case FREEZE, WINDOW -> {
                    assertThat(world.now()).isBefore(CLOSES);
                    world.skipTo(CLOSES);
                    world.tick();
                }
                case APPROVAL -> {}
                case WAVE_CHECK -> host(1).breakWith(Fault.ERRS);
                case BACKLOG -> {
                    world.startOutage("web-production-2");
                    world.tick();
                    world.tick();
                }
                case STOP_CHANGES -> run("system stop-changes");
            }
        });
    }

    void lift() {
        switch (guard.orElseThrow()) {
            case PAUSE, WAVE_CHECK -> run("rollout resume " + name);
            case FREEZE, WINDOW -> world.skipTo(CLOSES.plusSeconds(120));
            case APPROVAL -> run("rollout approve " + name);
            case BACKLOG -> world.endOutage();
            case STOP_CHANGES -> run("system allow-changes");
        }
    }

    /** The fleet's latest rollout. */
    private Value rollout() {
        return list(world.leader().get("/rollouts?limit=1&fleet=" + name), "items").stream()
                .findFirst()
                .orElse(Value.emptyMapping());
    }

    String describe() {
        Value rollout = rollout();
        return "%s %s %s"
                .formatted(
                        text(rollout, "status"),
                        text(rollout, "statusReason"),
                        Json.write(rollout.at("waiting")));
    }

    /** What {@code myrctl rollout show} prints, which includes the next step. */
    String show() {
        return world.leader()
                .myrctl(List.of("rollout", "show", text(rollout(), "id")))
                .transcript();
    }

    /** What {@code myrctl plan} prints for the current files. */
    String plan(Path directory) throws IOException {
        for (var file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey() + ".yaml"), file.getValue());
        }
        return world.leader().myrctl(List.of("plan", directory.toString(), "--stat")).transcript();
    }

    String status() {
        return text(rollout(), "status");
    }

    /**
     * Approves and resumes the rollout until it has completed, or its last wave awaits an approval.
     */
    void advance() {
        until(() -> {
            Value rollout = rollout();
            switch (text(rollout, "status")) {
                case "completed" -> {
                    return true;
                }
                case "paused" -> run("rollout resume " + name);
                case "waiting_approval" -> {
                    if (rollout.at("currentWave").equals(Value.of(2))) {
                        return true;
                    }
                    run("rollout approve " + name);
                }
                default -> {}
            }
            return false;
        });
    }

    void until(BooleanSupplier condition) {
        assertThat(within(MAX_TICKS, condition)).as(this::describe).isTrue();
    }

    boolean within(int ticks, BooleanSupplier condition) {
        for (int i = 0; i < ticks; i++) {
            if (condition.getAsBoolean()) {
                return true;
            }
            world.tick();
        }
        // Finds an offer that the server has not announced.
        world.hosts().forEach(Host::poll);
        return condition.getAsBoolean();
    }

    void run(String command) {
        CommandRun run = attempt(command);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
    }

    /** A revert responds when the leader has planned it, so the leader runs meanwhile. */
    CommandRun attempt(String command) {
        Leader leader = world.leader();
        List<String> arguments = List.of((command + " --reason test").split(" ", -1));
        CompletableFuture<CommandRun> run =
                CompletableFuture.supplyAsync(
                        () -> leader.myrctl(arguments), task -> Thread.ofPlatform().start(task));
        while (!run.thenApply(_ -> true)
                .completeOnTimeout(false, 50, TimeUnit.MILLISECONDS)
                .join()) {
            if (command.matches("(fleet revert|commit undo) .*")) {
                world.settle();
            }
        }
        leader.run("read-only");
        world.settle();
        return run.join();
    }
}
