package dev.myriarch.delivery.notify.pg;

import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outages and failing fleets whose recovery has yet to be notified, so that the next leader
 * knows them too. Thread-safe.
 */
public record NotifiedOutagesPg(KeyValueStore values) {
    private static final String PREFIX = "notify/outage/";
    private static final String FLEET_PREFIX = "notify/failing-fleet/";
    private static final Duration LIFETIME = Duration.ofDays(7);
    private static final int MAX_LISTED = 1_000;

    public record Notified(String destination, Instant since, List<String> fleets) {}

    /** Stores the outage, or adds new fleets to the stored one. It never removes a fleet. */
    public void add(Outage outage) {
        String key = key(outage.destination());
        values.find(key)
                .ifPresentOrElse(
                        stored -> {
                            Notified known = read(stored);
                            if (!known.fleets().containsAll(outage.fleets())) {
                                // If the compare-and-set fails, the next evaluation retries.
                                boolean _ =
                                        values.compareAndSet(
                                                key,
                                                stored,
                                                write(
                                                        new Notified(
                                                                known.destination(),
                                                                known.since(),
                                                                Stream.concat(
                                                                                known
                                                                                        .fleets()
                                                                                        .stream(),
                                                                                outage
                                                                                        .fleets()
                                                                                        .stream())
                                                                        .distinct()
                                                                        .sorted()
                                                                        .toList())));
                            }
                        },
                        () ->
                                values.putIfAbsent(
                                        key,
                                        write(
                                                new Notified(
                                                        outage.destination(),
                                                        outage.since(),
                                                        outage.fleets())),
                                        LIFETIME));
    }

    public List<Notified> list() {
        return values.list(PREFIX, MAX_LISTED).values().stream()
                .map(NotifiedOutagesPg::read)
                .toList();
    }

    public void remove(Notified outage) {
        values.delete(key(outage.destination()));
    }

    /** For a fleet that fails outside a recognized outage. */
    public void addFleet(String fleet, Instant since) {
        boolean _ =
                values.putIfAbsent(
                        FLEET_PREFIX + fleet,
                        since.toString().getBytes(StandardCharsets.UTF_8),
                        LIFETIME);
    }

    /** By name, when each one was added. */
    public Map<String, Instant> failingFleets() {
        return values.list(FLEET_PREFIX, MAX_LISTED).entrySet().stream()
                .collect(
                        Collectors.toMap(
                                each -> each.getKey().substring(FLEET_PREFIX.length()),
                                each ->
                                        Instant.parse(
                                                new String(
                                                        each.getValue(), StandardCharsets.UTF_8))));
    }

    public void removeFleet(String fleet) {
        values.delete(FLEET_PREFIX + fleet);
    }

    private static String key(String destination) {
        return PREFIX + Sha256.hex(destination);
    }

    private static byte[] write(Notified outage) {
        return Json.write(
                        new Value.Mapping(
                                Map.of(
                                        "destination",
                                        Value.of(outage.destination()),
                                        "since",
                                        Value.of(outage.since().toString()),
                                        "fleets",
                                        Value.ofTexts(outage.fleets()))))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static Notified read(byte[] json) {
        JsonObject stored =
                JsonObject.readStored(
                        new String(json, StandardCharsets.UTF_8), "a notified outage");
        return new Notified(
                stored.text("destination"),
                Instant.parse(stored.text("since")),
                stored.texts("fleets"));
    }
}
