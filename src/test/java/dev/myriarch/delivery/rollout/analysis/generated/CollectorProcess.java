package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.Disturbances.Outage;
import dev.myriarch.delivery.rollout.analysis.generated.Pipelines.Route;
import dev.myriarch.delivery.rollout.analysis.generated.Pipelines.Source;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.LossCounter;
import dev.myriarch.fleet.dataflow.MetricsReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One collector process: it moves its sources' items to its exporters and counts. Not thread-safe.
 */
final class CollectorProcess {
    /** Seconds between two updates of the counters, at most. */
    private static final double STEP = 10;

    private static final double MIB = 1 << 20;

    private final Scenario scenario;
    private final int host;
    private final double start;
    private final boolean isChanged;
    private final Pipelines pipelines;
    private final Draws draws;
    private final double[] accepted;
    private final double[] refused;
    private final double[] filterIn;
    private final double[] filterOut;
    private final double[] batched;
    private final Map<ComponentSignal, ExportQueue> queues = new LinkedHashMap<>();
    private final List<List<ComponentSignal>> exporters = new ArrayList<>();
    private final Map<ComponentRef, ComponentError> errors = new HashMap<>();
    private double stepOut;
    private double time;
    private double flushedAt;
    private double cpuSeconds;
    private double lastItems;

    CollectorProcess(Scenario scenario, int host, double start, boolean isChanged) {
        this.scenario = scenario;
        this.host = host;
        this.start = start;
        this.isChanged = isChanged;
        pipelines = isChanged ? scenario.change().after() : scenario.before();
        draws = new Draws(scenario.seed() * 1_000_003 + host * 1_009L + Math.round(start));
        accepted = new double[pipelines.sources().size()];
        refused = new double[accepted.length];
        filterIn = new double[pipelines.routes().size()];
        filterOut = new double[filterIn.length];
        batched = new double[filterIn.length];
        for (Route route : pipelines.routes()) {
            exporters.add(
                    route.exporters().stream()
                            .map(id -> key(FlowComponentKind.EXPORTER, id, route))
                            .toList());
            exporters
                    .getLast()
                    .forEach(
                            key -> queues.putIfAbsent(key, new ExportQueue(pipelines.itemBytes())));
        }
        time = start;
        flushedAt = start;
    }

    private static ComponentSignal key(FlowComponentKind kind, String id, Route route) {
        return new ComponentSignal(new ComponentRef(kind, id), route.signal());
    }

    double start() {
        return start;
    }

    /** Whether the change is of one of these kinds, and has begun to act. */
    boolean has(ChangeKind... kinds) {
        Change change = scenario.change();
        return isChanged
                && time >= start + change.delay()
                && Arrays.asList(kinds).contains(change.kind());
    }

    /**
     * @param weights this host's multiple of each origin's rate
     */
    void runUntil(double end, double[] weights) {
        while (time < end) {
            double next = Math.min(end, time + STEP);
            lastItems = 0;
            for (int index = 0; index < accepted.length; index++) {
                receive(index, next, weights[pipelines.sources().get(index).origin()]);
            }
            if (next - flushedAt >= pipelines.batchSeconds()) {
                export(next - time);
                flushedAt = next;
            }
            double factor =
                    has(ChangeKind.CPU_MULTIPLIES, ChangeKind.SOMEWHAT_MORE_MEMORY_AND_CPU)
                            ? scenario.change().size()
                            : 1;
            double startUp = time == start ? 0.5 : 0;
            cpuSeconds += startUp + factor * (0.08 * (next - time) + lastItems * 5e-5);
            time = next;
        }
    }

