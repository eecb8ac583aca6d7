package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.RenderedPromotion.SOAK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.assignment.Mark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Random commits with several settings and per-host values, through the real comparison. The model
 * knows only which values each revision gives each fleet. Staging fails a few minutes after it gets
 * a bad value, and recovers when it has none.
 */
final class PromotionPropertyTest {
    private static final int SEEDS = Integer.getInteger("promotion.seeds", 20);
    private static final List<String> PARAMETERS = RenderedPromotion.PARAMETERS;

    @Test
    void productionGetsOnlySoakedValuesLosesNothingUnaskedAndEveryWaitCanBeEnded() {
        int promoted = 0;
        int held = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            Model model = new Model(seed);
            for (int minute = 0; minute < 50; minute++) {
                model.step();
            }
            promoted += model.proven.size();
            held += model.run.promotion.stages().getLast().state() == Stage.State.HELD ? 1 : 0;
            model.catchesUpAfterGoodValuesEverywhere();
        }
        assertThat(promoted).as("promoted values").isGreaterThan(SEEDS);
        assertThat(held).as("runs that end held").isPositive();
    }

    private static final class Model {
        final Random random;
        final RenderedPromotion run;
        final StringBuilder log;
        final List<Set<String>> production = new ArrayList<>(List.of(Set.of()));
        final Map<String, Integer> minutesInStaging = new TreeMap<>();
        final Set<String> proven = new HashSet<>();
        final Set<String> exempt = new HashSet<>();
        final List<Runnable> undos = new ArrayList<>();
        int fresh;
        int badMinutes;

        int promoted;

        Model(int seed) {
            random = new Random(seed);
            log = new StringBuilder("seed " + seed);
            run = new RenderedPromotion(seed % 5 == 0 ? 10 : 1 + seed % 2, seed % 3 == 0 ? 12 : 3);
        }

        void step() {
            if (random.nextInt(4) == 0) {
                edit();
                commit();
            }
            Set<String> running = values(run.staging, Map.of());
            badMinutes =
                    running.stream().anyMatch(each -> each.contains("bad")) ? badMinutes + 1 : 0;
            if (badMinutes > 2 && !run.isFailing()) {
                run.fail();
                log.append(" fails");
            } else if (badMinutes == 0 && run.isFailing()) {
                run.clear(Mark.How.PASSED);
                log.append(" recovers");
            }
            running.forEach(value -> minutesInStaging.merge(value, 1, Integer::sum));
            log.append(" .");
            check(run.minutes(1));
        }

        void edit() {
            if (!undos.isEmpty() && random.nextInt(4) == 0) {
                undos.remove(Math.max(0, undos.size() - 1 - random.nextInt(2))).run();
                return;
            }
            List<Runnable> undo = new ArrayList<>();
            for (int count = random.nextInt(3); count >= 0; count--) {
                String name = PARAMETERS.get(random.nextInt(PARAMETERS.size()));
                fresh++;
                String value = name + (random.nextInt(7) == 0 ? "-bad" : "-v") + fresh;
                switch (random.nextInt(8)) {
                    case 0, 1, 2 -> undo.add(put(run.shared, name, value));
                    case 3 -> undo.add(put(run.staging, name, value));
                    case 4 ->
                            undo.add(
                                    put(
                                            random.nextBoolean() ? run.production : run.oneHost,
                                            name,
                                            "own" + fresh));
                    case 5 -> {
                        String element = "element-" + value;
                        run.list.add(random.nextInt(run.list.size() + 1), element);
                        undo.add(() -> run.list.remove(element));
                    }
                    default ->
                            minutesInStaging.keySet().stream()
                                    .filter(each -> each.startsWith(name))
                                    .skip(random.nextInt(2))
                                    .findFirst()
                                    .ifPresent(copy -> undo.add(put(run.production, name, copy)));
                }
            }
            undos.add(() -> undo.reversed().forEach(Runnable::run));
        }

        static Runnable put(Map<String, String> where, String name, String value) {
            String old = where.put(name, value);
            return () -> where.compute(name, (_, _) -> old);
        }

        Set<String> values(Map<String, String> fleet, Map<String, String> host) {
            Map<String, String> all = new HashMap<>(run.shared);
            all.putAll(fleet);
            Set<String> values = new HashSet<>(all.values());
            values.addAll(host.values());
            values.addAll(run.list);
            return values;
        }

        void commit() {
            run.commit();

            log.append(
                    "%n%d: %s %s staging %s production %s host %s"
                            .formatted(
                                    run.head(),
                                    run.shared,
                                    run.list,
                                    run.staging,
                                    run.production,
                                    run.oneHost));
            production.add(values(run.production, run.oneHost));
            values(run.staging, Map.of()).forEach(value -> minutesInStaging.putIfAbsent(value, 0));
            // A value that production is given first does not wait.
            production.getLast().stream()
                    .filter(value -> !minutesInStaging.containsKey(value))
                    .forEach(exempt::add);
            check(run.minutes(0));
        }

        void check(int next) {
            for (String value : production.get(next)) {
                if (!exempt.contains(value) && proven.add(value)) {
                    assertThat(value).as("revision %d, %s", next, log).doesNotContain("bad");
                    assertThat(minutesInStaging.getOrDefault(value, 0))
                            .as("%s of revision %d, %s", value, next, log)
                            .isGreaterThanOrEqualTo(SOAK);
                }
            }
            if (next < promoted) {
                assertThat(production.get(promoted))
                        .as("return to %d, %s", next, log)
                        .allMatch(value ->
                                production.get(next).contains(value)
                                        || !production.getLast().contains(value));
            }
            promoted = next;
            assertThat(run.decide().steps())
                    .as("a repeated pass, %s", log)
                    .isEqualTo(run.promotion.steps());
            Stages.waiting(run.promotion).stream()
                    .filter(stage -> stage.state() != Stage.State.REPLACED)
                    .forEach(this::checkRemedy);
        }

        void checkRemedy(Stage stage) {
            assertThat(stage.blocker()).as("%s, %s", stage, log).isPresent();
            assertThat(run.promoted(stage.remedies().getLast().revision()).pending())
                    .as("%s, %s", stage, log)
                    .noneMatch(step -> step.revision().equals(stage.revision()));
        }

        void catchesUpAfterGoodValuesEverywhere() {
            List.of(run.staging, run.production, run.oneHost).forEach(Map::clear);
            run.list.clear();
            PARAMETERS.forEach(name -> run.shared.put(name, "last"));
            commit();
            if (run.isFailing()) {
                run.clear(Mark.How.PASSED);
            }
            int reached = run.minutes(SOAK + 1);
            // A commit of the time of a failure can stay held for a fix that only staging has. No
            // later value ends that hold for what the commit removed; check() tests its remedy.
            boolean awaitsCopiedFix =
                    Stages.waiting(run.promotion).stream()
                            .flatMap(stage -> stage.waits().stream())
                            .anyMatch(each -> each.detail().contains("only that fleet has"));
            if (awaitsCopiedFix) {
                check(reached);
                return;
            }

            assertThat(reached)
                    .as("%s, %s", run.promotion.stages().getLast(), log)
                    .isEqualTo(run.head());
        }
    }
}
