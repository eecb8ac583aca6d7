package dev.myriarch.week;

import dev.myriarch.myrctl.CommandRun;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A {@code myrctl} command on its own thread. A revert responds only when the leader has planned
 * it, or after ten seconds, so the test has to run the leader meanwhile.
 */
final class RunningCommand {
    private static final int POLL_MILLIS = 50;

    private final World world;
    private final Map<FleetId, String> earlierPins = new EnumMap<>(FleetId.class);
    private final CompletableFuture<CommandRun> run;
    private final boolean mayApplyPartly;

    RunningCommand(World world, Advice command, List<Request> requests) {
        this.world = world;
        mayApplyPartly = requests.stream().anyMatch(each -> each.commit().isPresent());
        requests.stream()
                .filter(each -> each.kind() == Request.Kind.REVERT)
                .forEach(each -> earlierPins.put(each.fleet(), world.pinned(each.fleet())));
        Leader leader = world.leader();
        run =
                CompletableFuture.supplyAsync(
                        () -> leader.myrctl(command.arguments()),
                        task -> Thread.ofPlatform().start(task));
    }

    /**
     * Whether the server has stored the request. {@code myrctl commit} also exits with 1 if only
     * some fleets are refused.
     */
    boolean awaitAccepted() {
        while (!earlierPins.isEmpty() && !endsSoon()) {
            if (earlierPins.entrySet().stream()
                    .noneMatch(each -> each.getValue().equals(world.pinned(each.getKey())))) {
                return true;
            }
        }
        return result().exitCode() == 0 || mayApplyPartly;
    }

    private boolean endsSoon() {
        return run.thenApply(_ -> true)
                .completeOnTimeout(false, POLL_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    CommandRun result() {
        return run.join();
    }
}
