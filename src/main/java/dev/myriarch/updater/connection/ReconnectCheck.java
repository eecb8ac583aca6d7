package dev.myriarch.updater.connection;

import dev.myriarch.updater.connection.ConnectionServer.Observation;
import java.time.Duration;
import java.util.Optional;

/** Decides from the server's observation whether a host works with its new settings. Pure. */
final class ReconnectCheck {
    /** Reports that a collector may miss before its self-telemetry counts as not working. */
    private static final int MISSED_REPORTS = 3;

    private static final Duration MAX_INTERVAL = Duration.ofMinutes(5);

    private ReconnectCheck() {}

    /** The interval of self-telemetry that works before the change, and so must work after it. */
    static Optional<Duration> workingSelfTelemetry(Observation before) {
        return before.interval()
                .map(interval -> interval.compareTo(MAX_INTERVAL) > 0 ? MAX_INTERVAL : interval)
                .filter(interval ->
                        isWithin(before.selfTelemetry(), interval.multipliedBy(MISSED_REPORTS)));
    }

    /**
     * @param sinceRestart an older connection was made with the old settings
     */
    static Optional<String> problem(
            Observation seen, Duration sinceRestart, boolean needsSelfTelemetry) {
        if (!isWithin(seen.supervisor(), sinceRestart)) {
            return Optional.of("the supervisor has not connected with the new settings");
        }
        if (!isWithin(seen.updater(), sinceRestart)) {
            return Optional.of("the updater has not connected with the new settings");
        }
        // The old collector reports once more when it stops, which is before this connection.
        if (needsSelfTelemetry
                && seen.interval().isPresent()
                && !isWithin(seen.selfTelemetry(), seen.supervisor().orElseThrow())) {
            return Optional.of(
                    "the collector's self-telemetry no longer arrives; the CA bundle must also cover opamp.publicUrl, by default server.publicUrl");
        }
        return Optional.empty();
    }

    private static boolean isWithin(Optional<Duration> age, Duration limit) {
        return age.filter(each -> each.compareTo(limit) <= 0).isPresent();
    }
}
