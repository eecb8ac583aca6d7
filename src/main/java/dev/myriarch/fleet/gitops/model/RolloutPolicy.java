package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.gitops.model.Executor.SecretReference;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.PolicySettings;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.Selector;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * How a change reaches the agents of a fleet.
 *
 * @param waves in order; empty means one wave of all agents
 * @param maxConcurrent agents that change at the same time; 0 means any number
 */
public record RolloutPolicy(
        ObjectMeta meta,
        String displayName,
        List<Wave> waves,
        int maxConcurrent,
        Timing timing,
        FailureThreshold failureThreshold,
        OnFailure onFailure,
        Windows windows,
        Gates gates)
        implements RepositoryObject {
    /** Name of the policy of fleets that name none. */
    public static final String DEFAULT_NAME = "default";

    public RolloutPolicy {
        Objects.requireNonNull(meta, "meta");
        waves = List.copyOf(waves);
    }

    /**
     * Agents that match a selector, or as many as bring all waves up to this one to a share or a
     * number. Exactly one of the three is set.
     *
     * @param percent of all agents, 1 to 100
     * @param count of agents, from 1
     * @param checks what has to hold before the next wave begins
     * @param splitAbovePercent of a rollout's agents, the most that the wave may have
     */
    public record Wave(
            String name,
            Optional<Selector> selector,
            Optional<Integer> percent,
            Optional<Integer> count,
            boolean requireApproval,
            List<WaveCheck> checks,
            Optional<Integer> splitAbovePercent) {
        public Wave {
            checks = List.copyOf(checks);
        }

        /** A wave that is never split. */
        public Wave(
                String name,
                Optional<Selector> selector,
                Optional<Integer> percent,
                Optional<Integer> count,
                boolean requireApproval,
                List<WaveCheck> checks) {
            this(name, selector, percent, count, requireApproval, checks, Optional.empty());
        }

        /** A wave without checks: it ends when its agents are done. */
        public Wave(
                String name,
                Optional<Selector> selector,
                Optional<Integer> percent,
                Optional<Integer> count,
                boolean requireApproval) {
            this(name, selector, percent, count, requireApproval, List.of());
        }

        /** How many of a rollout's agents the wave may have: rounded down, and at least one. */
        public int maxAgents(int total) {
            return (int) Math.max(1, (long) total * splitAbovePercent.orElse(100) / 100);
        }

        public Wave withoutApproval(String newName) {
            return new Wave(newName, selector, percent, count, false, checks, splitAbovePercent);
        }
    }

    /**
     * Looks whether the telemetry of a wave is still what it was.
     *
     * @param name unique in the wave
     * @param interval between two questions
     * @param passes that are needed in a row
     * @param timeout after the first question; from then on an answer that says no fails the check
     */
    public record WaveCheck(
            String name, Question question, Duration interval, int passes, Duration timeout) {
        public WaveCheck {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(question, "question");
        }
    }

    /** What a check asks. */
    public sealed interface Question {
        /** A Prometheus, or whatever answers like one. */
        record Metrics(
                PrometheusServer server, CheckQuery query, CheckCondition passWhen, NoData noData)
                implements Question {}

        /** Whether components of the changed pipelines report errors that are new. */
        record Pipeline() implements Question {}
    }

    /**
     * The server to query. It holds the name of the secret, never the secret.
     *
     * @param user empty: the secret is a bearer token
     * @param headers none that carries credentials or that the server sets itself
     */
    public record PrometheusServer(
            String url,
            Optional<String> user,
            Optional<SecretReference> secret,
            Map<String, String> headers) {
        public PrometheusServer {
            headers = Map.copyOf(headers);
        }
    }

    /** What it means when a query gives nothing. */
    public enum NoData implements LowerCaseEnum {
        /** Neither yes nor no. */
        WAIT,
        PASS,
        FAIL
    }

    /**
     * @param healthWait how long an agent must stay healthy
     * @param applyTimeout empty: 10 minutes for configurations, 30 minutes for versions
     * @param offlineGracePeriod after it an offline agent is skipped
     */
    public record Timing(
            Duration healthWait, Optional<Duration> applyTimeout, Duration offlineGracePeriod) {}

    /** When a wave has failed; 0 switches a number off, and 1 agent counts when both are 0. */
    public record FailureThreshold(int maxFailed, int maxFailedPercent) {}

    /** What happens when a wave has failed. */
    public enum OnFailure implements LowerCaseEnum {
        PAUSE,
        ROLLBACK;

        public static OnFailure of(String text) {
            return valueOf(text.toUpperCase(Locale.ROOT));
        }
    }

    /**
     * How agents get their configuration when they enter a fleet, or return after it was offline.
     */
    public enum Joining {
        /** Without a rollout. */
        IMMEDIATE,
        /** Running agents through a rollout; new agents start on the last good revision. */
        WAVES
    }

    /**
     * When agents may start to change; no window means always.
     *
     * @param timezoneAttribute attribute with the IANA zone of an agent
     * @param defaultTimezone zone of agents without that attribute
     */
    public record Windows(
            String timezoneAttribute,
            Optional<String> defaultTimezone,
            List<MaintenanceWindow> windows) {
        public Windows {
            windows = List.copyOf(windows);
        }
    }

    /**
     * @param days days on which the window begins; empty means every day
     * @param end a time before or at {@code start} is on the next day
     * @param timezone an IANA zone; empty means that of the agent
     */
    public record MaintenanceWindow(
            Set<DayOfWeek> days, LocalTime start, LocalTime end, Optional<String> timezone) {
        public MaintenanceWindow {
            days = Set.copyOf(days);
        }
    }

    /**
     * What has to hold besides.
     *
     * @param runningProof whether an agent must show that it runs the configuration that it was
     *     offered
     * @param siteLimit how many agents of a site change at the same time
     * @param freezes times in which nothing starts, whatever the windows say
     * @param differentPerson whether nobody may approve a change of their own
     * @param options of {@link PolicySetting#OPTIONS}
     */
    public record Gates(
            boolean runningProof,
            Optional<SiteLimit> siteLimit,
            List<Freeze> freezes,
            boolean differentPerson,
            DataFlowRules dataFlow,
            PolicySettings options) {
        public static final Gates DEFAULT =
                new Gates(
                        PolicySettings.DEFAULT.flag(PolicySetting.REQUIRE_RUNNING_PROOF),
                        Optional.empty(),
                        List.of(),
                        PolicySettings.DEFAULT.flag(PolicySetting.DIFFERENT_PERSON),
                        DataFlowRules.DEFAULT,
                        PolicySettings.DEFAULT);

        public Gates {
            freezes = List.copyOf(freezes);
        }

        public boolean rollbackFailedAgents() {
            return options.flag(PolicySetting.ROLLBACK_FAILED_AGENTS);
        }

        public Joining joining() {
            return options.text(PolicySetting.JOINING).equals("immediate")
                    ? Joining.IMMEDIATE
                    : Joining.WAVES;
        }

        public boolean oneAtATime() {
            return options.flag(PolicySetting.ONE_AT_A_TIME);
        }
    }

    /**
     * @param attribute of agents that names their site; agents without it are one site together
     * @param limit from 1
     */
    public record SiteLimit(String attribute, int limit) {}

    /** A time in which nothing starts. */
    public record Freeze(String name, FreezeTime time) {}

    /** Once, or every week. */
    public sealed interface FreezeTime {
        /**
         * @param from what a clock on the wall shows at its begin
         * @param to the same for its end, later
         * @param timezone an IANA zone; empty means that of the agent
         */
        record Period(LocalDateTime from, LocalDateTime to, Optional<String> timezone)
                implements FreezeTime {}

        record Weekly(MaintenanceWindow window) implements FreezeTime {}
    }
}
