package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Windows;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Gates;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.MaintenanceWindow;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.OnFailure;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.PolicySettings;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.Selector;
import java.util.List;
import java.util.Optional;

/** Policies that differ from the built-in one in what a test is about. */
public record Policies(PolicySnapshot policy) {
    public static Policies plain(RolloutKind kind) {
        return new Policies(PolicySnapshot.builtIn(kind, "UTC")).concurrent(0);
    }

    public static Wave share(String name, int percent) {
        return new Wave(name, Optional.empty(), Optional.of(percent), Optional.empty(), false);
    }

    public static Wave count(String name, int agents) {
        return new Wave(name, Optional.empty(), Optional.empty(), Optional.of(agents), false);
    }

    public static Wave approved(String name, int percent) {
        return new Wave(name, Optional.empty(), Optional.of(percent), Optional.empty(), true);
    }

    public static Wave chosen(String name, Selector selector) {
        return new Wave(name, Optional.of(selector), Optional.empty(), Optional.empty(), false);
    }

    /** The default rules, with {@code pause} for these settings. */
    public static DataFlowRules pausing(PolicySetting... settings) {
        return new DataFlowRules(PolicySettings.of(List.of(settings), _ -> Value.of("pause")));
    }

    /** With the defaults for data flow and options. */
    public static Gates gates(
            boolean runningProof,
            Optional<SiteLimit> siteLimit,
            List<Freeze> freezes,
            boolean differentPerson) {
        return new Gates(
                runningProof,
                siteLimit,
                freezes,
                differentPerson,
                DataFlowRules.DEFAULT,
                PolicySettings.DEFAULT);
    }

    public Policies waves(Wave... waves) {
        return with(List.of(waves), policy.maxConcurrent(), policy.failureThreshold());
    }

    public Policies concurrent(int most) {
        return with(policy.waves(), most, policy.failureThreshold());
    }

    public Policies threshold(int failed, int percent) {
        return with(policy.waves(), policy.maxConcurrent(), new FailureThreshold(failed, percent));
    }

    public Policies rollback() {
        return with(OnFailure.ROLLBACK, policy.windows(), policy.gates());
    }

    public Policies windows(MaintenanceWindow... windows) {
        return with(
                policy.onFailure(),
                new Windows("site.timezone", "UTC", List.of(windows)),
                policy.gates());
    }

    public Policies perSite(int limit) {
        return with(
                policy.onFailure(),
                policy.windows(),
                gates(true, Optional.of(new SiteLimit("site.id", limit)), List.of(), false));
    }

    public Policies freezes(Freeze... freezes) {
        return with(
                policy.onFailure(),
                policy.windows(),
                gates(true, Optional.empty(), List.of(freezes), false));
    }

    public Policies oneAtATime() {
        Gates gates = policy.gates();
        return with(
                policy.onFailure(),
                policy.windows(),
                new Gates(
                        gates.runningProof(),
                        gates.siteLimit(),
                        gates.freezes(),
                        gates.differentPerson(),
                        gates.dataFlow(),
                        gates.options()
                                .with(PolicySetting.ROLLBACK_FAILED_AGENTS, Value.of(false))
                                .with(PolicySetting.ONE_AT_A_TIME, Value.of(true))));
    }

    Policies differentPerson() {
        return with(
                policy.onFailure(),
                policy.windows(),
                gates(true, Optional.empty(), List.of(), true));
    }

    private Policies with(List<Wave> waves, int concurrent, FailureThreshold threshold) {
        return new Policies(
                new PolicySnapshot(
                        policy.source(),
                        waves,
                        concurrent,
                        policy.timing(),
                        threshold,
                        policy.onFailure(),
                        policy.windows(),
                        policy.gates()));
    }

    private Policies with(OnFailure onFailure, Windows windows, Gates gates) {
        return new Policies(
                new PolicySnapshot(
                        policy.source(),
                        policy.waves(),
                        policy.maxConcurrent(),
                        policy.timing(),
                        policy.failureThreshold(),
                        onFailure,
                        windows,
                        gates));
    }
}
