package dev.myriarch.delivery.catalogue.loss;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what a destination got with what it should get.
 *
 * @param expected by ID: the records of a run without outage, gateway, temporary change or sampler
 * @param logShare what the samplers keep of the logs below WARN
 * @param traceShare what they keep of the traces
 */
record Judge(
        SortedMap<String, Exported> expected, Share logShare, Share traceShare, Promise promise) {
    /** The probability with which a record is kept. */
    record Share(double min, double max) {
        static final Share ALL = of(1);

        static Share of(double share) {
            return new Share(share, share);
        }
    }

    /** A right share is rejected with a probability below e to the power of minus this. */
    private static final double SURPRISE = 23;

    /** A retry affects one request, which is too small a part of all records to show there. */
    private static final int WINDOW = 80;

    /** What the manual's table "When a queue is full" promises to a destination. */
    enum Promise {
        EXACTLY_ONCE,
        /** The queue of another destination was full, and the sources retried. */
        AT_LEAST_ONCE,
        /** Its own queue was full, with {@code whenFull=drop}. */
        AT_MOST_ONCE
    }

    static SortedMap<String, Exported> byId(Collection<Exported> records) {
        SortedMap<String, Exported> byId = new TreeMap<>();
        records.stream()
                .filter(each -> !each.id().isEmpty())
                .forEach(each -> byId.put(each.id(), each));
        return byId;
    }

    /** One sentence for each kind of fault. */
    List<String> faults(List<Exported> got) {
        Map<String, List<Exported>> copies =
                got.stream()
                        .filter(each -> !each.id().isEmpty())
                        .collect(Collectors.groupingBy(Exported::id));
        Set<String> arrived = copies.keySet();
        List<String> faults = new ArrayList<>();
        report(
                faults,
                "not meant for it",
                arrived.stream().filter(id -> !expected.containsKey(id)));
        report(faults, "changed", got.stream().flatMap(this::difference));
        if (promise != Promise.AT_LEAST_ONCE) {
            report(
                    faults,
                    "duplicated",
                    arrived.stream().filter(id -> copies.getOrDefault(id, List.of()).size() > 1));
        }
        if (promise != Promise.AT_MOST_ONCE) {
            report(
                    faults,
                    "lost",
                    ids(each -> share(each).equals(Share.ALL)).stream()
                            .filter(id -> !arrived.contains(id)));
            report(
                    faults,
                    "traces are incomplete",
                    ids(each -> each.id().startsWith("span")).stream()
                            .filter(id ->
                                    arrived.contains(id)
                                            != arrived.contains(id.replace("span", "child"))));
            for (String kind : List.of("line", "log", "span")) {
                List<String> sampled =
                        ids(each -> each.id().startsWith(kind) && !share(each).equals(Share.ALL));
                Share share = kind.equals("span") ? traceShare : logShare;
                windows(sampled)
                        .flatMap(ids -> wrongShare(ids, arrived, share))
                        .findFirst()
                        .ifPresent(faults::add);
            }
        }
        return faults;
    }

    private Share share(Exported record) {
        return switch (record.id().split("-", 2)[0]) {
            case "line", "log" -> record.severity() < Exported.WARN ? logShare : Share.ALL;
            case "span", "child" -> traceShare;
            default -> Share.ALL;
        };
    }

    private List<String> ids(Predicate<Exported> condition) {
        return expected.values().stream().filter(condition).map(Exported::id).toList();
    }

    private Stream<String> difference(Exported got) {
        return Stream.ofNullable(expected.get(got.id()))
                .filter(each -> !each.content().equals(got.content()))
                .map(each -> "%s instead of %s".formatted(got.content(), each.content()));
    }

    /** All IDs first, then overlapping parts. */
    private static Stream<List<String>> windows(List<String> ids) {
        return Stream.concat(
                Stream.of(ids).filter(_ -> !ids.isEmpty()),
                Stream.iterate(0, from -> from + WINDOW <= ids.size(), from -> from + WINDOW / 4)
                        .map(from -> ids.subList(from, from + WINDOW)));
    }

    /** By the Chernoff bound of the binomial distribution. */
    private Stream<String> wrongShare(List<String> ids, Set<String> arrived, Share allowed) {
        long kept = ids.stream().filter(arrived::contains).count();
        double seen = (double) kept / ids.size();
        // Each retry is another chance for a record to pass a sampler.
        double max = promise == Promise.AT_LEAST_ONCE ? 1 : allowed.max();
        double share = Math.clamp(seen, allowed.min(), max);
        double divergence = entropyTerm(seen, share) + entropyTerm(1 - seen, 1 - share);
        return ids.size() * divergence < SURPRISE
                ? Stream.empty()
                : Stream.of(
                        "the samplers kept %d of %d from %s to %s instead of about %.0f"
                                .formatted(
                                        kept,
                                        ids.size(),
                                        ids.getFirst(),
                                        ids.getLast(),
                                        share * ids.size()));
    }

    private static double entropyTerm(double seen, double share) {
        return seen == 0 ? 0 : seen * Math.log(seen / share);
    }

    private static void report(List<String> faults, String kind, Stream<String> examples) {
        List<String> all = examples.sorted().toList();
        if (!all.isEmpty()) {
            faults.add("%d %s, such as %s".formatted(all.size(), kind, all.getFirst()));
        }
    }
}
