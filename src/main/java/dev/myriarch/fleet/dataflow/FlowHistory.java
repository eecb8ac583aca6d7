package dev.myriarch.fleet.dataflow;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Turns the metrics reports of one agent into a short history of rates. The history has a fixed
 * size: older samples are merged, the more the older they are, but never across a restart.
 *
 * @param last the report from which the next one is counted
 * @param samples oldest first
 * @param rejected logged since the last report; the next sample counts them as failed
 * @param balance as of the last report
 */
public record FlowHistory(
        Optional<Last> last,
        List<FlowSample> samples,
        List<RejectedItems> rejected,
        ExportBalance balance) {
    public static final FlowHistory EMPTY = new FlowHistory(Optional.empty(), List.of(), List.of());

    /** This many of the newest samples each stand for one report. */
    static final int UNMERGED = 4;

    static final int MAX_SAMPLES = 20;
    private static final int MIN_SAMPLES = 10;

    /**
     * Samples times components. Large configurations get fewer samples, to keep the row small.
     * Content counters do not count, or they would shorten every baseline.
     */
    private static final int MAX_FIGURES = 240;

    private static final Duration MAX_AGE = Duration.ofHours(2);

    /** A mean over a longer gap says nothing about the present. */
    private static final Duration MAX_SPAN = Duration.ofMinutes(16);

    private static final Duration MAX_INTERVAL = Duration.ofMinutes(5);

    /** Exporters give up on a request within this time; a larger difference is a clock step. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);

    /** A shorter span, as at shutdown, shows single batches and not a rate. */
    private static final Duration MIN_CURRENT_SPAN = Duration.ofSeconds(9);

    /** Below every report interval: the process ended before its first regular report. */
    private static final Duration SHORT_LIFE = Duration.ofSeconds(4);

    private static final Duration EXPIRY_MARGIN = Duration.ofSeconds(15);
    private static final Duration TICK = Duration.ofMillis(1);

    /** The latest report. Both instants are on the server's clock. */
    public record Last(MetricsReport report, Instant receivedAt, Instant processStart) {}

    public FlowHistory {
        samples = List.copyOf(samples);
        rejected = List.copyOf(rejected);
    }

    public FlowHistory(
            Optional<Last> last, List<FlowSample> samples, List<RejectedItems> rejected) {
        this(last, samples, rejected, ExportBalance.EVEN);
    }

    /**
     * The history with these counts waiting. They stay apart while there is room, because only the
     * next report shows which of them belong to a process that has ended.
     */
    public FlowHistory addRejected(List<RejectedItems> logged) {
        List<RejectedItems> waiting = new ArrayList<>(rejected);
        for (RejectedItems each : logged) {
            if (waiting.size() < RejectedItems.MAX_ENTRIES) {
                waiting.add(each);
                continue;
            }
            int latest =
                    waiting.stream()
                            .map(RejectedItems::exporter)
                            .toList()
                            .lastIndexOf(each.exporter());
            if (latest >= 0) {
                waiting.set(latest, waiting.get(latest).plus(each));
            }
        }
        return new FlowHistory(last, samples, waiting, balance);
    }

    /** The history after a report; unchanged by a duplicate and by one that was overtaken. */
    public FlowHistory add(MetricsReport report, Instant receivedAt) {
        return add(report, receivedAt, () -> ExporterFeeds.NONE);
    }

    /**
     * The same for a collector whose configuration is known, so that a silent loss shows.
     *
     * @param feeds of the running configuration; asked only if an exporter may be missing items
     */
    public FlowHistory add(
            MetricsReport report, Instant receivedAt, Supplier<ExporterFeeds> feeds) {
        if (last.filter(previous -> isOvertaken(report, previous.report)).isPresent()) {
            return this;
        }
        // Replicas' clocks differ a little, and samples must stay in order.
        Instant earliest = last.map(previous -> previous.receivedAt.plus(TICK)).orElse(Instant.MIN);
        Instant to = max(receivedAt.truncatedTo(ChronoUnit.MILLIS), earliest);
        return last.filter(previous -> isSameProcess(report, previous.report))
                .map(previous -> continued(previous, report, to, feeds))
                .orElseGet(() -> restarted(report, to));
    }

    /** The sample that the latest report has added to an earlier history, if it has added one. */
    public Optional<FlowSample> sampleAfter(FlowHistory earlier) {
        Instant known = earlier.last.map(Last::receivedAt).orElse(Instant.MIN);
        return samples.reversed().stream().findFirst().filter(each -> each.to().isAfter(known));
    }

    public FlowHistory withBalance(ExportBalance other) {
        return new FlowHistory(last, samples, rejected, other);
    }

    private static boolean isOvertaken(MetricsReport report, MetricsReport previous) {
        long behind = previous.timeNanos() - report.timeNanos();
        return behind >= 0
                && behind < MAX_DELAY.toNanos()
                && report.startNanos() <= previous.startNanos();
    }

    /** Delta reports don't name their process: one that follows without a gap continues it. */
    private static boolean isSameProcess(MetricsReport report, MetricsReport previous) {
        if (report.isDelta() != previous.isDelta()) {
            return false;
        }
        return report.isDelta()
                ? Math.abs(report.startNanos() - previous.timeNanos()) < 20 * TICK.toNanos()
                : report.startNanos() == previous.startNanos();
    }

    private FlowHistory continued(
            Last previous, MetricsReport report, Instant to, Supplier<ExporterFeeds> feeds) {
        Duration elapsed = Duration.between(previous.receivedAt, to);
        Duration reported = Duration.ofNanos(report.timeNanos() - previous.report.timeNanos());
        boolean isPlausible =
                reported.isPositive() && reported.minus(elapsed).abs().compareTo(MAX_DELAY) <= 0;
        FlowFigures growth =
                report.isDelta()
                        ? report.counts()
                        : ElasticsearchRejections.growth(previous.report.counts(), report.counts());
        FlowFigures counts = ElasticsearchRejections.apply(growth, rejected);
        // Rate times span must give the exact count of what a stopping collector dropped.
        boolean isFinal = previous.report.counts().hasQueues() && !report.counts().hasQueues();
        Duration span = isPlausible && !isFinal ? reported : elapsed;
        ExportBalance.Step step = balance.next(counts, span, feeds);
        return appended(
                        new Last(report, to, previous.processStart),
                        previous.receivedAt,
                        counts.withRejected(rejected).withSilentLoss(step.lost()),
                        span)
                .withBalance(step.balance());
    }

    private FlowHistory restarted(MetricsReport report, Instant to) {
        Duration uptime =
                Duration.ofMillis(
                        Math.max(1, (report.timeNanos() - report.startNanos()) / TICK.toNanos()));
        Instant start =
                last.map(previous -> max(to.minus(uptime), previous.processStart.plus(TICK)))
                        .orElse(to.minus(uptime));
        Instant from = last.map(previous -> max(start, previous.receivedAt)).orElse(start);
        List<RejectedItems> ofThisProcess =
                rejected.stream().filter(each -> each.timeNanos() >= report.startNanos()).toList();
        return appended(
                new Last(report, to, start),
                from,
                ElasticsearchRejections.apply(report.counts(), ofThisProcess)
                        .withRejected(ofThisProcess),
                uptime);
    }

    private FlowHistory appended(Last next, Instant from, FlowFigures counts, Duration span) {
        Instant to = next.receivedAt;
        List<FlowSample> kept = new ArrayList<>(samples);
        Instant oldest = to.minus(MAX_AGE);
        kept.removeIf(sample -> sample.to().isBefore(oldest));
        if (span.compareTo(MAX_SPAN) <= 0) {
            FlowFigures rates =
                    counts.times(1e9 / Math.max(span.toNanos(), TICK.toNanos()))
                            .withGaugesOf(counts);
            kept.add(new FlowSample(next.processStart, from, to, rates));
        }
        long components =
                counts.components().keySet().stream()
                        .filter(key -> !key.component().isContentCounter())
                        .count();
        int limit = Math.clamp(MAX_FIGURES / Math.max(1, components), MIN_SAMPLES, MAX_SAMPLES);
        while (kept.size() > limit) {
            // One sample for each of many ended processes would leave none for the running one.
            if (kept.stream().map(FlowSample::processStart).distinct().count() > limit / 2) {
                kept.removeFirst();
            } else {
                shrink(kept, to);
            }
        }
        return new FlowHistory(Optional.of(next), kept, List.of());
    }

    /** Merges the two neighbours that are shortest for their age, or else removes the oldest. */
    private static void shrink(List<FlowSample> samples, Instant now) {
        int best = -1;
        double bestCost = Double.MAX_VALUE;
        for (int i = 0; i + 1 < samples.size() - UNMERGED; i++) {
            FlowSample older = samples.get(i);
            FlowSample newer = samples.get(i + 1);
            long from = older.from().toEpochMilli();
            double cost = (double) (newer.to().toEpochMilli() - from) / (now.toEpochMilli() - from);
            if (older.processStart().equals(newer.processStart())
                    && cost < bestCost
                    && !isStopWithFailures(samples, i + 1)
                    && !isStopWithFailures(samples, i - 1)) {
                best = i;
                bestCost = cost;
            }
        }
        if (best < 0) {
            samples.removeFirst();
        } else {
            samples.set(best, FlowSample.merge(samples.subList(best, best + 2)));
            samples.remove(best + 1);
        }
    }

    /**
     * The present rates: the latest sample, with those before it if it is very short. They stand
     * until the next report, so the counts of a process that ended at once are spread over a report
     * interval: a backlog that it sent in one second would otherwise count again in every second.
     */
    public static FlowFigures current(List<FlowSample> samples) {
        if (samples.isEmpty()) {
            return FlowFigures.NONE;
        }
        FlowSample latest = samples.getLast();
        int first = samples.size() - 1;
        while (first > Math.max(0, samples.size() - UNMERGED)
                && Duration.between(samples.get(first).from(), latest.to())
                                .compareTo(MIN_CURRENT_SPAN)
                        < 0
                && samples.get(first - 1).processStart().equals(latest.processStart())) {
            first--;
        }
        FlowFigures mean = FlowSample.merge(samples.subList(first, samples.size())).figures();
        Duration life = Duration.between(latest.processStart(), latest.to());
        if (life.compareTo(SHORT_LIFE) >= 0) {
            return mean;
        }
        long spread = Math.max(MIN_CURRENT_SPAN.toNanos(), interval(samples).toNanos());
        return mean.times((double) life.toNanos() / spread).withGaugesOf(mean);
    }

    /**
     * Whether it is the final report of an earlier process, and has failed items. It and the next
     * one are not merged, because {@link Queued} compares the queues around it.
     */
    static boolean isStopWithFailures(List<FlowSample> samples, int index) {
        if (index < 1 || index + 1 >= samples.size()) {
            return false;
        }
        FlowSample stop = samples.get(index);
        return !stop.processStart().equals(samples.get(index + 1).processStart())
                && samples.get(index - 1).figures().hasQueues()
                && !stop.figures().hasQueues()
                && stop.figures().components().values().stream()
                        .anyMatch(each -> each.failed() > 0);
    }

    /** The samples of the latest collector process. */
    public static List<FlowSample> lastProcess(List<FlowSample> samples) {
        int first = samples.size();
        while (first > 0
                && samples.get(first - 1).processStart().equals(samples.getLast().processStart())) {
            first--;
        }
        return samples.subList(first, samples.size());
    }

    /** An estimate of the report interval that errs on the long side; zero without samples. */
    public static Duration interval(List<FlowSample> samples) {
        Duration longest =
                samples.reversed().stream()
                        .limit(UNMERGED)
                        .map(FlowSample::span)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO);
        return longest.compareTo(MAX_INTERVAL) < 0 ? longest : MAX_INTERVAL;
    }

    /** When the agent no longer counts as reporting, unless it reports again. */
    public static Optional<Instant> expiry(List<FlowSample> samples) {
        return samples.isEmpty()
                ? Optional.empty()
                : Optional.of(samples.getLast().to().plus(validity(interval(samples))));
    }

    /** How long an agent with this report interval may be silent and still count as reporting. */
    public static Duration validity(Duration interval) {
        return interval.multipliedBy(3).plus(EXPIRY_MARGIN);
    }

    private static Instant max(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
