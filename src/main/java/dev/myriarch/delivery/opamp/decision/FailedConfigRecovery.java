package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.ConfigProof.Result;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The rule for a failed configuration that the collector runs after all. A supervisor restarts a
 * crashed collector, but never withdraws its FAILED status. So when the collector has stayed
 * healthy on that configuration, it is offered once more: a supervisor that already runs it reports
 * APPLIED without a restart, and only that report clears the mark.
 *
 * <p>Offering it to a collector that runs the previous configuration would repeat the outage, so
 * {@link #runs} needs evidence. A connection makes the offer once until the agent reports APPLIED.
 */
public final class FailedConfigRecovery {
    /**
     * How long health and status must be unchanged. Several times the supervisor's restart delay of
     * 5 s, and less than its heartbeat interval of 30 s, so that the first heartbeat qualifies.
     */
    static final Duration MIN_STABLE = Duration.ofSeconds(25);

    /** Between two checks that came too early. */
    static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    /** The result of a check. */
    public enum Verdict {
        RUNS,
        /** Final until the agent reports another effective configuration. */
        RUNS_ANOTHER,
        NOT_STABLE
    }

    /**
     * The last check on a connection.
     *
     * @param effective the effective configuration at that time
     */
    public record Check(
            ConfigHash failed, Optional<ConfigHash> effective, Verdict verdict, Instant at) {}

    private FailedConfigRecovery() {}

    /** Whether the stored agent is to be checked; {@code failed} is desired and marked. */
    static boolean isDue(SessionState state, ConfigHash failed, Instant now) {
        KnownAgent agent = state.agent();
        if (agent.kind() != AgentKind.COLLECTOR
                || !agent.contents().healthy().orElse(false)
                || !hasStableFailure(agent.remoteConfig(), failed, now)) {
            return false;
        }
        return state.offers()
                .recovery()
                .filter(last -> last.failed().equals(failed))
                .map(last ->
                        switch (last.verdict()) {
                            case RUNS -> false;
                            case RUNS_ANOTHER ->
                                    !last.effective().equals(agent.contents().effectiveConfig());
                            case NOT_STABLE -> !now.isBefore(last.at().plus(RETRY_INTERVAL));
                        })
                .orElse(true);
    }

    /** Healthy, with neither a health report nor a status since {@link #MIN_STABLE}. */
    public static boolean isStable(Reported reported, ConfigHash failed, Instant now) {
        return reported.healthy().orElse(false)
                && reported.healthAt().filter(at -> isOld(at, now)).isPresent()
                && hasStableFailure(reported.remoteConfig(), failed, now);
    }

    /** A status about another hash means that the supervisor rolled back. */
    private static boolean hasStableFailure(
            Optional<Reported.RemoteConfig> status, ConfigHash failed, Instant now) {
        return status.filter(last ->
                        last.status() == RemoteConfigStatus.FAILED
                                && last.hash().filter(failed::equals).isPresent()
                                && isOld(last.at(), now))
                .isPresent();
    }

    private static boolean isOld(Instant at, Instant now) {
        return !now.isBefore(at.plus(MIN_STABLE));
    }

    /** Compares stored configurations; empty or false when one of them is gone. */
    public interface Comparisons {
        Optional<ConfigProof> withReport(ConfigHash offer, ConfigHash report);

        /** Whether {@code whole} has every value of {@code part}. */
        boolean contains(ConfigHash whole, ConfigHash part);
    }

    /**
     * Whether the collector runs {@code failed} and not the configuration that it applied last,
     * which the stored comparison names. A supervisor that rolled back and then restarted reports
     * FAILED and a healthy collector too.
     */
    public static boolean runs(Reported reported, ConfigHash failed, Comparisons compare) {
        Optional<ConfigProof> applied = reported.proof();
        if (applied.filter(proof -> proof.offer().equals(failed)).isPresent()) {
            return true;
        }
        Optional<ConfigHash> report = reported.effectiveConfig();
        if (report.isEmpty() || report.equals(applied.map(ConfigProof::report))) {
            return false;
        }
        return compare.withReport(failed, report.get())
                .filter(proof -> proof.result() != Result.DIFFERS)
                .filter(proof ->
                        applied.isEmpty() || fitsBetter(proof, applied.get().offer(), compare))
                .isPresent();
    }

    private static boolean fitsBetter(ConfigProof failed, ConfigHash applied, Comparisons compare) {
        return compare.withReport(applied, failed.report())
                .filter(other ->
                        other.result() == Result.DIFFERS
                                || (other.leftOut().containsAll(failed.leftOut())
                                        && (other.leftOut().size() > failed.leftOut().size()
                                                || onlyAddsValues(failed, other, compare))))
                .isPresent();
    }

    /** Both fit the report, and the failed one has more values that the report confirms. */
    private static boolean onlyAddsValues(
            ConfigProof failed, ConfigProof applied, Comparisons compare) {
        return failed.result() != Result.UNKNOWN
                && compare.contains(failed.offer(), applied.offer())
                && !compare.contains(applied.offer(), failed.offer());
    }
}
