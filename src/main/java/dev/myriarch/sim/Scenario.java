package dev.myriarch.sim;

import dev.myriarch.lib.settings.Section;
import dev.myriarch.lib.settings.SettingsFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What happens to a fleet, and when; the same each time.
 *
 * @param description for whoever runs it: what to look at
 * @param steps in the order of time
 */
public record Scenario(String description, List<Step> steps) {
    private static final int MOST = 1_000_000;
    private static final String UPGRADE = "upgrade";
    private static final String STOP = "stop";

    /**
     * @param at since the start
     */
    record Step(Duration at, Action action, Optional<Expectation> expectation) {}

    /** What a step does to the fleet. */
    sealed interface Action {
        /** The affected hosts; empty for a step that is not about hosts. */
        default Optional<Selection> whom() {
            return switch (this) {
                case Break(Selection hosts, _) -> Optional.of(hosts);
                case Upgrade(Selection hosts, _) -> Optional.of(hosts);
                case Nothing _, Stop _ -> Optional.empty();
            };
        }

        record Nothing() implements Action {}

        record Break(Selection hosts, Fault fault) implements Action {}

        record Upgrade(Selection hosts, String version) implements Action {}

        /** The scenario is over, and the simulator ends. */
        record Stop() implements Action {}
    }

    /**
     * How many agents the server has that match a filter.
     *
     * @param filter as in the address of the agent list, such as {@code status=online}
     * @param within how long it may take
     */
    record Expectation(String filter, int atLeast, int atMost, Duration within) {
        /** How many, in words. */
        String number() {
            return atMost == MOST ? "at least " + atLeast : "%d to %d".formatted(atLeast, atMost);
        }
    }

    public Scenario {
        steps = steps.stream().sorted(Comparator.comparing(Step::at)).toList();
    }

    /**
     * Reads a file.
     *
     * @throws SimException with file and line of everything that is wrong
     */
    public static Scenario read(Path file) {
        return Profiles.located(file, path -> SettingsFile.read(path, Scenario::decode));
    }

    boolean asksTheServer() {
        return steps.stream().anyMatch(step -> step.expectation().isPresent());
    }

    private static Scenario decode(Section root) {
        return new Scenario(root.text("description", ""), root.sections("steps", Scenario::step));
    }

    private static Step step(Section step) {
        Duration at = step.duration("at", "0s", "0s", "24h");
        Action action = action(step);
        List<Expectation> expectations = new ArrayList<>();
        step.section("expect", below -> expectations.addAll(expectation(below)));
        return new Step(at, action, expectations.stream().findFirst());
    }

    private static Action action(Section step) {
        List<String> known = new ArrayList<>(Fault.Kind.texts());
        known.addAll(List.of(UPGRADE, STOP, ""));
        String done = step.choice("do", "", known);
        Selection hosts =
                new Selection(
                        Set.copyOf(step.texts("hostnames", List.of())),
                        Set.copyOf(step.texts("groups", List.of())),
                        Set.copyOf(step.texts("sites", List.of())),
                        step.decimal("share", 1, 0, 1));
        Duration time = step.duration("for", "30s", "1s", "24h");
        String version = step.text("version", "0.162.0");
        return switch (done) {
            case "" -> new Action.Nothing();
            case STOP -> new Action.Stop();
            case UPGRADE -> new Action.Upgrade(hosts, version);
            default -> new Action.Break(hosts, new Fault(Fault.Kind.of(done).orElseThrow(), time));
        };
    }

    /** Nothing when there is no filter, as when there is no such section. */
    private static List<Expectation> expectation(Section section) {
        String filter = section.text("agents", "");
        int atLeast = section.integer("atLeast", 0, 0, MOST);
        int atMost = section.integer("atMost", MOST, 0, MOST);
        Duration within = section.duration("within", "30s", "0s", "1h");
        return filter.isEmpty()
                ? List.of()
                : List.of(new Expectation(filter, atLeast, atMost, within));
    }
}
