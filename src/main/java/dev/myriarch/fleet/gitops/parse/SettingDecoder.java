package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.PolicySettings;
import dev.myriarch.fleet.gitops.setting.SettingType;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Reads the {@link PolicySetting}s of a policy. {@code SchemaCheck} has checked their types. */
final class SettingDecoder {
    private SettingDecoder() {}

    static PolicySettings decode(ObjectView spec, Issues issues) {
        return PolicySettings.of(
                List.of(PolicySetting.values()),
                setting -> {
                    ObjectView view =
                            setting.section().isEmpty() ? spec : spec.object(setting.section());
                    return value(view, setting, issues).orElse(setting.type().defaultValue());
                });
    }

    private static Optional<Value> value(ObjectView view, PolicySetting setting, Issues issues) {
        String key = setting.key();
        if (setting.type() instanceof SettingType.Time) {
            return view.duration(key).map(GoDuration::format).map(Value::of);
        }
        if (!(setting.type() instanceof SettingType.Factor(_, int min, int max))) {
            return view.value(key);
        }
        Optional<BigDecimal> written = view.number(key);
        Optional<Double> factor = written.map(BigDecimal::doubleValue);
        if (factor.filter(each -> each != 0 && (each < min || each > max)).isPresent()) {
            issues.error(
                    IssueCode.POLICY_INVALID,
                    view.at(key),
                    "must be from %d to %d, or 0 to allow any increase, not %s"
                            .formatted(min, max, written.orElseThrow()));
            return Optional.empty();
        }
        return factor.map(Value::of);
    }
}
