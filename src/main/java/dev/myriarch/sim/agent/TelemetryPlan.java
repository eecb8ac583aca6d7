package dev.myriarch.sim.agent;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a configuration makes a collector report to the server about itself, and how many items a
 * second pass each component at normal load. Shared by the hosts that run the configuration.
 *
 * @param logs whether the collector's log is sent too
 * @param batchMetrics whether the level of the metrics includes those of the batch processor
 */
record TelemetryPlan(
        Duration interval,
        boolean logs,
        boolean batchMetrics,
        List<Stage> receivers,
        List<Stage> processors,
        List<Exporter> exporters) {
    private static final double USUAL_SCRAPE_MILLIS = 30_000;
    private static final int DEFAULT_QUEUE = 1_000;
    private static final int DEFAULT_INTERVAL_MILLIS = 60_000;

    enum Signal {
        LOGS("logs", "log_records", 40),
        METRICS("metrics", "metric_points", 15),
        TRACES("traces", "spans", 25);

        final String text;
        final String items;
        private final double otlpRate;

        Signal(String text, String items, double otlpRate) {
            this.text = text;
            this.items = items;
            this.otlpRate = otlpRate;
        }
    }

    /** One signal of one component, summed over its pipelines, in items a second. */
    record Stage(String id, Signal signal, double in, double out) {
        String type() {
            return Defaults.type(id);
        }

        private Stage plus(Stage other) {
            return new Stage(id, signal, in + other.in, out + other.out);
        }
    }

    /**
     * @param endpoint empty for an exporter without a backend, which cannot fail
     * @param authorization its Authorization header as it is written, with unresolved variables
     */
    record Exporter(
            Stage stage,
            String endpoint,
            Optional<String> authorization,
            int queue,
            String sizer) {}

    /**
     * Empty unless the configuration has a reader for the server.
     *
     * @param written the configuration before its variables are resolved
     */
    static Optional<TelemetryPlan> of(Value config, Value written) {
        Value telemetry = config.at("service").at("telemetry");
        String level = text(telemetry.at("metrics").at("level"));
        Optional<Value> reader =
                forServer(telemetry.at("metrics").at("readers"), "periodic", "metrics");
        if (reader.isEmpty() || level.equalsIgnoreCase("none")) {
            return Optional.empty();
        }
        Stages stages = new Stages(config);
        ConfigTrees.map(config, "service", "pipelines").forEach(stages::addPipeline);
        double millis = number(reader.get().at("interval"), DEFAULT_INTERVAL_MILLIS);
        return Optional.of(
                new TelemetryPlan(
                        Duration.ofMillis(Math.max(1_000, (long) millis)),
                        forServer(telemetry.at("logs").at("processors"), "batch", "logs")
                                .isPresent(),
                        !level.equalsIgnoreCase("basic"),
                        List.copyOf(stages.receivers.values()),
                        List.copyOf(stages.processors.values()),
                        stages.exporters.values().stream()
                                .map(stage -> exporter(stage, config, written))
                                .toList()));
    }

    private static Optional<Value> forServer(Value list, String kind, String signal) {
        return list.elementsOrEmpty().stream()
                .map(element -> element.at(kind))
                .filter(each ->
                        text(each.at("exporter").at("otlp").at("endpoint"))
                                .endsWith("/otlp/v1/" + signal))
                .findFirst();
    }

    private static Exporter exporter(Stage stage, Value config, Value written) {
        Value settings = config.at("exporters").at(stage.id());
        return new Exporter(
                stage,
                text(settings.at("endpoint")),
                ConfigTrees.map(written, "exporters", stage.id(), "headers").entrySet().stream()
                        .filter(header -> header.getKey().equalsIgnoreCase("Authorization"))
                        .map(header -> text(header.getValue()))
                        .findFirst(),
                (int) number(settings.at("sending_queue").at("queue_size"), DEFAULT_QUEUE),
                text(settings.at("sending_queue").at("sizer")));
    }

    private static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : "";
    }

    private static double number(Value value, double fallback) {
        if (value instanceof Value.Int(var number)) {
            return number.doubleValue();
        }
        return value instanceof Value.Decimal(double number) ? number : fallback;
    }

    /** Follows the items through the pipelines. Connectors and nop components report nothing. */
    private static final class Stages {
        private final Value config;
        private final Map<String, Stage> receivers = new LinkedHashMap<>();
        private final Map<String, Stage> processors = new LinkedHashMap<>();
        private final Map<String, Stage> exporters = new LinkedHashMap<>();

        Stages(Value config) {
            this.config = config;
        }

        void addPipeline(String id, Value pipeline) {
            Arrays.stream(Signal.values())
                    .filter(signal -> signal.text.equals(Defaults.type(id)))
                    .forEach(signal -> add(signal, pipeline));
        }

        private void add(Signal signal, Value pipeline) {
            double rate = 0;
            for (String id : pipeline.at("receivers").textsOrEmpty()) {
                double received = received(id, signal, new HashSet<>());
                rate += received;
                if (reports(id)) {
                    // A receiver counts its items once, however many pipelines it feeds.
                    receivers.put(signal + id, new Stage(id, signal, received, received));
                }
            }
            for (String id : pipeline.at("processors").textsOrEmpty()) {
                double out = rate * share(id);
                processors.merge(signal + id, new Stage(id, signal, rate, out), Stage::plus);
                rate = out;
            }
            for (String id : pipeline.at("exporters").textsOrEmpty()) {
                if (reports(id)) {
                    exporters.merge(signal + id, new Stage(id, signal, rate, rate), Stage::plus);
                }
            }
        }

        /**
         * @param followed the connectors on the way here, so that a cycle ends
         */
        private double received(String id, Signal signal, Set<String> followed) {
            if (!Defaults.type(id).equals("forward")) {
                return rate(Defaults.type(id), signal) * scrapes(id);
            }
            if (!followed.add(id)) {
                return 0;
            }
            double total = 0;
            for (var each : ConfigTrees.map(config, "service", "pipelines").entrySet()) {
                Value pipeline = each.getValue();
                if (signal.text.equals(Defaults.type(each.getKey()))
                        && pipeline.at("exporters").textsOrEmpty().contains(id)) {
                    double rate = 0;
                    for (String receiver : pipeline.at("receivers").textsOrEmpty()) {
                        rate += received(receiver, signal, followed);
                    }
                    for (String processor : pipeline.at("processors").textsOrEmpty()) {
                        rate *= share(processor);
                    }
                    total += rate;
                }
            }
            followed.remove(id);
            return total;
        }

        /** How many times as often as usual a receiver scrapes, so that a declared factor shows. */
        private double scrapes(String receiver) {
            return GoDuration.parse(
                            text(config.at("receivers").at(receiver).at("collection_interval")))
                    .map(each -> each.toDuration().toMillis())
                    .filter(millis -> millis > 0)
                    .map(millis -> USUAL_SCRAPE_MILLIS / millis)
                    .orElse(1.0);
        }

        /** The second sampler of sample-traces keeps all that the first has chosen. */
        private double share(String processor) {
            Value percentage = config.at("processors").at(processor).at("sampling_percentage");
            return ContentShares.passed(processor, config)
                    .orElse(processor.endsWith(".presampled") ? 1 : number(percentage, 100) / 100);
        }

        private boolean reports(String id) {
            return !Defaults.type(id).equals("nop")
                    && !ConfigTrees.map(config, "connectors").containsKey(id);
        }

        private static double rate(String receiver, Signal signal) {
            return switch (receiver) {
                case "nop" -> 0;
                case "otlp" -> signal.otlpRate;
                case "hostmetrics", "host_metrics" -> 4;
                case "windowseventlog", "windows_event_log" -> 2;
                default -> 10;
            };
        }
    }
}
