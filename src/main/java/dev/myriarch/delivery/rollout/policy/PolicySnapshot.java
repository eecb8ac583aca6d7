package dev.myriarch.delivery.rollout.policy;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Gates;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.MaintenanceWindow;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.OnFailure;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.PolicySettings;
import dev.myriarch.lib.base.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The policy that a rollout keeps for its whole life: the one in Git as it was when the rollout was
 * created, with every default filled in. Only its freezes follow the active revision. {@link
 * PolicyJson} is its stored form.
 *
 * @param waves the waves of the rollout, at the same index
 * @param maxConcurrent agents that change at the same time; 0 means any number
 */
public record PolicySnapshot(
        Source source,
        List<Wave> waves,
        int maxConcurrent,
        Timing timing,
        FailureThreshold failureThreshold,
        OnFailure onFailure,
        Windows windows,
        Gates gates) {
    private static final int BUILT_IN_CONCURRENT = 50;

    public PolicySnapshot {
        Objects.requireNonNull(source, "source");
        Objects.requireNonNull(timing, "timing");
        Objects.requireNonNull(failureThreshold, "failureThreshold");
        Objects.requireNonNull(onFailure, "onFailure");
        Objects.requireNonNull(windows, "windows");
        Objects.requireNonNull(gates, "gates");
        waves = List.copyOf(waves);
        if (waves.isEmpty()) {
            throw new IllegalArgumentException("a policy needs a wave");
        }
    }

    /**
     * Where it is in Git; path and commit are empty for the built-in policy.
     *
     * @param path file in the repository
     */
    public record Source(String name, String path, String commit) {
        public Source {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(path, "path");
            Objects.requireNonNull(commit, "commit");
        }

        public boolean isBuiltIn() {
            return path.isEmpty();
        }
    }

    /**
     * @param healthWait how long an agent must stay healthy
     * @param applyTimeout how long an agent may take until it has what it was offered
     * @param offlineGracePeriod after it an offline agent is skipped
     */
    public record Timing(Duration healthWait, Duration applyTimeout, Duration offlineGracePeriod) {}

    /**
     * When agents may start to change; no window means always.
     *
     * @param timezoneAttribute attribute with the IANA zone of an agent
     * @param defaultTimezone IANA zone of agents without that attribute
     */
    public record Windows(
            String timezoneAttribute, String defaultTimezone, List<MaintenanceWindow> windows) {
        public Windows {
            Objects.requireNonNull(timezoneAttribute, "timezoneAttribute");
            Objects.requireNonNull(defaultTimezone, "defaultTimezone");
            windows = List.copyOf(windows);
        }
    }

    /** Attribute that names the site of an agent; empty when the policy does not ask for it. */
    public String siteAttribute() {
        return gates.siteLimit().map(SiteLimit::attribute).orElse("");
    }

    /**
     * The policy of this name, or the built-in one where Git has none.
     *
     * @param serverTimezone {@code rollouts.defaultTimezone}
     */
    public static PolicySnapshot of(
            Snapshot snapshot, String name, RolloutKind kind, String serverTimezone) {
        return snapshot.policy(name)
                .map(found -> of(found, kind, snapshot.revision(), serverTimezone))
                .orElseGet(() -> builtIn(kind, serverTimezone));
    }

    /**
     * @param commit the active revision
     * @param serverTimezone {@code rollouts.defaultTimezone}
     */
    public static PolicySnapshot of(
            RolloutPolicy policy, RolloutKind kind, String commit, String serverTimezone) {
        return new PolicySnapshot(
                new Source(policy.name(), policy.meta().origin().file(), commit),
                complete(policy.waves()),
                policy.maxConcurrent(),
                new Timing(
                        policy.timing().healthWait(),
                        policy.timing().applyTimeout().orElse(applyTimeout(kind)),
                        policy.timing().offlineGracePeriod()),
                complete(policy.failureThreshold()),
                policy.onFailure(),
                new Windows(
                        policy.windows().timezoneAttribute(),
                        policy.windows().defaultTimezone().orElse(serverTimezone),
                        policy.windows().windows()),
                policy.gates());
    }

    /** What applies where Git has no policy of the name that a fleet uses. */
    public static PolicySnapshot builtIn(RolloutKind kind, String serverTimezone) {
        PolicySettings defaults = PolicySettings.DEFAULT;
        return new PolicySnapshot(
                new Source(RolloutPolicy.DEFAULT_NAME, "", ""),
                complete(List.of()),
                BUILT_IN_CONCURRENT,
                new Timing(
                        defaults.duration(PolicySetting.HEALTH_WAIT),
                        applyTimeout(kind),
                        defaults.duration(PolicySetting.OFFLINE_GRACE_PERIOD)),
                complete(
                        new FailureThreshold(
                                defaults.integer(PolicySetting.MAX_FAILED),
                                defaults.integer(PolicySetting.MAX_FAILED_PERCENT))),
                OnFailure.of(defaults.text(PolicySetting.ON_FAILURE)),
                new Windows(
                        defaults.text(PolicySetting.TIMEZONE_ATTRIBUTE), serverTimezone, List.of()),
                Gates.DEFAULT);
    }

    /** With a wave of one agent before this wave, whose approval and checks it has too. */
    public PolicySnapshot withCanaryBefore(int index) {
        Wave wave = waves.get(index);
        List<Wave> all = new ArrayList<>(waves);
        all.add(
                index,
                new Wave(
                        wave.name() + "-canary",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(1),
                        wave.requireApproval(),
                        wave.checks()));
        return withWaves(all);
    }

    public PolicySnapshot withWaves(List<Wave> others) {
        return new PolicySnapshot(
                source, others, maxConcurrent, timing, failureThreshold, onFailure, windows, gates);
    }

    /**
     * For a change that has passed the waves: one wave, without approval and automatic rollback.
     */
    public PolicySnapshot forCatchUp() {
        Wave wave =
                new Wave(
                        "catch-up",
                        Optional.empty(),
                        Optional.of(100),
                        Optional.empty(),
                        false,
                        waves.getLast().checks());
        return new PolicySnapshot(
                        source,
                        List.of(wave),
                        maxConcurrent,
                        timing,
                        failureThreshold,
                        onFailure,
                        windows,
                        gates)
                .pausingOnFailure();
    }

    /** Without approvals and maintenance windows. Waves, checks, limits and freezes stay. */
    public PolicySnapshot expedited() {
        return new PolicySnapshot(
                source,
                waves.stream().map(wave -> wave.withoutApproval(wave.name())).toList(),
                maxConcurrent,
                timing,
                failureThreshold,
                onFailure,
                new Windows(windows.timezoneAttribute(), windows.defaultTimezone(), List.of()),
                gates);
    }

    /**
     * For a revert, which undoes whatever the change did to volume, resources and logs. Lost data
     * still fails it, but a failed agent does not return to the configuration that is reverted.
     */
    public PolicySnapshot allowingVolumeDrop() {
        return withoutAgentRollback(onFailure, gates.dataFlow().withoutPauses());
    }

    /** For a restart or a revert, which have nothing good to roll back to. */
    public PolicySnapshot pausingOnFailure() {
        return withoutAgentRollback(OnFailure.PAUSE, gates.dataFlow());
    }

    private PolicySnapshot withoutAgentRollback(OnFailure newOnFailure, DataFlowRules dataFlow) {
        // The configuration has run before, so offline agents need no second rollout.
        PolicySettings options =
                gates.options()
                        .with(PolicySetting.JOINING, Value.of("immediate"))
                        .with(PolicySetting.ROLLBACK_FAILED_AGENTS, Value.of(false));
        return new PolicySnapshot(
                source,
                waves,
                maxConcurrent,
                timing,
                failureThreshold,
                newOnFailure,
                windows,
                new Gates(
                        gates.runningProof(),
                        gates.siteLimit(),
                        gates.freezes(),
                        gates.differentPerson(),
                        dataFlow,
                        options));
    }

    /** The keys that the selectors of the waves look at. */
    public Set<String> selectedAttributes() {
        Set<String> keys = new HashSet<>();
        waves.stream()
                .flatMap(wave -> wave.selector().stream())
                .forEach(selector -> {
                    keys.addAll(selector.matchAttributes().keySet());
                    selector.matchExpressions().forEach(condition -> keys.add(condition.key()));
                });
        return keys;
    }

    private static Duration applyTimeout(RolloutKind kind) {
        return switch (kind) {
            case CONFIG, CONNECTION, SECRETS -> Duration.ofMinutes(10);
            case VERSION, SUPERVISOR, UPDATER -> Duration.ofMinutes(30);
        };
    }

    private static FailureThreshold complete(FailureThreshold declared) {
        return declared.maxFailed() == 0 && declared.maxFailedPercent() == 0
                ? new FailureThreshold(1, 0)
                : declared;
    }

    /** Every agent has a wave: what the declared waves leave over is the last one. */
    private static List<Wave> complete(List<Wave> declared) {
        if (declared.isEmpty()) {
            return List.of(everything("all"));
        }
        if (declared.getLast().percent().equals(Optional.of(100))) {
            return declared;
        }
        List<Wave> waves = new ArrayList<>(declared);
        waves.add(everything("rest"));
        return List.copyOf(waves);
    }

    private static Wave everything(String name) {
        return new Wave(name, Optional.empty(), Optional.of(100), Optional.empty(), false);
    }
}
