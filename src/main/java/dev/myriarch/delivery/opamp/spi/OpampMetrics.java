package dev.myriarch.delivery.opamp.spi;

import dev.myriarch.delivery.opamp.decision.PackageRule;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.Histogram;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.metrics.MetricType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

/** Metrics of the endpoint. Thread-safe. */
public final class OpampMetrics {
    /** Most messages are heartbeats, which take no time. */
    private static final List<Double> MESSAGE_SECONDS =
            List.of(
                    0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0,
                    30.0);

    private final MetricRegistry registry;
    private final Counter rejected;
    private final LongAdder receivedByWebSocket = new LongAdder();
    private final LongAdder receivedByHttp = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final Histogram durations;
    private final Counter malformed;
    private final Counter offers;
    private final Counter reoffers;
    private final Counter packages;
    private final Counter pushes;
    private final Counter pushErrors;
    private final Counter restarts;
    private final Counter proofs;
    private final Counter reconnects;

    public OpampMetrics(MetricRegistry registry) {
        this.registry = registry;
        rejected =
                registry.counter(
                        "myriarch_opamp_connect_rejected_total",
                        "WebSocket handshakes and polls that were rejected.",
                        "reason");
        List.of("unauthorized", "too_many_failures").forEach(rejected::begin);
        registry.computed(
                "myriarch_opamp_messages_total",
                MetricType.COUNTER,
                "Messages from agents (in, by transport) and to agents (out).",
                List.of("direction", "transport"),
                () ->
                        Map.of(
                                List.of("in", OpampTransport.WEBSOCKET.text()),
                                (double) receivedByWebSocket.sum(),
                                List.of("in", OpampTransport.HTTP.text()),
                                (double) receivedByHttp.sum(),
                                List.of("out", ""),
                                (double) sent.sum()));
        durations =
                registry.histogram(
                        "myriarch_opamp_message_duration_seconds",
                        "Time to process an agent message, excluding sending the response.",
                        MESSAGE_SECONDS);
        malformed =
                registry.counter(
                        "myriarch_opamp_malformed_messages_total",
                        "Messages that are not a valid AgentToServer.",
                        "transport");
        offers =
                registry.counter(
                        "myriarch_opamp_config_offers_total", "Configurations that were offered.");
        reoffers =
                registry.counter(
                        "myriarch_opamp_config_reoffers_total",
                        "Configurations that were offered again.",
                        "reason");
        reoffers.begin("stale_applying");
        reoffers.begin("recovered");
        reoffers.begin("not_running");
        packages =
                registry.counter(
                        "myriarch_opamp_package_offers_total",
                        "Packages that were offered to updaters: new, again after a failure"
                                + " (retry), or with a fresh download token (token).",
                        "reason");
        for (PackageRule.Reason reason : PackageRule.Reason.values()) {
            packages.begin(reason.text());
        }
        pushes = registry.counter("myriarch_opamp_pushes_total", "Messages pushed to agents.");
        pushErrors =
                registry.counter(
                        "myriarch_opamp_push_errors_total",
                        "Pushed messages that could not be sent.");
        proofs =
                registry.counter(
                        "myriarch_opamp_config_proofs_total",
                        "Comparisons of an effective configuration with the desired one.",
                        "result");
        restarts =
                registry.counter(
                        "myriarch_opamp_restarts_total",
                        "Restarts that operators asked for: sent, refused or expired.",
                        "result");
        reconnects =
                registry.counter(
                        "myriarch_opamp_reconnects_total",
                        "Known agents on a new WebSocket: resumed, or needing their full state"
                                + " (full_state).",
                        "result");
        List.of("resumed", "full_state").forEach(reconnects::begin);
    }

    /**
     * Reads the numbers when the metrics are asked for.
     *
     * @param connections open WebSockets
     * @param polling agents that poll
     */
    public void gauges(
            IntSupplier connections,
            IntSupplier polling,
            IntSupplier sessions,
            IntSupplier waitingPushes,
            IntSupplier waitingMessages) {
        registry.computed(
                "myriarch_opamp_connections",
                MetricType.GAUGE,
                "WebSocket connections that are open (websocket), and agents that poll (http).",
                List.of("transport"),
                () ->
                        Map.of(
                                List.of(OpampTransport.WEBSOCKET.text()),
                                (double) connections.getAsInt(),
                                List.of(OpampTransport.HTTP.text()),
                                (double) polling.getAsInt()));
        registry.gauge(
                "myriarch_opamp_sessions", "Agents connected to this replica.", sessions::getAsInt);
        registry.gauge(
                "myriarch_opamp_pushes_waiting",
                "Messages to agents waiting for database access.",
                waitingPushes::getAsInt);
        registry.gauge(
                "myriarch_opamp_messages_waiting",
                "Messages from agents waiting to be processed.",
                waitingMessages::getAsInt);
    }

    public void rejected(String reason) {
        rejected.increment(reason);
    }

    /**
     * A message of an agent was dealt with.
     *
     * @param since {@link System#nanoTime} when that began
     */
    public void received(OpampTransport transport, long since) {
        (transport == OpampTransport.HTTP ? receivedByHttp : receivedByWebSocket).increment();
        durations.observe(Duration.ofNanos(System.nanoTime() - since));
    }

    /** An agent was sent a message, as an answer or without having asked. */
    public void sent() {
        sent.increment();
    }

    public void malformed(OpampTransport transport) {
        malformed.increment(transport.text());
    }

    public void offered(boolean stale) {
        offers.increment();
        if (stale) {
            reoffers.increment("stale_applying");
        }
    }

    public void offeredAgain(String reason) {
        reoffers.increment(reason);
    }

    public void packagesOffered(String reason) {
        packages.increment(reason);
    }

    public void compared(String result) {
        proofs.increment(result);
    }

    public void restarted(String result) {
        restarts.increment(result);
    }

    public void reconnected(boolean hasResumed) {
        reconnects.increment(hasResumed ? "resumed" : "full_state");
    }

    public void pushFailed() {
        pushErrors.increment();
    }

    public void pushed() {
        pushes.increment();
    }
}