    private void receive(int index, double end, double weight) {
        Source source = pipelines.sources().get(index);
        Change change = scenario.change();
        boolean isHit = source.origin() == change.source().origin();
        double mean =
                weight
                        * scenario.disturbances().factor(source, time)
                        * source.traffic().items(host, start, time, end);
        if (isHit
                && has(
                        ChangeKind.SOURCE_GOES_SILENT,
                        ChangeKind.SOURCE_FALLS,
                        ChangeKind.SOURCE_IS_THROTTLED,
                        ChangeKind.SOURCE_LOGS_ERRORS,
                        ChangeKind.NEW_SOURCE_IS_BROKEN,
                        ChangeKind.SOURCE_MULTIPLIES)) {
            mean *= change.size();
        }
        if (isHit) {
            mean *= selected(true, source, end);
        }
        double count =
                source.traffic().shape() == Traffic.Shape.SCRAPE
                        ? Math.ceil(mean)
                        : draws.poisson(mean);
        double lost =
                isHit && has(ChangeKind.RECEIVER_REFUSES) ? draws.share(count, change.size()) : 0;
        refused[index] += lost;
        accepted[index] += count - lost;
        filterIn[source.route()] += count - lost;
        // A processor's fault acts on all that the exporter gets, so that its size is the
        // exporter's.
        Route hit = scenario.before().routeOf(change.source());
        Route own = pipelines.routeOf(source);
        boolean isFiltered =
                has(
                                ChangeKind.FILTER_DROPS_ALL,
                                ChangeKind.FILTER_DROPS_MOST,
                                ChangeKind.FILTER_DROPS_SOME,
                                ChangeKind.OUTPUT_MULTIPLIES)
                        && own.signal() == hit.signal()
                        && own.exporters().contains(change.exporter());
        double passed = draws.share(count - lost, source.kept() * (isFiltered ? change.size() : 1));
        filterOut[source.route()] += passed;
        if (own.step().isPresent()) {
            passed = draws.binomial(passed, selected(false, source, end));
            stepOut += passed;
        }
        batched[source.route()] += passed;
        lastItems += count;
    }

    /**
     * The factor that the receiver, or else the step, has on this host's data until {@code end}.
     */
    private double selected(boolean isAtReceiver, Source source, double end) {
        return scenario.change()
                .selection()
                .filter(each -> each.isAtReceiver() == isAtReceiver)
                .map(each -> each.factor(isChanged, host, source, time, end))
                .orElse(1.0);
    }

    private void export(double seconds) {
        Map<ComponentSignal, Double> offered = new HashMap<>();
        for (int route = 0; route < batched.length; route++) {
            for (ComponentSignal key : exporters.get(route)) {
                offered.merge(key, batched[route], Double::sum);
            }
            batched[route] = 0;
        }
        queues.forEach((key, queue) -> {
            double count = offered.getOrDefault(key, 0.0);
            queue.offer(
                    count,
                    seconds,
                    pipelines.batchSeconds() > 0 || key.signal() == FlowSignal.METRICS);
            send(key.component(), queue, count);
        });
    }

    private void send(ComponentRef exporter, ExportQueue queue, double offered) {
        Change change = scenario.change();
        boolean isHit = exporter.id().equals(change.exporter());
        Optional<Outage> outage = scenario.disturbances().outageOf(exporter.id(), time);
        double limit = Double.MAX_VALUE;
        double lost = host % 10 == 0 ? scenario.disturbances().chronicLoss() : 0;
        if (outage.filter(Outage::isRetried).isPresent()
                || (isHit && has(ChangeKind.QUEUE_STALLS))) {
            limit = 0;
        } else if (outage.isPresent()
                || (isHit && has(ChangeKind.ERRORS_AT_START) && time == start)) {
            lost = 1;
        } else if (isHit && has(ChangeKind.QUEUE_GROWS)) {
            limit = draws.share(offered, change.size());
        } else if (isHit && has(ChangeKind.EXPORTS_FAIL, ChangeKind.SOME_EXPORTS_FAIL)) {
            lost += (1 - lost) * change.size();
            noteError(exporter, "Exporting failed. Dropping data. HTTP Status Code 401");
        } else if (isHit && has(ChangeKind.BACKEND_REJECTS_ITEMS)) {
            lost += (1 - lost) * change.size();
            noteError(exporter, "Partial success response: timestamp too old");
        }
        queue.send(limit, lost, draws);
    }

    private void noteError(ComponentRef exporter, String message) {
        errors.put(
                exporter, new ComponentError(GeneratedHost.id(host), Scenario.at(time), message));
    }

    Map<ComponentRef, ComponentError> errors() {
        return errors;
    }

