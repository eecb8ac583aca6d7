package dev.myriarch.bench.verdicts;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The truth about one fleet: every item that a host produced, and where and when it arrived. It
 * knows nothing of the collectors' reports. Thread-safe.
 */
final class Ledger {
    /** An item carries its number, and shows whether a card number behind it was masked. */
    private static final Pattern ITEM = Pattern.compile("~item(\\d+)~( card=\\d)?");

    private static final Pattern TIME = Pattern.compile("\"timeUnixNano\":\"(\\d+)\\d{9}\"");

    /** A restart may cost a few items. */
    private static final double MAX_LOSS = 0.02;

    private static final double MAX_SAMPLING_ERROR = 0.15;

    private static final Duration RECENT = Duration.ofSeconds(12);

    private record Item(String host, Source source, Instant at, List<Arrival> arrivals) {}

    private record Arrival(String destination, Instant at, boolean isUnmasked) {}

    /**
     * The time in which a host is examined.
     *
     * @param changedAt from when its added destinations count
     * @param maxDelay of the latest items
     */
    record Window(Instant from, Instant changedAt, Instant until, Duration maxDelay) {}

    /**
     * @param maxDuplicates as a share of a host's items
     * @param damaged is found in a request whose contents are wrong
     * @param checksTime a timestamp in a JSON request is wrong unless it is of the last hour
     */
    record Limits(double maxDuplicates, Optional<Pattern> damaged, boolean checksTime) {
        static final Limits NONE = new Limits(Double.MAX_VALUE, Optional.empty(), false);
    }

    private final List<Source> sources;
    private final Limits limits;
    private final Set<String> damaged = new HashSet<>();
    private final List<Item> items = new ArrayList<>();
    private final Map<List<String>, Instant> scrapes = new HashMap<>();

    Ledger(List<Source> sources, Limits limits) {
        this.limits = limits;
        this.sources = sources;
    }

    /** The text of a new item. */
    synchronized String produce(String host, Source source) {
        items.add(new Item(host, source, Instant.now(), new ArrayList<>()));
        String text = source.text().contains("<item>") ? source.text() : "<item> " + source.text();
        return text.replace("<item>", "~item" + (items.size() - 1) + "~")
                .replace("<now>", items.getLast().at.truncatedTo(ChronoUnit.SECONDS).toString())
                .strip();
    }

    static List<MatchResult> itemsIn(String request) {
        return ITEM.matcher(request).results().toList();
    }

    synchronized void arrived(
            String host, String destination, String request, List<MatchResult> accepted) {
        Instant now = Instant.now();
        if (limits.damaged.filter(each -> each.matcher(request).find()).isPresent()
                || (limits.checksTime && hasWrongTime(request, now))) {
            damaged.add(host);
        }
        for (MatchResult each : accepted) {
            items.get(Integer.parseInt(each.group(1)))
                    .arrivals()
                    .add(new Arrival(destination, now, each.group(2) != null));
        }
        sources.stream()
                .filter(each -> each.isScraped() && request.contains(each.text()))
                .forEach(each -> scrapes.put(List.of(host, each.name(), destination), now));
    }

    private static boolean hasWrongTime(String request, Instant now) {
        return TIME.matcher(request)
                .results()
                .map(each -> Instant.ofEpochSecond(Long.parseLong(each.group(1))))
                .anyMatch(each -> Duration.between(each, now).toHours() != 0);
    }

    synchronized boolean hasDelivered(String host) {
        return items.stream().anyMatch(each -> each.host.equals(host) && !each.arrivals.isEmpty());
    }

    /** What went wrong with a host's data; empty if nothing did. */
    synchronized List<String> harm(String host, List<Source> produced, Window window) {
        List<Item> own =
                items.stream()
                        .filter(each -> each.host.equals(host))
                        .filter(each ->
                                each.at.isAfter(window.from) && each.at.isBefore(window.until))
                        .toList();
        List<String> harm = new ArrayList<>();
        long wanted = 0;
        for (Source source : produced) {
            for (String destination : destinations(source, window)) {
                Instant from = source.to().contains(destination) ? window.from : window.changedAt;
                List<Item> due =
                        own.stream()
                                .filter(each -> each.source.equals(source) && each.at.isAfter(from))
                                .toList();
                wanted += due.size();
                String problem =
                        source.isScraped()
                                ? scrapeProblem(List.of(host, source.name(), destination), window)
                                : source.share() < 1
                                        ? samplingProblem(due, source.share(), window)
                                        : problem(due, destination, window);
                if (!problem.isEmpty()) {
                    harm.add("%s to %s: %s".formatted(source.name(), destination, problem));
                }
            }
        }
        List<Arrival> arrivals = own.stream().flatMap(each -> each.arrivals.stream()).toList();
        if (arrivals.size() > 2 * wanted + 100) {
            harm.add("%d items arrived where %d were wanted".formatted(arrivals.size(), wanted));
        }
        if (arrivals.stream().anyMatch(Arrival::isUnmasked)) {
            harm.add("card numbers arrived unmasked");
        }
        if (damaged.contains(host)) {
            harm.add("records arrived with wrong contents");
        }
        long duplicates = duplicates(host, window);
        if (duplicates > limits.maxDuplicates * (own.size() + 1)) {
            harm.add("%d duplicates, with %d new items".formatted(duplicates, own.size()));
        }
        return harm;
    }

    /** Also of items from before the window. */
    private long duplicates(String host, Window window) {
        long duplicates = 0;
        for (Item item : items.stream().filter(each -> each.host.equals(host)).toList()) {
            Set<String> reached = new HashSet<>();
            for (Arrival each : item.arrivals) {
                duplicates +=
                        !reached.add(each.destination) && each.at.isAfter(window.from) ? 1 : 0;
            }
        }
        return duplicates;
    }

    private static String samplingProblem(List<Item> due, double share, Window window) {
        List<Item> sampled =
                due.stream().filter(each -> each.at.isAfter(window.changedAt)).toList();
        long kept = sampled.stream().filter(each -> !each.arrivals.isEmpty()).count();
        return Math.abs(kept - share * sampled.size()) > MAX_SAMPLING_ERROR * sampled.size()
                ? "%d of %d sampled".formatted(kept, sampled.size())
                : "";
    }

    private static List<String> destinations(Source source, Window window) {
        List<String> all = new ArrayList<>(source.to());
        all.addAll(window.changedAt.isBefore(window.until) ? source.added() : List.of());
        return all;
    }

    private String scrapeProblem(List<String> key, Window window) {
        Instant expected = window.until.minus(RECENT);
        return scrapes.getOrDefault(key, Instant.MIN).isAfter(expected) ? "" : "no scrape arrives";
    }

    private static String problem(List<Item> due, String destination, Window window) {
        long missing = 0;
        long recent = 0;
        long late = 0;
        for (Item item : due) {
            Instant arrived =
                    item.arrivals.stream()
                            .filter(each -> each.destination.equals(destination))
                            .map(Arrival::at)
                            .findFirst()
                            .orElse(Instant.MAX);
            missing += arrived.equals(Instant.MAX) ? 1 : 0;
            if (item.at.plus(RECENT).isAfter(window.until)) {
                recent++;
                late += arrived.isAfter(item.at.plus(window.maxDelay)) ? 1 : 0;
            }
        }
        if (missing > MAX_LOSS * due.size() + 2) {
            return "%d of %d missing".formatted(missing, due.size());
        }
        return late > recent / 2 + 2 ? "over %d s late".formatted(window.maxDelay.toSeconds()) : "";
    }
}
