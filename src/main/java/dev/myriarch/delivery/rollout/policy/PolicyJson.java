package dev.myriarch.delivery.rollout.policy;

import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Source;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Timing;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Windows;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Gates;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.OnFailure;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.PolicySettings;
import dev.myriarch.fleet.gitops.setting.SettingType;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The policy of a rollout as it is stored and as the API shows it: the fields of a RolloutPolicy
 * under their names in the repository, each with its value.
 */
public final class PolicyJson {
    /** What a stored policy without a {@code dataFlow} section means. */
    private static final PolicySettings DATA_FLOW_NOT_STORED =
            PolicySettings.of(
                    PolicySetting.DATA_FLOW,
                    each -> each.whenNotStored().orElse(each.type().defaultValue()));

    private PolicyJson() {}

    public static Value.Mapping write(PolicySnapshot policy) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("name", Value.of(policy.source().name()));
        entries.put("path", Value.of(policy.source().path()));
        entries.put("commit", Value.of(policy.source().commit()));
        entries.put("waves", sequence(policy.waves().stream().map(PolicyJson::wave).toList()));
        entries.put("maxConcurrent", Value.of(policy.maxConcurrent()));
        policy.gates()
                .siteLimit()
                .ifPresent(limit -> entries.put("maxConcurrentPer", siteLimit(limit)));
        if (policy.gates().differentPerson()) {
            entries.put("approval", new Value.Mapping(Map.of("differentPerson", Value.of(true))));
        }
        PolicySettings dataFlow = policy.gates().dataFlow().settings();
        if (!dataFlow.equals(DATA_FLOW_NOT_STORED)) {
            entries.put("dataFlow", new Value.Mapping(settings(PolicySetting.DATA_FLOW, dataFlow)));
        }
        entries.put("healthWait", duration(policy.timing().healthWait()));
        entries.put("applyTimeout", duration(policy.timing().applyTimeout()));
        entries.put("offlineGracePeriod", duration(policy.timing().offlineGracePeriod()));
        entries.put("requireRunningProof", Value.of(policy.gates().runningProof()));
        entries.put("failureThreshold", threshold(policy.failureThreshold()));
        entries.put("onFailure", Value.of(policy.onFailure().text()));
        entries.putAll(settings(PolicySetting.OPTIONS, policy.gates().options()));
        entries.put("timezoneAttribute", Value.of(policy.windows().timezoneAttribute()));
        entries.put("defaultTimezone", Value.of(policy.windows().defaultTimezone()));
        entries.put(
                "maintenanceWindows",
                sequence(policy.windows().windows().stream().map(WindowJson::write).toList()));
        entries.put(
                "freezes",
                sequence(policy.gates().freezes().stream().map(WindowJson::write).toList()));
        return new Value.Mapping(entries);
    }

    /** A stored policy with other freezes. Fields that this release does not know stay. */
    public static Value.Mapping withFreezes(Value.Mapping stored, List<Freeze> freezes) {
        Map<String, Value> entries = new LinkedHashMap<>(stored.entries());
        entries.put("freezes", sequence(freezes.stream().map(WindowJson::write).toList()));
        return new Value.Mapping(entries);
    }

    private static Value wave(Wave wave) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("name", Value.of(wave.name()));
        wave.selector()
                .ifPresent(selector -> entries.put("selector", SelectorJson.write(selector)));
        wave.percent().ifPresent(percent -> entries.put("percent", Value.of(percent)));
        wave.count().ifPresent(count -> entries.put("count", Value.of(count)));
        wave.splitAbovePercent()
                .ifPresent(percent -> entries.put("splitAbovePercent", Value.of(percent)));
        entries.put("requireApproval", Value.of(wave.requireApproval()));
        if (!wave.checks().isEmpty()) {
            entries.put("checks", sequence(wave.checks().stream().map(CheckJson::write).toList()));
        }
        return new Value.Mapping(entries);
    }

    private static Value siteLimit(SiteLimit limit) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("attribute", Value.of(limit.attribute()));
        entries.put("limit", Value.of(limit.limit()));
        return new Value.Mapping(entries);
    }

    /** Leaves out what a missing key means, so that a new setting changes no stored form. */
    private static Map<String, Value> settings(
            List<PolicySetting> settings, PolicySettings values) {
        Map<String, Value> entries = new LinkedHashMap<>();
        settings.stream()
                .filter(each -> !each.whenNotStored().equals(Optional.of(values.value(each))))
                .forEach(each -> entries.put(each.key(), values.value(each)));
        return entries;
    }

    private static Value threshold(FailureThreshold threshold) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("maxFailed", Value.of(threshold.maxFailed()));
        entries.put("maxFailedPercent", Value.of(threshold.maxFailedPercent()));
        return new Value.Mapping(entries);
    }

    static Value duration(Duration duration) {
        return Value.of(GoDuration.format(duration));
    }

    private static Value sequence(List<Value> elements) {
        return new Value.Sequence(elements);
    }

    /** Reads what {@link #write} wrote; anything else is an internal error. */
    public static PolicySnapshot read(Value.Mapping stored) {
        JsonObject policy = JsonObject.ofStored(stored, "the policy of a rollout");
        JsonObject threshold = policy.object("failureThreshold");
        return new PolicySnapshot(
                new Source(policy.text("name"), policy.text("path"), policy.text("commit")),
                policy.objects("waves").stream().map(PolicyJson::readWave).toList(),
                integer(policy, "maxConcurrent"),
                new Timing(
                        readDuration(policy, "healthWait"),
                        readDuration(policy, "applyTimeout"),
                        readDuration(policy, "offlineGracePeriod")),
                new FailureThreshold(
                        integer(threshold, "maxFailed"), integer(threshold, "maxFailedPercent")),
                OnFailure.of(policy.text("onFailure")),
                new Windows(
                        policy.text("timezoneAttribute"),
                        policy.text("defaultTimezone"),
                        policy.objects("maintenanceWindows").stream()
                                .map(WindowJson::readWindow)
                                .toList()),
                new Gates(
                        policy.flag("requireRunningProof"),
                        policy.optionalObject("maxConcurrentPer")
                                .map(limit ->
                                        new SiteLimit(
                                                limit.text("attribute"), integer(limit, "limit"))),
                        policy.objects("freezes").stream().map(WindowJson::readFreeze).toList(),
                        policy.optionalObject("approval")
                                .map(approval -> approval.flag("differentPerson"))
                                .orElse(false),
                        new DataFlowRules(
                                policy.optionalObject("dataFlow")
                                        .map(rules -> readSettings(PolicySetting.DATA_FLOW, rules))
                                        .orElse(DATA_FLOW_NOT_STORED)),
                        readSettings(PolicySetting.OPTIONS, policy)));
    }

    private static PolicySettings readSettings(List<PolicySetting> settings, JsonObject stored) {
        return PolicySettings.of(
                settings,
                each ->
                        each.whenNotStored()
                                .filter(_ -> !stored.has(each.key()))
                                .orElseGet(() -> readSetting(each, stored)));
    }

    /** Checks no range, because another release may accept other values. */
    private static Value readSetting(PolicySetting setting, JsonObject stored) {
        String key = setting.key();
        return switch (setting.type()) {
            case SettingType.Flag _ -> Value.of(stored.flag(key));
            case SettingType.Range _ -> Value.of(integer(stored, key));
            case SettingType.Factor _ -> Value.of(stored.number(key));
            case SettingType.Time _ -> duration(readDuration(stored, key));
            case SettingType.Text _, SettingType.Choice _ -> Value.of(stored.text(key));
        };
    }

    private static Wave readWave(JsonObject wave) {
        return new Wave(
                wave.text("name"),
                wave.optionalObject("selector").map(SelectorJson::read),
                optionalInteger(wave, "percent"),
                optionalInteger(wave, "count"),
                wave.flag("requireApproval"),
                wave.has("checks")
                        ? wave.objects("checks").stream().map(CheckJson::read).toList()
                        : List.of(),
                optionalInteger(wave, "splitAbovePercent"));
    }

    private static Optional<Integer> optionalInteger(JsonObject object, String key) {
        return object.has(key) ? Optional.of(integer(object, key)) : Optional.empty();
    }

    static Duration readDuration(JsonObject policy, String key) {
        return GoDuration.parse(policy.text(key))
                .map(GoDuration::toDuration)
                .orElseThrow(() -> policy.invalid(key, "must be a duration"));
    }

    private static int integer(JsonObject object, String key) {
        return (int) object.integer(key, 0, Integer.MAX_VALUE);
    }
}
