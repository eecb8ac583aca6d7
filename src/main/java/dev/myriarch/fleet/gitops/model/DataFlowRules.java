package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.PolicySettings;
import dev.myriarch.lib.base.Value;

/**
 * The {@code dataFlow} section of a rollout policy: when a wave's data flow stops the rollout.
 *
 * @param settings of {@link PolicySetting#DATA_FLOW}, whose descriptions explain them
 */
public record DataFlowRules(PolicySettings settings) {
    public static final DataFlowRules DEFAULT = new DataFlowRules(PolicySettings.DEFAULT);

    public boolean enabled() {
        return settings.flag(PolicySetting.DATA_FLOW_ENABLED);
    }

    public int maxFailedPercent() {
        return settings.integer(PolicySetting.MAX_FAILED_ITEMS_PERCENT);
    }

    public int maxRefusedPercent() {
        return settings.integer(PolicySetting.MAX_REFUSED_PERCENT);
    }

    public int maxVolumeDropPercent() {
        return settings.integer(PolicySetting.MAX_VOLUME_DROP_PERCENT);
    }

    public boolean failOnStalledQueue() {
        return settings.flag(PolicySetting.FAIL_ON_STALLED_QUEUE);
    }

    public boolean failOnMissingReports() {
        return settings.flag(PolicySetting.FAIL_ON_MISSING_REPORTS);
    }

    public double maxIncreaseFactor() {
        return settings.factor(PolicySetting.MAX_INCREASE_FACTOR);
    }

    public boolean pauseOnNewWarnings() {
        return settings.flag(PolicySetting.PAUSE_ON_NEW_WARNINGS);
    }

    public boolean pausesIfInconclusive() {
        return settings.text(PolicySetting.ON_INCONCLUSIVE).equals("pause");
    }

    public boolean pausesOnUndeclaredEffect() {
        return settings.text(PolicySetting.ON_UNDECLARED_EFFECT).equals("pause");
    }

    /** Without the rules that pause a rollout to ask whether a difference is intended. */
    public DataFlowRules withoutPauses() {
        return new DataFlowRules(
                settings.with(PolicySetting.MAX_VOLUME_DROP_PERCENT, Value.of(100))
                        .with(PolicySetting.MAX_INCREASE_FACTOR, Value.of(0.0))
                        .with(PolicySetting.PAUSE_ON_NEW_WARNINGS, Value.of(false))
                        .with(PolicySetting.ON_INCONCLUSIVE, Value.of("continue"))
                        .with(PolicySetting.ON_UNDECLARED_EFFECT, Value.of("continue")));
    }
}
