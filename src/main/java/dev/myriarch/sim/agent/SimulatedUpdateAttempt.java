package dev.myriarch.sim.agent;

import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.lib.proto.ComponentHealth;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * One attempt to update a collector, as a simulated updater reports it in its health. Confined to
 * its updater.
 */
final class SimulatedUpdateAttempt {
    /** What happens on the host, in this order; the last one only after a failure. */
    enum Step implements LowerCaseEnum {
        DOWNLOADING,
        VERIFYING,
        INSTALLING,
        RESTARTING,
        HEALTH_CHECK,
        ROLLING_BACK
    }

    private record Progress(String status, Instant began, Instant changed, String error) {}

    private final String version;
    private final String from;
    private final Instant began;
    private final Map<Step, Progress> steps = new EnumMap<>(Step.class);
    private String phase = Step.DOWNLOADING.text();
    private Instant phaseAt;
    private String error = "";

    /**
     * @param version that was offered, with a v
     * @param from what runs before, with a v
     */
    SimulatedUpdateAttempt(String version, String from, Instant now) {
        this.version = version;
        this.from = from;
        began = now;
        phaseAt = now;
        begin(Step.DOWNLOADING, now);
    }

    String version() {
        return version;
    }

    String from() {
        return from;
    }

    boolean isRunning() {
        return steps.values().stream().anyMatch(step -> step.status().equals("running"));
    }

    void begin(Step step, Instant now) {
        finish("done", "", now);
        steps.put(step, new Progress("running", now, now, ""));
        phase = step.text();
        phaseAt = now;
    }

    /** The step that runs ends the attempt, or is followed by the way back. */
    void fail(String reason, Instant now) {
        finish("failed", reason, now);
        error = reason;
    }

    /**
     * @param outcome {@code succeeded}, {@code failed} or {@code rolled_back}
     */
    void end(String outcome, Instant now) {
        finish("done", "", now);
        for (Step step : Step.values()) {
            if (step != Step.ROLLING_BACK) {
                steps.putIfAbsent(step, new Progress("skipped", now, now, ""));
            }
        }
        phase = outcome;
        phaseAt = now;
    }

    private void finish(String status, String reason, Instant now) {
        steps.replaceAll((_, step) ->
                step.status().equals("running")
                        ? new Progress(status, step.began(), now, reason)
                        : step);
    }

    ComponentHealth health() {
        ComponentHealth.Builder health =
                ComponentHealth.newBuilder()
                        // Every failed attempt that is played either changed nothing or went back.
                        .setHealthy(true)
                        .setStatus(phase)
                        .setLastError(error)
                        .setStartTimeUnixNano(nanos(began))
                        .setStatusTimeUnixNano(nanos(phaseAt))
                        .putComponentHealthMap("version", text(version))
                        .putComponentHealthMap("from", text(from));
        steps.forEach((step, progress) ->
                health.putComponentHealthMap(
                        Brand.UPDATE_STEP_PREFIX + step.text(),
                        ComponentHealth.newBuilder()
                                .setHealthy(!progress.status().equals("failed"))
                                .setStatus(progress.status())
                                .setLastError(progress.error())
                                .setStartTimeUnixNano(nanos(progress.began()))
                                .setStatusTimeUnixNano(nanos(progress.changed()))
                                .build()));
        return health.build();
    }

    private static ComponentHealth text(String value) {
        return ComponentHealth.newBuilder().setHealthy(true).setStatus(value).build();
    }

    private static long nanos(Instant time) {
        return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
    }
}