    /** Cumulative counters. As in a real collector, a component without items has none. */
    MetricsReport report() {
        Map<ComponentSignal, ComponentFigures> counts = new HashMap<>();
        for (int index = 0; index < accepted.length; index++) {
            Source source = pipelines.sources().get(index);
            counts.put(
                    key(FlowComponentKind.RECEIVER, source.id(), pipelines.routeOf(source)),
                    new ComponentFigures(accepted[index], refused[index], 0, 0, 0, 0));
        }
        for (int index = 0; index < filterIn.length; index++) {
            Route route = pipelines.routes().get(index);
            counts.put(
                    key(FlowComponentKind.PROCESSOR, route.processor(), route),
                    new ComponentFigures(filterIn[index], 0, filterOut[index], 0, 0, 0));
            if (route.step().equals(Optional.of(LossCounter.TAIL_SAMPLING.type()))) {
                // Like the real one, it counts what it loses, and not its input and output.
                counts.put(
                        LossCounter.TAIL_SAMPLING.key(),
                        LossCounter.figures(filterOut[index], filterOut[index] - stepOut));
            } else if (route.step().isPresent()) {
                counts.put(
                        key(FlowComponentKind.PROCESSOR, route.step().get(), route),
                        new ComponentFigures(filterOut[index], 0, stepOut, 0, 0, 0));
            }
        }
        counts.values().removeIf(ComponentFigures.ZERO::equals);
        queues.forEach((key, queue) -> {
            boolean isSlow =
                    has(ChangeKind.SLOWER_BACKEND)
                            && key.component().id().equals(scenario.change().exporter());
            boolean isBusy = queue.lastSent() > 20;
            counts.put(
                    key,
                    queue.figures(
                            !isBusy ? 0 : isSlow ? draws.below(9) : draws.chance(0.1) ? 1 : 0,
                            draws));
        });
        return new MetricsReport(
                nanos(start), nanos(time), false, new FlowFigures(counts, memory(), cpuSeconds));
    }

    /** It grows in a process's first minutes, and with the garbage collector's cycle. */
    private double memory() {
        double factor =
                has(ChangeKind.MEMORY_MULTIPLIES, ChangeKind.SOMEWHAT_MORE_MEMORY_AND_CPU)
                        ? scenario.change().size()
                        : 1;
        double warmth = 1 - 0.3 * Math.exp((start - time) / 120);
        return factor * warmth * (80 + Math.sqrt(lastItems) / 4) * MIB * draws.logNormal(0.08);
    }

    private static long nanos(double time) {
        return Scenario.at(time).toEpochMilli() * 1_000_000;
    }

    /** Its repeated warnings. */
    List<CollectorLogEntry> logs() {
        Change change = scenario.change();
        ComponentRef processor =
                new ComponentRef(
                        FlowComponentKind.PROCESSOR,
                        pipelines.routeOf(change.source()).processor());
        double onset = start + change.delay();
        List<CollectorLogEntry> logs = new ArrayList<>();
        if (scenario.disturbances().hasOldWarning()) {
            logs.add(repeated(processor, "attribute is not a string", -7_200, time, 20));
        }
        if (has(ChangeKind.WARNING_RECURS)) {
            logs.add(
                    repeated(processor, "failed to execute statement", onset, time, change.size()));
        }
        if (has(ChangeKind.ERRORS_AT_START)) {
            logs.add(
                    repeated(processor, "cache is not ready", start, Math.min(time, start + 8), 1));
        }
        if (has(ChangeKind.SOURCE_LOGS_ERRORS, ChangeKind.NEW_SOURCE_IS_BROKEN)) {
            ComponentRef receiver =
                    new ComponentRef(FlowComponentKind.RECEIVER, change.source().id());
            logs.add(repeated(receiver, "permission denied", onset, time, 10));
        }
        return logs.stream().filter(each -> each.count() > 1).toList();
    }

    private static CollectorLogEntry repeated(
            ComponentRef component, String message, double from, double to, double pace) {
        long repeats = (long) ((to - from) / pace);
        return new CollectorLogEntry(
                Scenario.at(from),
                Scenario.at(from + (double) repeats * pace),
                repeats + 1,
                false,
                Optional.of(component),
                message);
    }
}
