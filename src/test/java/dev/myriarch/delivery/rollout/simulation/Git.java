package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Source;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Timing;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Windows;
import dev.myriarch.fleet.gitops.model.CheckCondition;
import dev.myriarch.fleet.gitops.model.CheckQuery;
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
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.Selector;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The repository: a policy for each fleet, and configurations, some of them bad. One run. */
final class Git {
    static final List<String> FLEETS = List.of("linux", "edge");
    private static final int GROUPS = 2;

    private final Map<String, List<ConfigHash>> configs = new HashMap<>();
    private final Map<String, PolicySnapshot> policies = new HashMap<>();
    private final Map<ConfigHash, Flaw> flaws = new HashMap<>();
    private final Map<String, Map<String, ConfigHash>> revisions = new HashMap<>();
    private List<String> fleets = FLEETS;
    private int commit;

    /** What is wrong with a configuration. */
    enum Flaw {
        NONE,
        /** The collector does not take it. */
        REFUSED,
        /** It starts and then says that it is unhealthy. */
        UNHEALTHY,
        /** It starts again and again. */
        CRASHES,
        /** It runs, but not as it was told. */
        DIFFERS,
        /** The agent says nothing for an hour. */
        HANGS,
        /** The host loses its network with it. */
        CUTS_OFF
    }

    Git(Chance chance) {
        for (String fleet : FLEETS) {
            policies.put(fleet, policy(chance));
            for (int group = 0; group < GROUPS; group++) {
                configs.computeIfAbsent(fleet + group, _ -> new ArrayList<>()).add(next(Flaw.NONE));
            }
        }
        keepRevision();
    }

    private void keepRevision() {
        Map<String, ConfigHash> latest = new HashMap<>();
        configs.forEach((group, history) -> latest.put(group, history.getLast()));
        revisions.put(revision(), latest);
    }

    String revision() {
        return HexFormat.of().toHexDigits(commit, 6);
    }

    /** Those of {@link #FLEETS} that are not deleted. */
    List<String> fleets() {
        return fleets;
    }

    void deleteLastFleet() {
        fleets = List.of(FLEETS.getFirst());
    }

    private ConfigHash next(Flaw flaw) {
        ConfigHash hash = new ConfigHash("%06x".formatted(++commit));
        flaws.put(hash, flaw);
        return hash;
    }

    /** Somebody changes some configurations, or takes a change back, and perhaps a policy. */
    void change(Chance chance) {
        String fleet = chance.oneOf(FLEETS);
        if (chance.percent(30)) {
            policies.put(fleet, policy(chance));
        }
        for (int group = 0; group < GROUPS; group++) {
            List<ConfigHash> history = configs.getOrDefault(fleet + group, new ArrayList<>());
            if (chance.percent(25)) {
                continue;
            }
            boolean isRevert = history.size() > 1 && chance.percent(25);
            history.add(
                    isRevert
                            ? history.get(history.size() - 2)
                            : next(
                                    chance.percent(55)
                                            ? Flaw.NONE
                                            : chance.oneOf(List.of(Flaw.values()))));
        }
        commit++;
        keepRevision();
    }

    ConfigHash config(String revision, String fleet, int number) {
        return Optional.ofNullable(revisions.get(revision))
                .map(groups -> groups.get(fleet + number % GROUPS))
                .orElseThrow();
    }

    ConfigHash config(String fleet, int number) {
        return Optional.ofNullable(configs.get(fleet + number % GROUPS)).orElseThrow().getLast();
    }

    Flaw flaw(ConfigHash hash) {
        return flaws.getOrDefault(hash, Flaw.NONE);
    }

    Goal goal(String fleet) {
        return new Goal(
                "",
                revision(),
                RolloutOrigin.GITOPS,
                "gitops",
                "",
                Optional.ofNullable(policies.get(fleet)).orElseThrow(),
                Value.emptyMapping());
    }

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

    private static PolicySnapshot policy(Chance chance) {
        return new PolicySnapshot(
                new Source("default", "policies/default.yaml", "c0ffee"),
                watched(
                        chance,
                        chance.oneOf(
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
                        Duration.ofMinutes(chance.between(2, 10)),
                        Duration.ofMinutes(chance.between(1, 20))),
                chance.oneOf(
                        List.of(
                                new FailureThreshold(1, 0),
                                new FailureThreshold(2, 0),
                                new FailureThreshold(0, 40),
                                new FailureThreshold(3, 25))),
                chance.percent(60) ? OnFailure.PAUSE : OnFailure.ROLLBACK,
                new Windows("site.timezone", "UTC", windows(chance)),
                new Gates(
                        chance.percent(80),
                        chance.percent(40)
                                ? Optional.of(new SiteLimit("site.id", chance.between(1, 2)))
                                : Optional.empty(),
                        freezes(chance),
                        false));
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
