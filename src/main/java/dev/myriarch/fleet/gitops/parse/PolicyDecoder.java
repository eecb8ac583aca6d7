package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.OnFailure;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Timing;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Windows;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.PolicySettings;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.domain.TimeZones;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads rollout policies. */
final class PolicyDecoder {
    private PolicyDecoder() {}

    static RolloutPolicy decode(ObjectMeta meta, ObjectView spec, Issues issues) {
        PolicySettings settings = SettingDecoder.decode(spec, issues);
        Optional<String> defaultZone = spec.text("defaultTimezone").map(WindowDecoder::zoneId);
        if (defaultZone.isPresent() && TimeZones.find(defaultZone.get()).isEmpty()) {
            issues.error(
                    IssueCode.POLICY_INVALID,
                    spec.at("defaultTimezone"),
                    "the zone must be " + TimeZones.FORMS);
        }
        return new RolloutPolicy(
                meta,
                spec.text("displayName", meta.name()),
                waves(spec, issues),
                settings.flag(PolicySetting.ONE_AT_A_TIME)
                        ? 1
                        : settings.integer(PolicySetting.MAX_CONCURRENT),
                new Timing(
                        settings.duration(PolicySetting.HEALTH_WAIT),
                        spec.duration("applyTimeout"),
                        settings.duration(PolicySetting.OFFLINE_GRACE_PERIOD)),
                new FailureThreshold(
                        settings.integer(PolicySetting.MAX_FAILED),
                        settings.integer(PolicySetting.MAX_FAILED_PERCENT)),
                OnFailure.of(settings.text(PolicySetting.ON_FAILURE)),
                new Windows(
                        settings.text(PolicySetting.TIMEZONE_ATTRIBUTE),
                        defaultZone,
                        WindowDecoder.decode(spec.objects("maintenanceWindows"), issues)),
                GateDecoder.decode(spec, settings, issues));
    }

    private static List<Wave> waves(ObjectView spec, Issues issues) {
        List<Wave> waves = new ArrayList<>();
        Set<String> names = new HashSet<>();
        int percent = 0;
        int count = 0;
        for (ObjectView view : spec.objects("waves")) {
            String name = view.text("name", "");
            if (!names.add(name)) {
                issues.error(
                        IssueCode.WAVE_INVALID,
                        view.at("name"),
                        "two waves are named \"%s\"".formatted(name));
            }
            Wave wave = wave(name, view, issues);
            long kinds =
                    Stream.of(wave.selector(), wave.percent(), wave.count())
                            .filter(Optional::isPresent)
                            .count();
            if (kinds == 1) {
                percent = check(view, "percent", wave.percent(), percent, issues);
                count = check(view, "count", wave.count(), count, issues);
            } else {
                issues.error(
                        IssueCode.WAVE_INVALID,
                        view.origin(),
                        "a wave can have only one of selector, percent and count; this one has %s"
                                .formatted(kinds == 0 ? "none" : "more"));
            }
            waves.add(wave);
        }
        return waves;
    }

    private static Wave wave(String name, ObjectView view, Issues issues) {
        return new Wave(
                name,
                view.has("selector")
                        ? Optional.of(SelectorDecoder.decode(view.object("selector"), issues))
                        : Optional.empty(),
                number(view, "percent"),
                number(view, "count"),
                view.flag("requireApproval", false),
                CheckDecoder.decode(view, issues),
                number(view, "splitAbovePercent"));
    }

    private static Optional<Integer> number(ObjectView view, String field) {
        return view.has(field) ? Optional.of((int) view.integer(field, 0)) : Optional.empty();
    }

    /**
     * Both are those of all agents up to a wave, so they grow.
     *
     * @param reached by the waves before
     * @return what is reached with this one
     */
    private static int check(
            ObjectView view, String field, Optional<Integer> value, int reached, Issues issues) {
        if (value.isPresent() && value.get() <= reached) {
            issues.error(
                    IssueCode.WAVE_INVALID,
                    view.at(field),
                    "%s is cumulative, so it must be above %d".formatted(field, reached));
        }
        return Math.max(value.orElse(0), reached);
    }
}
