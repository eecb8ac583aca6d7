package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.CheckQuery;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FreezeTime;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Gates;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.MaintenanceWindow;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.NoData;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.OnFailure;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.PrometheusServer;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.SiteLimit;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Timing;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Windows;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.fleet.gitops.setting.PolicySettings;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.Selector;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Draws rollout policies. */
final class RandomPolicies {
    private RandomPolicies() {}

    /** Some waves look at their data. */
    private static List<Wave> watched(Chance chance, List<Wave> waves) {
        return waves.stream()
                .map(wave -> chance.percent(30) ? with(wave, checks(chance)) : wave)
                .toList();
    }

    private static Wave with(Wave wave, List<WaveCheck> checks) {
        return new Wave(
                wave.name(),
                wave.selector(),
                wave.percent(),
                wave.count(),
                wave.requireApproval(),
                checks);
    }

    private static List<WaveCheck> checks(Chance chance) {
        List<WaveCheck> checks = new ArrayList<>();
        for (int number = chance.between(1, 2); number > 0; number--) {
            checks.add(
                    new WaveCheck(
                            "check-" + number,
                            new Question.Metrics(
                                    new PrometheusServer(
                                            "https://p.example",
                                            Optional.empty(),
                                            Optional.empty(),
                                            Map.of()),
                                    new CheckQuery("x"),
                                    CheckCondition.parse("value < 1").orElseThrow(),
                                    NoData.WAIT),
                            Duration.ofSeconds(chance.between(5, 90)),
                            chance.between(1, 4),
                            Duration.ofMinutes(chance.between(1, 20))));
        }
        return checks;
    }

    static RolloutPolicy draw(Chance chance, ObjectMeta meta, Focus focus) {
        // The analysis keeps running while a rollout waits days for a window, which is too slow.
        boolean hasCalendar = focus != Focus.ANALYSIS;
        boolean needsSecondPerson = focus == Focus.APPROVALS;
        return new RolloutPolicy(
                meta,
                "",
                watched(
                        chance,
                        needsSecondPerson
                                ? List.of(share(50, true), share(100, true))
                                : chance.oneOf(
                                        List.of(
                                                List.of(share(100, false)),
                                                List.of(
                                                        new Wave(
                                                                "two",
                                                                Optional.empty(),
                                                                Optional.empty(),
                                                                Optional.of(2),
                                                                false),
                                                        share(100, false)),
                                                List.of(
                                                        share(10, false),
                                                        share(50, false),
                                                        share(100, false)),
                                                List.of(share(30, false), share(100, true)),
                                                List.of(
                                                        share(20, true),
                                                        share(60, false),
                                                        share(100, true)),
                                                List.of(
                                                        new Wave(
                                                                "canary",
                                                                Optional.of(site()),
                                                                Optional.empty(),
                                                                Optional.empty(),
                                                                false),
                                                        share(70, false),
                                                        share(100, false))))),
                chance.below(5),
                new Timing(
                        Duration.ofSeconds(chance.between(0, 4) * 30L),
                        Optional.of(Duration.ofMinutes(chance.between(2, 10))),
                        Duration.ofMinutes(chance.between(1, 20))),
                chance.oneOf(
                        List.of(
                                new FailureThreshold(1, 0),
                                new FailureThreshold(2, 0),
                                new FailureThreshold(0, 40),
                                new FailureThreshold(3, 25))),
                chance.percent(60) ? OnFailure.PAUSE : OnFailure.ROLLBACK,
                new Windows(
                        "site.timezone",
                        Optional.of("UTC"),
                        hasCalendar ? windows(chance) : List.of()),
                new Gates(
                        chance.percent(80),
                        chance.percent(40)
                                ? Optional.of(new SiteLimit("site.id", chance.between(1, 2)))
                                : Optional.empty(),
                        hasCalendar ? freezes(chance) : List.of(),
                        needsSecondPerson || chance.percent(30),
                        DataFlowRules.DEFAULT,
                        PolicySettings.DEFAULT.with(
                                PolicySetting.JOINING,
                                Value.of(chance.oneOf(List.of("immediate", "waves"))))));
    }

    private static Selector site() {
        return new Selector(Map.of("site.id", "a"), List.of());
    }

    private static Wave share(int percent, boolean requireApproval) {
        return new Wave(
                "up to " + percent,
                Optional.empty(),
                Optional.of(percent),
                Optional.empty(),
                requireApproval);
    }

    private static List<MaintenanceWindow> windows(Chance chance) {
        return chance.oneOf(
                List.of(
                        List.of(),
                        List.of(),
                        List.of(window(Set.of(), "22:00", "04:00")),
                        List.of(
                                window(Set.of(), "02:00", "02:45"),
                                window(Set.of(), "12:00", "13:00")),
                        List.of(
                                window(
                                        Set.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY),
                                        "01:30",
                                        "01:30"),
                                window(Set.of(DayOfWeek.WEDNESDAY), "23:59", "00:20"))));
    }

    private static List<Freeze> freezes(Chance chance) {
        return chance.oneOf(
                List.of(
                        List.of(),
                        List.of(),
                        List.of(
                                new Freeze(
                                        "nights",
                                        new FreezeTime.Weekly(window(Set.of(), "23:00", "02:30")))),
                        List.of(
                                new Freeze(
                                        "clock changes",
                                        new FreezeTime.Period(
                                                LocalDateTime.parse("2026-03-28T23:30"),
                                                LocalDateTime.parse("2026-03-29T03:15"),
                                                Optional.empty())),
                                new Freeze(
                                        "Wednesdays",
                                        new FreezeTime.Weekly(
                                                window(
                                                        Set.of(DayOfWeek.WEDNESDAY),
                                                        "00:00",
                                                        "00:00"))))));
    }

    private static MaintenanceWindow window(Set<DayOfWeek> days, String start, String end) {
        return new MaintenanceWindow(
                days, LocalTime.parse(start), LocalTime.parse(end), Optional.empty());
    }
}
