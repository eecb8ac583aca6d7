package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** How long a change in the folder takes to the first agent, with a whole server. */
public final class FirstOfferBenchmark {
    private static final int RUNS = 7;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private FirstOfferBenchmark() {}

    public static void run() throws IOException {
        System.out.println("\nfrom a change in the folder, with 24 simulated hosts:");
        Path folder = Files.createTempDirectory("bench-rollouts");
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        try (DevServer server =
                DevServer.withFleet(repository.folder(), DevServer.emptyState(folder), 24)) {
            ApiClient api = server.api();
            Await.until(
                    "the hosts have their configuration",
                    PATIENCE,
                    () -> items(api, "/agents?configSync=in_sync").size() > 20);
            for (int run = 0; run < RUNS; run++) {
                // The server looks once a second, and each change comes at another moment of it.
                Instant next =
                        Instant.now()
                                .truncatedTo(ChronoUnit.SECONDS)
                                .plusMillis(1000 + 1000L * run / RUNS);
                LockSupport.parkUntil(next.toEpochMilli());
                Instant begin = Instant.now();
                repository.replace(
                        "blueprints/base.yaml",
                        "default: %ds".formatted(run + 5),
                        "default: %ds".formatted(run + 6));
                // Asking would slow the server down, and it notes the time itself.
                LockSupport.parkUntil(begin.plusSeconds(2).toEpochMilli());
                // Nobody waits for the end of a rollout: the next change replaces it.
                Instant offered = Await.present("an offer", PATIENCE, () -> firstOffer(api, begin));
                System.out.println(
                        "first offer after " + Duration.between(begin, offered).toMillis() + " ms");
            }
        }
    }

    private static Optional<Instant> firstOffer(ApiClient api, Instant begin) {
        return items(api, "/rollouts?limit=5").stream()
                .filter(rollout ->
                        Instant.parse(ApiClient.text(rollout, "createdAt")).isAfter(begin))
                .map(rollout -> "/rollouts/" + ApiClient.text(rollout, "id") + "/targets")
                .flatMap(path -> items(api, path).stream())
                .map(target -> ApiClient.text(target, "startedAt"))
                .filter(at -> !at.isEmpty())
                .map(Instant::parse)
                .min(Instant::compareTo);
    }

    private static List<Value> items(ApiClient api, String path) {
        return ApiClient.at(api.get(path), "items").orElseThrow()
                        instanceof Value.Sequence(List<Value> items)
                ? items
                : List.of();
    }
}
