package dev.myriarch.delivery.rollout.policy;

import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Source;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Timing;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Windows;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Gates;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Joining;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.OnFailure;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The policy of a rollout as it is stored and as the API shows it: the fields of a RolloutPolicy
 * under their names in the repository, each with its value.
 */
public final class PolicyJson {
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
        if (!policy.gates().dataFlow().equals(DataFlowRules.DEFAULT)) {
            entries.put("dataFlow", dataFlow(policy.gates().dataFlow()));
        }
        entries.put("healthWait", duration(policy.timing().healthWait()));
        entries.put("applyTimeout", duration(policy.timing().applyTimeout()));
        entries.put("offlineGracePeriod", duration(policy.timing().offlineGracePeriod()));
        entries.put("requireRunningProof", Value.of(policy.gates().runningProof()));
        entries.put("failureThreshold", threshold(policy.failureThreshold()));
        entries.put("onFailure", Value.of(policy.onFailure().text()));
        if (policy.gates().rollbackFailedAgents()) {
            entries.put("rollbackFailedAgents", Value.of(true));
        }
        if (policy.gates().oneAtATime()) {
            entries.put("oneAtATime", Value.of(true));
        }
        if (policy.gates().joining() == Joining.WAVES) {
            entries.put("joining", Value.of("waves"));
        }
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

    private static Value dataFlow(DataFlowRules rules) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("enabled", Value.of(rules.enabled()));
        entries.put("maxFailedPercent", Value.of(rules.maxFailedPercent()));
        entries.put("maxRefusedPercent", Value.of(rules.maxRefusedPercent()));
        entries.put("maxVolumeDropPercent", Value.of(rules.maxVolumeDropPercent()));
        entries.put("failOnStalledQueue", Value.of(rules.failOnStalledQueue()));
        entries.put("failOnMissingReports", Value.of(rules.failOnMissingReports()));
        // Defaults are left out, so that a policy without these fields keeps its stored form.
        if (rules.maxIncreaseFactor() != DataFlowRules.DEFAULT.maxIncreaseFactor()) {
            entries.put("maxIncreaseFactor", Value.of(rules.maxIncreaseFactor()));
        }
        if (!rules.pauseOnNewWarnings()) {
            entries.put("pauseOnNewWarnings", Value.of(false));
        }
        if (rules.pausesIfInconclusive()) {
            entries.put("onInconclusive", Value.of("pause"));
        }
        if (rules.pausesOnUndeclaredEffect()) {
            entries.put("onUndeclaredEffect", Value.of("pause"));
        }
        return new Value.Mapping(entries);
    }

    private static Value threshold(FailureThreshold threshold) {
        Map<String, Value> entries = new LinkedHashMap<>();
        entries.put("maxFailed", Value.of(threshold.maxFailed()));
        entries.put("maxFailedPercent", Value.of(threshold.maxFailedPercent()));
        return new Value.Mapping(entries);
    }

    private static Value duration(Duration duration) {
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
                OnFailure.valueOf(policy.text("onFailure").toUpperCase(Locale.ROOT)),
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
                        policy.optionalObject("dataFlow")
                                .map(PolicyJson::readDataFlow)
                                .orElse(DataFlowRules.DEFAULT),
                        policy.optionalFlag("rollbackFailedAgents").orElse(false),
                        policy.has("joining") ? Joining.WAVES : Joining.IMMEDIATE,
                        policy.optionalFlag("oneAtATime").orElse(false)));
    }

    private static DataFlowRules readDataFlow(JsonObject rules) {
        return new DataFlowRules(
                rules.flag("enabled"),
                integer(rules, "maxFailedPercent"),
                integer(rules, "maxRefusedPercent"),
                integer(rules, "maxVolumeDropPercent"),
                rules.flag("failOnStalledQueue"),
                rules.flag("failOnMissingReports"),
                rules.has("maxIncreaseFactor")
                        ? rules.number("maxIncreaseFactor")
                        : DataFlowRules.DEFAULT.maxIncreaseFactor(),
                rules.optionalFlag("pauseOnNewWarnings").orElse(true),
                rules.optionalText("onInconclusive").equals(Optional.of("pause")),
                rules.optionalText("onUndeclaredEffect").equals(Optional.of("pause")));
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

    private static Duration readDuration(JsonObject policy, String key) {
        return GoDuration.parse(policy.text(key))
                .map(GoDuration::toDuration)
                .orElseThrow(() -> policy.invalid(key, "must be a duration"));
    }

    private static int integer(JsonObject object, String key) {
        return (int) object.integer(key, 0, Integer.MAX_VALUE);
    }
}
