package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Times {@code GET /fleet-history} on a server whose fleets all change with each commit. Run by
 * {@code scripts/bench/fleet-history}.
 */
public final class FleetHistoryBenchmark {
    private static final int REQUESTS = 50;

    private FleetHistoryBenchmark() {}

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        int fleets = Integer.parseInt(arguments[1]);
        int commits = Integer.parseInt(arguments[2]);
        try (QuickstartInGit server = new QuickstartInGit(directory, FleetHistoryBenchmark.class)) {
            ApiClient api = server.api();
            Files.writeString(
                    directory.resolve("served/fleet/teams.yaml"),
                    IntStream.range(0, fleets)
                            .mapToObj(FleetHistoryBenchmark::fleet)
                            .collect(Collectors.joining()));
            for (int commit = 1; commit <= commits; commit++) {
                server.edit(
                        "blueprints/base.yaml",
                        "check_interval: %ds".formatted(commit),
                        "check_interval: %ds".formatted(commit + 1));
                String sha = server.commit("Check memory less often");
                // The leader records the fleets by name.
                Await.until(
                        "the last fleet's history",
                        Duration.ofMinutes(5),
                        () ->
                                ApiClient.text(
                                                api.get("/fleets/windows-hosts/history"),
                                                "items.0.title.revision")
                                        .equals(sha));
            }
            double[] millis = IntStream.range(0, REQUESTS).mapToDouble(_ -> time(api)).toArray();
            double first = millis[0];
            Arrays.sort(millis);
            List<Value> rows = api.get("/fleet-history").at("fleets").elementsOrEmpty();
            assertThat(rows).as("fleets in the history").hasSizeGreaterThanOrEqualTo(fleets);
            System.out.printf(
                    Locale.ROOT,
                    "%d fleets, %d cells: first %.0f ms, median %.0f ms, p95 %.0f ms%n",
                    rows.size(),
                    rows.stream().mapToInt(each -> each.at("items").elementsOrEmpty().size()).sum(),
                    first,
                    millis[REQUESTS / 2],
                    millis[REQUESTS * 95 / 100]);
        }
    }

    private static String fleet(int number) {
        return """
        ---
        apiVersion: myriarch.dev/v1alpha1
        kind: Fleet
        metadata: {name: team-%1$d}
        spec:
          selector: {matchAttributes: {os.type: os-%1$d}}
          blueprint: linux-host
          parameters: {gatewayEndpoint: "gateway.example.com:4317"}
        """
                        .formatted(number)
                + (number % 2 == 0
                        ? ""
                        : "  rollout: {after: {fleets: [team-" + (number - 1) + "], soak: 1h}}\n");
    }

    private static double time(ApiClient api) {
        long start = System.nanoTime();
        int status = api.status("/fleet-history");
        if (status != 200) {
            throw new IllegalStateException("the server answered " + status);
        }
        return (System.nanoTime() - start) / 1e6;
    }
}
