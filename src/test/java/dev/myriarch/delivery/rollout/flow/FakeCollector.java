package dev.myriarch.delivery.rollout.flow;

import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.LossCounter;
import dev.myriarch.fleet.dataflow.MetricsReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** The cumulative counters of one collector process, with one receiver and one exporter of logs. */
final class FakeCollector {
    /**
     * Items per second.
     *
     * @param undecodable of 100 Kafka messages a second
     */
    record Rates(
            String exporter,
            double accepted,
            double refused,
            double sent,
            double failed,
            double queued,
            double undecodable) {
        static final Rates HEALTHY = sending(100);
        static final Rates IDLE = sending(0);
        static final Rates UNAUTHORIZED = failing(100);
        static final Rates UNREACHABLE = new Rates("otlp_http/gateway", 100, 0, 0, 0, 1);

        /** It sends no reports. */
        static final Rates SILENT = new Rates("", 0, 0, 0, 0, 0);

        /**
         * The backend is back, and takes what was queued in one interval of {@link #UNREACHABLE}.
         */
        static Rates draining(double intervals) {
            return new Rates("otlp_http/gateway", 100, 0, 200, 0, -intervals);
        }

        Rates(
                String exporter,
                double accepted,
                double refused,
                double sent,
                double failed,
                double queued) {
            this(exporter, accepted, refused, sent, failed, queued, 0);
        }

        static Rates undecodable(double percent) {
            return new Rates("otlp_http/gateway", 100, 0, 100, 0, 0, percent);
        }

        static Rates sending(double items) {
            return new Rates("otlp_http/gateway", items, 0, items, 0, 0);
        }

        static Rates failing(double percent) {
            return new Rates("otlp_http/gateway", 100, 0, 100 - percent, percent, 0);
        }

        Rates renamed() {
            return new Rates("otlp_http/new", accepted, refused, sent, failed, queued);
        }
    }

    private final Instant start;
    private final Map<ComponentSignal, ComponentFigures> counts = new HashMap<>();
    private Instant reportedAt;

    FakeCollector(Instant start) {
        this.start = start;
        this.reportedAt = start;
    }

    Instant reportedAt() {
        return reportedAt;
    }

    /** The report after these rates have lasted since the one before. */
    MetricsReport report(Rates rates, Instant now) {
        double seconds = Duration.between(reportedAt, now).toMillis() / 1000.0;
        reportedAt = now;
        counts.merge(
                key(FlowComponentKind.RECEIVER, "otlp"),
                new ComponentFigures(
                        rates.accepted() * seconds, rates.refused() * seconds, 0, 0, 0, 0),
                ComponentFigures::plus);
        counts.merge(
                key(FlowComponentKind.EXPORTER, rates.exporter()),
                new ComponentFigures(
                        0,
                        0,
                        rates.sent() * seconds,
                        rates.failed() * seconds,
                        rates.queued() * seconds,
                        0),
                ComponentFigures::plus);
        if (rates.undecodable() > 0) {
            counts.merge(
                    LossCounter.KAFKA.key(),
                    LossCounter.figures(100 * seconds, rates.undecodable() * seconds),
                    ComponentFigures::plus);
        }
        return new MetricsReport(nanos(start), nanos(now), false, new FlowFigures(counts, 0, 0));
    }

    /** The report of a collector that stops: it has no queue sizes, and counts what it dropped. */
    MetricsReport lastReport(double dropped, Instant now) {
        counts.replaceAll((key, each) ->
                new ComponentFigures(
                        each.accepted(),
                        each.refused(),
                        each.sent(),
                        each.failed() + (each.queueSize() > 0 ? dropped : 0),
                        0,
                        0));
        return new MetricsReport(nanos(start), nanos(now), false, new FlowFigures(counts, 0, 0));
    }

    private static ComponentSignal key(FlowComponentKind kind, String id) {
        return new ComponentSignal(new ComponentRef(kind, id), FlowSignal.LOGS);
    }

    private static long nanos(Instant at) {
        return Duration.between(Instant.EPOCH, at).toNanos();
    }
}
