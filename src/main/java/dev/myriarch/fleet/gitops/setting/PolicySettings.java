package dev.myriarch.fleet.gitops.setting;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The values of {@link PolicySetting}s. Each getter accepts only settings of its type.
 *
 * @param changed the values that differ from their default
 */
public record PolicySettings(Map<PolicySetting, Value> changed) {
    public static final PolicySettings DEFAULT = new PolicySettings(Map.of());

    public PolicySettings {
        Map<PolicySetting, Value> all = new HashMap<>(changed);
        all.entrySet()
                .removeIf(each -> each.getValue().equals(each.getKey().type().defaultValue()));
        changed = Map.copyOf(all);
    }

    public static PolicySettings of(
            List<PolicySetting> settings, Function<PolicySetting, Value> read) {
        Map<PolicySetting, Value> all = new HashMap<>();
        settings.forEach(each -> all.put(each, read.apply(each)));
        return new PolicySettings(all);
    }

    public PolicySettings with(PolicySetting setting, Value value) {
        Map<PolicySetting, Value> all = new HashMap<>(changed);
        all.put(setting, value);
        return new PolicySettings(all);
    }

    public Value value(PolicySetting setting) {
        return changed.getOrDefault(setting, setting.type().defaultValue());
    }

    public boolean flag(PolicySetting setting) {
        return ((Value.Bool) value(setting)).value();
    }

    public int integer(PolicySetting setting) {
        return ((Value.Int) value(setting)).value().intValue();
    }

    public double factor(PolicySetting setting) {
        return ((Value.Decimal) value(setting)).value();
    }

    public String text(PolicySetting setting) {
        return ((Value.Text) value(setting)).value();
    }

    public Duration duration(PolicySetting setting) {
        return GoDuration.parse(text(setting)).orElseThrow().toDuration();
    }
}
