package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FreezeTime;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Gates;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.PolicySettings;
import dev.myriarch.platform.domain.IssueCode;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;

/** Reads what a rollout policy asks for besides waves and windows. */
final class GateDecoder {
    private GateDecoder() {}

    static Gates decode(ObjectView spec, PolicySettings settings, Issues issues) {
        Optional<SiteLimit> siteLimit =
                spec.has("maxConcurrentPer")
                        ? Optional.of(siteLimit(spec.object("maxConcurrentPer")))
                        : Optional.empty();
        Gates gates =
                new Gates(
                        settings.flag(PolicySetting.REQUIRE_RUNNING_PROOF),
                        siteLimit,
                        spec.objects("freezes").stream()
                                .flatMap(view -> freeze(view, issues).stream())
                                .toList(),
                        settings.flag(PolicySetting.DIFFERENT_PERSON),
                        new DataFlowRules(
                                PolicySettings.of(PolicySetting.DATA_FLOW, settings::value)),
                        PolicySettings.of(PolicySetting.OPTIONS, settings::value));
        checkConflicts(spec, settings, issues);
        return gates;
    }

    private static void checkConflicts(ObjectView spec, PolicySettings settings, Issues issues) {
        for (PolicySetting each :
                List.of(PolicySetting.ON_INCONCLUSIVE, PolicySetting.ON_UNDECLARED_EFFECT)) {
            if (settings.text(each).equals("pause")
                    && !settings.flag(PolicySetting.DATA_FLOW_ENABLED)) {
                issues.warning(
                        IssueCode.INVALID_FIELD,
                        spec.object(each.section()).at(each.key()),
                        "pause has no effect with enabled: false; remove one of the two");
            }
        }
        boolean isOneAtATime = settings.flag(PolicySetting.ONE_AT_A_TIME);
        if (isOneAtATime && spec.integer(PolicySetting.MAX_CONCURRENT.key(), 1) != 1) {
            issues.error(
                    IssueCode.POLICY_INVALID,
                    spec.at(PolicySetting.MAX_CONCURRENT.key()),
                    "oneAtATime allows one agent; remove maxConcurrent");
        }
        if (isOneAtATime && settings.flag(PolicySetting.ROLLBACK_FAILED_AGENTS)) {
            issues.error(
                    IssueCode.POLICY_INVALID,
                    spec.at(PolicySetting.ROLLBACK_FAILED_AGENTS.key()),
                    "this restarts agents together if they fail together, which oneAtATime rules out; use onFailure: rollback");
        }
    }

    private static SiteLimit siteLimit(ObjectView view) {
        return new SiteLimit(view.text("attribute", ""), (int) view.integer("limit", 1));
    }

    private static Optional<Freeze> freeze(ObjectView view, Issues issues) {
        boolean isOnce = view.has("from") || view.has("to");
        boolean isWeekly = view.has("days") || view.has("start") || view.has("end");
        if (isOnce == isWeekly) {
            issues.error(
                    IssueCode.WINDOW_INVALID,
                    view.origin(),
                    "a freeze needs either from and to, or start and end with days");
            return Optional.empty();
        }
        Optional<? extends FreezeTime> time =
                isOnce
                        ? period(view, issues)
                        : WindowDecoder.decode(view, issues).map(FreezeTime.Weekly::new);
        return time.map(each -> new Freeze(view.text("name", ""), each));
    }

    private static Optional<FreezeTime.Period> period(ObjectView view, Issues issues) {
        Optional<LocalDateTime> from = wallTime(view, "from", issues);
        Optional<LocalDateTime> to = wallTime(view, "to", issues);
        Optional<String> zone = WindowDecoder.zone(view, issues);
        if (from.isEmpty() || to.isEmpty()) {
            return Optional.empty();
        }
        if (!from.get().isBefore(to.get())) {
            issues.error(
                    IssueCode.WINDOW_INVALID, view.at("to"), "the end must be after the start");
            return Optional.empty();
        }
        return Optional.of(new FreezeTime.Period(from.get(), to.get(), zone));
    }

    private static Optional<LocalDateTime> wallTime(ObjectView view, String field, Issues issues) {
        String text = view.text(field, "");
        if (TextForm.WALL_TIME.matches(text)) {
            try {
                return Optional.of(LocalDateTime.parse(text));
            } catch (DateTimeException noSuchDay) {
                issues.error(IssueCode.WINDOW_INVALID, view.at(field), "this date does not exist");
                return Optional.empty();
            }
        }
        issues.error(
                IssueCode.WINDOW_INVALID,
                view.at(field),
                "the time must have the form YYYY-MM-DDTHH:MM");
        return Optional.empty();
    }
}
