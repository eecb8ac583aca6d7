package dev.myriarch.fleet.gitops.setting;

import dev.myriarch.fleet.gitops.setting.SettingType.Choice;
import dev.myriarch.fleet.gitops.setting.SettingType.Factor;
import dev.myriarch.fleet.gitops.setting.SettingType.Flag;
import dev.myriarch.fleet.gitops.setting.SettingType.Range;
import dev.myriarch.fleet.gitops.setting.SettingType.Text;
import dev.myriarch.fleet.gitops.setting.SettingType.Time;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a rollout policy that have one value and a fixed default. The decoder, the JSON
 * Schema, the reference and the stored policy follow these declarations, in this order.
 */
public enum PolicySetting {
    MAX_CONCURRENT(
            "maxConcurrent",
            new Range(0, 0, 1_000_000),
            "Maximum agents changing at once; 0 means unlimited."),
    HEALTH_WAIT("healthWait", new Time("60s"), "How long an agent must stay healthy."),
    OFFLINE_GRACE_PERIOD(
            "offlineGracePeriod",
            new Time("15m"),
            "How long an agent may be offline before it is skipped, counted from when it left."),
    REQUIRE_RUNNING_PROOF(
            "requireRunningProof",
            new Flag(true),
            "Whether an agent fails if its effective configuration differs from the desired one."),
    ON_FAILURE(
            "onFailure",
            new Choice(List.of("pause", "rollback")),
            "What happens when a wave fails."),
    TIMEZONE_ATTRIBUTE(
            "timezoneAttribute",
            new Text("site.timezone"),
            "Attribute that holds an agent's time zone."),
    ROLLBACK_FAILED_AGENTS(
            "rollbackFailedAgents",
            new Flag(false),
            "Whether an agent that fails in a configuration rollout returns to its previous configuration at once. It still counts as failed.",
            Value.of(false)),
    ONE_AT_A_TIME(
            "oneAtATime",
            new Flag(false),
            "Whether an agent restarts only while no other agent of its fleet does: also in rollbacks, across rollouts, and after it missed one. Implies maxConcurrent: 1 and excludes rollbackFailedAgents.",
            Value.of(false)),
    JOINING(
            "joining",
            new Choice(List.of("immediate", "waves")),
            "How agents that enter a fleet get its configuration: without a rollout, or through the waves, with new agents on the last good revision until then. Only a fleet's configPolicy counts.",
            Value.of("immediate")),
    DIFFERENT_PERSON(
            "approval.differentPerson",
            new Flag(false),
            "Prevents people from approving their own commit or version choice."),
    MAX_FAILED(
            "failureThreshold.maxFailed",
            new Range(0, 0, 1_000_000),
            "Number of failed agents in a wave; 0 disables it."),
    MAX_FAILED_PERCENT(
            "failureThreshold.maxFailedPercent",
            new Range(0, 0, 100),
            "Percentage of failed agents in a wave, not counting skipped and cancelled ones; 0 disables it."),
    DATA_FLOW_ENABLED("dataFlow.enabled", new Flag(true), "Whether waves are checked."),
    MAX_FAILED_ITEMS_PERCENT(
            "dataFlow.maxFailedPercent",
            new Range(1, 0, 100),
            "An agent fails if an exporter drops more of its items; 100 disables the rule."),
    MAX_REFUSED_PERCENT(
            "dataFlow.maxRefusedPercent",
            new Range(1, 0, 100),
            "An agent fails if a receiver refuses more of its items; 100 disables the rule."),
    MAX_VOLUME_DROP_PERCENT(
            "dataFlow.maxVolumeDropPercent",
            new Range(50, 0, 100),
            "The rollout pauses if a wave's exported volume falls by more; 100 allows any drop."),
    FAIL_ON_STALLED_QUEUE(
            "dataFlow.failOnStalledQueue",
            new Flag(true),
            "Whether an agent fails if an exporter queues data and sends nothing."),
    FAIL_ON_MISSING_REPORTS(
            "dataFlow.failOnMissingReports",
            new Flag(true),
            "Whether an agent fails if its reports stop after the change."),
    MAX_INCREASE_FACTOR(
            "dataFlow.maxIncreaseFactor",
            new Factor(3, 2, 1000),
            "The rollout pauses if items, memory or CPU rise by more than this factor, which is from 2 to 1000; 0 allows any increase.",
            Value.of(3.0)),
    PAUSE_ON_NEW_WARNINGS(
            "dataFlow.pauseOnNewWarnings",
            new Flag(true),
            "Whether the rollout pauses if changed agents keep logging a new warning or error.",
            Value.of(true)),
    ON_INCONCLUSIVE(
            "dataFlow.onInconclusive",
            new Choice(List.of("continue", "pause")),
            "What happens when no host can prove a change, for example without traffic.",
            Value.of("continue")),
    ON_UNDECLARED_EFFECT(
            "dataFlow.onUndeclaredEffect",
            new Choice(List.of("continue", "pause")),
            "What happens when a change has an effect that it does not declare. With pause, the items of what it touches must stay within their measured noise.",
            Value.of("continue"));

    public static final List<PolicySetting> DATA_FLOW = in("dataFlow");

    /** The top-level settings that {@code Gates.options} holds. */
    public static final List<PolicySetting> OPTIONS =
            in("").stream().filter(each -> each.whenNotStored != null).toList();

    private final String path;
    private final SettingType type;
    private final String description;
    private final @Nullable Value whenNotStored;

    /** For a setting that every release stores with its section. */
    PolicySetting(String path, SettingType type, String description) {
        this(path, type, description, null);
    }

    PolicySetting(
            String path, SettingType type, String description, @Nullable Value whenNotStored) {
        this.path = path;
        this.type = type;
        this.description = description;
        this.whenNotStored = whenNotStored;
    }

    /** The settings of a section; the top level has the empty name. */
    public static List<PolicySetting> in(String section) {
        return Stream.of(values()).filter(each -> each.section().equals(section)).toList();
    }

    public String section() {
        return path.substring(0, Math.max(0, path.indexOf('.')));
    }

    public String key() {
        return path.substring(path.indexOf('.') + 1);
    }

    public SettingType type() {
        return type;
    }

    public String description() {
        return description;
    }

    /**
     * The value in a stored policy without this key: how releases behaved before the setting
     * existed. It can differ from the default, never changes after a release, and is never written.
     */
    public Optional<Value> whenNotStored() {
        return Optional.ofNullable(whenNotStored);
    }
}
